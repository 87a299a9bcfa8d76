package funds

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
	"github.com/amends-ledger/amends/rails"
)

// provider is a rail whose balance is in CNY. A query for a payment that it lacks fails.
type provider struct {
	rails.Rail
	name     string
	balance  int64
	down     bool
	payments map[string]rails.Result
	during   func() // runs during the balance call
}

func (p *provider) Name() string { return p.name }

func (p *provider) Balances(context.Context) ([]domain.Money, error) {
	if p.during != nil {
		p.during()
	}
	if p.down {
		return nil, errors.New("NO_AUTH")
	}
	return []domain.Money{{Minor: p.balance, Currency: "CNY"}}, nil
}

func (p *provider) Query(_ context.Context, reference string) (rails.Result, error) {
	if r, ok := p.payments[reference]; ok {
		return r, nil
	}
	return rails.Result{}, errors.New("timeout")
}

type books struct {
	wallets []wallet.Balance
	payouts []records.Record
}

func (b *books) Wallets(context.Context) ([]wallet.Balance, eventstore.Position, error) {
	return append([]wallet.Balance(nil), b.wallets...), 1, nil
}

func (b *books) InFlight(context.Context, eventstore.Position) ([]records.Record, error) {
	return b.payouts, nil
}

func cny(merchant string, available, held int64) wallet.Balance {
	return wallet.Balance{Merchant: merchant, Currency: "CNY", Available: available, Held: held}
}

func payout(rail string, state domain.PayoutState) []records.Record {
	return []records.Record{{Merchant: "a", Currency: "CNY", Amount: 30_00, Rail: rail, RailRef: "P1", Status: string(state)}}
}

func checker(b *books, p *provider) *Checker {
	p.name = "bank"
	return &Checker{Accounts: []Account{{Rails: []rails.Rail{p}, Default: true}}, Books: b, Results: &follow.Memory{}, Clock: clock.Real{}}
}

// summary has the rail, currency, status, reason and shortfall of each result.
func summary(results []types.FundsAccount, err error) string {
	if err != nil {
		return err.Error()
	}
	var all []string
	for _, r := range results {
		line := fmt.Sprintln(r.Rail, r.Currency, r.Status, r.Reason)
		if r.Shortfall != nil {
			line += r.Shortfall.Amount
		}
		all = append(all, strings.Join(strings.Fields(line), " "))
	}
	return strings.Join(all, "; ")
}

