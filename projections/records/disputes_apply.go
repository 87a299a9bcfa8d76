package records

import (
	"cmp"
	"fmt"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
)

// disputeWriter writes the tables of cases.
type disputeWriter struct {
	cases     *projections.Table[string, Dispute]
	followUps *projections.Table[string, followUp]
	entries   *projections.Log[DisputeEntry]
	payouts   *projections.Table[string, storedRecord] // the writer's
}

func newDisputeWriter(payouts *projections.Table[string, storedRecord]) disputeWriter {
	key := func(k string) []any { return []any{k} }
	return disputeWriter{
		cases:     projections.NewTable(disputes, disputeColumns.fields, []string{"dispute"}, key),
		followUps: projections.NewTable(followUps, followUpColumns.fields, followUps.Key, key),
		entries:   projections.NewLog(disputeEntries, entryColumns.fields),
		payouts:   payouts,
	}
}

// mayConcernCase reports whether an event can be part of a case's history, or change its state.
func mayConcernCase(body domain.Event) bool {
	switch b := body.(type) {
	case domain.DisputeOpened, domain.DisputeJoined, domain.DisputeReplied, domain.DisputeReminded, domain.DisputeResolved,
		domain.DisputeSettled, domain.PayoutReturned, domain.ReturnReversed, domain.PayoutReplaced, domain.UnpaidClosed:
		return true
	case domain.WalletDebited:
		return b.Payout != ""
	}
	return false
}

// load reads the cases that a batch touches, and wants their follow-up payouts.
func (w *disputeWriter) load(tx *projections.Tx, events []projections.Event) error {
	var returned []string
	for i := range events {
		if !mayConcernCase(events[i].Body) {
			continue
		}
		switch b := events[i].Body.(type) {
		case domain.PayoutReturned, domain.ReturnReversed, domain.PayoutReplaced, domain.UnpaidClosed:
			w.followUps.Want(payoutOf(b))
			returned = append(returned, payoutOf(b))
			continue
		case domain.DisputeOpened:
			for _, id := range earlierCases(b.Dispute, b.Payout) {
				w.cases.Want(id)
			}
		case domain.DisputeResolved:
			if b.FollowUp != "" {
				w.followUps.Want(b.FollowUp)
				w.payouts.Want(b.FollowUp)
			}
		}
		w.cases.Want(disputeEntry(&events[i]).Dispute)
	}
	if err := w.followUps.Load(tx); err != nil {
		return err
	}
	for _, no := range returned {
		if f := w.followUps.Get(no); f != nil {
			w.cases.Want(f.dispute)
		}
	}
	return w.cases.Load(tx)
}

// apply takes an event of the record r.
func (w *disputeWriter) apply(e *projections.Event, r *Record) error {
	if !mayConcernCase(e.Body) {
		return nil
	}
	if endsReturn(e.Body) {
		w.settleReturn(r.Payout)
		return nil
	}
	entry := disputeEntry(e)
	switch b := e.Body.(type) {
	case domain.PayoutReturned, domain.ReturnReversed:
		f := w.followUps.Get(r.Payout)
		if f == nil {
			return nil
		}
		entry.Dispute = f.dispute
	case domain.DisputeOpened:
		if err := w.open(e, &b, r); err != nil {
			return err
		}
	}
	d := w.cases.Change(entry.Dispute)
	if d == nil {
		return fmt.Errorf("dispute %s of merchant %q was never opened", entry.Dispute, e.Merchant)
	}
	w.entries.Add(entry)
	switch b := e.Body.(type) {
	case domain.DisputeOpened:
		d.complain(&entry)
	case domain.DisputeJoined:
		d.complain(&entry)
		if !b.AnswerBy.IsZero() {
			d.AnswerBy, d.RemindedAt = deadlineOf(b.AnswerBy, e.EffectiveAt), 0
		}
	case domain.DisputeReminded:
		d.RemindedAt = entry.At
	case domain.DisputeResolved:
		return w.resolve(d, &b, &entry)
	case domain.WalletDebited:
		d.Recovered = projections.Null{V: d.Recovered.V - b.Money.Minor, Valid: true}
	case domain.PayoutReturned:
		d.State = DisputeUnsettled
	case domain.ReturnReversed:
		if d.RestOwed == 0 {
			d.State = DisputeResolved
		}
	case domain.DisputeSettled:
		d.State, d.RestOwed = DisputeResolved, 0
	}
	return nil
}

