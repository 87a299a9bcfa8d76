package alipay

import (
	"errors"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/rails"
)

func open(t *testing.T, o Options) *Rail {
	t.Helper()
	r, err := New(o)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestRetrySendsOriginalOrder(t *testing.T) {
	f, o := newFake(t)
	o.Scene = "企业退款"
	first := open(t, o)
	p := payTo(1230, "alipay:"+user)
	p.Settings, p.Reason = first.OrderSettings(), "补运费"
	if _, err := first.Pay(t.Context(), p); err != nil || !strings.Contains(f.Calls[0], `[{"info_type":"退款原因","info_content":"补运费"}]`) {
		t.Fatalf("the reason is not reported: %v, %s", err, f.Calls)
	}
	o.Scene, o.Title, o.Report = "业务结算", "sorry", []Report{{"结算款项名称", "差价"}}
	if _, err := open(t, o).Pay(t.Context(), p); err != nil || f.Calls[1] != f.Calls[0] {
		t.Errorf("retry: %v, %s", err, f.Calls)
	}
}

// A payout without recorded settings is ordered as earlier releases ordered it.
func TestOrderWithoutRecordedSettings(t *testing.T) {
	f, o := newFake(t)
	o.Scene, o.Report = "企业退款", []Report{{"退款原因", "破损"}}
	const want = `alipay.fund.trans.uni.transfer {"biz_scene":"DIRECT_TRANSFER","order_title":"商家赔付","out_biz_no":"P1",` +
		`"payee_info":{"identity":"` + user + `","identity_type":"ALIPAY_USER_ID"},"product_code":"TRANS_ACCOUNT_NO_PWD","trans_amount":"12.30",` +
		`"transfer_scene_name":"企业退款","transfer_scene_report_infos":[{"info_type":"退款原因","info_content":"破损"}]}`
	if _, err := open(t, o).Pay(t.Context(), payTo(1230, "alipay:"+user)); err != nil || f.Calls[0] != want {
		t.Errorf("%v\n got %s\nwant %s", err, f.Calls, want)
	}
}

// A wrong scene is a rejection that names the scene, and is found before where that is possible.
func TestWrongScene(t *testing.T) {
	for _, tt := range []struct {
		scene  string
		report []Report
		code   string
		before bool
	}{
		{"", nil, "TRANSFER_SCENE_NAME_BLANK", false},
		{"", []Report{{"退款原因", "破损"}}, "TRANSFER_SCENE_NAME_BLANK", true},
		{"企业赔付", nil, "TRANSFER_SCENE_NAME_ILLEGAL", true},
		{"企业退款", []Report{{"赔付原因", "破损"}}, "TRANSFER_SCENE_REPORT_INFO_ILLEGAL", true},
		{"现金营销", nil, "TRANSFER_SCENE_INFO_ADMIT_FAIL", false},
		{"保险理赔", nil, "TRANSFER_SCENE_INFO_ADMIT_FAIL", true},
	} {
		f, o := newFake(t)
		f.NeedsScene, o.Scene, o.Report = true, tt.scene, tt.report
		r := open(t, o)
		if err := r.CheckSettings(); (err != nil) != tt.before {
			t.Errorf("%q: CheckSettings: %v", tt.scene, err)
		}
		p := payTo(1230, "alipay:"+user)
		p.Settings = r.OrderSettings()
		_, err := r.Pay(t.Context(), p)
		if got, ok := errors.AsType[*rails.Rejection](err); !ok || got.Code != tt.code || !got.Look || !strings.Contains(got.Why, "scene") {
			t.Errorf("%q: %v; want %s", tt.scene, err, tt.code)
		}
	}
}

func TestRefusalsInWords(t *testing.T) {
	f, r := connect(t)
	p := payTo(1230, "alipay:13900000077, 王小茶")
	if got, err := r.Pay(t.Context(), p); meaning(got, err) != failed || !strings.Contains(got.Why, "name") {
		t.Errorf("a wrong name: %+v, %v", got, err)
	}
	f.Answer = func(string) (string, bool) {
		return `{"code":"40004","sub_code":"A_NEW_CODE","sub_msg":"新的原因：王小茶13900000077"}`, true
	}
	_, err := r.Pay(t.Context(), p)
	if got := rails.TroubleOf(err); got == nil || got.Code != "A_NEW_CODE" || !strings.Contains(got.Do, "新的原因") || strings.ContainsAny(got.Do, "王7") {
		t.Errorf("an unknown code: %v", err)
	}
}

func TestRecord(t *testing.T) {
	const id, other = "074a1CcTG1LelxKe4xQC0zgNdId0nxi95b5lsNpazWYoCo5", "2088999999999999"
	for account, want := range map[string]struct{ ordered, reported rails.Record }{
		user:                         {rails.Record{Account: user}, rails.Record{Account: user}},
		id:                           {rails.Record{OpenID: id}, rails.Record{Account: other, OpenID: id}},
		"bea@example.com, " + holder: {rails.Record{}, rails.Record{Account: other}},
	} {
		_, r := connect(t)
		p := payTo(1230, "alipay:"+account)
		if _, err := r.Pay(t.Context(), p); err != nil {
			t.Fatal(err)
		}
		got, err := r.Query(t.Context(), "P1")
		if err != nil || got.Record != want.reported || r.Describe(p) != want.ordered || got.Money != p.Money || got.FundID != "F"+got.RailID {
			t.Errorf("%s: %+v, %v", account, got, err)
		}
	}
}
