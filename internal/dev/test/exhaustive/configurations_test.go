package exhaustive

import (
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// configuration is a shop's set-up, the actions that can happen to it, and the bounds of a search.
type configuration struct {
	name       string
	maxPayouts int
	maxRare    rarity
	actions    []action
	quick      bool // part of go test -short

	// Without AMENDS_TORTURE, a search has fewer rare actions, or ends after so many states. 0 changes nothing.
	ciRare     rarity
	ciStates   int
	ciInMemory bool // and it does not decide again with records evicted

	policy       func(*domain.Policy) // changes the default policy; may be nil
	unnamed      bool                 // the policy lacks name_unsettled, so a first request that says nothing is sent unasked
	withoutCodes bool                 // payouts need no SMS code, so they wait as AUTHORIZED
	claims       bool                 // customers supply their account through a claim link
	twoOrders    bool                 // the second promise is for another order number
	postage      bool                 // both promises are for return postage
	lateCases    bool                 // customers also complain about payouts that ended without payment
	ownCases     bool                 // the owner opens and resolves the cases, instead of the platform
	afterRestore int                  // so many of the payouts can only be requested after a restore
}

var oneOrder = slices.Concat(everyday, declared, undeclared, surprises, byHand, statements, complaints, orderChanges, shopChanges)

var oneRequest = []action{
	once("request", common, func(w *world) bool { return w.count == 0 && w.request(w.firstPromise(), domain.PayoutTerms{}) }),
}

var configurations = []*configuration{
	{name: "two-payouts", maxPayouts: 2, maxRare: 2, actions: oneOrder, quick: true},
	{name: "three-payouts", maxPayouts: 3, maxRare: 1, ciInMemory: true, actions: oneOrder},
	{name: "two-unnamed", maxPayouts: 2, maxRare: 2, ciRare: 1, actions: oneOrder, unnamed: true},
	{name: "three-unnamed", maxPayouts: 3, maxRare: 1, ciStates: 4_000, actions: oneOrder, unnamed: true},
	{
		name: "without-codes", maxPayouts: 2, maxRare: 2, ciRare: 1, withoutCodes: true,
		actions: slices.Concat(everyday, declared, undeclared, surprises, complaints, orderChanges, shopChanges),
	},
	{
		name: "claim-links", maxPayouts: 2, maxRare: 2, ciRare: 1, claims: true,
		actions: slices.Concat(everyday, declared, claiming, surprises, complaints),
	},
	{
		name: "split-order", maxPayouts: 2, maxRare: 2, ciRare: 1, twoOrders: true,
		actions: slices.Concat(everyday, declared, undeclared, splitting, surprises, orderChanges),
	},
	{
		name: "allowance", maxPayouts: 2, maxRare: 2, ciRare: 1, postage: true, policy: allowPostage,
		actions: slices.Concat(everyday, declared, undeclared, surprises, byHand, complaints, orderChanges),
	},
	{
		name: "repayments", maxPayouts: 2, maxRare: 2, ciRare: 1,
		actions: slices.Concat(everyday, declared, surprises, complaints, repayments),
	},
	{
		name: "lookalikes", maxPayouts: 3, maxRare: 2, ciRare: 1,
		actions: slices.Concat(
			only(everyday, "approve", "send", "paid", "failed", "returned"), only(complaints, "not-received", "follow-up", "uphold"), lookalikes,
			oneRequest,
		),
	},
	{
		name: "underpaid", maxPayouts: 3, maxRare: 2,
		actions: slices.Concat(oneRequest, only(everyday, "replace", "approve", "send", "paid", "returned"), underpayments),
	},
	{
		name: "unnamed-rest", maxPayouts: 3, maxRare: 1, quick: true,
		actions: slices.Concat(oneRequest, only(everyday, "approve", "send", "paid", "failed"), only(underpayments, "underpaid"), rests),
	},
	{
		name: "full-order", maxPayouts: 3, maxRare: 2, quick: true, policy: func(p *domain.Policy) { p.OrderCountMax = 1 },
		actions: slices.Concat(
			oneRequest, only(everyday, "replace", "approve", "send", "reject", "paid", "failed"), only(underpayments, "underpaid"), rests, fullOrders,
		),
	},
	{
		name: "own-rests", maxPayouts: 3, maxRare: 2, quick: true, ownCases: true, policy: func(p *domain.Policy) { p.OrderCountMax = 1 },
		actions: slices.Concat(
			oneRequest, only(everyday, "replace", "approve", "send", "reject", "paid", "failed"), only(underpayments, "underpaid"), rests, fullOrders,
		),
	},
	{
		name: "own-complaints", maxPayouts: 3, maxRare: 2, ciRare: 1, ciStates: 4_000, ownCases: true, policy: func(p *domain.Policy) { p.OrderCountMax = 1 },
		actions: slices.Concat(oneRequest, only(everyday, "replace", "approve", "send", "reject", "paid", "failed"), complaints),
	},
	{
		name: "second-order", maxPayouts: 3, maxRare: 2, ciStates: 4_000, twoOrders: true,
		actions: slices.Concat(only(everyday, "request", "approve", "send", "cancel", "paid", "failed"), only(declared, "extra"), complaints),
	},
	{
		name: "corrections", maxPayouts: 3, maxRare: 1, ciStates: 5_000, policy: approveEverything, quick: true,
		actions: slices.Concat(
			only(everyday, "request", "approve", "send", "cancel", "reject", "days-pass", "paid", "failed"), typos, only(answers, "was-a-mistake", "pay-less"),
		),
	},
	{
		name: "expired-typos", maxPayouts: 3, maxRare: 1, ciStates: 5_000, quick: true,
		actions: slices.Concat(only(everyday, "request", "send", "cancel", "days-pass", "failed"), typos, only(answers, "was-a-mistake")),
	},
	{
		name: "resends", maxPayouts: 3, maxRare: 2, ciRare: 1,
		actions: slices.Concat(
			oneRequest, only(everyday, "replace", "approve", "send", "reject", "days-pass", "paid", "returned"), answers, only(complaints, "uphold", "dismiss"),
		),
	},
	{
		name: "arrivals", maxPayouts: 3, maxRare: 2, ciRare: 1,
		actions: slices.Concat(everyday, undeclared, only(complaints, "not-received", "follow-up", "uphold"), arrivals),
	},
	{name: "late-cases", maxPayouts: 2, maxRare: 2, ciRare: 1, lateCases: true, actions: slices.Concat(everyday, complaints)},
	{
		name: "outage", maxPayouts: 2, maxRare: 3, ciRare: 2,
		actions: slices.Concat(only(everyday, "request", "replace", "approve", "send", "reject", "paid"), only(declared, "extra"), outage, only(surprises, "retry"), orderChanges, only(shopChanges, "suspend", "resume")),
	},
	{name: "restore", maxPayouts: 2, maxRare: 1, ciStates: 5_000, actions: slices.Concat(everyday, restoring)},
	{
		name: "restore-replaced", maxPayouts: 3, afterRestore: 1, maxRare: 1, ciStates: 5_000,
		actions: slices.Concat(only(everyday, "request", "replace", "approve", "send", "paid", "failed", "returned", "close"), restoring),
	},
	{
		name: "restore-unread", maxPayouts: 3, afterRestore: 1, maxRare: 1, withoutCodes: true,
		actions: slices.Concat(only(everyday, "request", "replace", "approve", "send", "reject", "paid", "failed"), only(restoring, "backup"), lateStatement),
	},
	{
		name: "restore-retries", maxPayouts: 2, afterRestore: 1, maxRare: 2, ciStates: 5_000, withoutCodes: true,
		actions: slices.Concat(everyday, only(surprises, "refused", "retry"), restoring),
	},
}

func allowPostage(p *domain.Policy) {
	p.ReasonsAllowed = append(p.ReasonsAllowed, domain.ReasonReturnShipping)
	p.AllowanceReason, p.AllowanceAmount = domain.ReasonReturnShipping, new(yuan(allowance))
}

func only(actions []action, names ...string) []action {
	return slices.DeleteFunc(slices.Clone(actions), func(a action) bool { return !slices.Contains(names, a.name) })
}
