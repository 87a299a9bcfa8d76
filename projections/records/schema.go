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

// version of the tables; another one is built anew.
const version = 23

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

// Record is a payout, or a request that was refused. Amounts are minor units of
// Currency. Times are effective.
type Record struct {
	RequestedPosition int64 // of the request's event: the record's number in the log
	Payout            string
	Merchant          string // empty where the request named no known merchant
	NamedMerchant     string // the name that it gave then
	Status            string // a domain.PayoutState
	FailureCode       string // FAILED, RETURNED: the rail's code; REFUSED: the first failing rule
	FailureWhy        string
	Failures          string // REFUSED: all failing rules with their figures, as JSON
	HeldBack          string // why an authorised payout is not submitted, as JSON; empty if it is not held back
	Excess            string // the limits over which it needed approval, as JSON

	OrderNo       string
	Customer      string // pseudonym
	Payee         string // pseudonym of the account that is paid; empty where the customer is paid as such
	PayeeOrigin   string // a domain.PayeeOrigin
	Claim         string // required, claimed or receipt; empty without a claim link
	Reason        string
	Label         string // what a payout was called when it was requested; empty: no name was in force
	ReasonLabel   string // what its reason was called then
	Currency      string
	Amount        int64
	OrderTotal    projections.Null // facts of the order when the payout was requested
	OrderRefunded projections.Null

	RequestedAt projections.Instant
	ConfirmedAt projections.Instant // nothing more was asked of the merchant
	SubmittedAt projections.Instant
	PaidAt      projections.Instant
	ApprovedAt  projections.Instant // over its limits
	ReturnedAt  projections.Instant
	ChangedAt   projections.Instant

	RequestedBy   string // "role/account"
	Entry         string
	ConfirmMethod string
	Rail          string
	RailRef       string // ours, the same for every attempt
	RailID        string // the rail's own

	Dispute   string // the open one
	Recovered int64  // by disputes

	External     string // the caller's own number
	Earlier      string // the payout that this one knowingly repeats
	BuyerNote    string
	RailNote     string
	InternalNote string

	// The event that made the row what it is.
	Revision   int64
	EventID    string
	Position   int64
	RecordedAt projections.Instant

	// UTCOffset is how far the merchant's clock was from UTC at RequestedAt, in seconds.
	UTCOffset int64

	// The merchant's days on which the request, the payment and the return were booked.
	RequestedDay, PaidDay, ReturnedDay string
	BankDate                           string // of the return, as the bank reported it; empty if unknown

	Replaces, ReplacedBy string              // payout numbers
	UnpaidAt             projections.Instant // as domain.Payout.UnpaidAt; see UnpaidSince

	ProviderError string // why the provider refused or failed the latest transfer, as JSON; empty if it has not

	DecidingRule string // of a request that was refused: see domain.Refusal.Deciding

	Article int64 // see domain.PayoutTerms.Article

	// Irregular is 1 once it was disputed, closed or named as a follow-up, or there was news about its money.
	// Its row then no longer shows where its promise stands.
	Irregular int64

	Imported int64 // 1 for imported history: see domain.ImportedAfter
	Voided   int64 // 1 for a test that counts for nothing: see domain.PayoutVoided

	RequestedPerson string // behind RequestedBy, as domain.Meta.Person
	ApprovedBy      string // "role/account" of the latest approval
	ApprovedPerson  string // behind ApprovedBy
}

// Conditions as the partial indexes have them.
const (
	notPaid  = "status <> 'PAID'"
	disputed = "dispute <> ''"
	numbered = "external <> ''"

	mayBeUnpaid = "unpaid_at IS NOT NULL"

	hasRailID = "rail_id <> ''"
)

