package console

import (
	"cmp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// PayoutsPerFilter is how many numbers client.PayoutFilter.PayoutNos takes.
const PayoutsPerFilter = 50

// MayClose reports whether the user can decide that a payout of this requester will not be paid.
func MayClose(v *Visit, requester string) bool {
	return v.Can("close-unpaid-payouts") && (v.Caller.Role != string(domain.RoleAgent) || v.IsCaller(requester))
}

// CloseUnpaid records, once it is confirmed, that the customers of the payouts, or the rests of the cases, will not be paid.
func CloseUnpaid(v *Visit, numbers []string) error {
	why := v.Text("close_why")
	if len(numbers) == 0 {
		return v.Wrong("todo.review.none")
	}
	if why == "" {
		return v.WrongField("close_why", "unpaid.why.missing")
	}
	c := Confirmation{Action: "close_unpaid", Danger: true, Facts: []KeyValue{{Key: v.Say("unpaid.why"), Value: why}}}
	var amounts []types.Money
	for some := range slices.Chunk(numbers, PayoutsPerFilter) {
		var payouts []string
		for _, no := range some {
			payouts = append(payouts, cmp.Or(domain.PayoutOfDispute(no), no))
		}
		page, err := v.Merchant.PayoutsPage(v.Context(), client.PayoutFilter{PayoutNos: payouts}, client.Page{Limit: PayoutsPerFilter})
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
			if slices.Contains(OpenStates(), p.Status) {
				c.Warning = v.Say("unpaid.close.pending")
			}
		}
	}
	c.Amount = new(SumAmounts(v, amounts))
	if err := v.Confirm(c); err != nil {
		return err
	}
	closed, err := v.Merchant.CloseUnpaid(v.Context(), numbers, why, v.Key(""))
	if err == nil && len(closed.Value.Events) == 0 {
		return v.Wrong("unpaid.close.nothing")
	}
	return err
}

// addDebt shows a debt that is to be closed, and appends its amount unless that is nil.
func addDebt(c *Confirmation, amounts []types.Money, no, orderNo string, amount *types.Money) []types.Money {
	if amount == nil {
		c.Facts = append(c.Facts, KeyValue{Key: no, Value: cmp.Or(orderNo, "–")})
		return amounts
	}
	money, _ := ShowMoney(amount) // the API wrote it
	c.Facts = append(c.Facts, KeyValue{Key: no, Value: strings.TrimSpace(orderNo + " " + money)})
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
	ClosedAt *Moment

	PaidTwice []types.Task // the open breaks that name it and another payout
}

// restView is a rest on its payout's page, with the addresses that pay and close it.
type restView struct {
	Amount     *types.Money
	Pay, Close string
}

// debtInWords names the amount that is owed for a listed payout, if that is known and not the payout's own.
func debtInWords(v *Visit, p *types.Payout) string {
	words := v.Say("todo.unpaid")
	if p.UnpaidSince == nil {
		words = v.Say("todo.dispute.rest")
	}
	isOwnAmount := p.Owed.Dispute == "" && p.Owed.Money == p.Money
	if isOwnAmount || IsZero(p.Owed.Money) {
		return words
	}
	money, _ := ShowMoney(p.Owed.Money) // the API wrote it
	return words + " · " + money
}

func newUnpaidView(v *Visit, p *types.Payout) unpaidView {
	refused := p.ProviderError != nil && p.ProviderError.Retrying
	retried := (refused || p.Status == string(domain.Unknown)) && p.Closed == nil // closing it stops the retries
	closable := p.UnpaidSince != nil || retried
	view := unpaidView{IsListed: p.Owed != nil, MayClose: closable && MayClose(v, p.RequestedBy)}
	fits := p.Replaceable != "" && p.AllowanceLeft == nil
	offered := fits || p.Status == string(domain.Refused)
	if offered && p.OrderNo != "" && v.Can("request-payout") {
		view.Again = PayAgainAddress(p.OrderNo, p.PayoutNo)
	}
	if p.UnpaidSince != nil && v.About.Service.State == "closed" && v.Can("change-owner") && !v.RunsOwnShops() {
		view.Reopen = ShopsPath + Escape(v.About.ID)
	}
	if p.Owed != nil && p.Owed.Dispute != "" {
		view.Rest = &restView{Amount: p.Owed.Rest, Pay: FollowUpForm(v, p.OrderNo, p.Owed.Dispute, p.Reason, p.Owed.Rest)}
		if MayCloseRest(v) && v.Open(&CasePage) {
			view.Rest.Close = CaseAddress(p.Owed.Dispute) + "#close-rest"
		}
	}
	if p.Closed != nil {
		view.ClosedBy, view.ClosedAt = Who(v, p.Closed.By), v.At(&p.Closed.At)
	}
	return view
}
