package exporttest

import (
	"context"
	"fmt"
	"log/slog"
	"maps"
	"math/rand/v2"
	"net/http/httptest"
	"slices"
	"testing"
	"time"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/console"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/internal/report/export/parquet"
	"github.com/amends-ledger/amends/internal/report/export/xlsx"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/sms"
)

// books is a service whose merchants did business around several month ends, and the totals
// that the test counted by itself while they did.
type books struct {
	log    *projtest.Log
	ledger *ledger.Ledger
	views  *projections.DB
	orders *orders.File // nil unless a test stores some
	url    string       // of the API and the console
	rand   *rand.Rand
	keys   int

	want   monthly
	closes map[month]int64 // the wallet's total at the end of the month
	cases  map[string]int  // how often each hard case occurred
}

// month is a month of one merchant.
type month struct{ Merchant, Month string }

// totals are minor units.
type totals struct{ Paid, Returned, Recovered, Net int64 }

// monthly has no entry for a month in which no payout's money moved.
type monthly map[month]totals

func (m monthly) add(k month, t totals) {
	if t != (totals{}) {
		old := m[k]
		m[k] = totals{old.Paid + t.Paid, old.Returned + t.Returned, old.Recovered + t.Recovered, old.Net + t.Net}
	}
}

// book adds an amount of a wallet category.
func (m monthly) book(merchant, day, category string, minor int64) {
	t := map[string]totals{
		"paid": {Paid: minor, Net: minor}, "returned": {Returned: minor, Net: -minor}, "recovered": {Recovered: minor, Net: -minor},
		"recovery_reversal": {Recovered: -minor, Net: minor},
	}
	if day != "" {
		m.add(month{merchant, day[:len("2006-01")]}, t[category])
	}
}

// ownerTokens accepts a merchant's ID as the token of its owner, and "finance" for that role.
type ownerTokens struct{}

func (ownerTokens) Verify(_ context.Context, token string) (identity.Principal, error) {
	if token == "finance" {
		return identity.Principal{Role: domain.RoleFinance, Subject: "fay"}, nil
	}
	return identity.Principal{Role: domain.RoleOwner, Merchant: token, Subject: "boss"}, nil
}

