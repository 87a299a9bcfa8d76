package raildispatch_test

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/rails"
)

// payer is a fake rail that pays accounts, and answers what a test says, one answer a call;
// the last one for ever.
type payer struct {
	name string
	mu   sync.Mutex
	pays []answer
	asks []answer
	got  []rails.Payment
}

type answer struct {
	result rails.Result
	err    error
}

func (p *payer) Name() string       { return p.name }
func (p *payer) Accounts() []string { return []string{rails.KindBank} }

func (p *payer) Check(x rails.Payment) error { return rails.CheckAccount(x.Account, p.Accounts()) }

func (p *payer) Pay(_ context.Context, x rails.Payment) (rails.Result, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.got = append(p.got, x)
	return next(&p.pays)
}

func (p *payer) Query(context.Context, string) (rails.Result, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return next(&p.asks)
}

func next(of *[]answer) (rails.Result, error) {
	a := (*of)[0]
	if len(*of) > 1 {
		*of = (*of)[1:]
	}
	return a.result, a.err
}

func (p *payer) payments() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return len(p.got)
}

// forgetful is a payer that knows a reference for an hour.
type forgetful struct{ *payer }

func (forgetful) Remembers() time.Duration { return time.Hour }

// What a rail may have paid and forgotten is not sent again.
func TestForgetfulRail(t *testing.T) {
	w := newWorld(t)
	w.merchant("m")
	own := &payer{name: "own", pays: []answer{{rails.Result{}, errors.New("no answer")}}, asks: []answer{{rails.Result{State: rails.NotFound}, nil}}}
	later := ledgertest.Day(40) // the ledger's clock stands still
	o := w.options()
	o.Rail, o.Payees, o.Now = forgetful{own}, accounts{"cu_a": bea}, func() time.Time { return later }
	_, stop := w.dispatch(o)
	no := w.Request("m", "a", 500)
	w.Eventually(func() string { return "it to be sent again" }, func() bool { return own.payments() > 2 })
	stop()
	later = later.Add(time.Hour)
	before := own.payments()
	d, _ := w.dispatch(o)
	w.Eventually(func() string { return "a trouble" }, func() bool { return d.Trouble("own") != nil })
	if is := d.Trouble("own"); is.Code != "TOO_OLD" || own.payments() != before {
		t.Errorf("%+v after %d payments, before %d", is, own.payments(), before)
	}
	if story, _ := w.Story("m", no); story[len(story)-1] != "PayoutOutcomeUnknown" {
		t.Errorf("the log says %v", story)
	}
}

// accounts are a fake of the vault.
type accounts map[string]rails.Account

func (a accounts) Account(_ context.Context, pseudonym string) (rails.Account, error) {
	account, ok := a[pseudonym]
	if !ok {
		return account, raildispatch.ErrForgotten
	}
	return account, nil
}

func (a accounts) At(string) raildispatch.Payees { return a }

var bea = rails.Account{Kind: rails.KindBank, ID: "62220212"}

// A merchant's own rail is given the account behind the payee; it may have to hear an order
// twice, and may wait for the payee.
func TestOwnRail(t *testing.T) {
	w := newWorld(t)
	w.merchant("m")
	w.merchant("other")
	own := &payer{
		name: "own",
		pays: []answer{{rails.Result{State: rails.Pending, Waits: "https://bank.example/1"}, nil}, {rails.Result{State: rails.Pending, Waits: "https://bank.example/2"}, nil}},
		asks: []answer{{rails.Result{State: rails.Pending, Repeat: true}, nil}, {rails.Result{State: rails.Pending, Waits: "https://bank.example/2"}, nil}, {rails.Result{State: rails.Paid, RailID: "B1"}, nil}},
	}
	o := w.options()
	o.Own, o.Payees = map[string]rails.Rail{"m": own}, accounts{"cu_a": bea}
	w.dispatch(o)
	no := w.Request("m", "a", 500)
	w.Wait("m", no, "PayoutPaid")
	if own.payments() != 2 || own.got[0].Account != bea || own.got[0] != own.got[1] {
		t.Errorf("it was told to pay %+v", own.got)
	}
	if story, _ := w.Story("m", no); !slices.Equal(story[len(story)-4:], []string{"PayoutSubmitted", "PayeeAsked", "PayeeAsked", "PayoutPaid"}) {
		t.Errorf("the log says %v", story)
	}
	w.Wait("other", w.Request("other", "b", 700), "PayoutPaid") // by the bank of everybody
	if own.payments() != 2 {
		t.Error("it pays for others")
	}
}

// Who was erased before anybody was told to pay gets nothing; after that, only the rail can
// say whether they did.
func TestForgottenPayee(t *testing.T) {
	w := newWorld(t)
	w.merchant("m")
	trouble := answer{rails.Result{}, &rails.Trouble{Code: "NO_AUTH", Do: "sign the contract"}}
	own := &payer{name: "own", pays: []answer{trouble}, asks: []answer{{rails.Result{State: rails.NotFound}, nil}}}
	known := accounts{"cu_late": bea, "cu_other": {Kind: rails.KindWechat, ID: "o1"}}
	o := w.options()
	o.Rail, o.Payees = own, known
	d, stop := w.dispatch(o)
	w.Wait("m", w.Request("m", "gone", 500), "PayoutFailed")
	w.Wait("m", w.Request("m", "other", 500), "PayoutFailed") // asked for before there was this rail
	if own.payments() != 0 {
		t.Error("somebody was paid who is not known")
	}
	late := w.Request("m", "late", 500)
	w.Wait("m", late, "PayoutOutcomeUnknown")
	w.Eventually(func() string { return "a trouble" }, func() bool { return d.Trouble("own") != nil })
	if is := d.Trouble("own"); is.Code != "NO_AUTH" || !strings.Contains(w.Log.String(), "operator action required") {
		t.Errorf("%+v", is)
	}
	stop()
	delete(known, "cu_late")
	d, _ = w.dispatch(o)
	w.Eventually(func() string { return "another trouble" }, func() bool { return d.Trouble("own") != nil })
	if is := d.Trouble("own"); is.Code != "PAYEE_FORGOTTEN" {
		t.Errorf("%+v", is)
	}
	if story, _ := w.Story("m", late); story[len(story)-1] != "PayoutOutcomeUnknown" {
		t.Errorf("the log says %v", story)
	}
}

