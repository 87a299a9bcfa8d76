// Package simulated gives the API access to the sandbox rail and the demo inbox.
package simulated

import (
	"context"
	"errors"
	"fmt"
	"iter"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// Rail is the sandbox rail, with the faults that the API can order for its payments.
type Rail struct{ Bank }

// Unwrap lets rails.As find what the sandbox offers.
func (d Rail) Unwrap() rails.Rail { return d.Bank }

// Bank is the sandbox rail with its book: a *sandbox.Bank, or in a cluster a *sandbox.Shared.
type Bank interface {
	rails.Rail
	Entries(context.Context) iter.Seq2[sandbox.Entry, error]
	EntriesOf(ctx context.Context, merchant string) iter.Seq2[sandbox.Entry, error]
	Totals(context.Context) (map[domain.Currency]sandbox.Total, error)
	Order(context.Context, sandbox.Standing) (sandbox.Standing, error)
	Speak(ctx context.Context, reference string) (bool, error)
	Settle(ctx context.Context, reference string, paid bool) (bool, error)
	Clear(context.Context) error
}

// demoFaults are what can be ordered for a payment, by the names that the API has for them.
var demoFaults = map[string]sandbox.FaultKind{
	"fail":           sandbox.Fail,
	"hold":           sandbox.Hold,
	"confirm":        sandbox.Ask,
	"timeout":        sandbox.LosePaid,
	"timeout-failed": sandbox.LoseFailed,
	"lost":           sandbox.LoseRequest,
}

// ListFaults implements api.DemoRail.
func (d Rail) ListFaults(ctx context.Context) (types.RailFaults, error) {
	if own, ok := d.Bank.(*sandbox.Bank); ok {
		return faultsOf(own.Orders()), nil
	}
	standing, silent, err := d.Bank.(*sandbox.Shared).Orders(ctx)
	return faultsOf(standing, silent), err
}

func faultsOf(standing []sandbox.Standing, silent []string) types.RailFaults {
	out := types.RailFaults{Faults: make([]types.RailFault, len(standing)), Silent: append([]string{}, silent...)}
	for i, s := range standing {
		out.Faults[i] = faultOf(s)
	}
	return out
}

// Order implements api.DemoRail.
func (d Rail) Order(ctx context.Context, f types.RailFault) (types.RailFault, error) {
	kind, known := demoFaults[f.Fault]
	if !known {
		return f, errors.New("unknown sandbox rail fault: " + f.Fault)
	}
	s := sandbox.Standing{
		Reference: f.PayoutNo, Merchant: f.Merchant, Times: f.Times, Silent: f.Silent, Fault: sandbox.Fault{Kind: kind, Code: f.Code, Why: f.Why},
	}
	if f.Money != nil {
		var err error
		if s.Money, err = domain.ParseMoney(f.Money.Amount, domain.Currency(f.Money.Currency)); err != nil {
			return f, err
		}
	}
	kept, err := d.Bank.Order(ctx, s)
	return faultOf(kept), err
}

func faultOf(s sandbox.Standing) types.RailFault {
	f := types.RailFault{
		No: s.No, Fault: fmt.Sprint(s.Fault.Kind), PayoutNo: s.Reference, Merchant: s.Merchant, Times: s.Times, Code: s.Fault.Code, Why: s.Fault.Why, Silent: s.Silent,
	}
	for name, kind := range demoFaults {
		if kind == s.Fault.Kind {
			f.Fault = name
		}
	}
	if s.Money != (domain.Money{}) {
		f.Money = &types.Money{Amount: s.Money.Amount(), Currency: string(s.Money.Currency)}
	}
	return f
}

// Settle implements api.DemoRail.
func (d Rail) Settle(ctx context.Context, payout string, paid bool) (bool, error) {
	spoke, err := d.Speak(ctx, payout)
	if err != nil {
		return false, err
	}
	decided, err := d.Bank.Settle(ctx, payout, paid)
	return spoke || decided, err
}

// Statement lists what the sandbox rail has paid for a merchant.
func (d Rail) Statement(ctx context.Context, merchant string) (all []types.StatementLine, err error) {
	for e, err := range d.EntriesOf(ctx, merchant) {
		if err != nil {
			return nil, err
		}
		if e.State == domain.LinePaid {
			all = append(all, types.StatementLine{
				Reference: e.Reference, Outcome: domain.LinePaid, Money: types.Money{Amount: e.Money.Amount(), Currency: string(e.Money.Currency)},
			})
		}
	}
	return all, nil
}
