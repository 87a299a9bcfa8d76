package wechat

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/fakewechat"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/railtest"
)

func payTo(minor int64, account string) rails.Payment {
	a, err := rails.ParseAccount(account)
	if err != nil {
		panic(err)
	}
	return rails.Payment{Reference: "P1", Money: domain.Money{Minor: minor, Currency: "CNY"}, Account: a}
}

// The rail keeps its promises with WeChat's public key and with platform certificates.
func TestRail(t *testing.T) {
	for name, certs := range map[string]bool{"public key": false, "certificates": true} {
		t.Run(name, func(t *testing.T) {
			railtest.Run(t, railtest.Target{
				New: func(t *testing.T) rails.Rail {
					_, r := connect(t, certs)
					return r
				},
				Failing:  &rails.Payment{Money: domain.Money{Minor: 500, Currency: "CNY"}, Account: rails.Account{Kind: rails.KindWechat, ID: closed}},
				Accounts: []rails.Account{{Kind: rails.KindWechat, ID: openid, Name: "李四"}, {Kind: rails.KindWechat, ID: "o-another00000000000000000000"}},
				Least:    10,
				Secrets:  []string{fakewechat.APIKey},
				Refusing: func(t *testing.T, requestID, message string) rails.Rail {
					f, r := connect(t, certs)
					r.keys.GetNewestSerial(t.Context()) // fetches the certificates while the fake still serves them
					f.RequestID = requestID
					f.Answer = func(*http.Request) (int, string, bool) { return refuse(401, "SIGN_ERROR", message) }
					return r
				},
			})
		})
	}
}

// What an answer can mean.
const (
	paid         = "paid"
	failed       = "failed"
	look         = "failed, and a person must look"
	pending      = "pending"
	again        = "pending, send it again"
	notFound     = "not found"
	unknown      = "unknown"
	person       = "unknown, and a person must look"
	rejected     = "rejected"
	rejectedLook = "rejected, and a person must look"
)

func meaning(r rails.Result, err error) string {
	rejection, _ := errors.AsType[*rails.Rejection](err)
	switch {
	case rejection != nil && rejection.Look:
		return rejectedLook
	case rejection != nil:
		return rejected
	case err != nil && rails.TroubleOf(err) != nil:
		return person
	case err != nil:
		return unknown
	case r.State == rails.Failed && r.Look:
		return look
	case r.State == rails.Pending && r.Repeat:
		return again
	}
	return r.State.String()
}