// What a provider says of a payment that failed is in the log for ever: without whom it was for.
func TestReasonNamesNobody(t *testing.T) {
	w := newWorld(t)
	w.merchant("m")
	account := rails.Account{Kind: rails.KindBank, ID: "6222021234567894", Name: "李 四"}
	own := &payer{name: "own", pays: []answer{{rails.Result{State: rails.Failed, Code: "CLOSED", Why: "account 6222 0212-3456 7894 of 李四 is closed"}, nil}}}
	o := w.options()
	o.Rail, o.Payees = own, accounts{"cu_a": account}
	w.dispatch(o)
	no := w.Request("m", "a", 500)
	w.Wait("m", no, "PayoutFailed")
	for e, err := range w.Store.ReadStream(t.Context(), domain.MerchantStream("m"), 1, eventstore.ReadOptions{}) {
		if err != nil {
			t.Fatal(err)
		}
		if e.Type == "PayoutFailed" && !strings.Contains(string(e.Data), `"account **** of **** is closed"`) {
			t.Errorf("the log says %s", e.Data)
		}
	}
}

// repeating is a rail whose errors repeat the order, as a provider's answers do.
type repeating struct {
	*payer
	says func(rails.Payment) (rails.Result, error)
}

func (r *repeating) Pay(ctx context.Context, x rails.Payment) (rails.Result, error) {
	r.payer.Pay(ctx, x)
	return r.says(x)
}

// Whatever a rail says, and however it says it, neither the events nor the log name the payee.
func TestErrorsNameNobody(t *testing.T) {
	ascii := func(s string) string { return strings.Trim(strconv.QuoteToASCII(s), `"`) }
	bank := rails.Account{Kind: rails.KindBank, ID: "6222021234567894", Name: "李四"}
	phone := rails.Account{Kind: rails.KindBank, ID: "+8613800138000", Name: "Bea Li"}
	for name, tt := range map[string]struct {
		account rails.Account
		says    func(rails.Payment) (rails.Result, error)
		left    string // of what it said, for who looks for the cause
	}{
		"error": {bank, func(x rails.Payment) (rails.Result, error) {
			return rails.Result{}, fmt.Errorf("502 bad gateway: account=%s&name=%s", x.Account.ID, url.QueryEscape(x.Account.Name))
		}, "502 bad gateway"},
		"JSON": {bank, func(x rails.Payment) (rails.Result, error) {
			return rails.Result{}, fmt.Errorf(`no outcome in {"to":"6222 0212 3456 7894","name":"%s"}`, ascii(x.Account.Name))
		}, "no outcome in"},
		"cut off": {bank, func(x rails.Payment) (rails.Result, error) {
			return rails.Result{}, errors.New("unexpected end of <p>" + x.Account.Name + " " + x.Account.ID[:12])
		}, "unexpected end of"},
		"panic": {bank, func(x rails.Payment) (rails.Result, error) { panic("no route to " + x.Account.Text()) }, "no route to"},
		"trouble": {bank, func(x rails.Payment) (rails.Result, error) {
			return rails.Result{}, &rails.Trouble{Code: "LIMIT", Do: "unlock " + x.Account.Text()}
		}, "unlock"},
		"code": {bank, func(x rails.Payment) (rails.Result, error) {
			return rails.Result{State: rails.Failed, Code: "CLOSED_" + x.Account.ID}, nil
		}, "CLOSED"},
		"phone": {phone, func(rails.Payment) (rails.Result, error) {
			return rails.Result{}, errors.New("no user 13800138000, LI BEA, at the provider")
		}, "at the provider"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.merchant("m")
			o := w.options()
			o.Rail = &repeating{&payer{name: "own", pays: []answer{{}}, asks: []answer{{rails.Result{State: rails.NotFound}, nil}}}, tt.says}
			o.Payees = accounts{"cu_a": tt.account}
			_, stop := w.dispatch(o)
			no := w.Request("m", "a", 500)
			w.Eventually(func() string { return "an answer" }, func() bool {
				story, _ := w.Story("m", no)
				return slices.Contains([]string{"PayoutOutcomeUnknown", "PayoutFailed"}, story[len(story)-1])
			})
			stop()
			// The numbers in a stack trace can contain any four digits.
			said := regexp.MustCompile(`0x[0-9a-f]+|goroutine \d+`).ReplaceAllString(w.Log.String(), "")
			for e, err := range w.Store.ReadStream(t.Context(), domain.MerchantStream("m"), 1, eventstore.ReadOptions{}) {
				if err != nil {
					t.Fatal(err)
				}
				said += string(e.Data) + "\n"
			}
			for _, secret := range []string{"6222", "3456", "13800138000", "李", "%E6%9D%8E", "674e", "Bea", "BEA"} {
				if strings.Contains(said, secret) {
					t.Errorf("%s is in\n%s", secret, said)
				}
			}
			if !strings.Contains(said, tt.left) {
				t.Errorf("nobody learns the cause from\n%s", said)
			}
		})
	}
}
