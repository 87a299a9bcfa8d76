package recovery

import (
	"context"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/rails"
)

// A lost payout that is pending at its rail is in no statement yet, and no dispatcher follows it. Its
// money would leave the account and stay in the wallet.

func (r *run) noteMaybeSent(no, merchant string) {
	if r.maybeSent == nil {
		r.maybeSent = map[string]string{}
	}
	r.maybeSent[no] = merchant
}

// askedRail is a rail during one run. After an error it is not asked again: each query would wait as long.
type askedRail struct {
	connection.Connection
	rail rails.Rail
	err  error
}

// findUnsettled accounts for the payouts that the operator's files name and that no statement pays.
func (r *run) findUnsettled(ctx context.Context) error {
	if r.state.Since == nil || len(r.maybeSent) == 0 {
		return nil
	}
	var all []*askedRail
	for _, c := range r.rails {
		rail, err := c.Open(nil)
		all = append(all, &askedRail{c, rail, err})
	}
	return r.settleAll(ctx, all)
}

func (r *run) settleAll(ctx context.Context, all []*askedRail) error {
	listed, moved := map[string]bool{}, map[string]bool{}
	for _, p := range r.payments {
		no, _ := domain.ParseReference(p.number)
		listed[no] = true
		moved[no] = moved[no] || slices.ContainsFunc(p.lines, movedMoney)
	}
	for _, no := range slices.Sorted(maps.Keys(r.maybeSent)) {
		if moved[no] { // bookPayments has booked or reported it
			continue
		}
		payout, err := r.session.FindPayout(ctx, no)
		if err != nil {
			return err
		}
		// A refused request may have been accepted later under the same number.
		if payout != nil && payout.Status != string(domain.Refused) {
			continue
		}
		o := r.owners[no].or(owner{merchant: r.maybeSent[no]})
		if payout != nil {
			o = requesterOf(payout).or(o)
		}
		found, unknown, err := r.settle(ctx, all, no, o)
		if err != nil {
			return err
		}
		_, failed := r.failed[no]
		switch {
		case found, payout != nil, listed[no], failed:
		case unknown == "":
			r.check(r.say("recover.lost.unpaid", "payout", no, "order", o.orderNo))
		default:
			r.lacksStatement(false, r.say("recover.lost.unknown", "payout", no, "order", o.orderNo, "why", unknown))
		}
	}
	return nil
}

// settle books or reports a payout that a rail has. Otherwise it says why a rail could not be asked,
// or returns "" if all deny paying it.
func (r *run) settle(ctx context.Context, all []*askedRail, no string, o owner) (found bool, unknown string, err error) {
	if r.hasAbsentRail(o.merchant) {
		unknown = r.say("recover.lost.no_rail")
	}
	for _, a := range all {
		if !serves(a.Connection, o.merchant) {
			continue
		}
		var reference string
		var is rails.Result
		if a.err == nil { // its customer may have corrected the account
			reference, is, a.err = lastTransfer(ctx, a.rail, &types.Payout{PayoutNo: no, Claim: types.ClaimClaimed})
		}
		switch {
		case a.err != nil:
			unknown = r.say("recover.rail.silent", "rail", a.Name, "why", rails.PlainText(a.err.Error()))
		case is.State == rails.Pending:
			r.progress.Lacks = true
			r.unresolved(r.say("recover.lost.pending", "payout", no, "order", o.orderNo, "rail", a.Name))
			return true, "", nil
		case is.State == rails.Paid && !is.Returned:
			r.progress.Lacks = true
			return true, "", r.bookQueried(ctx, a.Name, domain.StatementLine{Reference: reference, Money: is.Money, RailID: is.RailID}, o)
		}
	}
	return false, unknown, ctx.Err()
}

func (r *run) bookQueried(ctx context.Context, rail string, paid domain.StatementLine, o owner) (err error) {
	why := r.say("recover.lost.no_amount")
	if paid.Money != (domain.Money{}) {
		why, err = r.book(ctx, rail, "query of rail "+rail, paid, o)
	}
	if why != "" {
		r.unresolved(r.say("recover.lost.paid", "payout", paid.Reference, "rail", rail, "why", why))
	} else if o.orderNo == "" {
		r.report.WithoutOrder++
	}
	return err
}
