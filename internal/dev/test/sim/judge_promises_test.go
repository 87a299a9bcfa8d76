package sim

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

// onOrder requests a payout of 40 on the same order, up to its authorization.
func onOrder(no string, change func(*domain.PayoutTerms)) []said {
	request := asks(no, 40, domain.ConfirmExempt)
	e := request.e.(domain.PayoutRequested)
	e.OrderNo, e.Customer = "O", &domain.Subject{Pseudonym: "buyer"}
	if change != nil {
		change(&e.PayoutTerms)
	}
	request.e = e
	all := []said{request}
	if e.Replaces != "" {
		all = append(all, happens(domain.PayoutReplaced{Payout: e.Replaces, By: no}))
	}
	return all
}

func happens(e domain.Event) said { return said{e: e, by: byPlatform} }

// The judge accepts what the rules of a promise allow, and finds each way to break them.
func TestJudgeSeesPromises(t *testing.T) {
	money := judgeCNY(40)
	sent := func(no string) []said {
		return story(
			happens(domain.PayoutAuthorized{Payout: no, By: domain.ConfirmExempt}),
			happens(domain.PayoutSubmitted{Payout: no, Rail: "sandbox", Reference: no, Money: money, Payee: "buyer"}))
	}
	approved := func(no string, rule domain.Rule, name string) []said {
		excess := []domain.Failure{{Rule: rule, Name: name, Earlier: "A"}}
		return story(happens(domain.ApprovalRequested{Payout: no, Excess: excess, ExpiresAt: judgeNoon.AddDate(0, 0, 1)}), happens(domain.PayoutApproved{Payout: no, Excess: excess}))
	}
	complaint := func(kind string) said {
		return happens(domain.DisputeOpened{Payout: "A", Dispute: "A-D1", Kind: kind, Side: domain.SidePlatform})
	}
	upheld := func(stillUnpaid bool) said {
		return happens(domain.DisputeResolved{Payout: "A", Dispute: "A-D1", Outcome: domain.DisputeUpheld, StillUnpaid: stillUnpaid})
	}
	replacement := func(no, of string, uncounted ...string) []said {
		return onOrder(no, func(t *domain.PayoutTerms) { t.Replaces, t.Uncounted = of, domain.Several(uncounted) })
	}
	leavingOutA := onOrder("B", func(t *domain.PayoutTerms) { t.Uncounted = &[]string{"A"} })
	onTopOfA := onOrder("B", func(t *domain.PayoutTerms) { t.AdditionalTo = &[]string{"A"} })
	followUp := onOrder("B", func(t *domain.PayoutTerms) { t.Earlier, t.Uncounted = "A", &[]string{"A"} })

	pending := story(onOrder("A", nil), sent("A"))
	received := story(pending, pays("A", 40))
	failed := story(pending, happens(domain.PayoutFailed{Payout: "A", Money: money}))
	inDoubt := story(pending, happens(domain.PayoutFailed{Payout: "A", Money: money, Provider: domain.ProviderPending}))
	closed := story(failed, happens(domain.UnpaidClosed{Payout: "A", Why: "paid in cash"}))
	credited := story(received, happens(domain.PayoutReturned{Payout: "A", Money: money, Entry: "row"}))
	misdirected := story(received, complaint(domain.DisputeWrongPayee), upheld(true))
	repaid := story(received, complaint(domain.DisputeOther),
		happens(domain.DisputeResolved{Payout: "A", Dispute: "A-D1", Outcome: domain.DisputeUpheld, Recovered: &money, RepaidBy: domain.SideCustomer}))
	asking := judgePolicy
	asking.NameUnsettled = true
	nameUnsettled := happens(domain.PolicyAdopted{Name: "p", Version: 2, Policy: asking})
	failsToo := func(no string) said { return happens(domain.PayoutFailed{Payout: no, Money: money}) }

	for name, c := range map[string]struct {
		want  string
		story []said
	}{
		"replaced":                    {"", story(failed, replacement("B", "A"), sent("B"))},
		"replaced although paid":      {"I3", story(received, replacement("B", "A", "A"))},
		"replaced in doubt":           {"I3", story(inDoubt, replacement("B", "A"), sent("B"))},
		"doubt accepted":              {"", story(inDoubt, replacement("B", "A"), approved("B", domain.RuleReplacementAtRisk, "provider"), sent("B"))},
		"doubt ended by the provider": {"", story(inDoubt, happens(domain.DeliveryChanged{Payout: "A"}), replacement("B", "A"), sent("B"))},
		"replaced after a credit":     {"I3", story(credited, replacement("B", "A", "A"), sent("B"))},
		"replaced after a closing":    {"I3", story(closed, replacement("B", "A"), sent("B"))},
		"replaced after a repayment":  {"I3", story(repaid, replacement("B", "A", "A"), sent("B"))},
		"closing lifted":              {"", story(closed, replacement("B", "A"), approved("B", domain.RuleReplacementAtRisk, "closed"), sent("B"))},
		"kept without a closing":      {"I3", story(failed, happens(domain.UnpaidClosed{Payout: "A", Kept: true}))},
		"followed up":                 {"", story(received, complaint(domain.DisputeNotReceived), followUp, sent("B"))},
		"replaced beside a follow-up": {"I3", story(received, complaint(domain.DisputeNotReceived), followUp, replacement("C", "A", "A", "B"))},
		"beside a rival":              {"I3", story(failed, onOrder("B", nil), replacement("C", "A"), sent("C"))},
		"beside another compensation": {"", story(failed, onTopOfA, replacement("C", "A"), sent("C"))},
		"to a stranger":               {"I3", story(misdirected, leavingOutA, sent("B"))},
		"stranger accepted":           {"", story(misdirected, leavingOutA, approved("B", domain.RulePayeeDisputed, "upheld"), sent("B"))},
		"stranger's victim unlisted":  {"I3", story(received, complaint(domain.DisputeWrongPayee), upheld(false))},
		"misdirected without a case":  {"I3", story(received, happens(domain.DeliveryChanged{Payout: "A", Delivery: domain.DeliveryMisdirected}))},
		"listed twice":                {"I3", story(pending, replacement("B", "A", "A"), approved("B", domain.RuleReplacementAtRisk, "provider"), sent("B"), failsToo("A"), onOrder("C", nil))},
		"dropped from the list":       {"I3", story(failed, replacement("B", "A"), happens(domain.PayoutCancelled{Payout: "B", Money: money}), onOrder("C", nil))},
		"left out without a cause":    {"I4", story(received, leavingOutA)},
		"a stranger's money counted":  {"I4", story(misdirected, onOrder("B", nil))},
		"unsettled and named":         {"", story(nameUnsettled, pending, onTopOfA)},
		"unsettled and not named":     {"I4", story(nameUnsettled, pending, onOrder("B", nil))},
	} {
		t.Run(name, func(t *testing.T) { wantVerdict(t, c.story, c.want) })
	}
}
