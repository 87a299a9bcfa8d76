package console

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/explain"
)

// answerCase resolves a case, and approves its waiting resend if the pressed button said so.
func (v *visit) answerCase(d *types.Dispute) (_ any, err error) {
	view, action := &caseView{caseRow: v.caseRow(*d)}, v.action()
	if view.Payout, err = v.merchant.Payout(v.Context(), d.PayoutNo); err != nil {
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
		return nil, v.wrong("case.resend.changed")
	case open && action == answerStranger && !isAboutArrival(d):
		return nil, v.wrong("problem.action")
	}
	end, c, err := view.resolution(v)
	if err != nil {
		return nil, err
	}
	// With a resend, the button has said what it pays or rejects.
	if shown == "" || end.Recovered != nil {
		if err := v.confirmPayout(d.PayoutNo, c); err != nil {
			return nil, err
		}
	}
	if open && action == answerStranger {
		if _, err := v.asShop().Contest(v.Context(), d.PayoutNo, types.DisputeOpen{Kind: domain.DisputeWrongPayee}, v.key("stranger")); err != nil {
			return nil, err
		}
	}
	if _, err := v.resolver(d, &end).ResolveDispute(v.Context(), d.PayoutNo, d.Dispute, end, v.key("resolve")); err != nil {
		return nil, err
	}
	if !asShown || !view.approves(action) || end.RepaidBy == domain.SideCustomer {
		return v.goTo(v.URL.Path)
	}
	resend := view.Waiting
	if _, err := v.decider(resend.PayoutNo).ApproveFigures(v.Context(), resend.PayoutNo, resend.Waiting.Figures, "", v.key("approve")); err != nil {
		return nil, err
	}
	return v.goTo(payoutAddress(resend.PayoutNo))
}

// resolver is the owner, if the person is that too and need not be the administrator.
func (v *visit) resolver(d *types.Dispute, end *types.DisputeResolve) client.Merchant {
	outside := d.CustomerIsParty || d.Side != domain.SideMerchant
	if outside || end.Recovered != nil {
		return v.merchant
	}
	return v.asShop()
}

// resolution reads the outcome from the form, and describes it. It needs the follow-ups.
func (view *caseView) resolution(v *visit) (end types.DisputeResolve, c confirmation, err error) {
	d, answer := &view.Dispute, v.say(view.answerKey(v.action()))
	end = types.DisputeResolve{
		Outcome: domain.DisputeUpheld, Reason: cmp.Or(v.text("reason"), answer), Why: v.text("why"), FollowUp: v.text("follow_up"),
		RepaidBy: v.text("repaid_by"), BankReference: v.text("bank_reference"),
	}
	if end.Recovered, err = v.optionalMoney("recovered"); err != nil {
		return end, c, err
	}
	disputed, _ := showMoney(d.Money) // it fails only for other types
	claimed := ""
	if d.Claimed != nil {
		claimed, _ = showMoney(d.Claimed)
	}
	c = confirmation{Action: answerUphold, NoAmount: true, Facts: []keyValue{
		{v.say("case.answer"), answer},
		{v.say("case.disputed"), disputed + " · " + explain.Label(v.lang, explain.State, d.PayoutStatus)},
		{v.say("case.claimed"), claimed},
		v.entered("case.reason", "reason"), v.entered("case.follow_up", "follow_up"), v.entered("case.note", "why"),
	}}
	dismiss := v.action() == answerDismiss
	if dismiss {
		c.Action = answerDismiss
	}
	switch {
	case dismiss && end.Recovered != nil:
		return end, c, v.wrongField("recovered", "record.recovered.dismissed")
	case end.Recovered == nil && end.RepaidBy+end.BankReference != "":
		return end, c, v.wrongField("recovered", "record.recovered.missing")
	case dismiss && isAboutArrival(d): // the confirmation says what becomes of a follow-up
		end.Outcome, end.FollowUp = domain.DisputeDismissed, domain.NoFollowUp
	case dismiss && end.FollowUp != "":
		return end, c, v.wrongField("follow_up", "case.follow_up.dismissed")
	case dismiss:
		end.Outcome = domain.DisputeDismissed
	case end.Recovered != nil:
		c.Action, c.Amount = "recover", end.Recovered
		c.Facts = append(c.Facts, keyValue{v.say("case.repaid_by"), explain.Label(v.lang, "repayer", end.RepaidBy)}, v.entered("case.bank_reference", "bank_reference"))
	}
	if end.FollowUp == domain.NoFollowUp { // the form may have suggested one
		c.Facts = slices.DeleteFunc(c.Facts, func(f keyValue) bool { return f == v.entered("case.follow_up", "follow_up") })
	}
	findsMissing := isAboutArrival(d) && end.Outcome == domain.DisputeUpheld && end.RepaidBy != domain.SideCustomer
	if findsMissing && d.PayoutStatus == string(domain.Paid) {
		finding := v.say("promise.payout.misdirected", "money", disputed, "who", v.say("promise.customer"))
		c.Facts = append(c.Facts, keyValue{v.say("case.outcome"), finding})
	}
	if leavesUnderpaid(d.Kind, end.Outcome, end.FollowUp) {
		c.Warning = view.underpaidWarning(v)
	}
	if end.FollowUp == "" && v.text("without_follow_up") != "" {
		end.FollowUp = domain.NoFollowUp
	}
	if d.State == "open" { // otherwise the form was sent twice, or the ledger refuses it
		view.warnOfResend(v, &end, &c)
		err = cmp.Or(v.checkRecovery(d, end.Recovered), view.checkFollowUp(v, end.FollowUp, &c))
	}
	return end, c, err
}

