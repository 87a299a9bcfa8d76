package export

import (
	"context"
	"io"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/quota"
	"github.com/amends-ledger/amends/projections/statistics"
	"github.com/amends-ledger/amends/projections/wallet"
)

func walletTable(o Options) *table[wallet.Entry] {
	var requests map[string]statistics.Request // of the current batch
	return &table[wallet.Entry]{
		name: "wallet", amount: "amount", status: "kind",
		prepare: func(batch []wallet.Entry) (err error) {
			if o.Requests != nil {
				requests, err = o.Requests(batch)
			}
			return err
		},
		fields: Fields[wallet.Entry]{ // new ones come at the end
			{"merchant", ID, func(e *wallet.Entry) Cell { return text(e.Merchant) }},
			{"position", Integer, func(e *wallet.Entry) Cell { return integer(e.Position) }},
			{"kind", Text, func(e *wallet.Entry) Cell { return text(e.Kind) }},
			{"amount", Amount, func(e *wallet.Entry) Cell { return money(e.Amount, e.Currency) }},
			{"currency", Text, func(e *wallet.Entry) Cell { return text(e.Currency) }},
			{"available", Amount, func(e *wallet.Entry) Cell { return money(e.Available, e.Currency) }},
			{"held", Amount, func(e *wallet.Entry) Cell { return money(e.Held, e.Currency) }},
			{"payout_no", ID, func(e *wallet.Entry) Cell { return text(e.Payout) }},
			{"reference", ID, func(e *wallet.Entry) Cell { return text(e.Reference) }},
			{"effective_at", Time, func(e *wallet.Entry) Cell { return instant(e.EffectiveAt) }},
			{"recorded_at", Time, func(e *wallet.Entry) Cell { return instant(e.RecordedAt) }},
			{"revision", Integer, func(e *wallet.Entry) Cell { return integer(e.Revision) }},
			{"owed", Amount, func(e *wallet.Entry) Cell { return money(e.Owed, e.Currency) }},
			{"day", ID, func(e *wallet.Entry) Cell { return text(e.Day) }},
			{"category", Text, func(e *wallet.Entry) Cell { return text(e.Category) }},
			{"net", Amount, func(e *wallet.Entry) Cell { return money(e.Net(), e.Currency) }},
			{"rail", Text, func(e *wallet.Entry) Cell { return text(e.Rail) }},
			{"bank_date", ID, func(e *wallet.Entry) Cell { return text(e.BankDate) }},
			{"reason", Text, func(e *wallet.Entry) Cell { return text(requests[e.Payout].Reason) }},
			{"requested_by", ID, func(e *wallet.Entry) Cell { return text(o.actorName(e.Merchant, requests[e.Payout].RequestedBy)) }},
		},
	}
}

// Wallet writes the movements of wallets to w, in the order of the log. The
// position of one export's manifest is the Filter.After of the next. It includes voided tests,
// with the entries that take them back.
func Wallet(ctx context.Context, db *projections.DB, w io.Writer, f wallet.EntryFilter, o Options) (Manifest, error) {
	return walletTable(o).write(w, func(each func(wallet.Entry) error) (eventstore.Position, error) {
		return wallet.EachForCopy(ctx, db, f, each)
	}, f, o)
}

func quotaTable(o Options) *table[quota.Use] {
	return &table[quota.Use]{
		name: "quota", amount: "amount", status: "kind",
		fields: Fields[quota.Use]{
			{"merchant", ID, func(u *quota.Use) Cell { return text(u.Merchant) }},
			{"account", ID, func(u *quota.Use) Cell { return text(u.Account) }},
			{"kind", Text, func(u *quota.Use) Cell { return text(u.Kind) }},
			{"period", ID, func(u *quota.Use) Cell { return text(u.Period) }},
			{"amount", Amount, func(u *quota.Use) Cell { return money(u.Amount, u.Currency) }},
			{"currency", Text, func(u *quota.Use) Cell { return text(u.Currency) }},
			{"count", Integer, func(u *quota.Use) Cell { return integer(u.Count) }},
			{"limit_amount", Amount, func(u *quota.Use) Cell { return optionalMoney(u.LimitAmount, u.Currency) }},
			{"limit_count", Integer, func(u *quota.Use) Cell { return Cell{Int: u.LimitCount.V, None: !u.LimitCount.Valid} }},
			{"first_at", Time, func(u *quota.Use) Cell { return instant(u.FirstAt) }},
			{"last_at", Time, func(u *quota.Use) Cell { return instant(u.LastAt) }},
			{"position", Integer, func(u *quota.Use) Cell { return integer(u.Position) }},
			{"requested_by", ID, func(u *quota.Use) Cell { return text(o.accountName(u.Merchant, u.Account)) }},
		},
	}
}

// Quota writes what accounts used by day and month to w. With Filter.After it
// writes the periods that changed behind that position.
func Quota(ctx context.Context, db *projections.DB, w io.Writer, f quota.UseFilter, o Options) (Manifest, error) {
	return quotaTable(o).write(w, func(each func(quota.Use) error) (eventstore.Position, error) {
		return quota.EachUse(ctx, db, f, each)
	}, f, o)
}
