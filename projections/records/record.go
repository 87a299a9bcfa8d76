package records

import (
	"encoding/json"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
)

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
	{"earlier", projections.Text, fixed, func(r *Record) any { return &r.Earlier }},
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
	{"irregular", projections.Integer, plain, func(r *Record) any { return &r.Irregular }},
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

// requestedRecord is the first state of an accepted request.
func requestedRecord(e *projections.Event, b *domain.PayoutRequested) Record {
	r := Record{Status: string(domain.Requested), ConfirmMethod: b.Confirm, Label: b.Label, ReasonLabel: b.ReasonLabel}
	r.setRequest(e, b.Payout, &b.PayoutTerms)
	r.Replaces = b.Replaces
	r.dropAssumedPayee()
	return r
}

// dropAssumedPayee is for a payout that a restore lost. Its booking has the order's account, whichever was paid.
func (r *Record) dropAssumedPayee() {
	if r.ConfirmMethod == domain.ConfirmRecovered {
		r.Payee, r.PayeeOrigin = "", ""
	}
}

// setRequest sets the fields that accepted and refused requests share.
func (r *Record) setRequest(e *projections.Event, no string, t *domain.PayoutTerms) {
	r.RequestedPosition, r.Payout, r.Merchant = int64(e.Position), no, e.Merchant
	r.Reason, r.Currency, r.Amount = t.Reason, string(t.Money.Currency), t.Money.Minor
	r.OrderNo = t.OrderNo
	if t.Order != nil {
		if r.OrderNo == "" {
			r.OrderNo = t.Order.ID
		}
		r.OrderTotal = projections.Null{V: t.Order.Total.Minor, Valid: true}
		r.OrderRefunded = projections.Null{V: t.Order.Refunded.Minor, Valid: true}
	}
	if t.Customer != nil {
		r.Customer = t.Customer.Pseudonym
	}
	if origin := t.PayeeOrigin(); origin != "" {
		r.Payee, r.PayeeOrigin = t.PaidTo(), string(origin)
	}
	r.RequestedAt, r.RequestedBy, r.Entry = projections.InstantOf(e.EffectiveAt), e.Actor.String(), t.Entry
	r.RequestedPerson = e.Person
	r.External, r.Earlier, r.Claim = t.External, t.Earlier, claimsAtFirst[t.Claim]
	r.BuyerNote, r.RailNote, r.InternalNote = t.BuyerNote, t.RailNote, t.InternalNote
	r.Article = int64(t.Article)
	r.foldImported(e.Body)
	r.from(e)
}

// from notes the event that made the row what it is.
func (r *Record) from(e *projections.Event) {
	r.Revision, r.EventID, r.Position = e.Revision, e.ID.String(), int64(e.Position)
	r.ChangedAt, r.RecordedAt = projections.InstantOf(e.EffectiveAt), projections.InstantOf(e.RecordedAt)
}

func (r *Record) change(e *projections.Event) error {
	at := projections.InstantOf(e.EffectiveAt)
	r.foldImported(e.Body)
	r.foldUnpaid(e)
	if err := r.foldProviderError(e.Body); err != nil {
		return err
	}
	if effect := domain.EffectOf(e.Body); effect.Is(domain.EffectUnpaid) {
		details := DetailsOf(e.Body)
		r.end(effect.Ends, details.Code, details.Why)
		return nil
	}
	switch b := e.Body.(type) {
	case domain.PayoutReplaced:
		r.ReplacedBy = b.By
	case domain.PayoutRequested:
		r.Status, r.ConfirmMethod = string(domain.Requested), b.Confirm
		r.dropAssumedPayee()
	case domain.SMSChallengeIssued:
		r.Status = string(domain.AwaitingSMS)
	case domain.ApprovalRequested:
		r.Status = string(domain.AwaitingApproval)
		return marshal(&r.Excess, b.Excess)
	case domain.PayoutApproved:
		r.ApprovedAt, r.ApprovedBy, r.ApprovedPerson = at, e.Actor.String(), e.Person
	case domain.PayoutAuthorized:
		r.Status, r.ConfirmedAt, r.ConfirmMethod = string(domain.Authorized), at, b.By
	case domain.PayoutHeldBack:
		return marshal(&r.HeldBack, b.Failures)
	case domain.PayoutSubmitted:
		r.Status, r.SubmittedAt, r.HeldBack = string(domain.Submitted), at, ""
		r.Rail, r.RailRef = b.Rail, b.Reference
	case domain.PayoutOutcomeUnknown:
		r.Status = string(domain.Unknown)
	case domain.TransferRefused:
		r.Status = string(domain.Submitted)
	case domain.PayeeAsked:
		if b.After != "" {
			r.Status = string(domain.Submitted)
		}
	case domain.PayoutPaid:
		r.Status, r.PaidAt, r.RailID = string(domain.Paid), at, b.RailID
		if b.After != "" { // the history keeps what it was taken for
			r.FailureCode, r.FailureWhy, r.HeldBack = "", "", ""
			r.Rail, r.RailRef = b.Rail, b.Payout
		}
		if b.Reference != "" {
			r.Rail, r.RailRef = b.Rail, b.Reference
		}
		if b.Payee != "" {
			r.Payee = b.Payee
		}
	case domain.PayoutReturned:
		r.end(domain.Returned, b.Code, b.Why)
		r.ReturnedAt, r.BankDate = at, b.BankDate // an open dispute stays open
	case domain.ReturnReversed:
		r.end(domain.Paid, "", "")
		r.ReturnedAt, r.ReturnedDay, r.BankDate = 0, "", ""
	case domain.PayoutVoided:
		r.void(&b)
	case domain.UnpaidClosed, domain.DeliveryChanged:
		r.Irregular = 1
	case domain.DisputeOpened:
		r.Dispute, r.Irregular = b.Dispute, 1
	case domain.DisputeResolved:
		r.Dispute = ""
		if b.Recovered != nil {
			r.Recovered += b.Recovered.Minor
		}
	case domain.WalletDebited:
		r.Recovered -= b.Money.Minor
	default:
		r.changeClaim(b)
	}
	return nil
}

// void leaves nothing in the record that a sum of money would find.
func (r *Record) void(b *domain.PayoutVoided) {
	if b.State == "" {
		return
	}
	r.Voided, r.Irregular = 1, 1
	if b.Booking != nil {
		r.end(domain.Cancelled, "", "")
		r.PaidAt, r.PaidDay, r.ReturnedAt, r.ReturnedDay, r.BankDate, r.Recovered = 0, "", 0, "", "", 0
	}
}

// end notes the state in which a payout has ended, and why.
func (r *Record) end(state domain.PayoutState, code, why string) {
	r.Status, r.FailureCode, r.FailureWhy, r.HeldBack = string(state), code, why, ""
}

func marshal(into *string, v any) error {
	b, err := json.Marshal(v)
	*into = string(b)
	return err
}
