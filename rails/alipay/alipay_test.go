package alipay

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/railtest"
)

const user = "2088123456789012"

func payTo(minor int64, account string) rails.Payment {
	a, err := rails.ParseAccount(account)
	if err != nil {
		panic(err)
	}
	return rails.Payment{Reference: "P1", Money: domain.Money{Minor: minor, Currency: "CNY"}, Account: a}
}

func TestRail(t *testing.T) {
	railtest.Run(t, railtest.Target{
		New: func(t *testing.T) rails.Rail {
			_, r := connect(t)
			return r
		},
		Failing:  &rails.Payment{Money: domain.Money{Minor: 500, Currency: "CNY"}, Account: rails.Account{Kind: rails.KindAlipay, ID: closed}},
		Accounts: []rails.Account{{Kind: rails.KindAlipay, ID: user}, {Kind: rails.KindAlipay, ID: "bea@example.com", Name: "Bea Li"}},
		Least:    10,
		Refusing: func(t *testing.T, requestID, message string) rails.Rail {
			f, r := connect(t)
			f.TraceID = requestID
			f.Answer = func(string) (string, bool) {
				return fmt.Sprintf(`{"code":"40004","sub_code":"INVALID_PARAMETER","sub_msg":%q}`, message), true
			}
			return r
		},
	})
}

// What an answer can mean.
const (
	paid     = "paid"
	returned = "returned"
	failed   = "failed"
	pending  = "pending"
	notFound = "not found"
	unknown  = "unknown"
	person   = "unknown, and a person must look"
	rejected = "rejected"
)

func meaning(r rails.Result, err error) string {
	rejection, _ := errors.AsType[*rails.Rejection](err)
	switch {
	case rejection != nil:
		return rejected
	case err != nil && rails.TroubleOf(err) != nil:
		return person
	case err != nil:
		return unknown
	case r.Returned:
		return returned
	}
	return r.State.String()
}

