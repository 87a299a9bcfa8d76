package client

import (
	"context"
	"iter"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
)

// Wallet is the merchant's balances. There is one for each currency.
func (m Merchant) Wallet(ctx context.Context, opts ...Option) (types.Wallet, error) {
	return ask[types.Wallet](ctx, m.c, m.call("get wallet", http.MethodGet, opts, fixed("/wallet")))
}

// WalletPage is one page of balances, of which all merchants together have many.
func (m Merchant) WalletPage(ctx context.Context, p Page, opts ...Option) (types.Wallet, error) {
	return ask[types.Wallet](ctx, m.c, m.page("get wallet", p, opts, fixed("/wallet")))
}

// EntryFilter chooses movements of a wallet; the zero value is all of them.
type EntryFilter struct {
	Kinds    []string // credit, debit, hold, release, pay, retake or return
	PayoutNo string
	From, To time.Time // effective at From or later, and before To
	On       Days      // in place of From and To

	Categories []string // top_up, reversal, withdrawal, paid, returned, recovered, recovery_reversal, hold, release, or that of an adjustment
	Totals     bool     // a page also has the count and sums of all pages
}

func (f EntryFilter) set(q url.Values) {
	setList(q, "kind", f.Kinds)
	setList(q, "category", f.Categories)
	if f.Totals {
		q.Set("totals", "true")
	}
	if f.PayoutNo != "" {
		q.Set("payout_no", f.PayoutNo)
	}
	setTime(q, "from", f.From)
	setTime(q, "to", f.To)
	f.On.set(q)
}

// setList adds several values of one parameter.
func setList(q url.Values, name string, values []string) {
	if len(values) > 0 {
		q.Set(name, strings.Join(values, ","))
	}
}

// setTime adds a moment that is one.
func setTime(q url.Values, name string, t time.Time) {
	if !t.IsZero() {
		q.Set(name, t.UTC().Format(time.RFC3339Nano))
	}
}

// WalletEntries lists movements of money, the latest first.
func (m Merchant) WalletEntries(ctx context.Context, f EntryFilter, opts ...Option) iter.Seq2[types.Entry, error] {
	return pages(ctx, func(ctx context.Context, p Page) ([]types.Entry, string, error) {
		out, err := m.WalletEntriesPage(ctx, f, p, opts...)
		return out.Entries, out.Next, err
	})
}

// WalletEntriesPage is one page of WalletEntries.
func (m Merchant) WalletEntriesPage(ctx context.Context, f EntryFilter, p Page, opts ...Option) (types.Entries, error) {
	c := m.page("list wallet entries", p, opts, fixed("/wallet/entries"))
	f.set(c.query)
	return ask[types.Entries](ctx, m.c, c)
}

// Credit books a top-up that the platform has received.
func (m Merchant) Credit(ctx context.Context, movement types.Movement, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.call("credit wallet", http.MethodPost, opts, fixed("/wallet/credits")).json(movement))
}

// Debit takes money out, other than by a payout.
func (m Merchant) Debit(ctx context.Context, movement types.Movement, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.call("debit wallet", http.MethodPost, opts, fixed("/wallet/debits")).json(movement))
}

// ReverseTopUp cancels a top-up. Its reference can then be credited with a different amount.
func (m Merchant) ReverseTopUp(ctx context.Context, reversal types.Reversal, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.call("reverse top-up", http.MethodPost, opts, fixed("/wallet/reversals")).json(reversal))
}

// Adjust books a fee, a payment difference or a write-off.
func (m Merchant) Adjust(ctx context.Context, adjustment types.Adjustment, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.call("adjust wallet", http.MethodPost, opts, fixed("/wallet/adjustments")).json(adjustment))
}

// RecordArrears says that the merchant owes more: payouts are blocked.
func (m Merchant) RecordArrears(ctx context.Context, movement types.Movement, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.call("record arrears", http.MethodPost, opts, fixed("/wallet/arrears")).json(movement))
}

// ClearArrears says that the merchant owes nothing any more, by the number of its
// payment; what was held back goes on.
func (m Merchant) ClearArrears(ctx context.Context, reference string, opts ...Option) (Answer[types.Changed], error) {
	c := m.call("clear arrears", http.MethodDelete, opts, fixed("/wallet/arrears"))
	c.set("reference", reference)
	return give[types.Changed](ctx, m.c, c)
}

// WalletPeriod is what there was before and after a time, and what came and went between.
func (m Merchant) WalletPeriod(ctx context.Context, on Days, opts ...Option) (types.Period, error) {
	c := m.call("get wallet period", http.MethodGet, opts, fixed("/wallet/period"))
	on.set(c.query)
	return ask[types.Period](ctx, m.c, c)
}
