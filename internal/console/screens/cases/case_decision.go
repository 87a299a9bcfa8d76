package cases

import (
	"cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// answerCase resolves a case, and approves its waiting resend if the pressed button said so.
func answerCase(v *shell.Visit, d *types.Dispute) (_ any, err error) {
	view, action := &caseView{CaseRow: parts.NewCaseRow(v, *d)}, v.Action()
	if view.Payout, err = v.Merchant.Payout(v.Context(), d.PayoutNo); err != nil {
		return nil, err
	}
	if d.OrderNo != "" {
		if err := cmp.Or(view.addFollowUps(v), view.addWaitingResend(v)); err != nil {
			return nil, err
		}
	}
	shown, open := v.PostFormValue("shown"), d.State == "open"
	asShown := view.Waiting != nil && view.Waiting.Shown() == shown
	switch {
	case open && shown != "" && !asShown:
		return nil, v.Wrong("case.resend.changed")
	case open && action == answerStranger && !isAboutArrival(d):
		return nil, v.Wrong("problem.action")
	}
	end, err := view.resolution(v)
	if err != nil {
		return nil, err
	}
	pays := asShown && view.approves(action) && end.RepaidBy != domain.SideCustomer
	if err := view.confirmMoney(v, &end, pays); err != nil {
		return nil, err
	}
	if open && action == answerStranger {
		if _, err := asShop(v).Contest(v.Context(), d.PayoutNo, types.DisputeOpen{Kind: domain.DisputeWrongPayee}, v.Key("stranger")); err != nil {
			return nil, err
		}
	}
	if _, err := resolver(v, d, &end).ResolveDispute(v.Context(), d.PayoutNo, d.Dispute, end, v.Key("resolve")); err != nil {
		return nil, err
	}
	if !pays {
		return v.GoTo(v.URL.Path)
	}
	resend := view.Waiting
	if _, err := parts.Decider(v, resend.PayoutNo).ApproveFigures(v.Context(), resend.PayoutNo, resend.Waiting.Figures, "", v.Key("approve")); err != nil {
		return nil, err
	}
	return v.GoTo(shell.PayoutAddress(resend.PayoutNo))
}

// confirmMoney asks before an answer pays the waiting resend or books a recovery. Any other takes effect at once.
func (view *caseView) confirmMoney(v *shell.Visit, end *types.DisputeResolve, pays bool) error {
	if !pays && end.Recovered == nil {
		return nil
	}
	answer := view.answer(v, v.Action())
	disputed, _ := display.ShowMoney(view.Money) // the API wrote it
	c := shell.Confirmation{Facts: []display.KeyValue{
		{Key: v.Say("case.answer"), Value: v.Say(view.answerKey(v.Action()))},
		{Key: v.Say("case.disputed"), Value: disputed + " · " + explain.Label(v.Lang, explain.State, view.PayoutStatus)},
		v.Entered("case.reason", "reason"), v.Entered("case.note", "why"),
	}}
	if end.Recovered == nil {
		c.Action, c.Warning, c.Danger = "pay_again", answer.Next, true
		return parts.ConfirmPayout(v, view.Waiting.PayoutNo, c)
	}
	c.Action, c.Amount = "recover", end.Recovered
	c.Facts = append(c.Facts, v.Entered("case.follow_up", "follow_up"),
		display.KeyValue{Key: v.Say("case.repaid_by"), Value: explain.Label(v.Lang, "repayer", end.RepaidBy)}, v.Entered("case.bank_reference", "bank_reference"))
	if pays {
		c.Warning = answer.Label + " · " + answer.Next
	}
	return parts.ConfirmPayout(v, view.PayoutNo, c)
}

// resolver is the owner, if the person is that too and need not be the administrator.
func resolver(v *shell.Visit, d *types.Dispute, end *types.DisputeResolve) client.Merchant {
	outside := d.CustomerIsParty || d.Side != domain.SideMerchant
	if outside || end.Recovered != nil {
		return v.Merchant
	}
	return asShop(v)
}

// resolution reads the outcome from the form. It needs the follow-ups.
func (view *caseView) resolution(v *shell.Visit) (end types.DisputeResolve, err error) {
	d, answer := &view.Dispute, v.Say(view.answerKey(v.Action()))
	end = types.DisputeResolve{
		Outcome: domain.DisputeUpheld, Reason: cmp.Or(v.Text("reason"), answer), Why: v.Text("why"), FollowUp: v.Text("follow_up"),
		RepaidBy: v.Text("repaid_by"), BankReference: v.Text("bank_reference"),
	}
	if end.Recovered, err = parts.OptionalMoney(v, "recovered"); err != nil {
		return end, err
	}
	dismiss := v.Action() == answerDismiss
	switch {
	case dismiss && end.Recovered != nil:
		return end, v.WrongField("recovered", "record.recovered.dismissed")
	case end.Recovered == nil && end.RepaidBy+end.BankReference != "":
		return end, v.WrongField("recovered", "record.recovered.missing")
	case dismiss && isAboutArrival(d): // its button says what becomes of a follow-up
		end.Outcome, end.FollowUp = domain.DisputeDismissed, domain.NoFollowUp
	case dismiss && end.FollowUp != "":
		return end, v.WrongField("follow_up", "case.follow_up.dismissed")
	case dismiss:
		end.Outcome = domain.DisputeDismissed
	}
	if end.FollowUp == "" && v.Text("without_follow_up") != "" {
		end.FollowUp = domain.NoFollowUp
	}
	if d.State == "open" { // otherwise the form was sent twice, or the ledger refuses it
		err = cmp.Or(checkRecovery(v, d, end.Recovered), view.checkFollowUp(v, end.FollowUp))
	}
	return end, err
}

// underpaidWarning points out a payout from before the complaint. The ledger does not count that
// towards the rest, because only a person knows whether the customer had seen it.
func (view *caseView) underpaidWarning(v *shell.Visit) string {
	for _, later := range view.Paid {
		if later.RequestedAt.Before(view.OpenedAt) {
			money, _ := display.ShowMoney(later.Money) // the API wrote it
			return v.Say("case.underpaid.paid", "money", money)
		}
	}
	return ""
}

// checkRecovery refuses more than can still be recovered, before the person is asked to confirm it.
func checkRecovery(v *shell.Visit, d *types.Dispute, recovered *types.Money) error {
	if recovered == nil {
		return nil
	}
	currency := domain.Currency(d.Money.Currency)
	units := func(m *types.Money) int64 {
		parsed, _ := domain.ParseMoney(display.AmountOf(m), currency) // no amount is zero
		return parsed.Minor
	}
	left := units(&d.Money)
	for earlier, err := range v.Merchant.Disputes(v.Context(), client.DisputeFilter{Payout: d.PayoutNo}) {
		if err != nil {
			return err
		}
		left -= units(earlier.Recovered)
	}
	if units(recovered) <= left {
		return nil
	}
	most, _ := display.ShowMoney(display.Minor(left, currency)) // it fails only for other types
	return v.WrongField("recovered", "record.recovered.excess", "amount", most)
}

// checkFollowUp makes the person decide about a payout that was requested during the case.
func (view *caseView) checkFollowUp(v *shell.Visit, followUp string) error {
	if followUp == "" && view.Unlinked != "" {
		return v.Wrong("case.follow_up.overlooked", "no", view.Unlinked)
	}
	return nil
}
