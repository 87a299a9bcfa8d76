// Package authority finds the events that changed who may pay how much. Call Changes.
package authority

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
)

// Change locates an event that changed who may pay how much. Such events are too sparse to search the log for.
type Change struct {
	Position int64
	Merchant string // "" for the publication of a policy
	Revision int64
	Policy   string // the one that was published, or that the merchant follows from now on
}

// Fields are in the order of Table's columns.
func (c *Change) Fields() []any { return []any{&c.Position, &c.Merchant, &c.Revision, &c.Policy} }

// Table is written by the view of quotas.
var Table = &projections.Schema{
	Name: "quota_changes",
	Columns: []projections.Column{
		{Name: "position", Type: projections.Integer},
		{Name: "merchant", Type: projections.Text},
		{Name: "revision", Type: projections.Integer},
		{Name: "policy", Type: projections.Text},
	},
	Key:     []string{"position"},
	Indexes: [][]string{{"merchant", "position"}},
}

var latestChanges = projections.List[Change]{View: "quota", Table: Table, Fields: (*Change).Fields, Sort: []string{"position"}, Descending: true}

// Changes returns at most limit changes, newest first, from a position or, for 0, from the end. A merchant's
// include the versions of a policy that were published while it followed that policy. "" is all merchants.
func Changes(ctx context.Context, db *projections.DB, merchant string, from eventstore.Position, limit int) (found []Change, err error) {
	var w projections.Where
	if merchant == "" {
		if from > 0 {
			w.And("position <= ?", int64(from))
		}
		err = latestChanges.First(ctx, db, w, limit, func(c Change) { found = append(found, c) })
		return found, err
	}
	w.In("merchant", []string{merchant, ""})
	var all []Change
	_, err = latestChanges.Each(ctx, db, w, func(c Change) error { all = append(all, c); return nil })
	follows := ""
	for _, c := range slices.Backward(all) {
		if c.Merchant != "" && c.Policy != "" {
			follows = c.Policy
		}
		concerns, isDue := c.Merchant != "" || c.Policy == follows, from == 0 || c.Position <= int64(from)
		if concerns && isDue {
			found = append(found, c)
		}
	}
	slices.Reverse(found)
	return found[:min(limit, len(found))], err
}
