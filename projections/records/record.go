package records

import "github.com/amends-ledger/amends/projections"

// version of all the view's tables. A change rebuilds them.
const version = 23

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

// recordColumns are the columns of the table of payouts. A change needs a new version.
var recordColumns = columns[Record]{
	{"requested_position", projections.Integer, plain, func(r *Record) any { return &r.RequestedPosition }},
	{"payout_no", projections.Text, fixed, func(r *Record) any { return &r.Payout }},
	{"merchant", projections.Text, fixed, func(r *Record) any { return &r.Merchant }},
	{"named_merchant", projections.Text, fixed | detail, func(r *Record) any { return &r.NamedMerchant }},
	{"status", projections.Text, plain, func(r *Record) any { return &r.Status }},
	{"failure_code", projections.Text, plain, func(r *Record) any { return &r.FailureCode }},
	{"failure_why", projections.Text, detail, func(r *Record) any { return &r.FailureWhy }},
	{"failures", projections.Text, fixed | detail, func(r *Record) any { return &r.Failures }},
	{"held_back", projections.Text, detail, func(r *Record) any { return &r.HeldBack }},
	{"excess", projections.Text, detail, func(r *Record) any { return &r.Excess }},
	{"order_no", projections.Text, fixed, func(r *Record) any { return &r.OrderNo }},
	{"customer", projections.Text, fixed, func(r *Record) any { return &r.Customer }},
	{"reason", projections.Text, fixed, func(r *Record) any { return &r.Reason }},
	{"label", projections.Text, fixed | detail, func(r *Record) any { return &r.Label }},
	{"reason_label", projections.Text, fixed, func(r *Record) any { return &r.ReasonLabel }},
	{"currency", projections.Text, fixed, func(r *Record) any { return &r.Currency }},
	{"amount", projections.Amount, fixed, func(r *Record) any { return &r.Amount }},
	{"order_total", projections.Amount, fixed | optional, func(r *Record) any { return &r.OrderTotal }},
	{"order_refunded", projections.Amount, fixed | optional, func(r *Record) any { return &r.OrderRefunded }},
	{"requested_at", projections.Moment, fixed, func(r *Record) any { return &r.RequestedAt }},
	{"confirmed_at", projections.Moment, optional, func(r *Record) any { return &r.ConfirmedAt }},
	{"submitted_at", projections.Moment, optional | detail, func(r *Record) any { return &r.SubmittedAt }},
	{"paid_at", projections.Moment, optional, func(r *Record) any { return &r.PaidAt }},
	{"approved_at", projections.Moment, optional | detail, func(r *Record) any { return &r.ApprovedAt }},
	{"returned_at", projections.Moment, optional | detail, func(r *Record) any { return &r.ReturnedAt }},
	{"changed_at", projections.Moment, optional | detail, func(r *Record) any { return &r.ChangedAt }},
	{"requested_by", projections.Text, fixed, func(r *Record) any { return &r.RequestedBy }},
	{"entry", projections.Text, fixed, func(r *Record) any { return &r.Entry }},
	{"confirm_method", projections.Text, plain, func(r *Record) any { return &r.ConfirmMethod }},
	{"rail", projections.Text, plain, func(r *Record) any { return &r.Rail }},
	{"rail_ref", projections.Text, plain, func(r *Record) any { return &r.RailRef }},
	{"rail_id", projections.Text, plain, func(r *Record) any { return &r.RailID }},
	{"dispute", projections.Text, detail, func(r *Record) any { return &r.Dispute }},
	{"recovered", projections.Amount, plain, func(r *Record) any { return &r.Recovered }},
	{"external", projections.Text, fixed, func(r *Record) any { return &r.External }},
	{"earlier", projections.Text, fixed | detail, func(r *Record) any { return &r.Earlier }},
	{"buyer_note", projections.Text, fixed, func(r *Record) any { return &r.BuyerNote }},
	{"rail_note", projections.Text, fixed, func(r *Record) any { return &r.RailNote }},
	{"internal_note", projections.Text, fixed, func(r *Record) any { return &r.InternalNote }},
	{"revision", projections.Integer, plain, func(r *Record) any { return &r.Revision }},
	{"event_id", projections.Text, plain, func(r *Record) any { return &r.EventID }},
	{"position", projections.Integer, plain, func(r *Record) any { return &r.Position }},
	{"recorded_at", projections.Moment, optional | detail, func(r *Record) any { return &r.RecordedAt }},
	{"utc_offset", projections.Integer, fixed | detail, func(r *Record) any { return &r.UTCOffset }},
	{"payee", projections.Text, plain, func(r *Record) any { return &r.Payee }},
	{"payee_origin", projections.Text, plain, func(r *Record) any { return &r.PayeeOrigin }},
	{"claim", projections.Text, plain, func(r *Record) any { return &r.Claim }},
	{"requested_day", projections.Text, fixed, func(r *Record) any { return &r.RequestedDay }},
	{"paid_day", projections.Text, plain, func(r *Record) any { return &r.PaidDay }},
	{"returned_day", projections.Text, plain, func(r *Record) any { return &r.ReturnedDay }},
	{"bank_date", projections.Text, plain, func(r *Record) any { return &r.BankDate }},
	{"replaces", projections.Text, plain, func(r *Record) any { return &r.Replaces }},
	{"replaced_by", projections.Text, plain, func(r *Record) any { return &r.ReplacedBy }},
	{"unpaid_at", projections.Moment, optional, func(r *Record) any { return &r.UnpaidAt }},
	{"provider_error", projections.Text, plain, func(r *Record) any { return &r.ProviderError }},
	{"deciding_rule", projections.Text, fixed | detail, func(r *Record) any { return &r.DecidingRule }},
	{"article", projections.Integer, fixed, func(r *Record) any { return &r.Article }},
	{"irregular", projections.Integer, detail, func(r *Record) any { return &r.Irregular }},
	{"imported", projections.Integer, detail, func(r *Record) any { return &r.Imported }},
	{"voided", projections.Integer, plain, func(r *Record) any { return &r.Voided }},
	{"requested_person", projections.Text, plain, func(r *Record) any { return &r.RequestedPerson }},
	{"approved_by", projections.Text, plain, func(r *Record) any { return &r.ApprovedBy }},
	{"approved_person", projections.Text, plain, func(r *Record) any { return &r.ApprovedPerson }},
}

// briefColumns are the columns that EachBrief reads.
var briefColumns = recordColumns.without(detail)

func (r *Record) fields() []any { return recordColumns.fields(r) }

func (r *Record) appendFields(fields []any) []any { return recordColumns.appendFields(fields, r) }
