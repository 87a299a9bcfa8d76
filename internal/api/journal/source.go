package journal

import (
	"cmp"
	"context"
	"io"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

// booking is a wallet entry or an accrual, with the order and the reason of its payout.
type booking struct {
	wallet.Entry
	order, reason string
}

// source yields bookings from the first one to the end of the period.
type source func(each func(booking) error) (eventstore.Position, error)

const (
	// lookupBatch is the number of entries whose payouts one query finds.
	lookupBatch = 200
	// lookupTimeout ends the wait for a second connection, which a repair of the database withholds
	// until the export has released its first.
	lookupTimeout = time.Minute
)

// Write streams the export to w. A journal is as of a position that the wallet and records views
// have reached; a trial balance is as of the wallet view's own position.
func (q Request) Write(ctx context.Context, db *projections.DB, asOf eventstore.Position, w io.Writer) (export.Manifest, error) {
	simulated, err := wallet.ReadSimulated(ctx, db, q.Filter.Merchant)
	if err != nil {
		return export.Manifest{}, err
	}
	from := q.entries(ctx, db, asOf)
	if q.What == TrialBalance {
		from = q.sums(ctx, db)
	}
	return q.write(w, from.without(simulated))
}

// without leaves simulated money out of the bookings, and out of the balances after the others.
func (from source) without(simulated wallet.Simulated) source {
	return func(each func(booking) error) (eventstore.Position, error) {
		inWallet := map[string]int64{} // by merchant
		return from(func(b booking) error {
			if simulated.Has(b.Entry) {
				inWallet[b.Merchant] += b.Change()
				return nil
			}
			b.Available -= inWallet[b.Merchant]
			return each(b)
		})
	}
}

// where selects rows of the wallet view from the first day to the end of the period.
func (f Filter) where() (w projections.Where) {
	w.Is("merchant", f.Merchant)
	w.Is("currency", f.Currency)
	if f.To != "" {
		w.And("day < ?", f.To)
	}
	return w
}

// sums yields one booking for all that have the same accounts, before the period and in it.
func (q Request) sums(ctx context.Context, db *projections.DB) source {
	w := q.Filter.where()
	query := "SELECT merchant, currency, category, rail, min(day), CAST(sum(amount) AS BIGINT) FROM wallet_days" + w.String() +
		" GROUP BY merchant, currency, category, rail, day < ? HAVING sum(amount) <> 0"
	fields := func(b *booking) []any {
		return []any{&b.Merchant, &b.Currency, &b.Category, &b.Rail, &b.Day, &b.Amount}
	}
	return func(each func(booking) error) (asOf eventstore.Position, err error) {
		err = db.Read(ctx, wallet.Name, func(r *projections.Reader) error {
			asOf = r.AsOf
			for b, err := range projections.Select(r, fields, query, append(w.Args, q.Filter.From)...) {
				if err == nil {
					err = each(b)
				}
				if err != nil {
					return err
				}
			}
			return nil
		})
		return asOf, err
	}
}

// accruals returns arrears and write-offs in log order, as entries without a kind or balances.
func (q Request) accruals(ctx context.Context, db *projections.DB, asOf eventstore.Position) (all []wallet.Entry, err error) {
	w := q.Filter.where()
	w.And("position <= ?", int64(asOf))
	query := "SELECT merchant, position, category, currency, amount, reference, effective_at, utc_offset, day FROM wallet_accruals" + w.String() + " ORDER BY position"
	fields := func(e *wallet.Entry) []any {
		return []any{&e.Merchant, &e.Position, &e.Category, &e.Currency, &e.Amount, &e.Reference, &e.EffectiveAt, &e.UTCOffset, &e.Day}
	}
	err = db.Read(ctx, wallet.Name, func(r *projections.Reader) error {
		all, err = projections.Collect(projections.Select(r, fields, query, w.Args...))
		return err
	})
	return all, err
}

// entries yields every booking in log order. Those before the period give opening balances and
// voucher numbers.
func (q Request) entries(ctx context.Context, db *projections.DB, asOf eventstore.Position) source {
	f := wallet.EntryFilter{
		Merchant: q.Filter.Merchant, Currency: q.Filter.Currency, AsOf: asOf, Voided: true,
		Kinds: []string{wallet.Credit, wallet.Debit, wallet.Pay, wallet.Retake, wallet.Return},
	}
	if q.Filter.To != "" {
		f.LocalTo = projections.Local(q.Filter.To + midnight)
	}
	return func(each func(booking) error) (eventstore.Position, error) {
		accruals, err := q.accruals(ctx, db, asOf)
		if err != nil {
			return 0, err
		}
		var batch []wallet.Entry
		if _, err := wallet.EachEntry(ctx, db, f, func(e wallet.Entry) (err error) {
			for len(accruals) > 0 && accruals[0].Position < e.Position {
				batch, accruals = append(batch, accruals[0]), accruals[1:]
			}
			if batch = append(batch, e); len(batch) >= lookupBatch {
				err = q.describe(ctx, db, batch, each)
				batch = batch[:0]
			}
			return err
		}); err != nil {
			return 0, err
		}
		return asOf, q.describe(ctx, db, append(batch, accruals...), each)
	}
}

// describe yields entries with their orders and reasons, where the export shows them.
func (q Request) describe(ctx context.Context, db *projections.DB, entries []wallet.Entry, each func(booking) error) error {
	var f records.Filter
	for _, e := range entries {
		if e.Payout != "" && e.Day >= q.Filter.From {
			f.Payouts = append(f.Payouts, e.Payout)
		}
	}
	found := map[string]booking{}
	if len(f.Payouts) > 0 && !q.ByDay && q.Options.Format.Name != Hledger {
		ctx, cancel := context.WithTimeout(ctx, lookupTimeout)
		defer cancel()
		if _, err := records.EachBrief(ctx, db, f, func(r records.Record) error {
			reason := explain.Label(explain.Lang(q.Language), explain.Reason, r.Reason)
			if reason == r.Reason { // one that the policy defines
				reason = cmp.Or(r.ReasonLabel, reason)
			}
			found[r.Payout] = booking{order: r.OrderNo, reason: reason}
			return nil
		}); err != nil {
			return err
		}
	}
	for _, e := range entries {
		b := found[e.Payout]
		b.Entry = e
		if err := each(b); err != nil {
			return err
		}
	}
	return nil
}
