package wallet

import (
	"context"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
)

// EachForCopy is EachEntry for a reader that keeps the entries, so none ever drops out. It includes voided
// tests. The entry that takes one back is chosen together with the original, whatever its own time and kind,
// so a test nets to zero under every filter.
func EachForCopy(ctx context.Context, db *projections.DB, f EntryFilter, each func(Entry) error) (asOf eventstore.Position, err error) {
	hasSpan := !f.From.IsZero() || !f.To.IsZero() || f.LocalFrom != "" || f.LocalTo != ""
	if !hasSpan && len(f.Kinds) == 0 {
		return entryList.Each(ctx, db, f.where(), each)
	}
	err = db.Read(ctx, Name, func(r *projections.Reader) error {
		asOf = r.AsOf
		voidings, err := f.voidings(r)
		if err != nil {
			return err
		}
		voidingsThrough := func(position int64) error {
			for ; len(voidings) > 0 && voidings[0].Position <= position; voidings = voidings[1:] {
				if err := each(voidings[0]); err != nil {
					return err
				}
			}
			return nil
		}
		for e, err := range entryList.All(r, f.where()) {
			if err == nil {
				err = voidingsThrough(e.Position)
			}
			if err == nil && e.Amount >= 0 {
				err = each(e)
			}
			if err != nil {
				return err
			}
		}
		return voidingsThrough(int64(asOf))
	})
	return asOf, err
}

// voidings returns the entries, between After and AsOf, that take back one which the rest of f chooses.
// No other entry has a negative amount.
func (f EntryFilter) voidings(r *projections.Reader) (chosen []Entry, _ error) {
	tests, err := projections.Collect(projections.Select(r, oneText, "SELECT voided_no FROM "+voidedPayouts.Name+" LIMIT 1"))
	if err != nil || len(tests) == 0 {
		return nil, err
	}
	w := EntryFilter{Merchant: f.Merchant, Payout: f.Payout, After: f.After, AsOf: f.AsOf}.where()
	w.And(rare)
	w.And("amount < 0")
	all, err := projections.Collect(entryList.All(r, w))
	if err != nil {
		return nil, err
	}
	for _, e := range all {
		f.Payout, f.After = e.Payout, 0
		original := f.where()
		original.And("category = ? AND day = ? AND amount = ?", e.Category, e.Day, -e.Amount)
		_, found, err := entryList.One(r, original)
		if err != nil {
			return nil, err
		}
		if found {
			chosen = append(chosen, e)
		}
	}
	return chosen, nil
}
