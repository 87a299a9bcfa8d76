package domain

import "testing"

func TestPayoutInDoubtStillCounts(t *testing.T) {
	allowance := Policy{AllowanceReason: ReasonShipping, AllowanceAmount: yuan(15)}
	for name, c := range map[string]struct {
		policy        Policy
		state, reason string
		names, want   string // names: how the request names the first payout
	}{
		"same reason":     {Policy{}, "doubted", ReasonShipping, "", "no DUPLICATE_SUSPECTED/in_doubt:A"},
		"no answer":       {Policy{}, "unanswered", ReasonShipping, "", "no DUPLICATE_SUSPECTED/in_doubt:A"},
		"failed for good": {allowance, "failed", ReasonShipping, "", "yes"},
		"other reason":    {Policy{}, "doubted", ReasonQuality, "", "yes"},
		"on top":          {Policy{}, "doubted", ReasonShipping, "additional_to", "yes"},
		"allowance":       {allowance, "doubted", ReasonShipping, "additional_to", "no ORDER_AMOUNT_EXCEEDED/allowance_amount:"},
		"replacement":     {allowance, "doubted", ReasonShipping, "replaces", "ask REPLACEMENT_AT_RISK/provider:A"},
		"count":           {Policy{OrderCountMax: 1}, "doubted", ReasonQuality, "", "no ORDER_COUNT_EXCEEDED/order_count_max:"},
		"threshold":       {Policy{AmountMax: yuan(15), ApprovalRules: []Rule{RuleAmountAboveMax}}, "doubted", ReasonQuality, "", "ask AMOUNT_ABOVE_MAX/amount_max:"},
		"share":           {Policy{ApprovalPercent: new(Percent(1)), ApprovalFloor: yuan(15)}, "doubted", ReasonQuality, "", "ask ORDER_AMOUNT_EXCEEDED/approval_percent:"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newChainWorld(t, c.policy)
			a := w.payoutIn(c.state)
			relation := map[string]func(*PayoutTerms){"": naming(""), "additional_to": onTopOf(a), "replaces": replacing(a)}[c.names]
			_, events := w.ask(ofAmount(9), forReason(c.reason), relation)
			if got := answer(events, map[string]string{a: "A"}); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func TestReplacedPayoutInDoubtCountsOnce(t *testing.T) {
	w := newChainWorld(t, Policy{OrderCountMax: 2})
	w.payoutIn("paid", replacing(w.payoutIn("doubted")))
	w.payoutIn("code", ofAmount(9), forReason(ReasonQuality))
}

func TestRecordedRequestIgnoresDoubt(t *testing.T) {
	w := newChainWorld(t, Policy{OrderCountMax: 1})
	w.payoutIn("doubted")
	events := w.do(RequestPayout{PayoutTerms: w.terms("9.00"), Recorded: true}, byOwner)
	if got := answer(events, nil); got != "yes" {
		t.Errorf("a request of an earlier release now gets %q", got)
	}
}