// TestAnswers is the table of what Alipay's statuses and codes come to, where no earlier
// order is known.
func TestAnswers(t *testing.T) {
	f, r := connect(t)
	for _, tt := range []struct{ code, is, pay, query string }{
		{"10000", "SUCCESS", paid, paid},
		{"10000", "REFUND", returned, returned},
		{"10000", "DEALING", pending, pending},
		{"10000", "INIT", pending, pending},
		{"10000", "WAIT_PAY", pending, pending},
		{"10000", "FAIL", failed, failed},
		{"10000", "", person, person},
		{"10000", "A_NEW_STATUS", person, person},
		{"40004", "PAYEE_NOT_EXIST", failed, person},
		{"40004", "PAYEE_ACCOUNT_STATUS_ERROR", failed, person},
		{"40004", "PAYEE_USERINFO_STATUS_ERROR", failed, person},
		{"40004", "PAYEE_ACC_OCUPIED", failed, person},
		{"40004", "PERMIT_NON_BANK_LIMIT_PAYEE", failed, person},
		{"40004", "PAYEE_NOT_RELNAME_CERTIFY", failed, person},
		{"40004", "EXCEED_LIMIT_SM_MIN_AMOUNT", rejected, person},
		{"40004", "PAYER_PAYEE_CANNOT_SAME", failed, person},
		{"40004", "PAYEE_USER_INFO_ERROR", failed, person},
		{"40004", "PAYEE_ACCOUNT_NOT_EXSIT", failed, person},
		{"40004", "PAYEE_USER_TYPE_ERROR", failed, person},
		{"40004", "PERM_AML_NOT_REALNAME_REV", failed, person},
		{"40004", "NO_ACCOUNT_RECEIVE_PERMISSION", failed, person},
		{"40004", "BLOCK_USER_FORBBIDEN_RECIEVE", failed, person},
		{"40004", "RELEASE_USER_FORBBIDEN_RECIEVE", failed, person},
		{"40004", "REMARK_HAS_SENSITIVE_WORD", rejected, person},
		{"40004", "SYSTEM_ERROR", unknown, unknown},
		{"20000", "aop.ACQ.SYSTEM_ERROR", unknown, unknown},
		{"40004", "DEALING", unknown, unknown},
		{"40004", "REQUEST_PROCESSING", unknown, unknown},
		{"40004", "PAYMENT_INFO_INCONSISTENCY", person, person},
		{"40004", "RESOURCE_LIMIT_EXCEED", unknown, unknown},
		{"40005", "", unknown, unknown},
		{"40004", "EXCEED_LIMIT_DM_AMOUNT", person, person},
		{"40004", "EXCEED_LIMIT_DC_RECEIVED", failed, person},
		{"40004", "PAYEE_USERINFO_ERROR", failed, person},
		{"40004", "PERMIT_LIMIT_PAYEE", failed, person},
		{"40004", "PERMIT_CHECK_RECEIVE_LIMIT", failed, person},
		{"40004", "PAYEE_IDENTITY_NOT_MATCH", failed, person},
		{"40004", "PAYEE_RECEIVE_COUNT_EXCEED_LIMIT", failed, person},
		{"40004", "TRANSFER_SCENE_NAME_BLANK", rejected, person},
		{"40004", "TRANS_ORDER_DEALING", unknown, unknown},
		{"40004", "BIZ_UNIQUE_EXCEPTION", person, person},
		{"40002", "isv.missing-app-cert-sn", person, person},
		{"40004", "A_NEW_CODE", person, person},
		{"40004", "BALANCE_IS_NOT_ENOUGH", person, person},
		{"40004", "PAYER_BALANCE_NOT_ENOUGH", person, person},
		{"40004", "PRODUCT_NOT_SIGN", person, person},
		{"40004", "PAYER_CERT_EXPIRED", person, person},
		{"40004", "EXCEED_LIMIT_SM_AMOUNT", rejected, person},
		{"40004", "NO_ACCOUNT_PAYMENT_PERMISSION", person, person},
		{"40004", "PAYER_STATUS_ERROR", person, person},
		{"40004", "SECURITY_CHECK_FAILED", rejected, person},
		{"40004", "INVALID_PARAMETER", rejected, person},
		{"40004", "PAYMENT_TIME_EXPIRE", person, person},
		{"40002", "isv.invalid-signature", person, person},
		{"40002", "isv.invalid-app-id", person, person},
		{"40002", "isv.invalid-timestamp", person, person},
		{"40006", "isv.insufficient-isv-permissions", person, person},
		{"40004", "ORDER_NOT_EXIST", person, notFound},
	} {
		for _, signed := range []bool{true, false} {
			for call, want := range map[string]string{"pay": tt.pay, "query": tt.query} {
				f.Answer = func(method string) (string, bool) {
					if call == "pay" && method == "alipay.fund.trans.common.query" {
						return refuse("40004", "ORDER_NOT_EXIST")
					}
					if tt.code == "10000" {
						return fmt.Sprintf(`{"code":"10000","out_biz_no":"P1","order_id":"A1","status":%q,"error_code":"X_%s","fail_reason":"13800138000 is closed"}`, tt.is, tt.is), signed
					}
					body, _ := refuse(tt.code, tt.is)
					return body, signed
				}
				switch {
				case signed:
				case tt.code == "10000":
					want = unknown
				case want != unknown: // an unsigned refusal is shown, and decides nothing
					want = person
				}
				got, err := r.Query(t.Context(), "P1")
				if call == "pay" {
					got, err = r.Pay(t.Context(), payTo(1230, "alipay:bea@example.com, Bea Li"))
				}
				if meaning(got, err) != want || want == failed && got.Code == "" {
					t.Errorf("%s is answered %s %s, signed %v: %+v, %v; want %s", call, tt.code, tt.is, signed, got, err, want)
				}
				mayHaveOrder := tt.is == "PAYMENT_INFO_INCONSISTENCY" || tt.is == "BIZ_UNIQUE_EXCEPTION" || tt.is == "PAYMENT_TIME_EXPIRE"
				verified := call == "pay" && tt.code != "10000" && !mayHaveOrder && (signed || strings.HasPrefix(tt.is, "isv."))
				if trouble := rails.TroubleOf(err); trouble != nil && trouble.Refused != verified {
					t.Errorf("%s is answered %s, signed %v: refused is %v", call, tt.is, signed, trouble.Refused)
				}
				if s := fmt.Sprint(got, err); strings.Contains(s, "13800138000") || strings.Contains(s, "bea@") || strings.Contains(s, "Bea") {
					t.Errorf("it names somebody: %s", s)
				}
			}
		}
	}
	f.Answer = func(string) (string, bool) { return `{"code":"10000","out_biz_no":"P2","status":"SUCCESS"}`, true }
	if got, err := r.Query(t.Context(), "P1"); meaning(got, err) != unknown {
		t.Errorf("an answer about another transfer: %+v, %v", got, err)
	}
}