// endsReturn reports whether somebody has dealt with a payout that did not pay. If its replacement fails too,
// the customer is listed as unpaid.
func endsReturn(body domain.Event) bool {
	switch body.(type) {
	case domain.PayoutReplaced, domain.UnpaidClosed:
		return true
	}
	return false
}

func (w *disputeWriter) settleReturn(followUp string) {
	f := w.followUps.Get(followUp)
	if f == nil {
		return
	}
	if d := w.cases.Get(f.dispute); d != nil && d.RestOwed == 0 {
		w.cases.Change(f.dispute).State = DisputeResolved
	}
}

func (w *disputeWriter) open(e *projections.Event, b *domain.DisputeOpened, r *Record) error {
	for _, id := range earlierCases(b.Dispute, b.Payout) {
		if d := w.cases.Get(id); d != nil && d.State == DisputeUnsettled && d.RestOwed == 0 {
			w.cases.Change(id).State = DisputeResolved
		}
	}
	if !w.cases.Insert(b.Dispute, Dispute{
		Position: int64(e.Position), ID: b.Dispute, Merchant: e.Merchant, Payout: b.Payout, State: DisputeOpen,
		OrderNo: r.OrderNo, Customer: r.Customer, Currency: r.Currency, Amount: r.Amount,
		OpenedBy: e.Actor.String(), OpenedAt: projections.InstantOf(e.EffectiveAt), AnswerBy: deadlineOf(b.AnswerBy, e.EffectiveAt),
	}) {
		return fmt.Errorf("dispute %s was already opened", b.Dispute)
	}
	return nil
}

// complain takes a complaint. The first one from outside replaces the merchant's own; others can
// only supply the amount or a graver kind.
func (d *Dispute) complain(c *DisputeEntry) {
	replaces := d.Side == "" || d.Side == domain.SideMerchant && c.Side != domain.SideMerchant
	if replaces {
		d.Side, d.Why = c.Side, cmp.Or(c.Text, d.Why)
	}
	d.Kind = domain.GraverDisputeKind(d.Kind, c.Kind)
	if c.Amount.Valid && (replaces || !d.Claimed.Valid) {
		d.Claimed = c.Amount
	}
	if c.Side == domain.SideCustomer {
		d.CustomerIsParty = 1
	}
}

func (w *disputeWriter) resolve(d *Dispute, b *domain.DisputeResolved, entry *DisputeEntry) error {
	d.State, d.Outcome, d.Reason, d.Note = DisputeResolved, b.Outcome, b.Reason, b.Why
	d.ResolvedBy, d.ResolvedAt, d.FollowUp = entry.Actor, entry.At, b.FollowUp
	if b.Recovered != nil {
		d.Recovered = projections.Null{V: d.Recovered.V + b.Recovered.Minor, Valid: true}
	}
	if b.RestOwed {
		d.State, d.RestOwed = DisputeUnsettled, 1
	}
	if b.FollowUp == "" {
		return nil
	}
	paid := w.payouts.Change(b.FollowUp)
	if paid == nil || !w.followUps.Insert(b.FollowUp, followUp{b.FollowUp, b.Dispute}) {
		return fmt.Errorf("follow-up %s of dispute %s was never requested, or settles another dispute", b.FollowUp, b.Dispute)
	}
	paid.Irregular = 1
	d.FollowUpAmount = projections.Null{V: paid.Amount, Valid: true}
	return nil
}
