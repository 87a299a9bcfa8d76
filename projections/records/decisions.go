package records

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
)

// DecisionClosed is the Kind of a Decision that closed an unpaid payout.
const DecisionClosed = "closed"

// Decision is a person's decision that a payout will not be paid.
type Decision struct {
	Position    int64
	Payout      string
	Merchant    string
	RequestedBy string // "role/account"
	Kind        string // rejected, cancelled or closed
	DecidedBy   string // "role/account"
	DecidedAt   projections.Instant
	Why         string
}

// decisions is a table of its own, so that the usual payout writes nothing for it.
var decisions = &projections.Schema{
	Name:    "records_decisions",
	Columns: decisionColumns.schema(),
	Key:     []string{"position"},
	Indexes: [][]string{{"merchant", "decided_at", "position"}, {"payout_no"}},
}

var decisionColumns = columns[Decision]{
	{"position", projections.Integer, plain, func(d *Decision) any { return &d.Position }},
	{"payout_no", projections.Text, plain, func(d *Decision) any { return &d.Payout }},
	{"merchant", projections.Text, plain, func(d *Decision) any { return &d.Merchant }},
	{"requested_by", projections.Text, plain, func(d *Decision) any { return &d.RequestedBy }},
	{"kind", projections.Text, plain, func(d *Decision) any { return &d.Kind }},
	{"decided_by", projections.Text, plain, func(d *Decision) any { return &d.DecidedBy }},
	{"decided_at", projections.Moment, plain, func(d *Decision) any { return &d.DecidedAt }},
	{"why", projections.Text, plain, func(d *Decision) any { return &d.Why }},
}

// decisionOf returns the decision that an event records, if a person made one.
func decisionOf(e *projections.Event, r *Record) (d Decision, byPerson bool) {
	switch b := e.Body.(type) {
	case domain.PayoutRejected:
		d.Kind, d.Why = "rejected", b.Why
		byPerson = b.Failures == nil
	case domain.PayoutCancelled:
		d.Kind, d.Why = "cancelled", b.Why
		byPerson = !b.Automatic
	case domain.UnpaidClosed:
		d.Kind, d.Why = DecisionClosed, b.Why
		byPerson = b.Instead == "" && !b.Kept
	}
	if !byPerson {
		return d, false
	}
	return Decision{
		Position: int64(e.Position), Payout: r.Payout, Merchant: r.Merchant, RequestedBy: r.RequestedBy,
		Kind: d.Kind, DecidedBy: e.Actor.String(), DecidedAt: projections.InstantOf(e.EffectiveAt), Why: d.Why,
	}, true
}

// DecisionFilter chooses decisions; an empty field chooses all.
type DecisionFilter struct {
	Merchant, Payout string
	From             time.Time
	// Told keeps the rejections and cancellations of these requesters' payouts, except those that
	// one of them decided.
	Told []string
}

var latestDecisions = projections.List[Decision]{
	View: Name, Table: decisions, Fields: decisionColumns.fields, Sort: []string{"decided_at", "position"}, Descending: true,
}

// FindDecisions lists decisions, the latest first.
func FindDecisions(ctx context.Context, db *projections.DB, f DecisionFilter, o projections.PageOptions) (projections.Page[Decision], error) {
	var w projections.Where
	if f.Payout == "" {
		w.Is("merchant", f.Merchant)
	} else {
		w.Besides("merchant", f.Merchant)
	}
	w.Is("payout_no", f.Payout)
	w.During("decided_at", f.From, time.Time{})
	w.In("requested_by", f.Told)
	for _, requester := range f.Told {
		w.And("decided_by <> ?", requester)
	}
	if len(f.Told) > 0 {
		w.And("kind <> ?", DecisionClosed)
	}
	return latestDecisions.Page(ctx, db, w, o)
}
