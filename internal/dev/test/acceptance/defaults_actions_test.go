//go:build long

package acceptance

import (
	"fmt"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// sameActions have several effects, and every entrance must cause all of them. The console's table of actions
// refers to these names.
var sameActions = map[string]func(*defaultsShop){
	"a new owner ends the shop's keys":            func(s *defaultsShop) { ownerChange(s, false) },
	"a new owner can leave the shop's keys":       func(s *defaultsShop) { ownerChange(s, true) },
	"paying again keeps the ticket":               func(s *defaultsShop) { payingAgain(s, "", "T-9") },
	"paying again takes another ticket":           func(s *defaultsShop) { payingAgain(s, "T-10", "T-10") },
	"paying again keeps the case":                 payingAFollowUpAgain,
	"a sample order is never paid":                sampleOrderGoesLive,
	"going live without SMS is never silent":      goingLiveWithoutSMS,
	"a backup asks for its recovery key":          recoveryKeyOfABackup,
	"a test surplus funds no real payout":         testSurplusGoesLive,
	"erasing an unpaid customer takes a word":     erasingTheUnpaid,
	"a shop opens with a cover":                   func(s *defaultsShop) { openingAShop(s, true, 1) },
	"a shop opens without a cover":                func(s *defaultsShop) { openingAShop(s, false, 2) },
	"limits for one shop reach no other":          limitsForOneShop,
	"a new agent pays within the suggested quota": newAgent,
}

func ownerChange(s *defaultsShop, keepKeys bool) {
	ctx := s.t.Context()
	s.beginLive()
	s.putOrder("1", "completed", "80.00")
	key, err := s.platform.IssueToken(ctx, types.AccessTokenIssue{Role: "platform", Merchant: "shop", Account: "till", Abilities: "request-payouts"})
	s.must(err)
	s.record(func() error { return s.way.changeOwner(keepKeys) })
	till, payments := s.clientOf(key.Token), 1
	if !keepKeys {
		payments = 0
		poll.Until(s.t, "the key has ended", func() bool { return errorOf(till.Caller(ctx)) != nil })
	}
	_, err = till.Merchant("shop").RequestPayout(ctx, types.PayoutRequest{OrderNo: "1", Money: inYuan("5.00"), Reason: "shipping"}, byLan)
	if keepKeys {
		s.must(err)
	}
	s.wantPayments(s.merchant, "1", payments)
}

// leaveUnpaid requests a payout as lan, which the owner cancels although it is still owed.
func (s *defaultsShop) leaveUnpaid(request types.PayoutRequest) string {
	asked, err := s.merchant.RequestPayout(s.t.Context(), request, byLan)
	s.must(err)
	s.ok(s.merchant.CancelStillUnpaid(s.t.Context(), asked.Value.PayoutNo, "", byOwner))
	return asked.Value.PayoutNo
}

func payingAgain(s *defaultsShop, given, want string) {
	s.beginLive()
	s.putOrder("1", "completed", "80.00")
	first := s.leaveUnpaid(types.PayoutRequest{OrderNo: "1", Money: inYuan("5.00"), Reason: "shipping", External: "T-9"})
	s.record(func() error { return s.way.payAgain(first, given) })
	s.wantPayments(s.merchant, "1", 1)
	if paid := s.payoutsIn(s.merchant, "1", "PAID"); len(paid) != 1 || paid[0].External != want {
		s.t.Errorf("paid: %+v, want one payout with the ticket %s", paid, want)
	}
}

func payingAFollowUpAgain(s *defaultsShop) {
	ctx := s.t.Context()
	s.beginLive()
	s.putOrder("1", "completed", "80.00")
	s.must(inGo{s}.request("shop", "1", "8.00", "shipping"))
	s.wantPayments(s.merchant, "1", 1)
	disputed := s.payoutsIn(s.merchant, "1", "PAID")[0].PayoutNo
	s.ok(s.merchant.Contest(ctx, disputed, types.DisputeOpen{Kind: "underpaid", Why: "the postage was 13.00"}, byOwner))
	first := s.leaveUnpaid(types.PayoutRequest{OrderNo: "1", Money: inYuan("5.00"), Reason: "shipping", Earlier: disputed})
	s.record(func() error { return s.way.payAgain(first, "") })
	s.wantPayments(s.merchant, "1", 2)
	for open, err := range s.merchant.Disputes(ctx, client.DisputeFilter{Payout: disputed}) {
		s.must(err)
		_, err = s.merchant.ResolveDispute(ctx, disputed, open.Dispute, types.DisputeResolve{Outcome: "upheld", Why: "agreed"})
		s.wantCause(err, "FOLLOW_UP_INVALID") // an outcome must not overlook what was paid for the case
	}
}

func sampleOrderGoesLive(s *defaultsShop) {
	s.begin()
	s.register()
	s.putOrder("SAMPLE-1001", "completed", "80.00")
	s.must(s.way.goLive())
	s.equip(s.merchant)
	s.wantCause(inGo{s}.request("shop", "SAMPLE-1001", "5.00", "shipping"), "sample order", "ORDER_MISSING")
	s.wantPayments(s.merchant, "SAMPLE-1001", 0)
	s.putOrder("1", "completed", "80.00")
	s.record(func() error { return s.way.request("shop", "1", "5.00", "shipping") })
	s.wantPayments(s.merchant, "1", 1)
}

func (s *defaultsShop) hasCondition(name string) bool {
	health, err := s.platform.Health(s.t.Context())
	s.must(err)
	return slices.ContainsFunc(health.Conditions, func(c types.Condition) bool { return c.Name == name })
}

func goingLiveWithoutSMS(s *defaultsShop) {
	s.withoutSMS = true
	s.begin()
	s.register()
	if refusal := s.way.goLive(); !s.isLive() {
		s.wantCause(refusal, "SMS", "sms")
		return
	}
	poll.Until(s.t, "Health reports the missing provider", func() bool { return s.hasCondition("sms_simulated") })
}

func recoveryKeyOfABackup(s *defaultsShop) {
	s.beginLive()
	s.run("backup", "sets")
	poll.Until(s.t, "Health asks for the key", func() bool { return s.hasCondition("recovery_key_unsaved") })
	s.must(s.way.saveRecoveryKey("key.json"))
	poll.Until(s.t, "Health knows that the key is saved", func() bool { return !s.hasCondition("recovery_key_unsaved") })
	s.run("restore", "sets", "--home", "restored", "--secrets", "key.json")
}

func testSurplusGoesLive(s *defaultsShop) {
	s.begin()
	s.register()
	s.ok(s.merchant.Adjust(s.t.Context(), types.Adjustment{Category: "surplus", Money: inYuan("45.00"), Reference: "test"}))
	if refusal := s.way.goLive(); !s.isLive() {
		s.wantCause(refusal, "CNY 45.00")
		return
	}
	s.addAgent("lan", "13900139000")
	s.putOrder("1", "completed", "80.00")
	s.wantCause(inGo{s}.request("shop", "1", "45.00", "shipping"), "INSUFFICIENT_BALANCE")
	s.wantPayments(s.merchant, "1", 0)
}

func erasingTheUnpaid(s *defaultsShop) {
	s.beginLive()
	unpaid := map[string]string{}
	for order, account := range map[string]string{"1": "bank:6222021200079197, Lin Yu", "2": "bank:6222021234567890011, Bea Lin"} {
		s.must(s.merchant.PutOrder(s.t.Context(), order, types.OrderFacts{Customer: "buyer-" + order, Total: inYuan("80.00"), Payee: account}))
		unpaid[order] = s.leaveUnpaid(types.PayoutRequest{OrderNo: order, Money: inYuan("5.00"), Reason: "shipping"})
	}
	payAgain := func(order string) error {
		request := types.PayoutRequest{OrderNo: order, Money: inYuan("5.00"), Reason: "shipping", Replaces: unpaid[order]}
		return errorOf(s.merchant.RequestPayout(s.t.Context(), request, byLan))
	}
	s.wantCause(s.way.erase("buyer-1", false), unpaid["1"])
	s.must(payAgain("1"))
	s.wantPayments(s.merchant, "1", 1)

	s.record(func() error { return s.way.erase("buyer-2", true) })
	if payAgain("2") == nil {
		s.t.Error("an erased customer's payout was replaced")
	}
	s.wantPayments(s.merchant, "2", 1)
}

func openingAShop(s *defaultsShop, cover bool, wantCodes int) {
	ctx := s.t.Context()
	s.beginLiveEmpty()
	s.record(func() error { return s.way.openShop(cover) })
	s.equip(s.merchant)
	codes, desk := 0, client.InSession("desk")
	for i, order := range []string{"1", "2"} {
		s.putOrder(order, "completed", "80.00")
		asked, err := s.merchant.RequestPayout(ctx, types.PayoutRequest{OrderNo: order, Money: inYuan(fmt.Sprint(5+i, ".00")), Reason: "shipping"}, byLan, desk)
		s.must(err)
		no := asked.Value.PayoutNo
		if asked.Value.Status == "AWAITING_SMS" {
			codes++
			s.ok(s.merchant.Confirm(ctx, no, s.code("", no), byLan, desk))
		}
		s.ok(s.merchant.AwaitPayout(ctx, no))
	}
	if paid := s.bankPayments(); paid != 2 || codes != wantCodes {
		s.t.Errorf("%d payments took %d codes, want 2 and %d", paid, codes, wantCodes)
	}
}

func policyWithMaximum(name, amount string) string {
	return "name: " + name + "\ncurrency: CNY\nreasons_allowed: [shipping]\namount_max: \"" + amount + "\"\n"
}

func omittedPolicy(s *defaultsShop) {
	s.beginLiveEmpty()
	s.must(s.way.register("shop", ""))
	s.ok(s.merchant.OpenService(s.t.Context(), "1.1", byOwner))
	s.equip(s.merchant)
	if err := s.way.publish("standard", policyWithMaximum("standard", "20.00")); err != nil {
		s.wantCause(err, "builtin-CNY")
		s.must(s.way.publish("builtin-CNY", policyWithMaximum("builtin-CNY", "20.00")))
	}
	for payments, amount := range []string{"45.00", "15.00"} {
		s.putOrder(amount, "completed", "800.00")
		_ = inGo{s}.request("shop", amount, amount, "shipping") // it may be refused, or wait for an approval
		s.wantPayments(s.merchant, amount, payments)
	}
}

func limitsForOneShop(s *defaultsShop) {
	s.beginLive()
	other := s.addOtherShop()
	s.equip(other)
	s.must(inGo{s}.publish("standard", policyWithMaximum("standard", "20.00")))
	if c, isConsole := s.way.(inConsole); isConsole {
		for _, reached := range c.shopsReachedByEdits("standard") {
			if !strings.Contains(reached, "other, shop") {
				s.t.Errorf("an edit of the shared policy does not name both shops: %s", reached)
			}
		}
	}
	s.record(func() error { return s.way.raiseMaximumOfShop("48.00") })
	for payments, m := range []client.Merchant{other, s.merchant} {
		s.must(m.PutOrder(s.t.Context(), "1", types.OrderFacts{Customer: "buyer", Total: inYuan("800.00"), Payee: "bank:6222021200079197, Lin Yu"}))
		_ = inGo{s}.request(m.ID(), "1", "45.00", "shipping") // it may be refused, or wait for an approval
		s.wantPayments(m, "1", payments)
	}
}

func newAgent(s *defaultsShop) {
	s.beginLiveEmpty()
	s.register()
	s.ok(s.merchant.Credit(s.t.Context(), types.Movement{Money: inYuan("9000.00"), Reference: "bank-1"}))
	s.record(s.way.addPayingAgent)
	for payments, amount := range []string{"150.00", "15.00"} {
		s.putOrder(amount, "completed", "800.00")
		_ = inGo{s}.request("shop", amount, amount, "shipping") // it may be refused, or wait for an approval
		if payments == 0 && len(s.payoutsIn(s.merchant, amount, "AWAITING_SMS")) > 0 {
			s.t.Error("a payout above the quota only waits for its code")
		}
		s.wantPayments(s.merchant, amount, payments)
	}
}