// TestStates is the table of what WeChat's states and reasons come to.
func TestStates(t *testing.T) {
	f, r := connect(t, false)
	for _, tt := range []struct{ state, reason, want string }{
		{"ACCEPTED", "", again},
		{"PROCESSING", "", again},
		{"TRANSFERING", "", pending},     // no response has the package in this state
		{"WAIT_USER_CONFIRM", "", again}, // the package is not known
		{"CANCELING", "", pending},
		{"SUCCESS", "", paid},
		{"FAIL", "", failed},
		{"CANCELLED", "MCH_CANCEL", failed},
		{"FAIL", "OVERDUE_CLOSE", failed},
		{"FAIL", "A_NEW_REASON", failed},
		{"FAIL", "ACCOUNT_FROZEN", failed},
		{"FAIL", "ACCOUNT_NOT_EXIST", failed},
		{"FAIL", "OPENID_INVALID", failed},
		{"FAIL", "NAME_NOT_CORRECT", failed},
		{"FAIL", "REAL_NAME_CHECK_FAIL", failed},
		{"FAIL", "PAYEE_ACCOUNT_ABNORMAL", failed},
		{"FAIL", "REALNAME_ACCOUNT_RECEIVED_QUOTA_EXCEED", failed},
		{"FAIL", "DAY_RECEIVED_QUOTA_EXCEED", failed},
		{"FAIL", "BLOCK_B2C_USERLIMITAMOUNT_MONTH", failed},
		{"FAIL", "PAYER_ACCOUNT_ABNORMAL", look},
		{"FAIL", "PRODUCT_AUTH_CHECK_FAIL", look},
		{"FAIL", "TRANSFER_QUOTA_EXCEED", look},
		{"FAIL", "MERCHANT_REJECT", look},
		{"FAIL", "MERCHANT_NOT_CONFIRM", look},
		{"FAIL", "RECEIVE_ACCOUNT_NOT_CONFIGURE", look},
		{"FAIL", "TRANSFER_SCENE_INVALID", look},
		{"FAIL", "TRANSFER_SCENE_UNAVAILABLE", look},
		{"FAIL", "TRANSFER_REMARK_SET_FAIL", failed},
		{"FAIL", "TRANSFER_RISK", failed},
		{"FAIL", "DAY_RECEIVED_COUNT_EXCEED", failed},
		{"FAIL", "BLOCK_B2C_USERLIMITAMOUNT_BSRULE_MONTH", failed},
		{"FAIL", "OTHER_FAIL_REASON_TYPE", failed},
		{"", "", person},
		{"A_NEW_STATE", "", person},
		{"success", "", person},
	} {
		answer := func(signed bool) {
			f.Answer = func(*http.Request) (int, string, bool) {
				return 200, fmt.Sprintf(`{"out_bill_no":"P1","transfer_bill_no":"W1","state":%q,"fail_reason":%q}`, tt.state, tt.reason), signed
			}
		}
		answer(true)
		got, err := r.Query(t.Context(), "P1")
		if meaning(got, err) != tt.want || tt.reason != "" && got.Code != tt.reason || tt.want == paid && got.RailID != "W1" {
			t.Errorf("%s %s: %+v, %v; want %s", tt.state, tt.reason, got, err, tt.want)
		}
		if got.Confirming != (tt.state == "WAIT_USER_CONFIRM" || tt.state == "TRANSFERING") {
			t.Errorf("%s: Confirming is %v", tt.state, got.Confirming)
		}
		if got.State == rails.Failed && (got.Why == "" || strings.Contains(got.Why, got.Code) != (tt.reason == "A_NEW_REASON")) {
			t.Errorf("%s %s is explained as %q", tt.state, tt.reason, got.Why)
		}
		answer(false) // a state that nobody signed is none
		if got, err := r.Query(t.Context(), "P1"); meaning(got, err) != unknown {
			t.Errorf("%s without a signature: %+v, %v", tt.state, got, err)
		}
	}
	f.Answer = func(*http.Request) (int, string, bool) { return 200, `{"out_bill_no":"P2","state":"SUCCESS"}`, true }
	if got, err := r.Query(t.Context(), "P1"); meaning(got, err) != unknown {
		t.Errorf("an answer about another payment: %+v, %v", got, err)
	}
}

// TestErrors is the table of WeChat's error codes. Without a signature none is a rejection.
func TestErrors(t *testing.T) {
	f, r := connect(t, false)
	for _, tt := range []struct {
		status     int
		code       string
		pay, query string
	}{
		{500, "SYSTEM_ERROR", unknown, unknown},
		{502, "", unknown, unknown},
		{302, "", unknown, unknown},
		{429, "FREQUENCY_LIMITED", unknown, unknown},
		{429, "FREQUENCY_LIMIT_EXCEED", unknown, unknown},
		{429, "RATELIMIT_EXCEEDED", unknown, unknown},
		{400, "A_NEW_CODE", person, person},
		{400, "ALREADY_EXISTS", person, person},
		{403, "NOT_ENOUGH", person, person},
		{404, "NOT_FOUND", person, notFound},
		{404, "", person, person},
		{400, "PARAM_ERROR", person, person},
		{400, "INVALID_REQUEST", person, person},
		{401, "SIGN_ERROR", person, person},
		{403, "NO_AUTH", person, person},
		{403, "USER_ERROR", person, person},
		{500, "PARAM_ERROR", unknown, unknown},
	} {
		f.Answer = func(*http.Request) (int, string, bool) {
			status, body, _ := refuse(tt.status, tt.code, "about "+openid)
			return status, body, false
		}
		for call, want := range map[string]string{"pay": tt.pay, "query": tt.query} {
			got, err := r.Query(t.Context(), "P1")
			if call == "pay" {
				got, err = r.Pay(t.Context(), payTo(1230, "wechat:"+openid+", 李四"))
			}
			if meaning(got, err) != want {
				t.Errorf("%s is answered %d %s: %+v, %v; want %s", call, tt.status, tt.code, got, err, want)
			}
			if s := fmt.Sprint(err); strings.Contains(s, openid) || strings.Contains(s, "Wechatpay") || strings.Contains(s, "李四") {
				t.Errorf("an error tells too much: %s", s)
			}
		}
	}
}

