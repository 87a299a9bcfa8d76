package reconcile

import (
	"context"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/wallet"
)

func wireMoney(m domain.Money) *types.Money {
	if m.Currency == "" {
		return nil
	}
	return &types.Money{Amount: m.Amount(), Currency: string(m.Currency)}
}

// BreakLine is a break as the API shows it.
func BreakLine(e *domain.BreakOpened) types.BreakLine {
	return types.BreakLine{
		Break: e.Break, Kind: e.Kind, Reference: e.Reference, PayoutNo: e.Payout, Outcome: e.Outcome, Status: string(e.State),
		Ours: wireMoney(e.Ours), Theirs: wireMoney(e.Theirs), OtherPayout: e.Other,
	}
}

func showBreak(e *domain.BreakOpened) types.OpenBreak {
	out := types.OpenBreak{BreakLine: BreakLine(e), Statement: e.Statement, Rail: e.Rail, RailID: e.RailID, Step: stepInvestigate}
	if !e.SettledAt.IsZero() {
		out.SettledAt = &e.SettledAt
	}
	cameBack := e.Kind == domain.BreakStateDiffers && e.Outcome == domain.LineReturned
	switch {
	case cameBack, e.Kind == domain.BreakAmountDiffers:
		out.Step = stepRecord
	case e.Kind == domain.BreakMissingThere, e.Kind == domain.BreakNotReturned:
		out.Step = stepUpload
	}
	return out
}

// OpenBreaks gives each break its step, and the adjustment that settles it unless that would be refused to
// finance staff: a surplus that no payout limits.
func (b Books) OpenBreaks(ctx context.Context, merchant string, opened []wallet.Booked[domain.BreakOpened], role domain.Role) ([]types.OpenBreak, error) {
	breaks := make([]types.OpenBreak, len(opened))
	var payouts []string
	for i, o := range opened {
		breaks[i] = showBreak(&o.Event)
		breaks[i].OpenedAt = o.EffectiveAt.Time()
		if o.Event.Payout != "" && breaks[i].Theirs != nil {
			payouts = append(payouts, o.Event.Payout)
		}
	}
	err := b.Ledger.ViewPayouts(ctx, merchant, payouts, func(m *domain.Merchant) {
		for i := range breaks {
			open := &breaks[i]
			money, categories := m.Settlement(open.Break)
			if len(categories) > 0 {
				open.Step = stepSettle
			}
			p := m.Payouts[open.PayoutNo]
			unlimited := p == nil || money.Minor > p.Money.Minor
			if role == domain.RoleFinance && unlimited {
				categories = slices.DeleteFunc(categories, func(category string) bool { return category == domain.AdjustSurplus })
			}
			if len(categories) > 0 {
				open.Settlement = &types.Settlement{Money: *wireMoney(money), Categories: categories}
			}
		}
	})
	return breaks, err
}

// merchantBreak is an open break. Its merchant is "" if no payout has its reference.
type merchantBreak struct {
	types.OpenBreak
	merchant string
}

// allBreaks returns the open breaks of the merchants with a currency, and those of no merchant.
func (b Books) allBreaks(ctx context.Context, q BankQuery) (all []merchantBreak, err error) {
	merchants, err := b.merchantsWithBreaks(ctx)
	if err != nil {
		return nil, err
	}
	for _, merchant := range merchants {
		var currency domain.Currency
		if err := b.Ledger.View(ctx, merchant, func(m *domain.Merchant) { currency = m.Profile.Currency }); err != nil {
			return nil, err
		}
		if currency != q.Currency {
			continue
		}
		books, err := wallet.BooksOf(ctx, b.Reader.Views, merchant, 0)
		if err != nil {
			return nil, err
		}
		breaks, err := b.OpenBreaks(ctx, merchant, books.OpenBreaks, q.Role)
		if err != nil {
			return nil, err
		}
		for _, open := range breaks {
			all = append(all, merchantBreak{open, merchant})
		}
	}
	unassigned, err := b.Ledger.UnassignedBreaks(ctx)
	for _, e := range unassigned {
		all = append(all, merchantBreak{OpenBreak: showBreak(&e)})
	}
	return all, err
}

func (b Books) merchantsWithBreaks(ctx context.Context) ([]string, error) {
	if err := b.Reader.WaitForTail(ctx, wallet.Name); err != nil {
		return nil, err
	}
	merchants, options := map[string]bool{}, projections.PageOptions{Limit: projections.MaxPage}
	for {
		page, err := wallet.OpenBreaks(ctx, b.Reader.Views, options)
		for _, open := range page.Rows {
			merchants[open.Merchant] = true
		}
		if err != nil || page.Next == "" {
			delete(merchants, "")
			return slices.Sorted(maps.Keys(merchants)), err
		}
		options.Cursor = page.Next
	}
}
