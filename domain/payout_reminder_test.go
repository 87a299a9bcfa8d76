package domain

import "testing"

func TestOnlyAnUnconfirmedTransferRemindsOfItsConfirmation(t *testing.T) {
	w := newChainWorld(t, Policy{})
	for confirming, want := range map[bool]ReminderKind{true: RemindConfirmation, false: RemindProvider} {
		p := &Payout{State: Submitted, Confirming: confirming, ConfirmBy: w.now.Add(day24), UnpaidAt: w.now.Add(day24)}
		next, _ := w.m.NextReminder(p, w.now)
		expect(t, "reminder", next.Kind, want)
	}
}
