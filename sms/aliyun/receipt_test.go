package aliyun

import (
	"errors"
	"net/url"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/text/smscause"
	"github.com/amends-ledger/amends/sms"
)

// The first report is the example of help.aliyun.com/zh/sms/developer-reference/smsreport-2.
func TestReceipts(t *testing.T) {
	s, err := New(Options{KeyID: "id", KeySecret: "secret", SignName: "小店", Template: "SMS_1", ReceiptKey: "k"})
	if err != nil {
		t.Fatal(err)
	}
	const body = `[{"phone_number":"1381111****","send_time":"2017-01-01 00:00:00","report_time":"2017-01-01 00:00:00","success":true,
		"err_code":"DELIVERED","err_msg":"用户接收成功","sms_size":"1","biz_id":"12345","out_id":"67890"},
		{"phone_number":"13811110000","success":false,"err_code":"MK:0001","err_msg":"空号 13811110000","out_id":"P1-1:1"},
		{"phone_number":"13811110000","success":false,"err_code":"","err_msg":"","out_id":"P2-1:1"},
		{"success":false,"err_code":"PORT_NOT_REGISTERED","err_msg":"签名实名制报备问题。","out_id":"P3-1:1"},
		{"phone_number":"13811110000","success":true,"err_code":"DELIVERED"}]`
	got, answer, err := s.Listen(nil, url.Values{"key": {"k"}}, []byte(body))
	want := []sms.Receipt{
		{Reference: "67890", Delivered: true},
		{Reference: "P1-1:1", Why: "MK:0001"},
		{Reference: "P2-1:1", Why: "the provider gave no reason"},
		{Reference: "P3-1:1", Why: smscause.Unregistered.Record("PORT_NOT_REGISTERED")},
	}
	if diff := cmp.Diff(want, got); diff != "" || err != nil || answer != heard {
		t.Errorf("%v, %s\n%s", err, answer, diff)
	}
	for _, key := range []url.Values{nil, {"key": {""}}, {"key": {"kk"}}} {
		if _, _, err := s.Listen(nil, key, []byte(body)); !errors.Is(err, sms.ErrForged) {
			t.Errorf("with the key %v: %v", key, err)
		}
	}
	if _, _, err := s.Listen(nil, url.Values{"key": {"k"}}, []byte(`{"code":1}`)); err == nil || errors.Is(err, sms.ErrForged) {
		t.Errorf("of nonsense: %v", err)
	}
	s.o.ReceiptKey = ""
	if _, _, err := s.Listen(nil, url.Values{"key": {""}}, []byte(body)); !errors.Is(err, sms.ErrForged) {
		t.Errorf("where no key is set: %v", err)
	}
}
