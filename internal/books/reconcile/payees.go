package reconcile

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/internal/books/counterparty"
)

// Evidence has one order: a payout's number, then the counterparty with the amount, then the amount
// with the day. This file has the second.

// payeeLookup collects the payouts whose payees are needed, and where each is to be stored.
type payeeLookup map[itemKey]*counterparty.Party

func (b Books) lookUpPayees(ctx context.Context, wanted payeeLookup) error {
	byMerchant := map[string][]string{}
	for key := range wanted {
		byMerchant[key.merchant] = append(byMerchant[key.merchant], key.reference)
	}
	for merchant, payouts := range byMerchant {
		accounts, err := b.Payees(ctx, merchant, payouts)
		if err != nil {
			return err
		}
		for _, no := range payouts {
			*wanted[itemKey{merchant, no}] = counterparty.OfPayee(accounts[no])
		}
	}
	return nil
}

// readPayees gives the payouts that lack a row their payees, if any open or assigned row has a counterparty.
func (b Books) readPayees(ctx context.Context, m *matcher) error {
	anyOpen := slices.ContainsFunc(m.items, func(it *openItem) bool { return it.open() && it.party.Known() })
	anyAssigned := slices.ContainsFunc(m.assignments, func(a assignment) bool { return a.row.party.Known() })
	wanted := payeeLookup{}
	for _, it := range m.groups {
		_, lacksRow := it.undebited()
		if it.minor != 0 {
			lacksRow = it.open()
		}
		mayContest := anyAssigned && it.returned
		needed := anyOpen || mayContest
		if needed && lacksRow && it.ofPayout() && it.merchant != "" {
			wanted[itemKey{it.merchant, it.reference}] = &it.party
		}
	}
	return b.lookUpPayees(ctx, wanted)
}

// payeeIndex finds transfers by their payees, which it reads when a row first needs them.
type payeeIndex struct {
	read  map[int64]bool // amounts
	byKey map[string][]*transfer
}

// index adds the transfers of some amounts.
func (b Books) index(ctx context.Context, all transfers, amounts ...int64) error {
	var added []*transfer
	for _, minor := range amounts {
		if !all.payees.read[minor] {
			all.payees.read[minor], added = true, append(added, all.byAmount[minor]...)
		}
	}
	err := b.readPayeesOf(ctx, added)
	for _, t := range added {
		if key := t.payee.Key(); key != "" {
			all.payees.byKey[key] = append(all.payees.byKey[key], t)
		}
	}
	return err
}

func (b Books) readPayeesOf(ctx context.Context, all []*transfer) error {
	wanted := payeeLookup{}
	for _, t := range all {
		wanted[itemKey{t.merchant, t.payout}] = &t.payee
	}
	return b.lookUpPayees(ctx, wanted)
}

// to returns the transfers to the account that a row names.
func (all transfers) to(row *openItem) []*transfer {
	return filter(all.payees.byKey[row.party.Key()], func(t *transfer) bool { return row.names(t.payee) })
}

func (it *openItem) names(payee counterparty.Party) bool {
	return it.party.Compare(payee) == counterparty.Same
}

func (it *openItem) rulesOut(payee counterparty.Party) bool {
	return it.party.Compare(payee) == counterparty.Other
}

// mayConcern reports whether a row's counterparty may be a payee. Another account under the same surname
// may, if the row's words point to a payout too: people have several cards, and some banks show their own numbers.
func (f *facts) mayConcern(payee counterparty.Party) bool {
	likeness := f.row.party.Compare(payee)
	if likeness == counterparty.Mixed {
		return f.sentBack || f.wordedAsPayout
	}
	return likeness != counterparty.Other
}

func lacksOffer(it *openItem) bool { return it.offered == nil && !it.suggested }

// offerToPayees gives payouts of one amount the nearest debits to their payees' accounts.
func offerToPayees(payouts, rows []*openItem) {
	type payeeDay struct{ key, day string }
	byPayee := map[payeeDay][]*openItem{}
	for _, row := range rows {
		if key := (payeeDay{row.party.Key(), row.day}); key.key != "" {
			byPayee[key] = append(byPayee[key], row)
		}
	}
	for days := 0; days <= nearDays && len(byPayee) > 0; days++ {
		for _, p := range filter(payouts, lacksOffer) {
			key := p.party.Key()
			found := slices.Concat(byPayee[payeeDay{key, addDays(p.day, days)}], byPayee[payeeDay{key, addDays(p.day, -days)}])
			found = filter(found, func(row *openItem) bool { return row.offered == nil && row.names(p.party) && !row.mayBeFee() })
			offer(found[:min(len(found), 1)], []*openItem{p})
		}
	}
}

// offerByDay matches the remaining payouts and debits of one amount: those of each name, and then all
// that their counterparties do not keep apart.
func offerByDay(payouts, rows []*openItem, lag int) {
	tried := map[counterparty.Party]bool{}
	for _, row := range rows {
		name := row.party.Name()
		if !tried[name] {
			tried[name] = true
			namesake := func(it *openItem) bool { return lacksOffer(it) && name.Compare(it.party) == counterparty.Namesake }
			suggestDebits(filter(payouts, namesake), filter(rows, namesake), lag)
		}
	}
	payouts = filter(payouts, lacksOffer)
	rows = filter(rows, func(row *openItem) bool {
		if row.offered != nil || !row.party.Known() {
			return row.offered == nil
		}
		before := payouts[through(payouts, addDays(row.day, -debitDays-1)):through(payouts, row.day)]
		return slices.ContainsFunc(before, func(p *openItem) bool { return !row.rulesOut(p.party) })
	})
	suggestDebits(payouts, rows, lag)
}
