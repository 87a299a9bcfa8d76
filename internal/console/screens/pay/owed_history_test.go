package pay

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// tangle plays a random history of a shop through the API. The ledger may refuse any step.
type tangle struct {
	*consoletest.FormSite
	dice    *rand.Rand
	numbers []string        // of its accepted requests
	seen    map[string]bool // what has happened at least once
	story   []string
}

var tangledOrders = []string{"o1", "o2", "o3"}

// did notes a step, and reports whether the ledger has accepted it.
func (h *tangle) did(what, no string, err error) bool {
	h.T.Helper()
	if err != nil && !client.IsFinal(err) {
		h.T.Fatalf("%s %s: %v", what, no, err)
	}
	if err != nil {
		h.story = append(h.story, fmt.Sprintf("(%s %s: %v)", what, no, err))
		return false
	}
	h.seen[what], h.story = true, append(h.story, what+" "+no)
	return true
}

func (h *tangle) amount() types.Money { return apitest.CNY(fmt.Sprint(2+h.dice.IntN(12), ".00")) }

// pick returns the zero value if no payout has one of the statuses.
func (h *tangle) pick(statuses ...string) (p types.Payout) {
	for _, i := range h.dice.Perm(len(h.numbers)) {
		if p := h.Payout(h.numbers[i]); slices.Contains(statuses, p.Status) {
			return p
		}
	}
	return p
}

// ask requests a payout, and says that it comes on top of whatever the ledger asks about.
func (h *tangle) ask(what string, q types.PayoutRequest) (no string) {
	ctx, amy := h.T.Context(), h.As(apitest.Agent).Merchant("m1")
	q.Reason = cmp.Or(q.Reason, "quality")
	_, err := amy.CheckPayout(ctx, q)
	for tries := 0; tries < 5 && parts.FailuresOf(err, domain.RuleDuplicateSuspected) != nil; tries++ {
		for _, f := range parts.FailuresOf(err, domain.RuleDuplicateSuspected) {
			q.AdditionalTo = domain.Several(parts.WithThe(f.Earlier, domain.Each(q.AdditionalTo)...))
		}
		_, err = amy.CheckPayout(ctx, q)
	}
	if !h.did(what, fmt.Sprint(q.Money.Amount, " ", q.OrderNo, " ", q.Replaces, domain.Each(q.AdditionalTo)), err) {
		return ""
	}
	asked, err := amy.RequestPayout(ctx, q)
	h.Must(asked, err)
	h.numbers, h.story = append(h.numbers, asked.Value.PayoutNo), append(h.story, fmt.Sprint("= ", asked.Value.PayoutNo, " on top of ", domain.Each(q.AdditionalTo)))
	return asked.Value.PayoutNo
}

// finish approves and confirms a payout, and reports whether it was paid.
func (h *tangle) finish(no string) bool {
	ctx := h.T.Context()
	for range 4 { // a code and an approval, and one more of each if facts have changed
		var p types.Payout
		poll.Until(h.T, "the payout rests", func() bool {
			p = h.Payout(no)
			return !slices.Contains([]string{"REQUESTED", "AUTHORIZED", "SUBMITTED"}, p.Status)
		})
		switch p.Status {
		case "AWAITING_APPROVAL":
			h.seen["approval by the platform alone"] = h.seen["approval by the platform alone"] || p.Waiting.NeedsPlatform
			_, err := h.Platform().Approve(ctx, no, "")
			h.did("approve", no, err)
		case "AWAITING_SMS":
			code, err := h.Code(ctx, no)
			h.Must(code, err)
			_, err = h.As(apitest.Agent).Merchant("m1").ConfirmSMS(ctx, no, code)
			h.did("confirm", no, err)
		default:
			return p.Status == "PAID"
		}
	}
	poll.Until(h.T, "the payout rests", func() bool { return !slices.Contains([]string{"AUTHORIZED", "SUBMITTED"}, h.Payout(no).Status) })
	return h.Payout(no).Status == "PAID"
}

