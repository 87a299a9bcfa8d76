package domain

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"
)

func TestEveryRefusingRuleHasALifter(t *testing.T) {
	t.Parallel()
	for _, row := range &payoutRules {
		if row.override < byApprover && lifters[row.name] == "" {
			t.Errorf("nobody is named for %s", row.name)
		}
	}
}

func TestRefusalNamesItsDecidingRule(t *testing.T) {
	t.Parallel()
	typed := func(terms *PayoutTerms) {
		terms.Payee, terms.Account = "a1", &PayeeAccount{Pseudonym: "a1", ID: "ac1", Origin: PayeeAdded}
	}
	for name, c := range map[string]struct {
		approvable []Rule
		changes    []func(*PayoutTerms)
		deciding   Rule
		liftedBy   string
		largest    *Money
	}{
		"the tightest limit": {
			nil,
			[]func(*PayoutTerms){typed, ofAmount(950)},
			RuleOrderAmountExceeded, "approver platform platform owner", yuan(100),
		},
		"not one that approval lifts": {
			[]Rule{RuleOrderAmountExceeded},
			[]func(*PayoutTerms){ofAmount(950)},
			RuleAmountAboveMax, "platform approver owner", yuan(200),
		},
		"the quota": {
			[]Rule{RuleOrderAmountExceeded, RuleAmountAboveMax},
			[]func(*PayoutTerms){ofAmount(950)},
			RuleQuotaExceeded, "approver approver owner", yuan(900),
		},
		"a rule that no amount passes": {
			nil,
			[]func(*PayoutTerms){typed, ofAmount(150), forReason(ReasonQuality)},
			RuleReasonNotAllowed, "approver platform platform", nil,
		},
	} {
		policy := Policy{
			AmountMax: yuan(200), OrderPercentMax: percent("100"), PayeeNotOnOrder: PayeeRequireApproval,
			ReasonsDenied: []string{ReasonQuality}, ApprovalRules: c.approvable,
		}
		_, events := newChainWorld(t, policy).ask(c.changes...)
		refused := events[len(events)-1].(PayoutRefused)
		want := &Remedy{LiftedBy: strings.Fields(c.liftedBy), Largest: c.largest}
		if diff := cmp.Diff(want, refused.Remedy); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
		stored := refused.DecidingRule(&Policy{})
		refused.Remedy = nil // as release 0.5.0 stored it
		if derived := refused.DecidingRule(&policy); stored != c.deciding || derived != c.deciding {
			t.Errorf("%s: %s decides, and %s without a remedy; want %s", name, stored, derived, c.deciding)
		}
	}
}

