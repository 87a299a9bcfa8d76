package server

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	"golang.org/x/text/width"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/sms/webhook"
)

const (
	smsDelivered = `id="sms-delivered"`
	asksForCode  = `id="confirm-sms"`
)

func TestSMSTestPassesWithTheCodeThatArrived(t *testing.T) {
	t.Parallel()
	c := startConnecting(t, map[string]string{"AMENDS_WEBHOOKS_NETWORKS": "127.0.0.1"}, node.Options{})
	codes := make(chan string, 1)
	gateway := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var m webhook.Message
		if err := json.NewDecoder(r.Body).Decode(&m); err != nil {
			t.Error(err)
		}
		codes <- m.Data.Code
	}))
	defer gateway.Close()
	form := []string{"set.address", gateway.URL, "set.secret", shopSecret, "phone", "13800138000"}
	enter := func(code, want string) {
		t.Helper()
		values := url.Values{"do": {"confirm_sms"}, "form_name": {"sms_code"}, "test_code": {code}}
		if page := c.read(c.browser.PostForm(strings.TrimSuffix(c.address(""), "/"), values)); !strings.Contains(page, want) {
			t.Errorf("after the code %q, the page lacks %s", code, want)
		}
		if warns := strings.Contains(c.page("/console/platform/live"), `id="sms-unconfirmed"`); warns == (want == smsDelivered) {
			t.Errorf("after the code %q, Go live warns: %t", code, warns)
		}
	}
	if valueOf(c.api.ConfirmTestSMS(t.Context(), "123456")).OK {
		t.Error("a test passed before any SMS")
	}
	c.submit("webhook", asksForCode, form...)
	enter("", `id="e-test_code"`)
	enter("000000", `id="e-test_code"`)
	enter(width.Widen.String(<-codes), smsDelivered)

	c.submit("webhook", asksForCode, form...) // other settings need their own test
	if strings.Contains(c.submit("webhook", connected, "do", "remove", "remove_password", adminPassword), asksForCode) {
		t.Error("a removed provider's test still waits")
	}
}

// SendStatus of QuerySendDetails is 2 for a failure and 3 for a delivery.
func TestSMSTestFollowsAliyunsReport(t *testing.T) {
	t.Parallel()
	c := startConnecting(t, map[string]string{"AMENDS_WEBHOOKS_NETWORKS": "127.0.0.1"}, node.Options{})
	for _, tt := range []struct {
		send, query string
		status      int
		want        string
		saved       int
	}{
		{"isv.SMS_TEMPLATE_ILLEGAL", "OK", 3, "request ID F655A8D5: 该账号下找不到对应模板", 0},
		{"OK", "OK", 2, "PORT_NOT_REGISTERED", 0},
		{"OK", "OK", 3, smsDelivered, 1},
		{"OK", "OK", 2, "PORT_NOT_REGISTERED", 1},
		{"OK", "isp.RAM_PERMISSION_DENY", 3, asksForCode, 1},
	} {
		var reference atomic.Value
		provider := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.Header.Get("x-acs-action") == "SendSms" {
				reference.Store(r.FormValue("OutId"))
				fmt.Fprintf(w, `{"Code":%q,"RequestId":"F655A8D5","Message":"该账号下找不到对应模板"}`, tt.send)
				return
			}
			fmt.Fprintf(w, `{"Code":%q,"SmsSendDetailDTOs":{"SmsSendDetailDTO":[{"OutId":"another","SendStatus":3},
				{"OutId":%q,"SendStatus":%d,"ErrCode":"PORT_NOT_REGISTERED"}]}}`, tt.query, reference.Load(), tt.status)
		}))
		t.Cleanup(provider.Close)
		c.submit("aliyun", tt.want, "set.address", provider.URL, "set.key_id", "invented", "set.key_secret", "invented",
			"set.sign", "灯笼茶业", "set.template", "SMS_1234", "phone", "13800138000")
		if saved := valueOf(c.api.Connections(t.Context())).Connections; len(saved) != tt.saved {
			t.Errorf("%+v: saved %v", tt, saved)
		}
		if shown := strings.Contains(c.page("/console/platform/connections"), smsDelivered); shown != (tt.want == smsDelivered) {
			t.Errorf("%+v: the next view says delivered: %t", tt, shown)
		}
	}
}

func TestFailedSMSTestEndsAnEarlierSuccess(t *testing.T) {
	t.Parallel()
	defer failOnPanic(t)
	w := newWatched(t)
	w.start()
	w.fail("/sms", http.StatusBadGateway, "")
	for before, after := range map[string]string{types.SMSTestDelivered: "", types.SMSTestSent: types.SMSTestSent} {
		w.must(smsTest{State: before, Code: "730001"}.save(w.service.Node, w.home))
		result := valueOf(w.api.TestSMS(t.Context(), "13800138000"))
		if got := valueOf(w.api.SMSProvider(t.Context())).Test; result.OK || got != after {
			t.Errorf("a test that was %s is %q after %+v", before, got, result)
		}
	}
}