// uphold lets the owner or the platform open a case about a payout, and mostly uphold it at once.
func (h *tangle) uphold(kind string) {
	ctx, p := h.T.Context(), h.pick("PAID")
	if p.PayoutNo == "" {
		return
	}
	judge, complaint := h.Owner(), types.DisputeOpen{Kind: kind, Why: "a complaint"}
	if h.dice.IntN(2) == 0 {
		judge, complaint.Side = h.Platform(), domain.SideCustomer
	}
	if kind == domain.DisputeUnderpaid && h.dice.IntN(6) > 0 {
		complaint.Claimed = new(h.amount())
	}
	_, err := judge.Contest(ctx, p.PayoutNo, complaint)
	if !h.did("complain "+kind, p.PayoutNo, err) || h.dice.IntN(5) == 0 {
		return
	}
	open, err := judge.DisputesPage(ctx, client.DisputeFilter{Payout: p.PayoutNo, State: "open"}, client.Page{})
	h.Must(open, err)
	end := types.DisputeResolve{Outcome: domain.DisputeUpheld, Reason: "checked", FollowUp: domain.NoFollowUp}
	_, err = judge.ResolveDispute(ctx, p.PayoutNo, open.Disputes[0].Dispute, end)
	h.did("uphold "+kind, p.PayoutNo, err)
}

// payment is the request that pays an amount of a debt.
func (d debt) payment(amount types.Money) types.PayoutRequest {
	if disputed := domain.PayoutOfDispute(d.number); disputed != "" {
		return types.PayoutRequest{OrderNo: d.order, Money: amount, AdditionalTo: &[]string{disputed}}
	}
	return types.PayoutRequest{OrderNo: d.order, Money: amount, Replaces: d.number}
}

// close ends a debt, and a rest half of the time as paid by a red packet. If the ledger refuses that because a
// follow-up is waiting, it cancels that one, as the refusal says, and closes the whole rest.
func (h *tangle) close(d debt) bool {
	ctx, numbers := h.T.Context(), []string{d.number}
	what, closing := "close", h.Owner().CloseUnpaid
	if d.isRest() && h.dice.IntN(2) == 0 {
		packet := types.PaidElsewhereRequest{Money: d.whole(), External: fmt.Sprint("packet-", len(h.story))}
		h.Must(h.Owner().RecordPaidElsewhere(ctx, d.order, packet))
		what, closing = "close as paid elsewhere", h.Owner().CloseAsPaidElsewhere
	}
	_, err := closing(ctx, numbers, "agreed")
	for waiting := parts.FailuresOf(err, domain.RuleReplacementForbidden); waiting != nil; waiting = parts.FailuresOf(err, domain.RuleReplacementForbidden) {
		h.Must(h.Owner().Cancel(ctx, waiting[0].Earlier, "the rest is closed"))
		what = "close"
		_, err = h.Owner().CloseUnpaid(ctx, numbers, "agreed")
	}
	return h.did(what, d.number, err)
}

// step takes one random action. debts is the list as it was before.
func (h *tangle) step(debts []debt) {
	ctx, requested := h.T.Context(), ""
	switch n := h.dice.IntN(20); {
	case n < 3 || len(h.numbers) < 2:
		requested = h.ask("request", types.PayoutRequest{OrderNo: tangledOrders[h.dice.IntN(len(tangledOrders))], Money: h.amount()})
	case n < 6:
		if no := h.pick("PAID").PayoutNo; no != "" {
			_, err := h.Platform().ResolvePayout(ctx, no, types.Outcome{Outcome: "returned", Evidence: "the bank's letter"})
			h.did("return", no, err)
		}
	case n < 10:
		h.uphold(domain.DisputeUnderpaid)
	case n < 11:
		h.uphold([]string{domain.DisputeNotReceived, domain.DisputeWrongPayee}[h.dice.IntN(2)])
	case n < 12:
		if no := h.pick("AWAITING_SMS", "AWAITING_APPROVAL").PayoutNo; no != "" {
			_, err := h.Owner().Cancel(ctx, no, "not now")
			h.did("cancel", no, err)
		}
	case n < 13:
		requested = h.pick("AWAITING_SMS", "AWAITING_APPROVAL").PayoutNo
	case len(debts) == 0:
	case n < 15:
		h.close(debts[h.dice.IntN(len(debts))])
	default:
		d, amount := debts[h.dice.IntN(len(debts))], h.amount()
		what := "replace"
		if d.isRest() {
			what = "follow up"
		}
		requested = h.ask(what, d.payment(amount))
		if requested != "" && d.isRest() && display.MinorOf(types.Sum(amount)) < d.minor {
			h.seen["partial follow-up"] = true
		}
	}
	if requested != "" && h.dice.IntN(5) > 0 {
		h.finish(requested)
	}
}
