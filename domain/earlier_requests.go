package domain

import "slices"

// This file reads the requests and refusals that earlier releases stored with less detail, or with other rules.

// declared is Payout.AdditionalTo for a request. Releases up to 0.5.0 had only Earlier.
func (t *PayoutTerms) declared() *[]string {
	if t.Earlier == "" || slices.Contains(Each(t.AdditionalTo), t.Earlier) {
		return Several(Each(t.AdditionalTo))
	}
	return Several(append(slices.Clone(Each(t.AdditionalTo)), t.Earlier))
}

// DecidingRule returns the rule of Refusal.Deciding. Releases up to 0.5.0 stored no remedy: for their
// refusals it follows from ApprovalRules and PayeeNotOnOrder of the policy that the merchant had adopted.
func (e PayoutRefused) DecidingRule(adopted *Policy) Rule {
	if len(e.Failures) == 0 {
		return ""
	}
	refusal := Refusal{Failures: e.Failures, Remedy: e.Remedy}
	if e.Remedy == nil {
		r := request{m: &Merchant{}, policy: adopted, terms: &PayoutTerms{}}
		if e.Entry == EntryAutomated {
			r.account = &Account{Approver: "unknown"}
		}
		refusal.Remedy = r.remedy(e.Failures)
	}
	return e.Failures[refusal.Deciding()].Rule
}

// lostPayoutName is the DUPLICATE_SUSPECTED failure that releases up to 0.8.0 had for checkLostRequest.
const lostPayoutName = "lost_payout"

// replayOrderless repeats that failure in a replay.
func replayOrderless(r *request) {
	for _, f := range Each(r.recorded) {
		if f.Name == lostPayoutName && f.Rule == RuleDuplicateSuspected {
			r.failDuplicate(lostPayoutName, f.Earlier)
		}
	}
}