var payouts = &projections.Schema{
	Name: "records_payouts",
	Columns: []projections.Column{
		{Name: "requested_position", Type: projections.Integer},
		{Name: "payout_no", Type: projections.Text, Fixed: true},
		{Name: "merchant", Type: projections.Text, Fixed: true},
		{Name: "named_merchant", Type: projections.Text, Fixed: true},
		{Name: "status", Type: projections.Text},
		{Name: "failure_code", Type: projections.Text},
		{Name: "failure_why", Type: projections.Text},
		{Name: "failures", Type: projections.Text, Fixed: true},
		{Name: "held_back", Type: projections.Text},
		{Name: "excess", Type: projections.Text},
		{Name: "order_no", Type: projections.Text, Fixed: true},
		{Name: "customer", Type: projections.Text, Fixed: true},
		{Name: "reason", Type: projections.Text, Fixed: true},
		{Name: "label", Type: projections.Text, Fixed: true},
		{Name: "reason_label", Type: projections.Text, Fixed: true},
		{Name: "currency", Type: projections.Text, Fixed: true},
		{Name: "amount", Type: projections.Amount, Fixed: true},
		{Name: "order_total", Type: projections.Amount, Nullable: true, Fixed: true},
		{Name: "order_refunded", Type: projections.Amount, Nullable: true, Fixed: true},
		{Name: "requested_at", Type: projections.Moment, Fixed: true},
		{Name: "confirmed_at", Type: projections.Moment, Nullable: true},
		{Name: "submitted_at", Type: projections.Moment, Nullable: true},
		{Name: "paid_at", Type: projections.Moment, Nullable: true},
		{Name: "approved_at", Type: projections.Moment, Nullable: true},
		{Name: "returned_at", Type: projections.Moment, Nullable: true},
		{Name: "changed_at", Type: projections.Moment, Nullable: true},
		{Name: "requested_by", Type: projections.Text, Fixed: true},
		{Name: "entry", Type: projections.Text, Fixed: true},
		{Name: "confirm_method", Type: projections.Text},
		{Name: "rail", Type: projections.Text},
		{Name: "rail_ref", Type: projections.Text},
		{Name: "rail_id", Type: projections.Text},
		{Name: "dispute", Type: projections.Text},
		{Name: "recovered", Type: projections.Amount},
		{Name: "external", Type: projections.Text, Fixed: true},
		{Name: "earlier", Type: projections.Text, Fixed: true},
		{Name: "buyer_note", Type: projections.Text, Fixed: true},
		{Name: "rail_note", Type: projections.Text, Fixed: true},
		{Name: "internal_note", Type: projections.Text, Fixed: true},
		{Name: "revision", Type: projections.Integer},
		{Name: "event_id", Type: projections.Text},
		{Name: "position", Type: projections.Integer},
		{Name: "recorded_at", Type: projections.Moment, Nullable: true},
		{Name: "utc_offset", Type: projections.Integer, Fixed: true},
		{Name: "payee", Type: projections.Text},
		{Name: "payee_origin", Type: projections.Text},
		{Name: "claim", Type: projections.Text},
		{Name: "requested_day", Type: projections.Text, Fixed: true},
		{Name: "paid_day", Type: projections.Text},
		{Name: "returned_day", Type: projections.Text},
		{Name: "bank_date", Type: projections.Text},
		{Name: "replaces", Type: projections.Text},
		{Name: "replaced_by", Type: projections.Text},
		{Name: "unpaid_at", Type: projections.Moment, Nullable: true},
		{Name: "provider_error", Type: projections.Text},
		{Name: "deciding_rule", Type: projections.Text, Fixed: true},
		{Name: "article", Type: projections.Integer, Fixed: true},
		{Name: "irregular", Type: projections.Integer},
		{Name: "imported", Type: projections.Integer},
		{Name: "voided", Type: projections.Integer},
		{Name: "requested_person", Type: projections.Text},
		{Name: "approved_by", Type: projections.Text},
		{Name: "approved_person", Type: projections.Text},
	},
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
	},
}

func (r *Record) fields() []any { return r.appendFields(nil) }

func (r *Record) appendFields(fields []any) []any {
	return append(fields,
		&r.RequestedPosition, &r.Payout, &r.Merchant, &r.NamedMerchant,
		&r.Status, &r.FailureCode, &r.FailureWhy, &r.Failures, &r.HeldBack, &r.Excess,
		&r.OrderNo, &r.Customer, &r.Reason, &r.Label, &r.ReasonLabel, &r.Currency, &r.Amount, &r.OrderTotal, &r.OrderRefunded,
		&r.RequestedAt, &r.ConfirmedAt, &r.SubmittedAt, &r.PaidAt, &r.ApprovedAt, &r.ReturnedAt, &r.ChangedAt,
		&r.RequestedBy, &r.Entry, &r.ConfirmMethod, &r.Rail, &r.RailRef, &r.RailID, &r.Dispute, &r.Recovered,
		&r.External, &r.Earlier, &r.BuyerNote, &r.RailNote, &r.InternalNote,
		&r.Revision, &r.EventID, &r.Position, &r.RecordedAt, &r.UTCOffset, &r.Payee, &r.PayeeOrigin, &r.Claim,
		&r.RequestedDay, &r.PaidDay, &r.ReturnedDay, &r.BankDate, &r.Replaces, &r.ReplacedBy, &r.UnpaidAt, &r.ProviderError,
		&r.DecidingRule, &r.Article, &r.Irregular, &r.Imported, &r.Voided, &r.RequestedPerson, &r.ApprovedBy, &r.ApprovedPerson,
	)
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

// history stores the steps that their records do not imply: see usualStep.
var history = &projections.Schema{
	Name: "records_history",
	Columns: []projections.Column{
		{Name: "position", Type: projections.Integer},
		{Name: "requested_position", Type: projections.Integer},
		{Name: "type", Type: projections.Text},
		{Name: "status", Type: projections.Text},
		{Name: "actor", Type: projections.Text},
		{Name: "effective_at", Type: projections.Moment, Nullable: true},
		{Name: "recorded_at", Type: projections.Moment, Nullable: true},
		{Name: "revision", Type: projections.Integer},
		{Name: "details", Type: projections.Text},
		{Name: "rail_id", Type: projections.Text, Fixed: true},
	},
	Key:       []string{"position"},
	Indexes:   [][]string{{"requested_position"}},
	Implied:   impliedSteps(),
	ImpliedBy: payouts,
}

func (s *Step) fields() []any {
	return []any{
		&s.Position, &s.RequestedPosition, &s.Type, &s.Status, &s.Actor, &s.EffectiveAt, &s.RecordedAt, &s.Revision, &s.Details, &s.RailID,
	}
}