// Alipay's own example of an answer has its amount as a number. An amount that cannot be read is
// not the one that was ordered.
func TestAmounts(t *testing.T) {
	f, r := connect(t)
	for _, tt := range []struct {
		field, want string
		minor       int64
	}{
		{`"trans_amount":1`, paid, 100},
		{`"amount":"12.30"`, paid, 1230},
		{`"trans_amount":null`, paid, 0},
		{`"trans_amount":"12.305"`, person, 0},
		{`"trans_amount":"0.00"`, person, 0},
	} {
		f.Answer = func(string) (string, bool) {
			return `{"code":"10000","out_biz_no":"P1","order_id":"A1","status":"SUCCESS",` + tt.field + `}`, true
		}
		if got, err := r.Query(t.Context(), "P1"); meaning(got, err) != tt.want || got.Money.Minor != tt.minor {
			t.Errorf("%s: %+v, %v", tt.field, got, err)
		}
	}
}

// Where the payer's account is the cause, somebody has to look before others fail too.
func TestLook(t *testing.T) {
	f, r := connect(t)
	for code, look := range map[string]bool{"PAYER_BALANCE_NOT_ENOUGH": true, "PAYEE_ACCOUNT_STATUS_ERROR": false, "PAYMENT_TIME_EXPIRE": false} {
		f.Answer = func(string) (string, bool) {
			return fmt.Sprintf(`{"code":"10000","out_biz_no":"P1","status":"FAIL","error_code":%q}`, code), true
		}
		if got, err := r.Query(t.Context(), "P1"); meaning(got, err) != failed || got.Look != look {
			t.Errorf("%s: %+v, %v", code, got, err)
		}
	}
}

// A refusal says nothing of an earlier call whose answer was lost.
func TestRefusedRepeat(t *testing.T) {
	f, r := connect(t)
	p := payTo(1230, "alipay:"+user)
	if _, err := r.Pay(t.Context(), p); err != nil {
		t.Fatal(err)
	}
	f.Picky = true
	if got, err := r.Pay(t.Context(), p); meaning(got, err) != person {
		t.Errorf("the same again: %+v, %v", got, err)
	}
	if got, err := r.Query(t.Context(), "P1"); meaning(got, err) != paid {
		t.Errorf("query: %+v, %v", got, err)
	}
	f.Answer = func(method string) (string, bool) {
		if method == "alipay.fund.trans.common.query" {
			return `{"code":"10000","out_biz_no":"P1","order_id":"A1","status":"SUCCESS"}`, true
		}
		return refuse("40004", "PAYEE_ACCOUNT_STATUS_ERROR")
	}
	if got, err := r.Pay(t.Context(), p); meaning(got, err) != paid {
		t.Errorf("refused after it was paid: %+v, %v", got, err)
	}
}

