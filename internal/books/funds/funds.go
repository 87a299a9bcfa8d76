// Package funds checks that each provider account holds the money of the wallets that it backs.
// Reconciliation compares payouts one by one, so it cannot notice a top-up that never arrived or
// money that was taken from the account for something else.
package funds

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/rails"
)

// Cursor is the name under which the last results are stored.
const Cursor = "funds"

// Reasons for an unknown status.
const (
	NotChecked = "NOT_CHECKED"
	NoBalance  = "NO_BALANCE"
	Stale      = "STALE"
	InFlight   = "IN_FLIGHT"
)

const (
	// firstCheck lets a starting service resolve its open payouts first.
	firstCheck = time.Minute
	interval   = time.Hour
	// maxAge is how long a result counts as covered: a balance that is entered daily does not lapse.
	maxAge = 36 * time.Hour
	// checkTimeout limits a scheduled check, which waits for the views.
	checkTimeout = 30 * time.Minute
)

// Account is an account at a provider.
type Account struct {
	Rails     []rails.Rail // that pay from it, by name; never empty
	Merchants []string     // that have one of those as their own rail
	Default   bool         // it also pays for merchants without a rail of their own

	parts []Account // the accounts that Pool has joined into this one
}

// Name is the name of the account's first rail.
func (a Account) Name() string { return a.Rails[0].Name() }

// rail is nil for a rail of another account.
func (a Account) rail(name string) rails.Rail {
	if i := slices.IndexFunc(a.Rails, func(r rails.Rail) bool { return r.Name() == name }); i >= 0 {
		return a.Rails[i]
	}
	return nil
}

// Checker runs funds checks and stores their results.
type Checker struct {
	Accounts []Account
	Books    Books // only Check needs them
	Results  follow.Keeper
	Clock    clock.Clock
	// Unbacked, if not nil, reports whether a merchant's money is in an account that is not among Accounts.
	Unbacked func(merchant string) bool

	mu sync.Mutex // guards updates of Results
}

// Last returns the stored results, with at least one for each account. It calls no provider.
func (c *Checker) Last() ([]types.FundsAccount, error) {
	if len(c.Accounts) == 0 {
		return nil, nil
	}
	stored, err := c.load()
	if err != nil {
		return nil, err
	}
	var all []types.FundsAccount
	for _, a := range c.Accounts {
		if len(stored[a.Name()]) == 0 {
			all = append(all, types.FundsAccount{Rail: a.Name(), Pooled: a.pooled(), Status: types.FundsUnknown, Reason: NotChecked, Detail: "the account has not been checked yet"})
		}
		for _, r := range stored[a.Name()] {
			if r.Status == types.FundsCovered && c.expired(r) {
				r.Status, r.Reason, r.Detail = types.FundsUnknown, Stale, fmt.Sprintf("the last balance is more than %d hours old", maxAge/time.Hour)
			}
			all = append(all, r)
		}
	}
	return all, nil
}

// expired also distrusts a result from the future, which a corrected clock leaves behind.
func (c *Checker) expired(r types.FundsAccount) bool {
	return r.CheckedAt == nil || c.Clock.Now().Sub(*r.CheckedAt).Abs() > maxAge
}

// Check checks the account of a rail, or all accounts for "", and returns their results. A balance
// that somebody (by) entered is used in place of the provider's. An unknown rail has no results.
func (c *Checker) Check(ctx context.Context, rail string, entered *domain.Money, by string) ([]types.FundsAccount, error) {
	accounts := slices.DeleteFunc(slices.Clone(c.Accounts), func(a Account) bool { return rail != "" && a.rail(rail) == nil })
	if len(accounts) == 0 {
		return nil, nil
	}
	given, err := c.enter(accounts[0], rail, entered)
	if err != nil {
		return nil, err
	}
	readings, err := c.read(ctx, accounts, given)
	if err != nil {
		return nil, fmt.Errorf("check funds: %w", err)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	stored, err := c.load()
	if err != nil {
		return nil, err
	}
	var all []types.FundsAccount
	for _, r := range readings {
		if entered != nil {
			r.enteredBy = by
		}
		name := r.account.Name()
		stored[name] = c.results(r, stored[name])
		all = append(all, stored[name]...)
	}
	return all, c.save(stored)
}

func (c *Checker) save(stored map[string][]types.FundsAccount) error {
	data, err := json.Marshal(stored)
	if err == nil {
		err = c.Results.Save(data)
	}
	if err != nil {
		return fmt.Errorf("store the funds check: %w", err)
	}
	return nil
}

// load returns the results by account. Corrupt ones count as none, so the next check replaces them.
func (c *Checker) load() (map[string][]types.FundsAccount, error) {
	data, err := c.Results.Load()
	if err != nil && !errors.Is(err, follow.ErrDamaged) {
		return nil, fmt.Errorf("read the last funds check: %w", err)
	}
	var stored map[string][]types.FundsAccount
	if json.Unmarshal(data, &stored) != nil || stored == nil {
		stored = map[string][]types.FundsAccount{}
	}
	return stored, nil
}

// Run checks all accounts at intervals and at each signal, until ctx ends. The first interval counts from began.
func (c *Checker) Run(ctx context.Context, began time.Time, recheck <-chan struct{}) error {
	for wait := firstCheck; ; wait = interval {
		if _, err := clock.PauseOrWake(ctx, c.Clock, began, wait, recheck); err != nil {
			return err
		}
		began = c.Clock.Now()
		limited, cancel := context.WithTimeout(ctx, checkTimeout)
		all, err := c.Check(limited, "", nil, "")
		cancel()
		if err != nil && ctx.Err() == nil {
			slog.Error("funds check failed", "error", err)
		}
		for _, r := range all {
			if r.Status == types.FundsShortfall {
				slog.Error("funds check: shortfall", "rail", r.Rail, "amount", r.Shortfall.Amount, "currency", r.Currency)
			}
		}
	}
}