func TestCheck(t *testing.T) {
	one := func() []wallet.Balance { return []wallet.Balance{cny("a", 70_00, 30_00)} }
	at := func(r rails.Result) map[string]rails.Result { return map[string]rails.Result{"P1": r} }
	submitted := payout("bank", domain.Submitted)
	for name, c := range map[string]struct {
		books
		provider
		want string
	}{
		"exact":                   {books{one(), nil}, provider{balance: 100_00}, "bank CNY covered"},
		"a hold needs its money":  {books{one(), nil}, provider{balance: 99_99}, "bank CNY shortfall 0.01"},
		"no balance":              {books{one(), nil}, provider{down: true}, "bank CNY unknown NO_BALANCE"},
		"no balance, no wallets":  {books{}, provider{down: true}, "bank unknown NO_BALANCE"},
		"paid, not yet recorded":  {books{one(), submitted}, provider{balance: 70_00, payments: at(rails.Result{State: rails.Paid})}, "bank CNY covered"},
		"locked for the customer": {books{one(), submitted}, provider{balance: 70_00, payments: at(rails.Result{State: rails.Pending, Confirming: true})}, "bank CNY covered"},
		"never reached the rail":  {books{one(), submitted}, provider{balance: 70_00, payments: at(rails.Result{State: rails.NotFound})}, "bank CNY shortfall 30.00"},
		"pending":                 {books{one(), submitted}, provider{balance: 70_00, payments: at(rails.Result{State: rails.Pending})}, "bank CNY unknown IN_FLIGHT"},
		"query fails":             {books{one(), submitted}, provider{balance: 70_00}, "bank CNY unknown IN_FLIGHT"},
		"short in any case":       {books{one(), submitted}, provider{balance: 60_00}, "bank CNY shortfall 10.00"},
		"at the former rail":      {books{one(), payout("old", domain.Submitted)}, provider{balance: 70_00}, "bank CNY covered"},
		"failed during the check": {books{one(), payout("bank", domain.Failed)}, provider{balance: 70_00}, "bank CNY unknown IN_FLIGHT"},
		"a debt offsets nothing": {
			books{append(one(), wallet.Balance{Merchant: "b", Currency: "CNY", Owed: 40_00}), nil}, provider{balance: 60_00}, "bank CNY shortfall 40.00",
		},
		"a currency that the account lacks": {
			books{append(one(), wallet.Balance{Merchant: "b", Currency: "GBP", Available: 1}, wallet.Balance{Merchant: "c", Currency: "JPY"}), nil},
			provider{balance: 100_00},
			"bank CNY covered; bank GBP unknown NO_BALANCE",
		},
	} {
		if got := summary(checker(&c.books, &c.provider).Check(t.Context(), "", nil, "")); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

// Money that moves while the balance is being read is no shortfall.
func TestConcurrentMovements(t *testing.T) {
	b := &books{wallets: []wallet.Balance{cny("a", 100_00, 0)}}
	p := &provider{balance: 70_00, during: func() {
		b.wallets[0] = wallet.Balance{Merchant: "a", Currency: "CNY", Available: 570_00, Credited: 500_00, Paid: 30_00}
	}}
	if got := summary(checker(b, p).Check(t.Context(), "", nil, "")); got != "bank CNY covered" {
		t.Error(got)
	}
}

func TestAccountsBackTheirOwnMerchants(t *testing.T) {
	c := checker(&books{wallets: []wallet.Balance{cny("a", 1_00, 0), cny("b", 20_00, 0), cny("c", 300_00, 0)}}, &provider{})
	c.Accounts = append(c.Accounts, Account{Rails: []rails.Rail{&provider{name: "one"}, &provider{name: "two"}}, Merchants: []string{"b", "c"}})
	for rail, want := range map[string]string{
		"": "bank CNY shortfall 1.00; one CNY shortfall 320.00", "bank": "bank CNY shortfall 1.00", "two": "one CNY shortfall 320.00", "other": "",
	} {
		if got := summary(c.Check(t.Context(), rail, nil, "")); got != want {
			t.Errorf("rail %q: got %q, want %q", rail, got, want)
		}
	}
}

func TestResultsOverTime(t *testing.T) {
	b, p, now := &books{wallets: []wallet.Balance{cny("a", 100_00, 0)}}, &provider{}, time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
	c := checker(b, p)
	c.Clock = clock.Movable(func() time.Time { return now })
	check := func(entered *domain.Money) {
		if _, err := c.Check(t.Context(), "bank", entered, "platform/ops"); err != nil {
			t.Fatal(err)
		}
	}
	enter := func(minor int64) { check(&domain.Money{Minor: minor, Currency: "CNY"}) }
	for _, step := range []struct {
		name string
		do   func()
		want string
	}{
		{"at first", func() {}, "bank unknown NOT_CHECKED"},
		{"funded", func() { p.balance = 100_00; check(nil) }, "bank CNY covered"},
		{"checks stop", func() { now = now.Add(maxAge + 1) }, "bank CNY unknown STALE"},
		{"checks resume", func() { check(nil) }, "bank CNY covered"},
		{"the provider fails", func() { p.down = true; check(nil) }, "bank CNY unknown NO_BALANCE"},
		{"drained", func() { p.down, p.balance = false, 10_00; check(nil) }, "bank CNY shortfall 90.00"},
		{"a shortfall outlasts failures and time", func() { p.down, now = true, now.Add(2*maxAge); check(nil) }, "bank CNY shortfall NO_BALANCE 90.00"},
		{"entered too low", func() { enter(40_00); check(nil) }, "bank CNY shortfall 60.00"},
		{"entered", func() { enter(150_00); check(nil) }, "bank CNY covered"},
		{"wallets outgrow it", func() { b.wallets[0].Available = 150_01; check(nil) }, "bank CNY unknown NO_BALANCE"},
		{"an entered balance expires", func() { enter(200_00); now = now.Add(maxAge + 1); check(nil) }, "bank CNY unknown NO_BALANCE"},
		{"corrupt results", func() { enter(200_00); _ = c.Results.Save([]byte("{")) }, "bank unknown NOT_CHECKED"},
	} {
		step.do()
		if got := summary(c.Last()); got != step.want {
			t.Errorf("%s: got %q, want %q", step.name, got, step.want)
		}
	}
}

func TestRunRepeats(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := &provider{balance: 100_00}
		p.during = func() { p.balance -= 1_00 }
		c := checker(&books{wallets: []wallet.Balance{cny("a", 100_00, 0)}}, p)
		ctx, cancel := context.WithTimeout(t.Context(), 24*time.Hour)
		defer cancel()
		var wg sync.WaitGroup
		wg.Go(func() { _ = c.Run(ctx, time.Now(), nil) })
		wg.Wait()
		if got := summary(c.Last()); got != "bank CNY shortfall 24.00" {
			t.Error(got)
		}
	})
}

func TestSignalChecksAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := checker(&books{wallets: []wallet.Balance{cny("a", 100_00, 0)}}, &provider{balance: 100_00})
		recheck := make(chan struct{})
		go func() { _ = c.Run(t.Context(), time.Now(), recheck) }()
		recheck <- struct{}{}
		synctest.Wait()
		if got := summary(c.Last()); got != "bank CNY covered" {
			t.Error(got)
		}
	})
}

func TestAccountsOfOneWalletAddUp(t *testing.T) {
	one, two, now := &provider{name: "one", balance: 60_00}, &provider{name: "two", balance: 39_00}, time.Unix(1e9, 0)
	c := &Checker{
		Accounts: Pool([]Account{{Rails: []rails.Rail{one}, Default: true}, {Rails: []rails.Rail{two}, Default: true}}),
		Books:    &books{wallets: []wallet.Balance{cny("a", 100_00, 0)}}, Results: &follow.Memory{}, Clock: clock.Movable(func() time.Time { return now }),
	}
	check := func(rail string, minor int64, want string) {
		t.Helper()
		entered, by := &domain.Money{Minor: minor, Currency: "CNY"}, "me"
		if rail == "" {
			entered = nil
		}
		if got := summary(c.Check(t.Context(), rail, entered, by)); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
	check("", 0, "one CNY shortfall 1.00")
	two.down = true
	check("two", 40_00, "one CNY covered")
	check("", 0, "one CNY covered")
	one.down, now = true, now.Add(2*maxAge)
	check("one", 60_00, "one CNY unknown NO_BALANCE")
	check("two", 30_00, "one CNY shortfall 10.00")
}
