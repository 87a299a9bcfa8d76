package bank

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/railtest"
)

const (
	reference = "P01JMB4ZK6Q0W8H2V5XT3RN7CDE"
	token     = "a-token-that-nobody-else-may-see"
	secret    = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw" // of the published vector, see TestPublishedVector
)

var (
	account = rails.Account{Kind: rails.KindBank, ID: "6222021234567890123", Name: "李四"}
	order12 = rails.Payment{Reference: reference, Money: domain.Money{Minor: 1230, Currency: "CNY"}, Account: account}
)

// connect is a rail to a scripted server: a fake bank that says what a test tells it to.
func connect(t *testing.T, answer http.HandlerFunc) *Bank {
	t.Helper()
	server := httptest.NewServer(answer)
	t.Cleanup(server.Close)
	b, err := New(Options{Address: server.URL, Token: token, Secrets: []string{secret}, Client: railtest.Client(t, server.URL)})
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func told(state, more string) string {
	return fmt.Sprintf(`{"reference":%q,"amount":"12.30","currency":"CNY","state":%q,"unheard_of":1%s}`, reference, state, more)
}

// TestAnswers is the table of what an answer means. Only a state decides.
func TestAnswers(t *testing.T) {
	const unknown, person = "unknown", "a person must look"
	paid := rails.Result{State: rails.Paid, RailID: "B1"}
	returned := rails.Result{State: rails.Paid, RailID: "B1", Returned: true}
	more := rails.Result{State: rails.Paid, RailID: "B1", Money: domain.Money{Minor: 1231, Currency: "CNY"}} // the dispatcher sees it
	failed := rails.Result{State: rails.Failed, Code: "account_closed", Why: "closed: ****", Cause: domain.CausePayee}
	for _, tt := range []struct {
		status     int
		body       string
		pay, query any // a Result, or what kind of error
	}{
		{200, told("paid", `,"id":"B1"`), paid, paid},
		{201, told("paid", `,"id":"B1"`), paid, paid},
		{202, told("pending", ""), rails.Result{State: rails.Pending}, rails.Result{State: rails.Pending}},
		{200, told("pending", `,"confirm_url":"https://bank.example/c/1"`), rails.Result{State: rails.Pending, Waits: "https://bank.example/c/1"}, rails.Result{State: rails.Pending, Waits: "https://bank.example/c/1"}},
		{200, told("returned", `,"id":"B1","code":"bounced"`), returned, returned},
		{200, told("failed", `,"code":"account_closed","reason":"closed: 6222021234567890123"`), failed, failed},
		{200, told("done", ""), person, person},
		{200, told("", ""), person, person},
		{200, `{}`, unknown, unknown},
		{200, `paid`, unknown, unknown},
		{200, strings.Replace(told("paid", ""), reference, "P2", 1), unknown, unknown},
		{200, strings.Replace(told("paid", `,"id":"B1"`), "12.30", "12.31", 1), person, more},
		{302, "", person, person},
		{400, `{"code":"bad_request"}`, person, person},
		{401, `{"code":"unauthorized"}`, person, person},
		{402, `{"code":"a_new_code","detail":"about 6222021234567890123"}`, person, person},
		{403, `not JSON`, person, person},
		{404, `{"code":"payment_not_found"}`, person, rails.Result{State: rails.NotFound}},
		{404, `<h1>Not found</h1>`, person, person},
		{409, `{"code":"other_content"}`, person, person},
		{409, `{"code":"busy"}`, unknown, unknown},
		{422, `{"code":"insufficient_funds"}`, person, person},
		{429, ``, unknown, unknown},
		{500, told("failed", `,"code":"internal"`), unknown, unknown},
		{502, `<h1>Bad gateway</h1>`, unknown, unknown},
		{503, ``, unknown, unknown},
	} {
		b := connect(t, func(w http.ResponseWriter, r *http.Request) {
			if r.Header.Get("Authorization") != "Bearer "+token {
				t.Error("no token")
			}
			w.Header().Set("Location", "https://elsewhere.example/")
			w.WriteHeader(tt.status)
			io.WriteString(w, tt.body)
		})
		check := func(what string, want any, got rails.Result, err error) {
			t.Helper()
			if got.Money == order12.Money { // as it should be
				got.Money = domain.Money{}
			}
			is := any(got)
			if err != nil {
				is = unknown
				if rails.TroubleOf(err) != nil {
					is = person
				}
			}
			if is != want {
				t.Errorf("%s is answered %d %s: %+v, %v; want %+v", what, tt.status, tt.body, got, err, want)
			}
			if s := fmt.Sprint(got, err); strings.Contains(s, token) || strings.Contains(s, account.ID) || strings.Contains(s, account.Name) {
				t.Errorf("%s tells a secret or a person: %s", what, s)
			}
		}
		got, err := b.Pay(t.Context(), order12)
		check("pay", tt.pay, got, err)
		got, err = b.Query(t.Context(), reference)
		check("query", tt.query, got, err)
	}
}

// What a bank repeats of an order equals Describe unless it is really something else.
func TestRecord(t *testing.T) {
	p := order12
	p.Account, p.Note = rails.Account{Kind: rails.KindBank, ID: "DE89370400440532013000", Name: "Bea Li"}, "sorry"
	want := new(Bank).Describe(p)
	for fields, record := range map[string]rails.Record{
		``:                           {},
		`,"payee":"Bea Li","note":7`: {},
		`,"payee":{"kind":"bank","account":"DE89370400440532013000","name":"Bea Li"},"note":"sorry"`: want,
		`,"payee":{"account":"de89 3704-0044 0532 0130 00","name":"BEA  LI"},"note":"SORRY "`:        want,
		`,"payee":{"kind":"bank","account":"****3000","name":"B* Li"},"note":"sorry"`:                {Note: want.Note},
		`,"payee":{"kind":"bank","account":"DE02","name":"Al"},"note":"rent"`:                        {Account: "bank:DE02", Name: "AL", Note: "RENT"},
		`,"payee":{"kind":"alipay","account":"DE89370400440532013000"}`:                              {Account: "alipay:DE89370400440532013000"},
	} {
		b := connect(t, func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, told("paid", fields)) })
		if got, err := b.Pay(t.Context(), p); err != nil || got.Record != record || got.Money != p.Money {
			t.Errorf("pay, %s: %+v, %v", fields, got, err)
		}
		if got, err := b.Query(t.Context(), reference); err != nil || got.Record != record {
			t.Errorf("query, %s: %+v, %v", fields, got, err)
		}
		body := []byte(`{"type":"payment.updated","data":` + told("paid", fields) + `}`)
		now := time.Now()
		signature, err := b.keys[0].Sign("m1", now, body)
		if err != nil {
			t.Fatal(err)
		}
		header := http.Header{"Webhook-Id": {"m1"}, "Webhook-Timestamp": {fmt.Sprint(now.Unix())}, "Webhook-Signature": {signature}}
		if got, err := b.Listen(t.Context(), header, body); err != nil || got.Record != record {
			t.Errorf("callback, %s: %+v, %v", fields, got, err)
		}
	}
}