func TestCheck(t *testing.T) {
	_, r := connect(t)
	for _, tt := range []struct {
		p  rails.Payment
		ok bool
	}{
		{payTo(10, "alipay:"+user), true},
		{payTo(10, "Alipay: 2088 1234 5678 9012"), true},
		{payTo(10, "alipay:138 0013 8000, 李四"), true},
		{payTo(10, "alipay:+86 13800138000，李四"), true},
		{payTo(10, "alipay:bea@example.com, Bea Li"), true},
		{payTo(10, "alipay:074a1CcTG1LelxKe4xQC0zgNdId0nxi95b5lsNpazWYoCo5"), true},
		{payTo(9, "alipay:"+user), false},
		{payTo(10, "alipay:13800138000"), false},
		{payTo(10, "alipay:bea@example.com"), false},
		{payTo(10, "alipay:bea"), false},
		{payTo(10, "alipay:13800138000, 王*茶"), false},
		{payTo(10, "alipay:be***@example.com, Bea Li"), false},
		{payTo(10, "alipay:+1 415 555 0123, Bea Li"), false},
		{payTo(10, "alipay:12345, Bea"), false},
		{payTo(10, "wechat:o-MYE42l80oelYMDE34nYD456Xoy"), false},
	} {
		if err := r.Check(tt.p); (err == nil) != tt.ok || err != nil && strings.Contains(err.Error(), tt.p.Account.ID) {
			t.Errorf("%s (%d characters): %v", tt.p.Account, len(tt.p.Account.ID), err)
		}
	}
}

func TestMessages(t *testing.T) {
	f, r := connect(t)
	cny := domain.Money{Minor: 1230, Currency: "CNY"}
	for _, tt := range []struct {
		app, method, content string
		want                 rails.Notice
		bad                  bool
	}{
		{app, changed, `{"out_biz_no":"P1","order_id":"A1","status":"SUCCESS","trans_amount":"12.30"}`, rails.Notice{Reference: "P1", State: rails.Paid, RailID: "A1", Money: cny, Answer: heard}, false},
		{app, changed, `{"out_biz_no":"P1","order_id":"A1","status":"REFUND","trans_amount":"12.30"}`, rails.Notice{Reference: "P1", State: rails.Paid, Returned: true, RailID: "A1", Money: cny, Answer: heard}, false},
		{app, changed, `{"out_biz_no":"P1","order_id":"A1","status":"FAIL","trans_amount":"12.30"}`, rails.Notice{Reference: "P1", State: rails.Pending, RailID: "A1", Answer: heard}, false},
		{app, changed, `{"out_biz_no":"P1","status":"SUCCESS"}`, rails.Notice{Reference: "P1", State: rails.Pending, Answer: heard}, false},
		{app, changed, `{"out_biz_no":"P1","order_id":"A1","status":"SUCCESS","trans_amount":12.3}`, rails.Notice{Reference: "P1", State: rails.Paid, RailID: "A1", Money: cny, Answer: heard}, false},
		{app, changed, `{"out_biz_no":"P1","pay_fund_order_id":"F1","status":"SUCCESS","trans_amount":"12.30","product_code":"TRANS_ACCOUNT_NO_PWD"}`, rails.Notice{Reference: "P1", State: rails.Paid, FundID: "F1", Money: cny, Answer: heard}, false},
		{app, changed, `{"out_biz_no":"P1","order_id":"A2","status":"SUCCESS","trans_amount":"12.30","product_code":"STD_RED_PACKET"}`, rails.Notice{Reference: "P1", State: rails.Pending, Answer: heard}, false},
		{app, changed, `{"status":"SUCCESS"}`, rails.Notice{Answer: heard}, true},
		{app, "alipay.something.else", `{}`, rails.Notice{Answer: heard}, false},
		{"1", changed, `{"out_biz_no":"P1","status":"SUCCESS","trans_amount":"12.30"}`, rails.Notice{Answer: heard}, true},
	} {
		form := url.Values{
			"app_id": {tt.app}, "msg_method": {tt.method}, "biz_content": {tt.content}, "notify_id": {"n1"}, "utc_timestamp": {"1766000000000"},
			"version": {"1.1"}, "charset": {"utf-8"}, "sign_type": {"RSA2"},
		}
		form.Set("sign", f.Sign(text(form, "sign", "sign_type")))
		got, err := r.Listen(t.Context(), http.Header{}, []byte(form.Encode()))
		if got != tt.want || (err != nil) != tt.bad || errors.Is(err, rails.ErrForged) {
			t.Errorf("%s: %+v, %v", tt.content, got, err)
		}
		form.Set("biz_content", tt.content+" ;")
		if got, err := r.Listen(t.Context(), http.Header{}, []byte(form.Encode())); !errors.Is(err, rails.ErrForged) || got != (rails.Notice{}) {
			t.Errorf("another content: %+v, %v", got, err)
		}
	}
	if _, err := r.Listen(t.Context(), http.Header{}, []byte("%zz")); !errors.Is(err, rails.ErrForged) {
		t.Errorf("no form: %v", err)
	}
}

