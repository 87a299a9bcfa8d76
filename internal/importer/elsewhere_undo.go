package importer

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// sourceOf names a table among the sources of its records. It depends only on the payments, so the table may be
// sorted, or saved in another format, before it is undone.
func sourceOf(all []*attempt, asRecorded bool) string {
	rows := make([]string, len(all))
	for i, a := range all {
		reference := a.Record.External
		if asRecorded && a.record != nil {
			reference = a.record.reference
		}
		rows[i] = a.Record.OrderNo + "\x00" + a.Record.Money.Amount + "\x00" + reference
	}
	slices.Sort(rows)
	sum := sha256.Sum256([]byte(strings.Join(rows, "\n")))
	return "table-" + hex.EncodeToString(sum[:8])
}

// knownSource is the name under which the ledger has the table, or "". An earlier import may have read fewer of its
// columns, and release 0.12.0 named a table without the rows below a divider.
func (e *Elsewhere) knownSource() string {
	taken := slices.DeleteFunc(slices.Clone(e.offered), func(a *attempt) bool { return !a.IsTaken() })
	for _, name := range []string{e.source, sourceOf(taken, false), sourceOf(e.offered, true), sourceOf(taken, true)} {
		if slices.ContainsFunc(e.offered, func(a *attempt) bool { return a.record != nil && slices.Contains(a.record.sources, name) }) {
			return name
		}
	}
	return ""
}

// freeRecords are the records of each order and amount that no row has taken.
type freeRecords map[[2]string][]types.PaidElsewhere

func alikeOf(rows []*attempt) freeRecords {
	free := freeRecords{}
	for _, a := range rows {
		if a.result.Alike != nil {
			free[a.group()] = slices.Clone(*a.result.Alike)
		}
	}
	return free
}

// take returns nil if no record fits.
func (f freeRecords) take(a *attempt, fits func(types.PaidElsewhere) bool) *types.PaidElsewhere {
	records := f[a.group()]
	i := slices.IndexFunc(records, fits)
	if i < 0 {
		return nil
	}
	record := records[i]
	f[a.group()] = slices.Delete(records, i, i+1)
	return &record
}

// findUnsourced gives each row the record of unknown source that has its reference, if there is one. Nothing shows
// whether this table, another one or a person made it, so it is the row's own only if the user says so.
func findUnsourced(rows []*attempt, areOwn bool) {
	free := alikeOf(rows)
	for _, a := range rows {
		a.unsourced = free.take(a, func(r types.PaidElsewhere) bool {
			return slices.Contains(r.Sources, domain.SourceUnknown) && r.External == cmp.Or(a.formerReference, a.Record.External)
		})
		if areOwn {
			a.own = a.unsourced
		}
	}
}

// findOwn gives each row without a record of its own one that has the table among its sources, if there is one.
func findOwn(rows []*attempt, source string) {
	free := alikeOf(rows)
	for _, a := range rows {
		if a.own != nil {
			free.take(a, func(r types.PaidElsewhere) bool { return r.Number == a.own.Number })
		}
	}
	for _, anyReference := range []bool{false, true} {
		for _, a := range rows {
			if a.own != nil {
				continue
			}
			a.own = free.take(a, func(r types.PaidElsewhere) bool {
				fits := anyReference || r.External == a.Record.External
				return fits && slices.Contains(r.Sources, source)
			})
		}
	}
}

// ownsUnsourced reports whether the source unknown of the row's own record is an upload of its table.
func (a *attempt) ownsUnsourced() bool { return a.own != nil && a.own == a.unsourced }

// undo takes the table out of the sources of its records. The ledger withdraws those that have no other.
func undo(ctx context.Context, m client.Merchant, rows []*attempt, source string, action ElsewhereAction) error {
	var own, twice []*attempt
	for _, a := range rows {
		if a.own == nil || !action.takes(a) {
			continue
		}
		a.sent.External = a.own.External
		own = append(own, a)
		if a.ownsUnsourced() && slices.Contains(a.own.Sources, source) {
			twice = append(twice, a)
		}
	}
	// A record that has the table under both names loses one at a time, so the ledger decides whether another is left.
	batch := types.PaidElsewhereBatch{Withdraw: true}
	if err := submit(ctx, m, twice, batch, action.DryRun); err != nil {
		return err
	}
	for _, a := range own {
		switch {
		case !a.ownsUnsourced():
		case action.DryRun && slices.Equal(a.own.Sources, []string{domain.SourceUnknown, source}):
			a.sent.Source = "" // a dry run has not removed the first name
		default:
			a.sent.Source = domain.SourceUnknown
		}
	}
	return submit(ctx, m, own, batch, action.DryRun)
}