func (ownerTokens) VerifyLogin(context.Context, string) ([]identity.Principal, error) {
	return nil, &identity.Refusal{Kind: identity.UnknownIssuer}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

var booksMerchants = []string{"m1", "m2"}

// openBooks runs no dispatcher, so the seed alone decides when a payout is paid.
func openBooks(t *testing.T, seed uint64) *books {
	b := emptyBooks(t, seed)
	for _, id := range booksMerchants {
		b.trade(t, &trader{id: id, now: booksStart})
	}
	b.serve(t)
	return b
}

var booksStart = time.Date(2024, 1, 31, 6, 0, 0, 0, time.UTC)

func emptyBooks(t *testing.T, seed uint64) *books {
	b := &books{log: projtest.NewLog(), rand: rand.New(rand.NewPCG(seed, 0)), want: monthly{}, closes: map[month]int64{}, cases: map[string]int{}}
	key := []byte("thirty-two bytes are a good key!")
	keys, err := keyindex.Open(keyindex.Options{Dir: "/keys", FS: vfs.NewMem()})
	check(t, err)
	t.Cleanup(func() { keys.Close() })
	codes, err := sms.NewCodes(key)
	check(t, err)
	b.ledger, err = ledger.Open(t.Context(), ledger.Options{Store: b.log, Keys: keys, Codes: codes, Clock: clock.Real{}, FingerprintKey: key})
	check(t, err)
	t.Cleanup(func() { b.ledger.Close() })

	exempt := cny(50_00)
	b.do(t, &trader{now: booksStart}, domain.RolePlatform, domain.PublishPolicy{Name: "p", Policy: domain.Policy{SMSExemptMax: &exempt}})
	return b
}

func (b *books) serve(t *testing.T) {
	key := []byte("thirty-two bytes are a good key!")
	b.views = projtest.SQLite(t)(t, projections.Options{})
	projtest.Run(t, b.log, b.views, allViews(), projections.RunnerOptions{})
	runner, stop := projtest.Start(t, b.log, b.views, allViews(), projections.RunnerOptions{})
	t.Cleanup(func() { stop() })
	persons, err := vault.OpenMemory(key, nil)
	check(t, err)
	t.Cleanup(func() { persons.Close() })
	formats := api.ExportFormats()
	formats["xlsx"] = func(bool) export.Format { return xlsx.Format() }
	formats["parquet"] = func(bool) export.Format { return parquet.Format() }
	quiet := slog.New(slog.DiscardHandler)
	server := api.New(api.Options{
		Ledger: b.ledger, Store: b.log, Views: b.views, Runner: runner, Vault: persons, Tokens: ownerTokens{}, Orders: b.orders,
		Log: quiet, Exports: t.TempDir(), ExportFormats: formats, StatementFiles: t.TempDir(), StatementKey: key,
	})
	t.Cleanup(func() { server.Close() })
	pages, err := console.New(shell.Options{API: server, Log: quiet})
	check(t, err)
	site := httptest.NewServer(pages.Before(server))
	t.Cleanup(site.Close)
	b.url = site.URL
}

func (b *books) client(t *testing.T, merchant string) client.Merchant {
	c, err := client.New(b.url, client.Options{Tokens: client.Token(merchant), Patience: poll.Timeout})
	check(t, err)
	return c.Merchant(merchant)
}

// months lists every month in which a merchant did something.
func (b *books) months() []month { return slices.Collect(maps.Keys(b.closes)) }

func cny(minor int64) domain.Money { return domain.Money{Minor: minor, Currency: "CNY"} }

// trader is the test's own model of a merchant.
type trader struct {
	id         string
	now        time.Time
	zone       *time.Location
	day        string // the latest that any of its clocks has shown
	balance    int64
	open, paid []*tradedPayout
	topUp      domain.CreditWallet // the latest
	mistyped   []mistypedRecovery
}

// mistypedRecovery is a recovery that was too high and awaits its correction.
type mistypedRecovery struct {
	payout *tradedPayout
	debit  domain.DebitWallet
}

type tradedPayout struct {
	no, day     string // day of its latest step
	minor, left int64  // left is what is not recovered
	disputes    int
	failed      bool
}

func (b *books) do(t *testing.T, m *trader, role domain.Role, c domain.Command) []domain.Event {
	t.Helper()
	b.keys++
	actor := domain.Actor{Role: role}
	if role == domain.RoleOwner {
		actor.ID = "boss"
	}
	r, err := b.ledger.Do(t.Context(), ledger.Request{Merchant: m.id, Key: fmt.Sprint("k", b.keys), Actor: actor, EffectiveAt: m.now, Command: c})
	if err != nil || r.Refusal() != nil {
		t.Fatalf("%#v: %v, %+v", c, err, r.Refusal())
	}
	return r.Events
}

// trade plays the hours around six month ends, in which some zones are in the next month and others are not.
func (b *books) trade(t *testing.T, m *trader) {
	zones := []string{"Asia/Shanghai", "America/Los_Angeles", "Pacific/Kiritimati", "Europe/London", "Pacific/Pago_Pago", "Asia/Kathmandu"}
	profile := domain.Profile{Currency: "CNY", Policy: "p", SelfAfterSales: true, WalletOpen: true}
	move := func() {
		var err error
		profile.Zone = zones[b.rand.IntN(len(zones))]
		m.zone, err = time.LoadLocation(profile.Zone)
		check(t, err)
	}
	move()
	b.do(t, m, domain.RolePlatform, domain.RegisterMerchant{Profile: profile, Owner: domain.Operator{ID: "boss", Phone: domain.Subject{Pseudonym: "ph", Commitment: "c"}}})
	b.do(t, m, domain.RoleOwner, domain.OpenService{Agreement: "1"})
	b.do(t, m, domain.RoleOwner, domain.SetSMSExemption{Max: cny(50_00)})
	b.do(t, m, domain.RolePlatform, domain.CreditWallet{Money: cny(10_000_00), Reference: "opening"})
	m.balance = 10_000_00
	for end := time.February; end <= time.July; end++ {
		midnight := time.Date(2024, end, 1, 0, 0, 0, 0, time.UTC)
		for m.now = midnight.Add(-16 * time.Hour); m.now.Before(midnight.Add(13 * time.Hour)); m.now = m.now.Add(time.Duration(b.rand.Int64N(int64(90 * time.Minute)))) {
			m.day = max(m.day, m.now.In(m.zone).Format(time.DateOnly))
			if b.rand.IntN(6) == 0 {
				move()
				b.do(t, m, domain.RolePlatform, domain.UpdateMerchantProfile{Profile: profile})
				m.day = max(m.day, m.now.In(m.zone).Format(time.DateOnly))
			}
			b.step(t, m)
			b.closes[month{m.id, m.day[:7]}] = m.balance
		}
	}
}

func (b *books) step(t *testing.T, m *trader) {
	book := func(p *tradedPayout, category string, minor, sign int64) {
		b.want.book(m.id, m.day, category, minor)
		m.balance += sign * minor
		if p.day[:7] != m.day[:7] {
			b.cases[category+" in a later month"]++
		}
		if m.now.In(m.zone).Format("2006-01") != m.day[:7] {
			b.cases["booked after a move back into a closed month"]++
		}
		p.day = m.day
	}
	take := func(from *[]*tradedPayout) *tradedPayout {
		i := b.rand.IntN(len(*from))
		p := (*from)[i]
		*from = slices.Delete(*from, i, i+1)
		return p
	}
	if len(m.mistyped) > 1 {
		wrong := m.mistyped[0]
		m.mistyped = m.mistyped[1:]
		b.do(t, m, domain.RolePlatform, wrong.debit)
		book(wrong.payout, "recovery_reversal", wrong.debit.Money.Minor, -1)
	}
	switch roll := b.rand.IntN(12); {
	case roll < 4 && len(m.open) > 0:
		p := take(&m.open)
		if roll == 0 && !p.failed { // it turns out to be paid later
			b.do(t, m, domain.RoleProcessor, domain.RecordFailed{Payout: p.no, Code: "X"})
			p.failed, m.open = true, append(m.open, p)
			return
		}
		if p.failed {
			b.cases["paid after failed"]++
		}
		b.do(t, m, domain.RoleProcessor, domain.RecordPaid{Payout: p.no, RailID: "r-" + p.no})
		book(p, "paid", p.minor, -1)
		m.paid = append(m.paid, p)
	case roll < 7 && len(m.paid) > 2:
		p := take(&m.paid)
		if roll == 4 && p.left == p.minor {
			// The bank's date is often in a closed month, and must not change it.
			b.do(t, m, domain.RoleProcessor, domain.RecordReturned{Payout: p.no, BankDate: p.day})
			book(p, "returned", p.minor, 1)
			return
		}
		p.disputes++
		recovered := cny(1 + b.rand.Int64N(p.left))
		b.do(t, m, domain.RoleOwner, domain.OpenDispute{Payout: p.no})
		b.do(t, m, domain.RolePlatform, domain.ResolveDispute{
			Payout: p.no, Dispute: domain.DisputeID(p.no, p.disputes), Outcome: domain.DisputeUpheld, Recovered: &recovered,
		})
		book(p, "recovered", recovered.Minor, 1)
		if recovered.Minor%3 > 0 { // not a random number, which would change every seed's other cases
			excess := cny(recovered.Minor / (recovered.Minor % 3))
			m.mistyped = append(m.mistyped, mistypedRecovery{p, domain.DebitWallet{Money: excess, Reference: domain.DisputeID(p.no, p.disputes)}})
		}
		if p.left -= recovered.Minor; p.left > 0 {
			m.paid = append(m.paid, p)
		}
	case roll == 7:
		if wrong := m.topUp; wrong.Reference != "" && b.rand.IntN(2) == 0 {
			b.do(t, m, domain.RolePlatform, domain.ReverseTopUp{Money: wrong.Money, Reference: wrong.Reference})
			m.balance -= wrong.Money.Minor
			m.topUp.Money.Minor += 1 + b.rand.Int64N(100_00)
			b.cases["top-up corrected"]++
		} else {
			m.topUp = domain.CreditWallet{Money: cny(1 + b.rand.Int64N(100_00)), Reference: fmt.Sprint("bank-", b.keys)}
		}
		b.do(t, m, domain.RolePlatform, m.topUp)
		m.balance += m.topUp.Money.Minor
	default:
		minor := 1 + b.rand.Int64N(50_00)
		events := b.do(t, m, domain.RoleOwner, domain.RequestPayout{PayoutTerms: domain.PayoutTerms{
			Money: cny(minor), Reason: []string{"shipping", "quality"}[roll%2], Entry: domain.Entries[0],
		}})
		no := events[len(events)-1].(domain.PayoutAuthorized).Payout
		b.do(t, m, domain.RoleProcessor, domain.SubmitPayout{Payout: no, Rail: "bank"})
		m.open = append(m.open, &tradedPayout{no: no, day: m.day, minor: minor, left: minor})
	}
}
