package domain

import (
	"slices"
	"testing"
)

func TestEffectOf(t *testing.T) {
	t.Parallel()
	const no, rail, day = "P1", "bank", "2026-03-02"
	five, two := Money{500, "CNY"}, Money{200, "CNY"}
	lessFive, lessTwo := Money{-500, "CNY"}, Money{-200, "CNY"}
	pinned := map[string]bool{}
	for _, c := range []struct {
		event Event
		want  Effect
	}{
		{PayoutSubmitted{Payout: no, Rail: rail}, Effect{}},
		{PayoutCancelled{Payout: no, Money: five}, Effect{Kind: EffectStop, Payout: no, Ends: Cancelled, Released: five}},
		{PayoutRejected{Payout: no, Money: five}, Effect{Kind: EffectStop, Payout: no, Ends: Rejected, Released: five}},
		{PayoutExpired{Payout: no, Money: five, State: AwaitingSMS}, Effect{Kind: EffectStop, Payout: no, Ends: Expired, Released: five}},
		{PayoutFailed{Payout: no, Money: five, Rail: rail}, Effect{Kind: EffectFailure, Payout: no, Ends: Failed, Released: five}},
		{
			PayoutPaid{Payout: no, Money: five, Rail: rail},
			Effect{Kind: EffectPayment, Payout: no, Ends: Paid, Released: five, Category: "paid", Net: five, Rail: rail},
		},
		{
			PayoutPaid{Payout: no, Money: five, After: AwaitingSMS},
			Effect{Kind: EffectPayment, Payout: no, Ends: Paid, Released: five, Category: "paid", Net: five},
		},
		{
			PayoutPaid{Payout: no, Money: five, Rail: rail, After: Failed},
			Effect{Kind: EffectPayment, Payout: no, From: Failed, Ends: Paid, Category: "paid", Net: five, Rail: rail},
		},
		{
			PayoutReturned{Payout: no, Money: five, Rail: rail, BankDate: day},
			Effect{Kind: EffectCorrection, Payout: no, From: Paid, Ends: Returned, Category: "returned", Net: lessFive, Rail: rail},
		},
		{
			ReturnReversed{Payout: no, Money: five, Rail: rail},
			Effect{Kind: EffectCorrection, Payout: no, From: Returned, Ends: Paid, Category: "return_reversal", Net: five, Rail: rail},
		},
		{DisputeResolved{Payout: no}, Effect{Kind: EffectCorrection, Payout: no}},
		{DisputeResolved{Payout: no, Recovered: &two}, Effect{Kind: EffectCorrection, Payout: no, Category: "recovered", Net: lessTwo}},
		{WalletDebited{Money: two}, Effect{Kind: EffectCorrection}},
		{WalletDebited{Payout: no, Money: two}, Effect{Kind: EffectCorrection, Payout: no, Category: "recovery_reversal", Net: two}},
		{PayoutVoided{Payout: no, Money: five, State: Failed}, Effect{Kind: EffectVoid, Payout: no}},
		{
			PayoutVoided{Payout: no, Money: five, Rail: "sandbox", Booking: &VoidedBooking{"recovered", two, day, ""}},
			Effect{Kind: EffectVoid, Payout: no, Category: "recovered", Net: two, Day: day},
		},
		{
			PayoutVoided{Payout: no, Money: five, State: Returned, Booking: &VoidedBooking{"paid", five, day, "sandbox"}},
			Effect{Kind: EffectVoid, Payout: no, From: Returned, Ends: Cancelled, Category: "paid", Net: lessFive, Rail: "sandbox", Day: day},
		},
	} {
		pinned[TypeName(c.event)] = true
		if got := EffectOf(c.event); got != c.want {
			t.Errorf("%#v:\n got %+v\nwant %+v", c.event, got, c.want)
		}
	}
	for name := range eventTypes {
		e := exampleOf(t, name)
		_, hasMethod := e.(effective)
		if hasKind := e.spec().effect != none; hasKind != hasMethod {
			t.Errorf("%T needs both a kind of effect in its spec and the method effect, or neither", e)
		}
		if hasMethod && !pinned[TypeName(e)] {
			t.Errorf("%T has an effect, but no case in this test", e)
		}
	}
}

func TestEffectAmounts(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		category, total     string
		net, booked, change int64
	}{
		{"", "", 0, 0, 0},
		{"paid", "paid", 5, 5, 5},
		{"paid", "paid", -5, -5, -5}, // voided
		{"returned", "returned", -5, 5, 5},
		{"return_reversal", "returned", 5, 5, -5},
		{"recovered", "recovered", -5, 5, 5},
		{"recovery_reversal", "recovered", 5, 5, -5},
	} {
		e := Effect{Category: c.category, Net: Money{c.net, "CNY"}}
		if total, change := e.Total(); total != c.total || change != c.change || e.Booked() != (Money{c.booked, "CNY"}) {
			t.Errorf("%+v: booked %v, and the total %q changes by %d", c, e.Booked(), total, change)
		}
	}
}

func TestEffectTypes(t *testing.T) {
	t.Parallel()
	for kinds, want := range map[EffectKind][]string{
		EffectStop:  {"PayoutCancelled", "PayoutExpired", "PayoutRejected"},
		EffectEnd:   {"PayoutCancelled", "PayoutExpired", "PayoutFailed", "PayoutPaid", "PayoutRejected"},
		EffectMoney: {"DisputeResolved", "PayoutPaid", "PayoutReturned", "PayoutVoided", "ReturnReversed", "WalletDebited"},
	} {
		if got := kinds.Types(); !slices.Equal(got, want) {
			t.Errorf("kinds %05b: got %v, want %v", kinds, got, want)
		}
	}
}
