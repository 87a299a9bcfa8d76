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
func mayClose(v *visit, requester string) bool {
	return v.can("close-unpaid-payouts") && (v.caller.Role != string(domain.RoleAgent) || v.isCaller(requester))
}

// closeUnpaid records, once it is confirmed, that the customers of the payouts, or the rests of the cases, will not be paid.
func closeUnpaid(v *visit, numbers []string) error {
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
		var payouts []string
		for _, no := range some {
			payouts = append(payouts, cmp.Or(domain.PayoutOfDispute(no), no))
		}
		page, err := v.merchant.PayoutsPage(v.Context(), client.PayoutFilter{PayoutNos: payouts}, client.Page{Limit: payoutsPerFilter})
		if err != nil {
			return err
		}
		for _, p := range page.Payouts {
			if p.Owed != nil && slices.Contains(some, p.Owed.Dispute) {
				amounts = addDebt(&c, amounts, p.Owed.Dispute, p.OrderNo, p.Owed.Rest)
			}
			if !slices.Contains(some, p.PayoutNo) {
				continue
			}
			if p.Promise != nil && domain.PayoutState(p.Status).GaveBack() { // a declined one may have been mistyped
				p.Money = *cmp.Or(p.Promise.Due, &p.Promise.Promised)
			}
			amounts = addDebt(&c, amounts, p.PayoutNo, p.OrderNo, &p.Money)
			if slices.Contains(openStates(), p.Status) {
				c.Warning = v.say("unpaid.close.pending")
			}
		}
	}
	c.Amount = new(sumAmounts(v, amounts))
	if err := v.confirm(c); err != nil {
		return err
	}
	closed, err := v.merchant.CloseUnpaid(v.Context(), numbers, why, v.key(""))
	if err == nil && len(closed.Value.Events) == 0 {
		return v.wrong("unpaid.close.nothing")
	}
	return err
}

// addDebt shows a debt that is to be closed, and appends its amount unless that is nil.
func addDebt(c *confirmation, amounts []types.Money, no, orderNo string, amount *types.Money) []types.Money {
	if amount == nil {
		c.Facts = append(c.Facts, keyValue{no, cmp.Or(orderNo, "–")})
		return amounts
	}
	money, _ := showMoney(amount) // the API wrote it
	c.Facts = append(c.Facts, keyValue{no, strings.TrimSpace(orderNo + " " + money)})
	return append(amounts, *amount)
}

// unpaidView is what a payout's page says about whether its customer has been paid.
type unpaidView struct {
	IsListed bool   // as unpaid, in To do
	Again    string // address of the Pay form, filled in from this payout
	MayClose bool
	// Reopen is the merchant's page, if its service is closed and the platform must see to the payment.
	Reopen string

	Rest *restView // nil unless a case about it has left one

	ClosedBy string
	ClosedAt *moment

	PaidTwice []types.Task // the open breaks that name it and another payout
}

// restView is a rest on its payout's page, with the addresses that pay and close it.
type restView struct {
	Amount     *types.Money
	Pay, Close string
}

// debtInWords names the amount that is owed for a listed payout, if that is known and not the payout's own.
func debtInWords(v *visit, p *types.Payout) string {
	words := v.say("todo.unpaid")
	if p.UnpaidSince == nil {
		words = v.say("todo.dispute.rest")
	}
	isOwnAmount := p.Owed.Dispute == "" && p.Owed.Money == p.Money
	if isOwnAmount || isZero(p.Owed.Money) {
		return words
	}
	money, _ := showMoney(p.Owed.Money) // the API wrote it
	return words + " · " + money
}

func newUnpaidView(v *visit, p *types.Payout) unpaidView {
	refused := p.ProviderError != nil && p.ProviderError.Retrying
	retried := (refused || p.Status == string(domain.Unknown)) && p.Closed == nil // closing it stops the retries
	closable := p.UnpaidSince != nil || retried
	view := unpaidView{IsListed: p.Owed != nil, MayClose: closable && mayClose(v, p.RequestedBy)}
	fits := p.Replaceable != "" && p.AllowanceLeft == nil
	offered := fits || p.Status == string(domain.Refused)
	if offered && p.OrderNo != "" && v.can("request-payout") {
		view.Again = payAgainAddress(p.OrderNo, p.PayoutNo)
	}
	if p.UnpaidSince != nil && v.about.Service.State == "closed" && v.can("change-owner") && !v.runsOwnShops() {
		view.Reopen = shopsPath + escape(v.about.ID)
	}
	if p.Owed != nil && p.Owed.Dispute != "" {
		view.Rest = &restView{Amount: p.Owed.Rest, Pay: followUpForm(v, p.OrderNo, p.Owed.Dispute, p.Reason, p.Owed.Rest)}
		if mayCloseRest(v) && v.open(&casePage) {
			view.Rest.Close = caseAddress(p.Owed.Dispute) + "#close-rest"
		}
	}
	if p.Closed != nil {
		view.ClosedBy, view.ClosedAt = who(v, p.Closed.By), v.at(&p.Closed.At)
	}
	return view
}