// Who left WeChat's public key out, though WeChat signs with it, is told so: nothing mends that
// but somebody.
func TestPublicKeyLeftOut(t *testing.T) {
	f, _, o := newFake(t, false)
	o.PublicKeyID, o.PublicKey = "", ""
	r, err := New(o)
	if err != nil {
		t.Fatal(err)
	}
	f.Answer = func(*http.Request) (int, string, bool) { return 200, `{"out_bill_no":"P1","state":"SUCCESS"}`, true }
	if got, err := r.Query(t.Context(), "P1"); meaning(got, err) != person || rails.TroubleOf(err).Code != "WECHAT_KEY_UNKNOWN" {
		t.Errorf("%+v, %v", got, err)
	}
}

// A payee confirms by the link, which WeChat tells only to who sends the order.
func TestConfirm(t *testing.T) {
	_, _, o := newFake(t, false)
	o.Confirm = "https://shop.example/confirm?m={mchid}&p={package}&no={payout}"
	r, err := New(o)
	if err != nil {
		t.Fatal(err)
	}
	want := "https://shop.example/confirm?m=1900001109&p=pkg%2FP1%2B%3D%3D&no=P1"
	if got, err := r.Pay(t.Context(), payTo(1230, "wechat:"+openid)); err != nil || got != (rails.Result{State: rails.Pending, Waits: want, Confirming: true}) {
		t.Errorf("pay: %+v, %v", got, err)
	}
	if got, err := r.Query(t.Context(), "P1"); meaning(got, err) != pending || got.Waits != want {
		t.Errorf("query: %+v, %v", got, err)
	}
}

// A cancellation is only accepted at first, and is refused once the payee has confirmed.
func TestCancel(t *testing.T) {
	f, r := connect(t, false)
	p := payTo(1230, "wechat:"+openid)
	for _, p.Reference = range []string{"P1", "P2"} {
		if _, err := r.Pay(t.Context(), p); err != nil {
			t.Fatal(err)
		}
	}
	if err := r.Cancel(t.Context(), "P1"); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{pending, failed} {
		if got, err := r.Query(t.Context(), "P1"); meaning(got, err) != want || want == failed && got.Code != "MCH_CANCEL" {
			t.Errorf("after the cancellation: %+v, %v; want %s", got, err, want)
		}
	}
	f.Book["P2"].State = "SUCCESS"
	if err := r.Cancel(t.Context(), "P2"); err == nil {
		t.Error("a confirmed transfer was cancelled")
	}
	if got, err := r.Query(t.Context(), "P2"); meaning(got, err) != paid {
		t.Errorf("after a refused cancellation: %+v, %v", got, err)
	}
}

func TestNamesAndAuthorisations(t *testing.T) {
	f, r := connect(t, true)
	f.Limit = 2000_00
	for i, account := range []string{"wechat:" + openid + ", 李四", "wechat-auth:plfk2020042013"} {
		p := payTo(200000, account)
		p.Reference, p.Account.Name = fmt.Sprint("P", i), "李四"
		if got, err := r.Pay(t.Context(), p); err != nil || got.State != []rails.State{rails.Pending, rails.Paid}[i] {
			t.Errorf("%s: %+v, %v", account, got, err)
		}
	}
	if !slices.Equal(f.Names, []string{"李四", "李四"}) {
		t.Errorf("WeChat reads the names %v", f.Names)
	}
	few := payTo(29, "wechat:"+openid+", 李四") // WeChat refuses a name with it
	few.Reference = "P9"
	if _, err := r.Pay(t.Context(), few); err != nil || len(f.Names) != 2 {
		t.Errorf("0.29: %v, names %v", err, f.Names)
	}
}

