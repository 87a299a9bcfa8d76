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

// source names the table among the sources of its records. It depends only on the payments, so the table may be
// sorted, or saved in another format, before it is undone.
func (e *Elsewhere) source() string {
	rows := make([]string, len(e.Rows))
	for i, r := range e.Rows {
		rows[i] = r.OrderNo + "\x00" + r.Money.Amount + "\x00" + r.External
	}
	slices.Sort(rows)
	sum := sha256.Sum256([]byte(strings.Join(rows, "\n")))
	return "table-" + hex.EncodeToString(sum[:8])
}

// findOwn gives each row the record that undoing the table would release, if there is one: a record that has the
// table among its sources, or else one of unknown source that has the row's reference.
func findOwn(rows []*attempt, source string) {
	free := map[[2]string][]types.PaidElsewhere{}
	for _, a := range rows {
		if a.result.Alike != nil {
			free[a.group()] = slices.Clone(*a.result.Alike)
		}
	}
	take := func(source string, fits func(a *attempt, reference string) bool) {
		for _, a := range rows {
			records := free[a.group()]
			i := slices.IndexFunc(records, func(r types.PaidElsewhere) bool {
				return a.own == nil && slices.Contains(r.Sources, source) && fits(a, r.External)
			})
			if i >= 0 {
				a.own = &ownRecord{records[i].External, source}
				free[a.group()] = slices.Delete(records, i, i+1)
			}
		}
	}
	take(source, func(a *attempt, reference string) bool { return a.External == reference })
	take(source, func(*attempt, string) bool { return true })
	take(domain.SourceUnknown, func(a *attempt, reference string) bool { return cmp.Or(a.formerReference, a.External) == reference })
}

// ownRecord is a record that a table stands for, under one of the record's sources.
type ownRecord struct{ reference, source string }

// undo takes the table out of the sources of its records. The ledger withdraws those that have no other.
func undo(ctx context.Context, m client.Merchant, rows []*attempt, action ElsewhereAction) error {
	var own []*attempt
	for i, a := range rows {
		if a.own != nil && action.takes(i) {
			a.sent.External, a.sent.Source = a.own.reference, a.own.source
			own = append(own, a)
		}
	}
	return submit(ctx, m, own, types.PaidElsewhereBatch{Withdraw: true}, action.DryRun)
}
