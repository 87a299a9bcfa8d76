package funds

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
	"github.com/amends-ledger/amends/rails"
)

// Books is the ledger's side of the comparison. Both methods include everything that was in the
// log when they were called.
type Books interface {
	Wallets(ctx context.Context) ([]wallet.Balance, eventstore.Position, error)
	// InFlight lists the payouts that are at a rail, and those that failed after a position.
	InFlight(ctx context.Context, failedAfter eventstore.Position) ([]records.Record, error)
}

const (
	// providerTimeout limits the balance call of an account, and all its payout queries together.
	providerTimeout = 10 * time.Second
	// maxQueries limits the payouts that one check queries per account and currency.
	maxQueries = 200
	// accountsAtOnce limits concurrent calls: every merchant may have an account of its own.
	accountsAtOnce = 8
	// maxSum is where sums saturate, far above any balance and below overflow.
	maxSum = 1 << 62
)

// reading is one account's balance, and what the ledger expects in it.
type reading struct {
	account   Account
	at        time.Time
	balances  []domain.Money
	err       error // why there are none
	enteredBy string
	expected  map[domain.Currency]*expectation
}

// expectation is in minor units. Wallets include the holds of the payouts in flight.
type expectation struct {
	wallets   int64
	left      int64 // in flight, and no longer needed in the account
	uncertain int64 // in flight, and may or may not have left the account
	payouts   []records.Record
}

// read takes the books before and after the balances, because payouts go on meanwhile. Whatever
// moved in between is counted in the account's favor, so that a shortfall is certain.
func (c *Checker) read(ctx context.Context, accounts []Account, entered map[string]domain.Money) ([]*reading, error) {
	before, position, err := c.Books.Wallets(ctx)
	if err != nil {
		return nil, err
	}
	var all []*reading
	for _, a := range accounts {
		all = append(all, &reading{account: a, at: c.Clock.Now().UTC(), expected: map[domain.Currency]*expectation{}})
	}
	concurrently(ctx, all, func(ctx context.Context, r *reading) { r.balances, r.err = r.account.balances(ctx, entered) })
	payouts, err := c.Books.InFlight(ctx, position)
	if err != nil {
		return nil, err
	}
	after, _, err := c.Books.Wallets(ctx)
	if err != nil {
		return nil, err
	}
	expected := c.route(all)
	earlier := map[[2]string]wallet.Balance{}
	for _, w := range before {
		earlier[[2]string{w.Merchant, w.Currency}] = w
	}
	for _, w := range after {
		if e := expected(w.Merchant, w.Currency); e != nil {
			e.wallets = min(e.wallets+throughout(earlier[[2]string{w.Merchant, w.Currency}], w), maxSum)
		}
	}
	for _, p := range payouts {
		if e := expected(p.Merchant, p.Currency); e != nil {
			e.payouts = append(e.payouts, p)
		}
	}
	concurrently(ctx, all, func(ctx context.Context, r *reading) { r.locatePayouts(ctx) })
	return all, ctx.Err()
}

// throughout is the least that a wallet held between two moments. What a merchant owes is not
// subtracted: it does not reduce the money of the others.
func throughout(before, after wallet.Balance) int64 {
	spent := after.Paid - before.Paid + after.Debited - before.Debited
	return max(0, min(before.Available+before.Held-spent, after.Available+after.Held))
}

// route finds the expectation that a wallet belongs to; nil if its account is not being read.
func (c *Checker) route(readings []*reading) func(merchant, currency string) *expectation {
	own := map[string]*reading{}
	for _, a := range c.Accounts {
		for _, merchant := range a.Merchants {
			own[merchant] = nil
		}
	}
	var fallback *reading
	for _, r := range readings {
		for _, merchant := range r.account.Merchants {
			own[merchant] = r
		}
		if r.account.Default {
			fallback = r
		}
	}
	return func(merchant, currency string) *expectation {
		r, ok := own[merchant]
		if !ok && (c.Unbacked == nil || !c.Unbacked(merchant)) {
			r = fallback
		}
		if r == nil {
			return nil
		}
		return r.expect(domain.Currency(currency))
	}
}

func (r *reading) expect(currency domain.Currency) *expectation {
	if r.expected[currency] == nil {
		r.expected[currency] = &expectation{}
	}
	return r.expected[currency]
}

func concurrently(ctx context.Context, all []*reading, call func(context.Context, *reading)) {
	var wg sync.WaitGroup
	slots := make(chan struct{}, accountsAtOnce)
	for _, r := range all {
		slots <- struct{}{}
		wg.Go(func() {
			defer func() { <-slots }()
			ctx, cancel := context.WithTimeout(ctx, providerTimeout)
			defer cancel()
			call(ctx, r)
		})
	}
	wg.Wait()
}

func (r *reading) balance(currency domain.Currency) (int64, bool) {
	i := slices.IndexFunc(r.balances, func(m domain.Money) bool { return m.Currency == currency })
	if i < 0 {
		return 0, false
	}
	return r.balances[i].Minor, true
}

// locatePayouts finds out which payouts in flight have left the account. The provider is queried
// only if that decides the result: payouts that wait for funds must not hide the shortfall.
func (r *reading) locatePayouts(ctx context.Context) {
	for currency, e := range r.expected {
		balance, known := r.balance(currency)
		queries := 0
		if known && balance < e.wallets {
			queries = maxQueries
		}
		for i, p := range e.payouts {
			rail := r.account.rail(p.Rail)
			switch {
			case rail == nil: // the merchant's former account pays it
				e.left += p.Amount
			case p.Status == string(domain.Failed) || i >= queries: // a failed one may have been locked when the balance was read
				e.uncertain += p.Amount
			default:
				switch result, err := rail.Query(ctx, p.RailRef); {
				case err != nil:
					e.uncertain += p.Amount
				case result.State == rails.NotFound:
				case result.State == rails.Paid && !result.Returned, result.State == rails.Pending && (result.Confirming || result.Waits != ""):
					e.left += p.Amount
				default:
					e.uncertain += p.Amount
				}
			}
		}
	}
}