func TestLargestAmountPassesAndOneUnitMoreDoesNot(t *testing.T) {
	t.Parallel()
	offered := 0
	rapid.Check(t, func(t *rapid.T) {
		amount := func(name string, most int64) Money { return Money{rapid.Int64Range(1, most).Draw(t, name), "CNY"} }
		limit := func(name string, most int64) *Money {
			if rapid.Bool().Draw(t, "has "+name) {
				return new(Money{10_00 + amount(name, most).Minor, "CNY"})
			}
			return nil
		}
		policy := Policy{
			AmountMin: new(amount("min", 5_00)), AmountMax: limit("max", 150_00), OrderPercentMax: percent("60"), DuplicateMinutes: rapid.IntRange(0, 1).Draw(t, "duplicates"),
			MerchantDailyAmount: limit("merchant", 300_00), CustomerDailyAmount: limit("customer", 300_00),
			ApprovalRules: rapid.SliceOfDistinct(rapid.SampledFrom(Overridable), rapid.ID).Draw(t, "approvable"),
		}
		policy.AllowanceAmount = limit("allowance", 30_00)
		if policy.AllowanceAmount != nil {
			policy.AllowanceReason = ReasonShipping
		}
		w := newWorld(t)
		w.open(policy, amount("wallet", 400_00).Amount())
		w.agent("amy", SetQuota{PerPayout: limit("quota", 80_00), DailyAmount: yuan(250)})
		for range 6 {
			by, terms := rapid.SampledFrom([]Actor{byOwner, byAgent("amy")}).Draw(t, "by"), w.terms("1.00")
			terms.Reason = rapid.SampledFrom([]string{ReasonShipping, ReasonQuality, ReasonOther}).Draw(t, "reason")
			refuses := func(minor int64) bool {
				other := terms
				other.Money.Minor = minor
				events, _, err := w.decide(w.m, RequestPayout{PayoutTerms: other}, w.meta(by, "dry"))
				if err != nil {
					t.Fatal(err)
				}
				if failuresOf(events) == nil {
					return false
				}
				e := events[len(events)-1].(PayoutRefused)
				rest := Refusal{Failures: e.Failures, Remedy: e.Remedy}
				return !rest.needsConfirmation(rest.Deciding())
			}
			terms.Money = Money{rapid.SampledFrom([]int64{3_00, 20_00, 70_00, 500_00}).Draw(t, "asked"), "CNY"}
			limits := PayoutLimits(w.m, &terms, w.meta(by, "dry"), w.policy())
			_, events := w.request(w.nextName(), by, terms)
			refused, ok := events[len(events)-1].(PayoutRefused)
			if !ok {
				continue
			}
			onlyAmounts, least := true, terms.Money.Minor
			for i, f := range refused.Failures {
				approvable := refused.Remedy.LiftedBy[i] == LiftedByApprover
				if slices.ContainsFunc(limits, func(l PayoutLimit) bool { return l.sameLimit(f) && l.Approvable != approvable }) {
					t.Fatalf("%+v is lifted by the %s, but the table says otherwise", f, refused.Remedy.LiftedBy[i])
				}
				if left, isAmount := f.left(); !approvable && f.Rule != RuleDuplicateSuspected {
					onlyAmounts, least = onlyAmounts && isAmount, min(least, left)
				}
			}
			switch largest := refused.Remedy.Largest; {
			case largest != nil && (refuses(largest.Minor) || !refuses(largest.Minor+1)):
				t.Fatalf("%s is not the largest amount: %+v", largest.Amount(), refused.Failures)
			case largest != nil:
				offered++
			case onlyAmounts && least > 0 && least < terms.Money.Minor && !refuses(least):
				t.Fatalf("%d would pass, but is not offered: %+v", least, refused.Failures)
			}
		}
	})
	if offered == 0 {
		t.Error("no refusal had a largest amount")
	}
}

func TestRefusedApprovalNamesItsDecidingRule(t *testing.T) {
	t.Parallel()
	w := newChainWorld(t, Policy{AmountMax: yuan(5), ApprovalRules: []Rule{RuleAmountAboveMax}})
	no, _ := w.ask()
	w.do(PublishPolicy{Name: "p", Policy: Policy{AmountMax: yuan(4), ApprovalRules: []Rule{RuleAmountAboveMax}, OrderPercentMax: percent("1")}}, byPlatform)
	events := w.tryApproval(ApprovePayout{Payout: no}, byOwner)
	e := events[len(events)-1].(CommandRefused)
	refusal := Refusal{Failures: e.Failures, Remedy: e.Remedy}
	if refusal.Outcome() != RuleAmountAboveMax || e.Failures[refusal.Deciding()].Rule != RuleOrderAmountExceeded {
		t.Errorf("got %+v with %+v", e.Failures, e.Remedy)
	}
}

func TestOnlyALimitLeavesAnAmount(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		failure Failure
		left    int64
		isLimit bool
	}{
		{Failure{Rule: RuleQuotaExceeded, Unit: "CNY", Limit: "50.00", Used: "20.00", Asked: "40.00"}, 30_00, true},
		{Failure{Rule: RuleDuplicateSuspected, Unit: "CNY", Asked: "40.00"}, 0, false},
		{Failure{Rule: RuleAmountBelowMin, Unit: "CNY", Limit: "1.00", Asked: "0.50"}, 0, false},
	} {
		if left, isLimit := c.failure.left(); left != c.left || isLimit != c.isLimit {
			t.Errorf("%s leaves %d: %t", c.failure.Rule, left, isLimit)
		}
	}
}