func TestProbe(t *testing.T) {
	f, r := connect(t)
	for _, x := range r.Probe(t.Context()) {
		if !x.OK || x.What == "balance" && x.Tell != "CNY 99.50" {
			t.Errorf("%+v", x)
		}
	}
	f.Answer = func(string) (string, bool) { return refuse("40006", "isv.insufficient-isv-permissions") }
	if x := r.Probe(t.Context())[0]; x.OK || !strings.Contains(x.Tell, "permissions") {
		t.Errorf("%+v", x)
	}
}

// The fake must be as strict as the gateway, or no test would notice a request without the charset.
func TestFakeRequiresCharset(t *testing.T) {
	f, o := newFake(t)
	next, query := cmp.Or(o.Client.Transport, http.DefaultTransport), ""
	o.Client.Transport = roundTripFunc(func(r *http.Request) (*http.Response, error) {
		r = r.Clone(r.Context())
		r.URL.RawQuery = query
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		return next.RoundTrip(r)
	})
	r, err := New(o)
	if err != nil {
		t.Fatal(err)
	}
	for booked, q := range []string{"", "charset=utf-8"} {
		query = q
		if _, err := r.Pay(t.Context(), payTo(500, "alipay:"+user)); len(f.Book) != booked {
			t.Errorf("query %q: %d transfers, want %d (%v)", q, len(f.Book), booked, err)
		}
	}
}

type roundTripFunc func(*http.Request) (*http.Response, error)

func (f roundTripFunc) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

func TestOptions(t *testing.T) {
	_, good := newFake(t)
	for what, change := range map[string]func(*Options){
		"plain http": func(o *Options) { o.Address = "http://pay.example" }, "no key": func(o *Options) { o.Key = "secret" }, "no app": func(o *Options) { o.App = "" },
		"no certificate": func(o *Options) { o.AppCert = "" }, "no root": func(o *Options) { o.RootCert = "secret" }, "two modes": func(o *Options) { o.PublicKey = "secret" },
	} {
		o := good
		change(&o)
		if _, err := New(o); err == nil || strings.Contains(err.Error(), "secret") {
			t.Errorf("%s: %v", what, err)
		}
	}
}

// Each call costs an RSA signature, so a signed SUCCESS is not followed by a query.
func TestOnlyATransferInWorkNeedsAQuery(t *testing.T) {
	for dealing, want := range map[bool]string{false: paid, true: pending} {
		f, r := connect(t)
		f.Dealing = dealing
		result, err := r.Pay(t.Context(), payTo(500, "alipay:"+user))
		if got := meaning(result, err); got != want || len(f.Calls) != 1 {
			t.Errorf("%s after %d calls, want %s after one", got, len(f.Calls), want)
		}
		if got := meaning(r.Query(t.Context(), "P1")); got != paid {
			t.Errorf("the query reports %s", got)
		}
	}
}
