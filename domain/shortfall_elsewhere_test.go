package domain

import (
	"errors"
	"slices"
	"testing"
)

// invalidField returns the field for which the owner's command is invalid, or "".
func (w chainWorld) invalidField(c Command) string {
	w.recallAll()
	_, _, err := Decide(w.m, c, Meta{Actor: byOwner, EffectiveAt: w.now}, nil)
	if invalid, is := errors.AsType[*Invalid](err); is {
		return invalid.Field
	}
	return ""
}

func (w chainWorld) recordElsewhere(external string, amount int64) {
	w.do(RecordPaidElsewhere{OrderNo: "O1", Money: *yuan(amount), External: external}, byOwner)
}

func asPaidElsewhere(no string) CloseUnpaid {
	return CloseUnpaid{Payouts: &[]string{DisputeID(no, 1)}, Why: "red packet", PaidElsewhere: true}
}

func TestARecordPaysOneRest(t *testing.T) {
	t.Parallel()
	w := newChainWorld(t, Policy{})
	first := w.payoutIn("paid")
	second := w.payoutIn("paid", naming(first))
	w.upholdShortfall(first, 5)
	w.upholdShortfall(second, 5)
	w.recordElsewhere("one", 5)
	w.do(asPaidElsewhere(first), byOwner)
	expect(t, "with the same record", w.invalidField(asPaidElsewhere(second)), "paid_elsewhere")
	w.recordElsewhere("two", 5)
	w.recordElsewhere("three", 5)
	settled := w.do(asPaidElsewhere(second), byOwner)[0].(DisputeSettled)
	expect(t, "the records that it needs", Each(settled.PaidElsewhere), []string{ElsewhereNo("two")})
	expect(t, "it affects their order", slices.Contains(w.m.AppendAffected(nil, settled), ColdKey{ColdOrder, "O1"}), true)
}

func TestARecordThatPaidARestIsWithdrawnOnlyBesideACase(t *testing.T) {
	t.Parallel()
	w := newChainWorld(t, Policy{})
	no := w.payoutIn("paid")
	w.upholdShortfall(no, 5)
	w.recordElsewhere("used", 5)
	w.recordElsewhere("spare", 5)
	w.do(asPaidElsewhere(no), byOwner)
	withdrawal := func(external string) Command {
		return WithdrawPaidElsewhere{OrderNo: "O1", Number: ElsewhereNo(external)}
	}
	expect(t, "the used one", w.invalidField(withdrawal("used")), "number")
	expect(t, "another", w.invalidField(withdrawal("spare")), "")
	w.do(OpenDispute{Payout: no, Kind: DisputeUnderpaid}, byPlatform)
	expect(t, "with a new case", len(w.do(withdrawal("used"), byOwner)), 1)
}

func TestARestIsNotPaidElsewhereBesideAnUnpaidFollowUp(t *testing.T) {
	t.Parallel()
	w := newChainWorld(t, Policy{})
	no := w.payoutIn("paid")
	w.upholdShortfall(no, 10)
	followUp := w.payoutIn("failed", naming(no), ofAmount(10))
	w.recordElsewhere("red packet", 10)
	expect(t, "while the follow-up is listed", w.invalidField(asPaidElsewhere(no)), "paid_elsewhere")
	w.do(CloseUnpaid{Payouts: &[]string{followUp}, Why: "red packet"}, byOwner)
	w.do(asPaidElsewhere(no), byOwner)
	expect(t, "owed", w.debts(no, followUp), "")
}

func TestClosingAPayoutNamesTheCaseOfItsRest(t *testing.T) {
	t.Parallel()
	w := newChainWorld(t, Policy{})
	no := w.payoutIn("paid")
	closing := func(numbers ...string) Command { return CloseUnpaid{Payouts: &numbers, Why: "no contact"} }
	expect(t, "without a rest", w.invalidField(closing(no)), "")
	w.upholdShortfall(no, 5)
	expect(t, "with a rest", w.invalidField(closing(no)), "payouts")
	expect(t, "with its case", w.invalidField(closing(no, DisputeID(no, 1))), "")
}
