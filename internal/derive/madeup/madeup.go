// Package madeup tells the money that an import of past payouts has made up from that of people.
package madeup

import (
	"cmp"
	"strings"

	"github.com/amends-ledger/amends/domain"
)

const (
	// KeyPrefix starts the idempotency keys of an import's commands.
	KeyPrefix = "backfill/"
	// BalanceReference starts the reference under which an import's money was withdrawn when an earlier release took it live.
	BalanceReference = "made-up balance of the import"
	// Rail is the sandbox's name, under which the books leave such money out.
	Rail = "sandbox"
)

// Money reports whether an event credits or withdraws an import's money. key is that of the event.
func Money(e domain.Event, key string) bool {
	switch e := e.(type) {
	case domain.WalletCredited:
		return strings.HasPrefix(key, KeyPrefix)
	case domain.WalletDebited:
		return strings.HasPrefix(e.Reference, BalanceReference)
	}
	return false
}

// IsSurplus reports whether an adjustment books or reverses a surplus. Every other credit only returns an earlier debit.
func IsSurplus(e domain.WalletAdjusted) bool {
	return cmp.Or(e.Reverses, e.Category) == domain.AdjustSurplus
}

// OwnMoney is what people have put into the wallet and not taken out again, in minor units.
type OwnMoney int64

// Note folds an event of the merchant. Money that payouts move does not count, and neither does an import's.
func (o *OwnMoney) Note(e domain.Event, key string) {
	if Money(e, key) {
		return
	}
	var change int64
	switch e := e.(type) {
	case domain.WalletCredited:
		if !domain.IsPayoutNo(domain.PayoutOfDispute(e.Reference)) { // else it is a recovery
			change = e.Money.Minor
		}
	case domain.WalletDebited:
		if e.Payout == "" {
			change = -e.Money.Minor
		}
	case domain.TopUpReversed:
		change = -e.Money.Minor
	case domain.WalletAdjusted:
		if IsSurplus(e) {
			change = e.Change()
		}
	}
	*o = max(0, *o+OwnMoney(change))
}
