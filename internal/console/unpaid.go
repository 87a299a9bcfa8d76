package console

import (
	"cmp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// payoutsPerFilter is how many numbers client.PayoutFilter.PayoutNos takes.
const payoutsPerFilter = 50

// mayClose reports whether the user can decide that a payout of this requester will not be paid.
func (v *visit) mayClose(requester string) bool {
	return v.can("close-unpaid-payouts") && (v.caller.Role != string(domain.RoleAgent) || v.isCaller(requester))
}

// closeUnpaid records, once it is confirmed, that the customers of the payouts will not be paid.
func (v *visit) closeUnpaid(numbers []string) error {
	why := v.text("close_why")
	if len(numbers) == 0 {
		return v.wrong("todo.review.none")
	}
	if why == "" {
		return v.wrongField("close_why", "unpaid.why.missing")
	}
	c := confirmation{Action: "close_unpaid", Danger: true, Facts: []keyValue{{v.say("unpaid.why"), why}}}
	var amounts []types.Money
	for some := range slices.Chunk(numbers, payoutsPerFilter) {
		page, err := v.merchant.PayoutsPage(v.Context(), client.PayoutFilter{PayoutNos: some}, client.Page{Limit: payoutsPerFilter})
		if err != nil {
			return err
		}
		for _, p := range page.Payouts {
			if p.Promise != nil && domain.PayoutState(p.Status).GaveBack() { // a declined one may have been mistyped
				p.Money = *cmp.Or(p.Promise.Due, &p.Promise.Promised)
			}
			amounts = append(amounts, p.Money)
			money, _ := showMoney(p.Money) // the API wrote it
			c.Facts = append(c.Facts, keyValue{p.PayoutNo, strings.TrimSpace(p.OrderNo + " " + money)})
			if slices.Contains(openStates(), p.Status) {
				c.Warning = v.say("unpaid.close.pending")
			}
		}
	}
	c.Amount = new(v.sum(amounts))
	if err := v.confirm(c); err != nil {
		return err
	}
	closed, err := v.merchant.CloseUnpaid(v.Context(), numbers, why, v.key(""))
	if err == nil && len(closed.Value.Events) == 0 {
		return v.wrong("unpaid.close.nothing")
	}
	return err
}

// unpaidView is what a payout's page says about whether its customer has been paid.
type unpaidView struct {
	IsListed bool   // as unpaid, in To do
	Again    string // address of the Pay form, filled in from this payout
	MayClose bool
	// Reopen is the merchant's page, if its service is closed and the platform must see to the payment.
	Reopen string

	ClosedBy string
	ClosedAt *moment

	PaidTwice []types.Task // the open breaks that name it and another payout
}

// isExpiredInDispute reports whether a resend has expired while a case asks if the first payout arrived. To do
// then shows only that case.
func isExpiredInDispute(p *types.Payout) bool {
	isDisputed := func(other types.PromisePayout) bool { return other.Result == string(domain.ResultDisputed) }
	return p.Status == string(domain.Expired) && p.Promise != nil && slices.ContainsFunc(p.Promise.Payouts, isDisputed)
}

func (v *visit) unpaidView(p *types.Payout) unpaidView {
	refused := p.ProviderError != nil && p.ProviderError.Retrying
	retried := (refused || p.Status == string(domain.Unknown)) && p.Closed == nil // closing it stops the retries
	closable := p.UnpaidSince != nil || retried
	view := unpaidView{IsListed: p.UnpaidSince != nil && !isExpiredInDispute(p), MayClose: closable && v.mayClose(p.RequestedBy)}
	fits := p.Replaceable != "" && p.AllowanceLeft == nil
	offered := fits || p.Status == string(domain.Refused)
	if offered && p.OrderNo != "" && v.can("request-payout") {
		view.Again = payAgainAddress(p.OrderNo, p.PayoutNo)
	}
	if p.UnpaidSince != nil && v.about.Service.State == "closed" && v.can("change-owner") && !v.runsOwnShops() {
		view.Reopen = shopsPath + escape(v.about.ID)
	}
	if p.Closed != nil {
		view.ClosedBy, view.ClosedAt = v.who(p.Closed.By), v.at(&p.Closed.At)
	}
	return view
}