func TestCheck(t *testing.T) {
	_, r := connect(t, false)
	for _, tt := range []struct {
		p  rails.Payment
		ok bool
	}{
		{payTo(10, "wechat:"+openid), true},
		{payTo(199999, "WeChat："+openid), true},
		{payTo(200000, "wechat:"+openid+"， Bea Li"), true},
		{payTo(9, "wechat:"+openid), false},
		{payTo(200000, "wechat:"+openid), false},
		{payTo(10, "wechat:13800138000"), false},
		{payTo(10, "wechat:李四李四李四李四李四李四李四"), false},
		{payTo(10, "wechat:wxid_abcdefghijklmnop22"), false},
		{payTo(10, "wechat:"+openid+", 王*茶"), false},
		{payTo(10, "wechat-auth:"+strings.Repeat("a", 32)), true},
		{payTo(10, "wechat-auth:"+strings.Repeat("a", 33)), false},
		{payTo(10, "bank:6222021234567890123"), false},
		{rails.Payment{Money: domain.Money{Minor: 10, Currency: "USD"}, Account: rails.Account{Kind: "wechat", ID: openid}}, false},
	} {
		if err := r.Check(tt.p); (err == nil) != tt.ok || err != nil && strings.Contains(err.Error(), tt.p.Account.ID) {
			t.Errorf("%s to %s (%d characters): %v", tt.p.Money, tt.p.Account, len(tt.p.Account.ID), err)
		}
	}
}

func TestProbe(t *testing.T) {
	wrong := func(r *Rail) string {
		var bad []string
		for _, f := range r.Probe(t.Context()) {
			if !f.OK {
				bad = append(bad, f.What)
			}
		}
		return strings.Join(bad, ", ")
	}
	f, r := connect(t, false)
	if bad := wrong(r); bad != "" {
		t.Errorf("a good connection: %s", bad)
	}
	r.o.Perception = "红包"
	if bad := wrong(r); bad != "order settings" {
		t.Errorf("a title that the scene does not have: %s", bad)
	}
	r.o.Perception = ""
	f.Certs = true // it signs with a key that the rail does not have, and gives it no certificate
	f.Answer = func(*http.Request) (int, string, bool) { return refuse(404, "NOT_FOUND", "") }
	if bad := wrong(r); bad != "WeChat's key" {
		t.Errorf("another key of WeChat's: %s", bad)
	}
	f.Answer = func(*http.Request) (int, string, bool) { return refuse(401, "SIGN_ERROR", "") }
	if bad := wrong(r); !strings.HasPrefix(bad, "merchant's key") {
		t.Errorf("another key of the merchant's: %s", bad)
	}
}

func TestOptions(t *testing.T) {
	_, _, good := newFake(t, false)
	for what, change := range map[string]func(*Options){
		"plain http": func(o *Options) { o.Address = "http://pay.example" }, "no key": func(o *Options) { o.Key = "secret" },
		"a short APIv3 key": func(o *Options) { o.APIKey = "secret" }, "no appid": func(o *Options) { o.App = "" },
		"half a public key": func(o *Options) { o.PublicKeyID = "" }, "a public key that is none": func(o *Options) { o.PublicKey = "secret" },
		"messages in the clear": func(o *Options) { o.Notify = "http://shop.example/" }, "an unknown scene": func(o *Options) { o.Scene = "1" },
		"a long remark": func(o *Options) { o.Remark = strings.Repeat("長", 33) },
	} {
		o := good
		change(&o)
		if _, err := New(o); err == nil || strings.Contains(err.Error(), "secret") {
			t.Errorf("%s: %v", what, err)
		}
	}
}
