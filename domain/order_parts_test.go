package domain

import (
	"slices"
	"testing"
)

// partsWorld has a purchase of 50.00, of which all may be paid out.
func partsWorld(t *testing.T) (chainWorld, func(no string, amount int64, parts ...string) func(*PayoutTerms)) {
	w := newChainWorld(t, Policy{OrderPercentMax: percent("100"), OrderCountMax: 2})
	return w, func(no string, amount int64, parts ...string) func(*PayoutTerms) {
		return func(t *PayoutTerms) {
			t.OrderNo, t.Money, t.Reason = no, *yuan(amount), "reason"+itoa(int(amount))
			t.Order = &OrderFacts{ID: no, Total: *yuan(50), Parts: Several(parts)}
		}
	}
}

func rulesOf(events []Event) (rules []Rule) {
	for _, f := range failuresOf(events) {
		rules = append(rules, f.Rule)
	}
	return rules
}

func TestPartsCountTogether(t *testing.T) {
	w, on := partsWorld(t)
	no, _ := w.ask(on("part", 20))
	w.pay(no)
	w.do(ObserveRefund{OrderNo: "other", Money: *yuan(10), Reference: "r1"}, Actor{Role: RolePlatform})
	_, events := w.ask(on("main", 21, "other", "part"))
	expect(t, "more than is left", rulesOf(events), []Rule{RuleOrderAmountExceeded})
	_, events = w.ask(on("main", 19, "other", "part"))
	expect(t, "less", len(rulesOf(events)), 0)
	_, events = w.ask(on("part", 1, "main", "other"))
	expect(t, "a third payout", rulesOf(events), []Rule{RuleOrderCountExceeded})
}

func TestSupervisorsCeilingCoversTheWholePurchase(t *testing.T) {
	for _, c := range []struct {
		name              string
		amount            int64
		atRequest, atLast []string // the parts that the order is known to have
		want              []Rule
	}{
		{"at the ceiling", 30, []string{"part"}, []string{"part"}, nil},
		{"known at the request", 31, []string{"part"}, nil, []Rule{RuleOwnerOnly}},
		{"known at the approval", 31, nil, []string{"part"}, []Rule{RuleOwnerOnly}},
		{"another purchase", 31, nil, nil, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newChainWorld(t, Policy{AmountMax: yuan(20), ApprovalRules: []Rule{RuleAmountAboveMax}, SupervisorApprovalMax: yuan(50)})
			w.agent("sue", SetQuota{PerPayout: yuan(10)})
			w.do(GrantPermissions{Agent: "sue", Permissions: []string{PermissionApprove}}, byOwner)
			order := func(no string, parts []string) *OrderFacts {
				return &OrderFacts{ID: no, Total: *yuan(500), Parts: Several(parts)}
			}
			paid, _ := w.ask(ofAmount(20), func(t *PayoutTerms) { t.OrderNo, t.Order = "part", order("part", nil) })
			w.pay(paid)
			no, _ := w.ask(ofAmount(c.amount), forReason("quality"), func(t *PayoutTerms) { t.OrderNo, t.Order = "main", order("main", c.atRequest) })
			approve := ApprovePayout{Payout: no}
			if c.atLast != nil {
				approve.Order = order("main", c.atLast)
			}
			expect(t, "rules", rulesOf(w.tryApproval(approve, byAgent("sue"))), c.want)
		})
	}
}

func TestWaitingPayoutMeetsAPaidPart(t *testing.T) {
	w, on := partsWorld(t)
	paid, _ := w.ask(on("part", 30))
	w.pay(paid)
	no, _ := w.ask(on("main", 25))
	submit := SubmitPayout{Payout: no, Rail: "wx", Late: true, Order: &OrderFacts{ID: "main", Total: *yuan(50), Parts: &[]string{"part"}}}
	expect(t, "needs the part", slices.Contains(w.m.NeedsMore(submit), ColdKey{ColdOrder, "part"}), true)
	w.recallAll()
	verdict := w.m.reevaluate(atCode, w.m.Payouts[no], w.meta(byProcessor, "look"), submit.Order, nil)
	if len(verdict.failures) != 1 || verdict.failures[0].Rule != RuleOrderAmountExceeded {
		t.Errorf("failures: %+v", verdict.failures)
	}
}

func TestPartsMustNotRepeat(t *testing.T) {
	for _, parts := range [][]string{{"main"}, {"a", "a"}, {""}} {
		if err := (&OrderFacts{ID: "main", Parts: &parts}).checkParts(); err == nil {
			t.Errorf("%q are accepted", parts)
		}
	}
}

func TestRetryIsKnownByTheNumberAsAsked(t *testing.T) {
	before, _ := AppendSaid(nil, RequestPayout{PayoutTerms: PayoutTerms{OrderNo: "part"}}, "")
	after, _ := AppendSaid(nil, RequestPayout{PayoutTerms: PayoutTerms{OrderNo: "main"}, AskedOrderNo: "part"}, "")
	expect(t, "fingerprint", after, before)
}

func TestOrderHasAtMost500Parts(t *testing.T) {
	t.Parallel()
	var parts []string
	for i := range 501 {
		parts = append(parts, itoa(i))
	}
	for n, valid := range map[int]bool{500: true, 501: false} {
		o := &OrderFacts{ID: "main", Parts: Several(parts[:n])}
		if err := o.checkParts(); (err == nil) != valid {
			t.Errorf("%d parts: %v", n, err)
		}
	}
}
