package domain

import (
	"math/rand/v2"
	"testing"
)

// Who must approve, in rising order.
const (
	needsNobody = iota
	needsApprover
	needsPlatform
	isRefused
)

// approvalFor pays amounts on one order of a shop that the seed describes, and returns the most that
// any of them needed at any step. The world compares each decision with its table of checks.
func approvalFor(t *testing.T, seed uint64, amounts ...int64) (most int) {
	rng := rand.New(rand.NewPCG(seed, 1))
	sometimes := func() *Money {
		if limit := yuan(5 + rng.Int64N(60)); rng.IntN(3) == 0 {
			return limit
		}
		return nil
	}
	p := Policy{
		AmountMax: sometimes(), ApprovalFloor: sometimes(), PlatformApprovalAbove: sometimes(), PayeeReviewMax: yuan(5 + rng.Int64N(60)),
		ApprovalPercent: percent(itoa(20 + rng.IntN(80))), ApprovalRules: []Rule{RuleAmountAboveMax, RuleQuotaExceeded}, SMSExemptMax: yuan(40),
		PayeeNotOnOrder: PayeeRequireApproval, PayeeCustomersMax: 3, ClaimLinksToStaff: true, CodeBeforeApproval: rng.IntN(2) == 0,
	}
	w := &waiting{world: newWorld(t)}
	w.open(p, "500.00")
	w.agent("amy", SetQuota{PerPayout: sometimes(), DailyAmount: yuan(400)})
	w.do(AddAutomatedAgent{Agent: "bot", DailyAmount: yuan(400)}, byOwner)
	w.do(SetSMSExemption{Max: *yuan(rng.Int64N(40))}, byOwner)
	by, account := []Actor{byOwner, byAgent("amy"), byAgent("amy"), byAgent("bot")}[rng.IntN(4)], rng.IntN(3)
	for i, amount := range amounts {
		terms := w.terms(yuan(amount).Amount())
		switch terms.Reason = "r" + itoa(i); {
		case by.ID == "bot":
		case account == 1:
			terms.Payee, terms.Account = "pa-1", staffAccount()
		case account == 2:
			terms.Claim = ClaimAccount
		}
		if w.no, _ = w.world.request(terms.Reason, by, terms); w.m.Payouts[w.no] == nil {
			return isRefused
		}
		for range 4 { // code, approval, claim and its approval
			switch p := w.m.Payouts[w.no]; {
			case p.State == AwaitingSMS:
				w.take(atCode)
			case p.State == AwaitingApproval:
				if most = max(most, needsApprover); p.NeedsPlatform() || w.m.CountsAsOwners(p) {
					most = needsPlatform
				}
				w.do(ApprovePayout{Payout: p.No}, byPlatform)
			case p.AwaitsClaim():
				w.do(ShowClaimLink{Payout: p.No}, by)
				w.take(atClaim)
			}
		}
		w.finish()
	}
	return most
}

func TestSplittingNeverAvoidsAndLoweringNeverAddsAnApproval(t *testing.T) {
	seeds, outcomes := uint64(500), map[int]bool{}
	if testing.Short() {
		seeds = 100
	}
	for seed := range seeds {
		rng := rand.New(rand.NewPCG(seed, 2))
		a, b := 1+rng.Int64N(30), 1+rng.Int64N(30)
		whole := approvalFor(t, seed, a+b)
		outcomes[whole] = true
		if split := approvalFor(t, seed, a, b); split < whole {
			t.Errorf("seed %d: %d needs approval %d, but as %d and %d only %d", seed, a+b, whole, a, b, split)
		}
		if lower := approvalFor(t, seed, a); lower > whole {
			t.Errorf("seed %d: %d needs approval %d, but %d needs %d", seed, a+b, whole, a, lower)
		}
	}
	if !outcomes[needsNobody] || !outcomes[needsApprover] || !outcomes[needsPlatform] {
		t.Errorf("the seeds reach only %v", outcomes)
	}
}
