package records

import (
	"encoding/json"
	"fmt"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/internal/deciding"
)

type writer struct {
	payouts    *projections.Table[string, storedRecord]
	history    *projections.Log[Step]
	calendar   *projections.Calendar
	policies   deciding.Policies
	disputes   disputeWriter
	references *projections.Log[reference]
	bookings   *projections.Log[booking]
	decisions  *projections.Log[Decision]
	upgrades   *projections.Table[int64, upgrade]
	rest       Details // scratch space of implies
}

func newWriter() *writer {
	w := &writer{
		payouts: projections.NewTable(payouts, (*storedRecord).fields, []string{"payout_no"},
			func(k string) []any { return []any{k} }),
		history:    projections.NewLog(history, (*Step).fields),
		references: projections.NewLog(references, (*reference).fields),
		bookings:   projections.NewLog(bookings, (*booking).fields),
		decisions:  projections.NewLog(decisions, (*Decision).fields),
		upgrades:   projections.NewTable(upgrades, (*upgrade).fields, upgrades.Key, func(k int64) []any { return []any{k} }),
		calendar:   projections.NewCalendar(merchants),
		policies:   deciding.New(policies),
	}
	w.disputes = newDisputeWriter(w.payouts)
	return w
}

func (w *writer) Caches() []projections.Cache {
	return []projections.Cache{
		w.payouts, w.history, w.references, w.bookings, w.decisions, w.upgrades, w.calendar, w.disputes.cases, w.disputes.followUps, w.disputes.entries,
		w.policies.Table,
	}
}

func (w *writer) Apply(tx *projections.Tx, events []projections.Event) error {
	for i := range events {
		switch b := events[i].Body.(type) {
		case domain.NewerReleaseRequired: // a barrier, so no row has been wanted yet
			if err := w.upgrade(tx, &events[i], b.Level); err != nil {
				return err
			}
		case domain.TimeCorrected:
			for _, no := range b.Payouts {
				w.payouts.Want(no)
			}
		case domain.PayoutReplaced:
			w.payouts.Want(b.Payout)
			w.payouts.Want(b.By)
		case domain.PayoutRequested:
			projections.WantRequest(w.payouts, &events[i], b.Payout)
			w.calendar.Want(events[i].Merchant)
		case domain.PayoutRefused:
			projections.WantRequest(w.payouts, &events[i], b.Payout)
			w.calendar.Want(events[i].Merchant)
		case domain.MerchantRegistered, domain.MerchantProfileChanged:
			w.calendar.Want(events[i].Merchant)
		default:
			if no := payoutOf(b); no != "" {
				w.payouts.Want(no)
			}
			if domain.EffectOf(b).Category != "" {
				w.calendar.Want(events[i].Merchant)
			}
		}
	}
	if err := w.disputes.load(tx, events); err != nil {
		return err
	}
	if err := w.payouts.Load(tx); err != nil {
		return err
	}
	if err := w.policies.LoadFor(tx, events); err != nil {
		return err
	}
	if err := w.calendar.Load(tx); err != nil {
		return err
	}
	for i := range events {
		if err := w.apply(&events[i]); err != nil {
			return err
		}
	}
	return nil
}