// What is sent is what openapi.yaml says, and a lost answer is no outcome.
func TestOrder(t *testing.T) {
	b := connect(t, func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		want := `{"reference":"` + reference + `","amount":"12.30","currency":"CNY","payee":{"kind":"bank","account":"6222021234567890123","name":"李四"}}`
		if r.Method != http.MethodPost || r.URL.Path != "/payments" || r.Header.Get("Idempotency-Key") != reference || string(body) != want {
			t.Errorf("%s %s %s: %s", r.Method, r.URL, r.Header, body)
		}
		if merchant := r.Header.Get("Amends-Merchant"); merchant != "%E8%8C%B6%201" {
			t.Errorf("Amends-Merchant: %q", merchant)
		}
		panic(http.ErrAbortHandler)
	})
	payment := order12
	payment.Merchant = "茶 1"
	got, err := b.Pay(t.Context(), payment)
	if err == nil || got != (rails.Result{}) || strings.Contains(err.Error(), account.ID) {
		t.Errorf("%+v, %v", got, err)
	}
}

func TestOptions(t *testing.T) {
	good := Options{Address: "https://bank.example/api", Token: token, Secrets: []string{secret}}
	if _, err := New(good); err != nil {
		t.Error(err)
	}
	for what, change := range map[string]func(*Options){
		"plain http": func(o *Options) { o.Address = "http://bank.example" }, "no token": func(o *Options) { o.Token = "" },
		"a short secret": func(o *Options) { o.Secrets = []string{"whsec_c2VjcmV0"} }, "no secret": func(o *Options) { o.Secrets = []string{"MfKQ!"} },
		"no kind": func(o *Options) { o.Accounts = []string{"seashells"} }, "no address": func(o *Options) { o.Address = "" },
	} {
		o := good
		change(&o)
		if _, err := New(o); err == nil || strings.Contains(err.Error(), token) || strings.Contains(err.Error(), "c2VjcmV0") {
			t.Errorf("%s: %v", what, err)
		}
	}
}

