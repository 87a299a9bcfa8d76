package console

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/explain"
)

func (v *visit) resolveCase(d *types.Dispute) (answer client.Answer[types.Changed], err error) {
	end := types.DisputeResolve{
		Outcome: domain.DisputeUpheld, Reason: v.text("reason"), Why: v.text("why"), FollowUp: v.text("follow_up"),
		RepaidBy: v.text("repaid_by"), BankReference: v.text("bank_reference"),
	}
	if end.Recovered, err = v.optionalMoney("recovered"); err != nil {
		return answer, err
	}
	disputed, _ := showMoney(d.Money) // it fails only for other types
	claimed := ""
	if d.Claimed != nil {
		claimed, _ = showMoney(d.Claimed)
	}
	c := confirmation{Action: v.action(), NoAmount: true, Facts: []keyValue{
		{v.say("case.disputed"), disputed + " · " + explain.Label(v.lang, explain.State, d.PayoutStatus)},
		{v.say("case.claimed"), claimed},
		v.entered("case.reason", "reason"), v.entered("case.follow_up", "follow_up"), v.entered("case.note", "why"),
	}}
	switch dismiss := v.action() == "dismiss"; {
	case end.Reason == "":
		return answer, v.wrongField("reason", "case.reason.missing")
	case dismiss && end.Recovered != nil:
		return answer, v.wrongField("recovered", "record.recovered.dismissed")
	case end.Recovered == nil && end.RepaidBy+end.BankReference != "":
		return answer, v.wrongField("recovered", "record.recovered.missing")
	case dismiss && isAboutArrival(d): // the confirmation says what becomes of a follow-up
		end.Outcome, end.FollowUp = domain.DisputeDismissed, domain.NoFollowUp
	case dismiss && end.FollowUp != "":
		return answer, v.wrongField("follow_up", "case.follow_up.dismissed")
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
		c.Warning = v.say("case.not_received.help")
	}
	if leavesUnderpaid(d.Kind, end.Outcome, end.FollowUp) {
		if c.Warning, err = v.underpaidWarning(d); err != nil {
			return answer, err
		}
	}
	if end.FollowUp == "" && v.text("without_follow_up") != "" {
		end.FollowUp = domain.NoFollowUp
	}
	if d.State == "open" { // otherwise the form was sent twice, or the ledger refuses it
		if err := cmp.Or(v.checkRecovery(d, end.Recovered), v.checkFollowUp(d, end.FollowUp, &c), v.warnOfResend(d, &end, &c)); err != nil {
			return answer, err
		}
	}
	if err := v.confirmPayout(d.PayoutNo, c); err != nil {
		return answer, err
	}
	return v.merchant.ResolveDispute(v.Context(), d.PayoutNo, d.Dispute, end, v.key("resolve"))
}

// underpaidWarning points out a payout from before the complaint. The ledger does not count that
// towards the rest, because only a person knows whether the customer had seen it.
func (v *visit) underpaidWarning(d *types.Dispute) (string, error) {
	view := caseView{caseRow: v.caseRow(*d)}
	if d.OrderNo != "" {
		if err := view.addFollowUps(v); err != nil {
			return "", err
		}
	}
	for _, later := range view.Paid {
		if later.RequestedAt.Before(d.OpenedAt) {
			money, _ := showMoney(later.Money) // the API wrote it
			return v.say("case.underpaid.paid", "money", money), nil
		}
	}
	return v.say("case.underpaid.stays"), nil
}

// warnOfResend says what an outcome means for the payout that was requested in place of the disputed one.
func (v *visit) warnOfResend(d *types.Dispute, end *types.DisputeResolve, c *confirmation) error {
	if !isAboutArrival(d) || d.OrderNo == "" || d.PayoutStatus != string(domain.Paid) || end.RepaidBy == domain.SideCustomer {
		return nil
	}
	view := caseView{caseRow: v.caseRow(*d)}
	if err := view.addFollowUps(v); err != nil {
		return err
	}
	i := slices.IndexFunc(view.Later, func(row recordRow) bool {
		stands := row.Status == string(domain.Paid) || slices.Contains(openStates(), row.Status)
		return stands && sharesPromise(&row.Payout, d.PayoutNo)
	})
	if i < 0 || view.Instead != "" {
		return nil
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
	return nil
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
func (v *visit) checkFollowUp(d *types.Dispute, followUp string, c *confirmation) error {
	if d.OrderNo == "" || followUp != "" && followUp != domain.NoFollowUp {
		return nil
	}
	view := caseView{caseRow: v.caseRow(*d)}
	if err := view.addFollowUps(v); err != nil || view.Unlinked == "" {
		return err
	}
	if followUp == "" {
		return v.wrong("case.follow_up.overlooked", "no", view.Unlinked)
	}
	if view.Resend == nil { // a resend belongs to the disputed payout without a link
		c.Facts = append(c.Facts, keyValue{v.say("case.follow_up.unlinked"), view.Unlinked})
	}
	return nil
}