// underpaidWarning points out a payout from before the complaint. The ledger does not count that
// towards the rest, because only a person knows whether the customer had seen it.
func (view *caseView) underpaidWarning(v *visit) string {
	for _, later := range view.Paid {
		if later.RequestedAt.Before(view.OpenedAt) {
			money, _ := showMoney(later.Money) // the API wrote it
			return v.say("case.underpaid.paid", "money", money)
		}
	}
	return v.say("case.underpaid.stays")
}

// warnOfResend says what an outcome means for the payout that was requested in place of the disputed one.
func (view *caseView) warnOfResend(v *visit, end *types.DisputeResolve, c *confirmation) {
	d := &view.Dispute
	if !isAboutArrival(d) || d.PayoutStatus != string(domain.Paid) || end.RepaidBy == domain.SideCustomer {
		return
	}
	i := slices.IndexFunc(view.Later, func(row recordRow) bool {
		stands := row.Status == string(domain.Paid) || slices.Contains(openStates(), row.Status)
		return stands && sharesPromise(&row.Payout, d.PayoutNo)
	})
	if i < 0 || view.Instead != "" {
		return
	}
	resend := earlierPayout{recordRow: view.Later[i]}
	money, _ := showMoney(resend.Money) // the API wrote both
	disputed, _ := showMoney(d.Money)
	switch dismissed := end.Outcome == domain.DisputeDismissed; {
	case dismissed && resend.AwaitsSending():
		c.Warning = v.say("case.resend.rejected", "money", money)
	case dismissed:
		c.Warning = v.say("case.resend.sent", "money", money)
	case lessThan(resend.Money, d.Money, domain.Currency(d.Money.Currency)):
		c.Warning = v.say("case.resend.less", "money", money, "disputed", disputed)
	}
}

// checkRecovery refuses more than can still be recovered, before the person is asked to confirm it.
func (v *visit) checkRecovery(d *types.Dispute, recovered *types.Money) error {
	if recovered == nil {
		return nil
	}
	currency := domain.Currency(d.Money.Currency)
	units := func(m *types.Money) int64 {
		parsed, _ := domain.ParseMoney(amountOf(m), currency) // no amount is zero
		return parsed.Minor
	}
	left := units(&d.Money)
	for earlier, err := range v.merchant.Disputes(v.Context(), client.DisputeFilter{Payout: d.PayoutNo}) {
		if err != nil {
			return err
		}
		left -= units(earlier.Recovered)
	}
	if units(recovered) <= left {
		return nil
	}
	most, _ := showMoney(minor(left, currency)) // it fails only for other types
	return v.wrongField("recovered", "record.recovered.excess", "amount", most)
}

// checkFollowUp makes the person decide about a payout that was requested during the case, and adds
// it to the confirmation if it stays unlinked.
func (view *caseView) checkFollowUp(v *visit, followUp string, c *confirmation) error {
	if linked := followUp != "" && followUp != domain.NoFollowUp; linked || view.Unlinked == "" {
		return nil
	}
	if followUp == "" {
		return v.wrong("case.follow_up.overlooked", "no", view.Unlinked)
	}
	if view.Resend == nil { // a resend belongs to the disputed payout without a link
		c.Facts = append(c.Facts, keyValue{v.say("case.follow_up.unlinked"), view.Unlinked})
	}
	return nil
}
