package records

import (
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
		references: projections.NewLog(references, referenceColumns.fields),
		bookings:   projections.NewLog(bookings, bookingColumns.fields),
		decisions:  projections.NewLog(decisions, decisionColumns.fields),
		upgrades:   projections.NewTable(upgrades, upgradeColumns.fields, upgrades.Key, func(k int64) []any { return []any{k} }),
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
