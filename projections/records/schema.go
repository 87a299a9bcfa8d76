// Package records is the view of payout records (打款记录). It has one row for each payout and each refused
// request, with its history and its disputes.
//
// Give [View] to a projections.Runner, as the example of package projections does. Then call [Find] for a page
// of records, [Each] for all of them, or [Show] for the history of one. Amounts are in minor units.
//
//	page, err := records.Find(ctx, db, records.Filter{Merchant: "m1"}, projections.PageOptions{})
package records

import (
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/internal/deciding"
	"github.com/amends-ledger/amends/projections/internal/packed"
)

// Name of the view.
const Name = "records"

// View describes the view.
func View() *projections.View {
	return &projections.View{
		Name: Name, Version: version,
		Types:    slices.Concat(projections.CalendarTypes, deciding.Types, eventtypes.Of(payoutEvents...), eventtypes.Of(domain.TimeCorrected{}, domain.NewerReleaseRequired{})),
		Barriers: eventtypes.Of(domain.NewerReleaseRequired{}),
		Tables:   []*projections.Schema{history, payouts, references, merchants, disputes, disputeEntries, followUps, bookings, decisions, upgrades, policies},
		New:      func() projections.Writer { return newWriter() },
		Simple:   func() projections.Evaluator { return newSimple() },
	}
}

// Conditions as the partial indexes have them.
const (
	notPaid  = "status <> 'PAID'"
	disputed = "dispute <> ''"
	numbered = "external <> ''"

	mayBeUnpaid = "unpaid_at IS NOT NULL"

	hasRailID = "rail_id <> ''"

	approved = "approved_at IS NOT NULL"
)

// MayShareItsPromise is [Record.MayShareItsPromise] in SQL, as its partial index has it.
const MayShareItsPromise = "(irregular = 1 OR replaces <> '' OR replaced_by <> '' OR earlier <> '')"

// MayShareItsPromise reports whether only the ledger's state can say what else belongs to a record's promise.
func (r *Record) MayShareItsPromise() bool {
	return r.Irregular == 1 || r.Replaces != "" || r.ReplacedBy != "" || r.Earlier != ""
}

var payouts = &projections.Schema{
	Name:    "records_payouts",
	Columns: recordColumns.schema(),
	Private: originColumns(),
	Packed: packed.Columns{
		"reason":         {OneOf: []string{"price_difference", "shipping", "activity", "quality", "other"}},
		"confirm_method": {OneOf: []string{"sms", "exempt"}},
		"rail_ref":       {Like: "payout_no"},
		"confirmed_at":   {Like: "requested_at"},
		"paid_at":        {Like: "changed_at"},
		"recorded_at":    {Like: "changed_at"},
		"requested_day":  {Date: true},
		"paid_day":       {Date: true},

		"request_position":          {Like: "requested_position"},
		"request_recorded_at":       {Like: "requested_at"},
		"request_actor":             {Like: "requested_by"},
		"authorization_recorded_at": {Like: "requested_at"},
		"authorization_actor":       {Like: "requested_by"},
		"submission_recorded_at":    {Like: "submitted_at"},
		"submission_actor":          {OneOf: []string{"processor"}},
		"payment_position":          {Like: "position"},
		"payment_revision":          {Like: "revision"},
		"payment_recorded_at":       {Like: "changed_at"},
		"payment_actor":             {OneOf: []string{"processor"}},
	},
	Key:    []string{"requested_position"},
	Found:  []string{"payout_no", "order_no", "customer", "external", "rail_id"},
	Unique: [][]string{{"payout_no"}},
	Indexes: [][]string{
		// Reports read this index alone. Its columns never change, so it is written once.
		{"merchant", "requested_at", "requested_position", "currency", "amount", "entry", "customer", "order_no", "article"},
		{"requested_at", "requested_position"},
		{"order_no"}, // few payouts have the same, and those are sorted as they are read
		{"customer", "merchant", "requested_at", "requested_position"},
		{"position"},
	},
	Facets: []string{"failure_code", "reason", "entry", "rail", "requested_by", "amount", "currency"},
	// Nearly all payouts are paid in the end; who asks for others asks for few.
	Partial: []projections.PartialIndex{
		{Columns: []string{"status", "merchant", "requested_at", "requested_position"}, Where: notPaid},
		{Columns: []string{"status", "requested_at", "requested_position"}, Where: notPaid},
		{Columns: []string{"merchant", "requested_at", "requested_position"}, Where: disputed},
		{Columns: []string{"external"}, Where: numbered},
		{Columns: []string{"requested_at", "requested_position"}, Where: disputed},
		{Columns: []string{"rail_id"}, Where: hasRailID},
		{Columns: []string{"merchant", "requested_at", "requested_position"}, Where: mayBeUnpaid},
		{Columns: []string{"requested_at", "requested_position"}, Where: mayBeUnpaid},
		{Columns: []string{"paid_day"}, Where: MayShareItsPromise},
		{Columns: []string{"merchant", "requested_at", "requested_position"}, Where: approved},
	},
}

// merchants have the zone that days are counted in.
var merchants = projections.CalendarSchema("records_merchants")

var policies = deciding.Schema("records_policies")

// Step is one event in the history of a record.
type Step struct {
	RequestedPosition int64 // of the record
	Position          int64
	Type              string // of the event
	Status            string // of the record after it
	Actor             string // "role/account"
	EffectiveAt       projections.Instant
	RecordedAt        projections.Instant
	Revision          int64
	Details           string // what the event says beyond the record, as a JSON object
	RailID            string // the provider's reference of a payment or return
}

var stepColumns = columns[Step]{
	{"position", projections.Integer, plain, func(s *Step) any { return &s.Position }},
	{"requested_position", projections.Integer, plain, func(s *Step) any { return &s.RequestedPosition }},
	{"type", projections.Text, plain, func(s *Step) any { return &s.Type }},
	{"status", projections.Text, plain, func(s *Step) any { return &s.Status }},
	{"actor", projections.Text, plain, func(s *Step) any { return &s.Actor }},
	{"effective_at", projections.Moment, optional, func(s *Step) any { return &s.EffectiveAt }},
	{"recorded_at", projections.Moment, optional, func(s *Step) any { return &s.RecordedAt }},
	{"revision", projections.Integer, plain, func(s *Step) any { return &s.Revision }},
	{"details", projections.Text, plain, func(s *Step) any { return &s.Details }},
	{"rail_id", projections.Text, fixed, func(s *Step) any { return &s.RailID }},
}

func (s *Step) fields() []any { return stepColumns.fields(s) }

// history stores the steps that their records do not imply: see usualStep.
var history = &projections.Schema{
	Name:      "records_history",
	Columns:   stepColumns.schema(),
	Key:       []string{"position"},
	Indexes:   [][]string{{"requested_position"}},
	Implied:   impliedSteps(),
	ImpliedBy: payouts,
}
