package domain

import (
	"errors"
	"strings"
	"testing"
)

// debts describes what is owed under some numbers, such as "10.00" or "rest 15.00".
func (w chainWorld) debts(numbers ...string) string {
	w.recallAll()
	var all []string
	for _, no := range numbers {
		if due := w.m.DueOn(w.m.findPayout(no), w.now); due.Minor > 0 {
			all = append(all, due.Amount())
		}
		if rest, left := w.m.RestLeft(no, w.now); left {
			all = append(all, "rest "+rest.Amount())
		}
	}
	return strings.Join(all, ", ")
}

// upholdClaim is upholdShortfall, also for a complaint that names no amount (0).
func (w chainWorld) upholdClaim(no string, claimed int64) {
	if claimed > 0 {
		w.upholdShortfall(no, claimed)
		return
	}
	w.do(OpenDispute{Payout: no, Kind: DisputeUnderpaid}, byPlatform)
	w.uphold(no, ResolveDispute{})
}

func TestARestIsOwedOnceBesideItsFollowUp(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		claimed, amount int64
		state, want     string
	}{
		{15, 9, "paid", "rest 6.00"},
		{15, 9, "sent", "rest 6.00"},
		{15, 9, "failed", "rest 6.00, 9.00"},
		{15, 15, "sent", ""},
		{15, 15, "failed", "15.00"},
		{15, 20, "failed", "20.00"},
		{0, 9, "sent", ""},
	} {
		w := newChainWorld(t, Policy{})
		no := w.payoutIn("paid")
		w.upholdClaim(no, c.claimed)
		expect(t, "at first", w.debts(no), "rest "+yuan(c.claimed).Amount())
		followUp := w.payoutIn(c.state, naming(no), ofAmount(c.amount))
		expect(t, "beside a follow-up that is "+c.state, w.debts(no, followUp), c.want)
	}
}

func TestDebtOfAReturnedPayoutWithARest(t *testing.T) {
	t.Parallel()
	w := newChainWorld(t, Policy{})
	no := w.payoutIn("paid")
	w.upholdShortfall(no, 15)
	w.payoutIn("sent", onTopOf(), forReason(ReasonOther), ofAmount(3)) // which is for something else
	w.report(no, "returned")
	expect(t, "both", w.debts(no), "10.00, rest 15.00")
	again := w.payoutIn("failed", replacing(no), ofAmount(14))
	expect(t, "after a larger replacement has failed", w.debts(no, again), "rest 11.00, 14.00")
}

func TestAHangingTransferIsOwedOnlyWhileItsPromiseIsUnpaid(t *testing.T) {
	t.Parallel()
	w := newChainWorld(t, Policy{})
	no := w.payoutIn("sent")
	expect(t, "on its first day", w.debts(no), "")
	w.now = w.now.Add(day24)
	expect(t, "after a day", w.debts(no), "10.00")
	again := w.payoutIn("paid", replacing(no))
	expect(t, "once its replacement is paid", w.debts(no, again), "")
}

func TestAnExpiredResendIsOwedOnlyAfterTheRuling(t *testing.T) {
	t.Parallel()
	w := newChainWorld(t, Policy{})
	no := w.payoutIn("paid")
	w.do(OpenDispute{Payout: no, Kind: DisputeNotReceived}, byPlatform)
	resend, _ := w.ask(replacing(no))
	w.now = w.now.Add(5 * day24)
	w.do(ExpirePayout{Payout: resend}, Actor{Role: RoleClock})
	expect(t, "while the case is open", w.debts(no, resend), "")
	w.uphold(no, ResolveDispute{FollowUp: NoFollowUp})
	expect(t, "once it is upheld", w.debts(no, resend), "10.00")
}

func TestClosingARestAsPaidElsewhere(t *testing.T) {
	t.Parallel()
	w := newChainWorld(t, Policy{})
	no := w.payoutIn("paid")
	record := func(external string, amount int64) {
		w.do(RecordPaidElsewhere{OrderNo: "O1", Money: *yuan(amount), External: external}, byOwner)
	}
	closing := func(number string) CloseUnpaid {
		return CloseUnpaid{Payouts: &[]string{number}, Why: "red packet", PaidElsewhere: true}
	}
	isInvalid := func(number string) bool {
		w.recallAll()
		_, _, err := Decide(w.m, closing(number), Meta{Actor: byOwner, EffectiveAt: w.now}, nil)
		invalid, is := errors.AsType[*Invalid](err)
		return is && invalid.Field == "paid_elsewhere"
	}
	id := DisputeID(no, 1)
	record("before", 20)
	w.upholdShortfall(no, 15)
	expect(t, "invalid with a record from before the complaint", isInvalid(id), true)
	record("first", 8)
	expect(t, "invalid with too little", isInvalid(id), true)
	record("second", 7)
	expect(t, "invalid for a payout", isInvalid(no), true)
	expect(t, "another case", len(w.do(closing(DisputeID(no, 2)), byOwner)), 0)
	settled := w.do(closing(id), byOwner)[0].(DisputeSettled)
	expect(t, "the records", strings.Join(Each(settled.PaidElsewhere), " "), ElsewhereNo("first")+" "+ElsewhereNo("second"))
	expect(t, "owed", w.debts(no), "")
	expect(t, "a second time", len(w.do(closing(id), byOwner)), 0)

	w = newChainWorld(t, Policy{})
	no = w.payoutIn("paid")
	w.upholdClaim(no, 0)
	expect(t, "invalid without an amount and a record", isInvalid(DisputeID(no, 1)), true)
}