// TestPublishedVector has the message of the Standard Webhooks specification (MIT, see
// testdata/NOTICE.md), at the time that it was signed.
func TestPublishedVector(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(time.Until(time.Unix(1614265330, 0)))
		b, err := New(Options{Address: "https://bank.example", Token: token, Secrets: []string{"whsec_" + strings.Repeat("QUFB", 8), secret}})
		if err != nil {
			t.Fatal(err)
		}
		header := http.Header{}
		header.Set("webhook-id", "msg_p5jXN8AQM9LWM0D4loKWxJek")
		header.Set("webhook-timestamp", "1614265330")
		header.Set("webhook-signature", "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=")
		body := []byte(`{"test": 2432232314}`)
		if n, err := b.Listen(t.Context(), header, body); err != nil || n != (rails.Notice{}) {
			t.Errorf("%+v, %v", n, err)
		}
		if _, err := b.Listen(t.Context(), header, append(body, ' ')); !errors.Is(err, rails.ErrForged) {
			t.Errorf("another body: %v", err)
		}
		time.Sleep(6 * time.Minute)
		if _, err := b.Listen(t.Context(), header, body); !errors.Is(err, rails.ErrForged) {
			t.Errorf("an old message: %v", err)
		}
	})
}

func TestMessages(t *testing.T) {
	b, err := New(Options{Address: "https://bank.example", Token: token, Secrets: []string{secret}})
	if err != nil {
		t.Fatal(err)
	}
	key, err := standardwebhooks.NewWebhook(secret)
	if err != nil {
		t.Fatal(err)
	}
	cny := domain.Money{Minor: 1230, Currency: "CNY"}
	for _, tt := range []struct {
		body string
		want rails.Notice
		bad  bool
	}{
		{`{"type":"payment.updated","data":` + told("paid", `,"id":"B1"`) + `}`, rails.Notice{Reference: reference, State: rails.Paid, RailID: "B1", Money: cny}, false},
		{`{"type":"payment.updated","data":` + told("failed", `,"code":"x"`) + `}`, rails.Notice{Reference: reference, State: rails.Failed, Code: "x", Money: cny}, false},
		{`{"type":"payment.updated","data":` + told("returned", `,"id":"B1","code":"bounced"`) + `}`, rails.Notice{Reference: reference, State: rails.Paid, Returned: true, RailID: "B1", Code: "bounced", Money: cny}, false},
		{`{"type":"payment.updated","data":` + told("pending", "") + `}`, rails.Notice{Reference: reference, State: rails.Pending, Money: cny}, false},
		{`{"type":"payment.updated","data":` + told("odd", "") + `}`, rails.Notice{}, true},
		{`{"type":"payment.updated","data":{"state":"paid"}}`, rails.Notice{}, true},
		{`{"type":"payment.updated"`, rails.Notice{}, true},
		{`{"type":"something.else"}`, rails.Notice{}, false},
	} {
		now := time.Now()
		signature, err := key.Sign("m1", now, []byte(tt.body))
		if err != nil {
			t.Fatal(err)
		}
		header := http.Header{"Webhook-Id": {"m1"}, "Webhook-Timestamp": {fmt.Sprint(now.Unix())}, "Webhook-Signature": {"v1,bm9uZQ== " + signature}}
		got, err := b.Listen(t.Context(), header, []byte(tt.body))
		if got != tt.want || (err != nil) != tt.bad || errors.Is(err, rails.ErrForged) {
			t.Errorf("%s: %+v, %v", tt.body, got, err)
		}
		header.Del("Webhook-Signature")
		if _, err := b.Listen(t.Context(), header, []byte(tt.body)); !errors.Is(err, rails.ErrForged) {
			t.Errorf("without a signature: %v", err)
		}
	}
}

func TestProbe(t *testing.T) {
	for _, tt := range []struct {
		status int
		date   time.Time
		bad    string // what is found wrong
	}{{200, time.Now(), ""}, {200, time.Now().Add(-time.Hour), "clock"}, {401, time.Now(), "balance query"}} {
		b := connect(t, func(w http.ResponseWriter, r *http.Request) {
			if r.Method != http.MethodGet {
				t.Errorf("a trial sends %s", r.Method)
			}
			w.Header().Set("Date", tt.date.UTC().Format(http.TimeFormat))
			switch {
			case tt.status != 200:
				w.WriteHeader(tt.status)
			case r.URL.Path == "/balances":
				io.WriteString(w, `{"balances":[{"available":"99.50","currency":"CNY"}]}`)
			default:
				w.WriteHeader(404)
				io.WriteString(w, `{"code":"payment_not_found"}`)
			}
		})
		var bad []string
		for _, f := range b.Probe(t.Context()) {
			if !f.OK {
				bad = append(bad, f.What)
			} else if f.What == "balance" && f.Tell != "CNY 99.50" {
				t.Errorf("balance: %s", f.Tell)
			}
		}
		if strings.Join(bad, " ") != tt.bad {
			t.Errorf("%d: %v is wrong, want %s", tt.status, bad, tt.bad)
		}
	}
}
