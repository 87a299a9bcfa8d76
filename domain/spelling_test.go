package domain

import "testing"

// Releases up to 0.11.0 booked every spelling.
func TestLogWithSeveralSpellings(t *testing.T) {
	w := newWorld(t)
	w.open(Policy{}, "10.00")
	money := w.money("500.00")
	for _, e := range []Event{
		WalletCredited{Money: money, Reference: "TX-100"},
		WalletCredited{Money: money, Reference: "tx-100"},
		WalletCredited{Money: money, Reference: "TX-200"},
		WalletDebited{Money: money, Reference: "tx-200"},
	} {
		w.store(w.m, e, w.meta(byPlatform, w.nextName()), 0, 1)
	}
	before := w.m.Wallet.Available
	for _, reference := range []string{"TX-100", "tx-100"} {
		if events := w.do(CreditWallet{Money: money, Reference: reference}, byPlatform); len(events) != 0 {
			t.Errorf("repeating %s gives %v", reference, events)
		}
	}
	for _, reference := range []string{"Tx-100", "tx-200"} {
		events, err := w.try(CreditWallet{Money: money, Reference: reference}, byPlatform, w.nextName())
		if failures := failuresOf(events); err != nil || len(failures) != 1 || failures[0].Rule != RuleReferenceCaseDiffers {
			t.Errorf("crediting %s gives %v, %v", reference, events, err)
		}
	}
	w.do(ReverseTopUp{Money: money, Reference: "tx-100"}, byPlatform)
	if got := before - w.m.Wallet.Available; got != money.Minor {
		t.Errorf("reversing the second spelling deducts %d", got)
	}
}