func (w *writer) apply(e *projections.Event) error {
	no := payoutOf(e.Body)
	switch b := e.Body.(type) {
	case domain.MerchantRegistered, domain.MerchantProfileChanged:
		w.calendar.Observe(e)
		return nil
	case domain.PolicyAdopted:
		w.policies.Observe(e)
		return nil
	case domain.NewerReleaseRequired:
		return nil
	case domain.TimeCorrected:
		for _, open := range b.Payouts {
			if r := w.payouts.Change(open); r != nil {
				r.foldUnpaid(e)
			}
		}
		return nil
	case domain.PayoutReplaced: // the request of a payout that a restore lost does not name this one
		if next := w.payouts.Change(b.By); next != nil {
			next.Replaces = no
		}
	case domain.PayoutRequested:
		if b.Confirm == domain.ConfirmRecovered && w.payouts.Get(no) != nil { // a retry was refused before the payment was known
			return w.update(e, w.payouts.Change(no))
		}
		return w.begin(e, requestedRecord(e, &b))
	case domain.PayoutRefused:
		r := Record{Status: string(domain.Refused), NamedMerchant: b.Merchant, Label: b.Label, ReasonLabel: b.ReasonLabel}
		if err := marshal(&r.Failures, b.Failures); err != nil {
			return fmt.Errorf("write the failures of %s: %w", no, err)
		}
		if len(b.Failures) > 0 {
			r.FailureCode = string(b.Failures[0].Rule)
			r.DecidingRule = string(w.policies.Rule(e.Merchant, &b))
		}
		r.setRequest(e, b.Payout, &b.PayoutTerms)
		return w.begin(e, r)
	case domain.WalletDebited:
		if no == "" { // a withdrawal
			return nil
		}
	case domain.CommandRefused, domain.FileAttached, domain.ReceiptRequested, domain.ReceiptUnavailable:
		// These only add to the history. They may name no payout, a missing one, or another
		// merchant's, whose history they are no part of.
		if no == "" || e.Merchant == "" {
			return nil
		}
		if r := w.payouts.Get(no); r != nil && r.Merchant == e.Merchant {
			return w.step(e, r)
		}
		return nil
	}
	r := w.payouts.Get(no)
	if r == nil || r.Merchant != e.Merchant {
		return fmt.Errorf("payout %s of merchant %q was never requested", no, e.Merchant)
	}
	if err := w.disputes.apply(e, &r.Record); err != nil {
		return err
	}
	if changes(e.Body) {
		return w.update(e, w.payouts.Change(no))
	}
	return w.step(e, r)
}

// update applies an event that changes its record.
func (w *writer) update(e *projections.Event, r *storedRecord) error {
	before, railID := r.facts(), r.RailID
	if _, replaces := e.Body.(domain.PayoutPaid); !replaces {
		railID = DetailsOf(e.Body).RailID
	}
	if railID != "" {
		w.references.Add(reference{int64(e.Position), railID, r.Payout})
	}
	if err := r.change(e); err != nil {
		return err
	}
	if err := w.setDay(e, &r.Record); err != nil {
		return err
	}
	if err := w.book(e, &r.Record); err != nil {
		return err
	}
	if d, ok := decisionOf(e, &r.Record); ok {
		w.decisions.Add(d)
	}
	r.from(e)
	if err := w.keepSteps(r, before); err != nil {
		return err
	}
	return w.step(e, r)
}

// setDay notes the merchant's day of a payment or a return.
func (w *writer) setDay(e *projections.Event, r *Record) (err error) {
	switch e.Body.(type) {
	case domain.PayoutPaid:
		r.PaidDay, err = w.calendar.Day(e)
	case domain.PayoutReturned:
		r.ReturnedDay, err = w.calendar.Day(e)
	}
	return err
}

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

// begin adds the record of a request.
func (w *writer) begin(e *projections.Event, r Record) (err error) {
	no := r.Payout
	if r.UTCOffset, err = w.calendar.Offset(e); err != nil {
		return err
	}
	if r.RequestedDay, err = w.calendar.Day(e); err != nil {
		return err
	}
	if !w.payouts.Insert(no, storedRecord{Record: r}) {
		return fmt.Errorf("payout %s was already requested", no)
	}
	return w.step(e, w.payouts.Get(no))
}

// from notes the event that made the row what it is.
func (r *Record) from(e *projections.Event) {
	r.Revision, r.EventID, r.Position = e.Revision, e.ID.String(), int64(e.Position)
	r.ChangedAt, r.RecordedAt = projections.InstantOf(e.EffectiveAt), projections.InstantOf(e.RecordedAt)
}

// changes tells whether the event changes the record itself, or only adds to its
// history.
func changes(body domain.Event) bool {
	switch body.(type) {
	case domain.SMSSent, domain.SMSSendFailed, domain.SMSDelivered, domain.SMSNotDelivered, domain.SMSAttempted, domain.SMSConfirmed, domain.SMSChallengeLocked,
		domain.SMSCoverOpened, domain.PayoutReviewed, domain.CustomerInformed, domain.DisputeJoined, domain.DisputeReplied, domain.DisputeReminded, domain.PayoutReminded,
		domain.DisputeSettled, domain.CommandRefused, domain.FileAttached, domain.ReceiptRequested, domain.ReceiptUnavailable,
		domain.LostOrderNamed: // a record's order is fixed, for the sake of its indexes
		return false
	}
	return true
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
