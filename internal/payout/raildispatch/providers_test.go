package raildispatch_test

import (
	"context"
	"net/http"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/fakealipay"
	"github.com/amends-ledger/amends/internal/dev/test/fakewechat"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/alipay"
	"github.com/amends-ledger/amends/rails/railtest"
	"github.com/amends-ledger/amends/rails/wechat"
)

// fakeProvider is the fake of a provider, with the real adapter in front of it.
type fakeProvider struct {
	url     string
	account rails.Account
	// connect makes an adapter, with credentials that are right or wrong.
	connect func(client *http.Client, rightKey bool) (rails.Rail, error)
	// book is the state of the transfer under a reference, or "", and the number of all transfers.
	book func(reference string) (state string, transfers int)
	// delay, if set, leaves transfers in work that the provider usually completes at once.
	delay func()
}

// refusal is a provider's error. The zero value is none.
type refusal struct {
	status        int // WeChat's
	code, message string
}

func readFile(t *testing.T, name string) string {
	t.Helper()
	b, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

var fakeProviders = map[string]func(t *testing.T, refuse func(reference string) refusal) fakeProvider{
	"Alipay": func(t *testing.T, refuse func(string) refusal) fakeProvider {
		f := fakealipay.New(t, readFile(t, "../../../rails/alipay/testdata/alipayRootCert.crt"))
		f.Object = func(no string) (string, string) { r := refuse(no); return r.code, r.message }
		return fakeProvider{
			url: f.URL, account: rails.Account{Kind: rails.KindAlipay, ID: "2088000000000002", Name: fakealipay.Holder},
			delay: func() { f.Dealing = true },
			connect: func(client *http.Client, rightKey bool) (rails.Rail, error) {
				o := alipay.Options{Address: f.URL + "/gateway.do", App: fakealipay.App, Client: client, Key: f.Key, AppCert: f.AppChain, AlipayCert: f.Chain, RootCert: f.Roots}
				if !rightKey {
					o.Key = fakealipay.SpareKey()
				}
				return alipay.New(o)
			},
			book: func(reference string) (state string, _ int) {
				f.Mu.Lock()
				defer f.Mu.Unlock()
				if transfer := f.Book[reference]; transfer != nil {
					state = transfer.Status
				}
				return state, len(f.Book)
			},
		}
	},
	"WeChat": func(t *testing.T, refuse func(string) refusal) fakeProvider {
		key := strings.ReplaceAll(readFile(t, "../../../rails/wechat/testdata/merchant.pem"), "TESTING KEY", "PRIVATE KEY")
		f := fakewechat.New(t, key)
		f.Object = func(no string) (int, string, string) { r := refuse(no); return r.status, r.code, r.message }
		return fakeProvider{
			url: f.URL, account: rails.Account{Kind: rails.KindWechat, ID: fakewechat.OpenID, Name: fakewechat.Holder},
			connect: func(client *http.Client, rightKey bool) (rails.Rail, error) {
				o := wechat.Options{
					Address: f.URL, Merchant: fakewechat.Merchant, App: fakewechat.App, Serial: fakewechat.Serial, Key: key, APIKey: fakewechat.APIKey,
					PublicKeyID: fakewechat.KeyID, PublicKey: f.PublicKey, Client: client,
				}
				if !rightKey {
					o.Serial = strings.Repeat("A", len(o.Serial))
				}
				return wechat.New(o)
			},
			book: func(reference string) (state string, _ int) {
				f.Mu.Lock()
				defer f.Mu.Unlock()
				if bill := f.Book[reference]; bill != nil {
					state = bill.State
				}
				return state, len(f.Book)
			},
		}
	},
}

// Account implements rails.Payees: all customers have the same.
func (p fakeProvider) Account(context.Context, string) (rails.Account, error) { return p.account, nil }

func (p fakeProvider) At(string) raildispatch.Payees { return p }

// optionsFor are the options of a dispatcher that pays through a fake.
func (w *world) optionsFor(p fakeProvider, client *http.Client, rightKey bool) raildispatch.Options {
	rail, err := p.connect(client, rightKey)
	if err != nil {
		w.T.Fatal(err)
	}
	o := w.options()
	o.Rail, o.Payees, o.Now = rail, p, w.Clock.Now
	return o
}

// requestNow requests a payout that takes effect at the ledger's time, unlike those of Request.
func (w *world) requestNow(key string) string {
	terms := domain.PayoutTerms{Money: cny(5_00), Reason: "shipping", Entry: "cli", OrderNo: "o-" + key, Customer: &domain.Subject{Pseudonym: "cu_" + key}}
	return w.Give("m1", key, ledgertest.Owner, time.Time{}, domain.RequestPayout{PayoutTerms: terms}).Payout()
}

func TestAlipayPayoutTakesOneCall(t *testing.T) {
	w := newWorld(t)
	w.merchant("m1")
	provider := fakeProviders["Alipay"](t, func(string) refusal { return refusal{} })
	client := railtest.Client(t, provider.url)
	counted := &countedCalls{RoundTripper: client.Transport}
	client.Transport = counted
	_, stop := w.dispatch(w.optionsFor(provider, client, true))
	w.Wait("m1", w.requestNow("one"), "PayoutPaid")
	stop()
	if calls := counted.calls.Load(); calls != 1 {
		t.Errorf("%d calls", calls)
	}
}

type countedCalls struct {
	http.RoundTripper
	calls atomic.Int64
}

func (c *countedCalls) RoundTrip(r *http.Request) (*http.Response, error) {
	c.calls.Add(1)
	return c.RoundTripper.RoundTrip(r)
}
