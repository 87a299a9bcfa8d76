package compensation

import (
	"cmp"
	"encoding/json"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/internal/derive/promise"
	"github.com/amends-ledger/amends/internal/text/redact"
)

var (
	recordTypes = eventtypes.Of(domain.PaidElsewhereRecorded{}, domain.PaidElsewhereWithdrawn{})
	refusedType = domain.TypeName(domain.PayoutRefused{})
)

// Concerns reports whether Summarize reads events of a type.
func Concerns(eventType string) bool {
	return promise.Concerns(eventType) || eventType == refusedType || slices.Contains(recordTypes, eventType)
}

// Select returns the events that Summarize reads of the rows with some numbers. The number of a payment
// elsewhere is unique only within its order.
func Select(events []eventstore.Recorded, numbers, orders []string) []eventstore.Recorded {
	return slices.DeleteFunc(slices.Clone(events), func(rec eventstore.Recorded) bool {
		var record domain.PaidElsewhereWithdrawn // both events have its fields
		if slices.Contains(recordTypes, rec.Type) && json.Unmarshal(rec.Data, &record) == nil {
			return !slices.Contains(numbers, record.Number) || !slices.Contains(orders, record.OrderNo)
		}
		return !Concerns(rec.Type) || !slices.Contains(numbers, promise.PayoutOf(&rec))
	})
}

// origin is where an event came from.
type origin struct {
	domain.Meta
	revision int64
}

// act masks the text, which earlier releases stored as it was typed.
func (o origin) act(why string) *types.CompensationAct {
	return &types.CompensationAct{By: o.Actor.String(), Person: o.Person, At: o.EffectiveAt.UTC(), Why: redact.Evident(why)}
}

func (s *summarizer) fold(rec *eventstore.Recorded) error {
	if !Concerns(rec.Type) {
		return nil
	}
	meta, _, metaErr := domain.DecodeMeta(rec.Meta)
	event, err := domain.Decode(rec.Type, rec.Version, rec.Data)
	if err := cmp.Or(metaErr, err); err != nil {
		return err
	}
	from := origin{meta, rec.Revision}
	s.noteRow(event, from)
	s.row(promise.PayoutOf(rec)).note(event, from)
	s.noteCase(event, from)
	return promise.Apply(s.m, rec)
}

func (s *summarizer) add(no, result string, amount domain.Money, created *types.CompensationAct, revision int64) *row {
	r := &row{CompensationRow: types.CompensationRow{Number: no, Result: result, Money: Wire(amount), Created: *created}, revision: revision, group: no}
	s.rows = append(s.rows, r)
	return r
}

func (s *summarizer) noteRow(event domain.Event, from origin) {
	request := func(no string, t *domain.PayoutTerms, labels domain.Labels) *row {
		r := s.add(no, ResultRefused, t.Money, from.act(""), from.revision)
		r.Reason, r.ReasonLabel, r.customer, r.Imported = t.Reason, labels.ReasonLabel, t.Customer, t.Entry == domain.EntryBackfill
		if t.Order != nil {
			s.buyer = cmp.Or(t.Order.Customer, s.buyer)
		}
		return r
	}
	switch e := event.(type) {
	case domain.PayoutRequested:
		r := request(e.Payout, &e.PayoutTerms, e.Labels)
		r.Replaces, r.Payee, r.lost = e.Replaces, e.PaidTo(), e.Confirm == domain.ConfirmRecovered
		r.noteAccount(e.Account)
		s.noteOnTop(r, append([]string{e.Earlier}, domain.Each(e.AdditionalTo)...))
	case domain.PayoutRefused:
		request(e.Payout, &e.PayoutTerms, e.Labels).StoppedByRule = string(e.DecidingRule(&domain.Policy{}))
	case domain.PaidElsewhereRecorded:
		r := s.add(e.Number, ResultElsewhere, e.Money, from.act(e.Note), from.revision)
		r.count(Elsewhere, e.Money.Minor)
		r.paidTo = e.Customer
		if !e.PaidAt.IsZero() {
			r.PaidAt = &e.PaidAt
		}
	case domain.PaidElsewhereWithdrawn:
		s.rows = slices.DeleteFunc(s.rows, func(r *row) bool { return r.Number == e.Number })
	}
}

func (r *row) noteAccount(a *domain.PayeeAccount) {
	if a != nil {
		r.Payee, r.StaffPayee, r.account = a.Pseudonym, a.Origin.NotOnOrder(), a.ID
	}
}

// refuting are the resolutions after which the provider's other amount no longer stands.
var refuting = []string{domain.ResolvedMatchedLater, domain.ResolvedRailCorrected, domain.ResolvedWithdrawn}

func (r *row) note(event domain.Event, from origin) {
	switch e := event.(type) {
	case domain.PayoutClaimed:
		r.noteAccount(e.Account)
	case domain.PayoutPaid:
		r.RailID, r.Payee = e.RailID, cmp.Or(e.Payee, r.Payee)
	case domain.PayoutApproved:
		r.Approved = from.act("")
	case domain.PayoutRejected:
		if failures := domain.Each(e.Failures); len(failures) > 0 {
			r.StoppedByRule = string(failures[0].Rule)
		} else {
			r.Stopped = from.act(e.Why)
		}
	case domain.PayoutCancelled:
		r.Stopped = from.act(e.Why)
	case domain.UnpaidClosed:
		if e.Instead == "" && !e.Kept {
			r.Closed = from.act(e.Why)
		}
	case domain.BreakOpened:
		r.breaks = append(r.breaks, e)
	case domain.BreakClosed:
		r.breaks = slices.DeleteFunc(r.breaks, func(b domain.BreakOpened) bool {
			otherAmount := b.Kind == domain.BreakAmountDiffers || b.Kind == domain.BreakDuplicateLine
			accepted := otherAmount && b.Outcome == domain.LinePaid && !slices.Contains(refuting, e.Resolution)
			return b.Break == e.Break && !accepted
		})
	}
}

// noteOnTop takes the payouts that a request names as earlier ones.
func (s *summarizer) noteOnTop(r *row, earlier []string) {
	var closed *rest // of the newest case
	for _, k := range s.cases {
		if !slices.Contains(earlier, k.PayoutNo) {
			continue
		}
		closed = k.rest
		if !k.pending {
			continue
		}
		r.FollowsUp = k.Dispute
		if k.kind == domain.DisputeUnderpaid { // it pays the rest
			s.link(r.Number, k.PayoutNo)
		}
	}
	if closed != nil && closed.paidElsewhere == nil { // the merchant pays it after all
		closed.toward[r.Number] = min(Minor(r.Money), closed.missing.Minor)
	}
}

func (s *summarizer) noteFollowUp(k *dispute, no string) {
	s.row(no).FollowsUp = k.Dispute
	s.link(no, k.PayoutNo)
}

func (k *dispute) complain(act *types.CompensationAct, side, kind string, claimed *domain.Money) {
	said := types.CompensationComplaint{CompensationAct: *act, Side: side, Kind: cmp.Or(kind, domain.DisputeOther)}
	if claimed != nil {
		said.Claimed = new(Wire(*claimed))
	}
	k.Complaints = append(k.Complaints, said)
}

// noteCase reads an event before it is applied.
func (s *summarizer) noteCase(event domain.Event, from origin) {
	caseOf := func(id string) *dispute { return find(s.cases, func(k *dispute) bool { return k.Dispute == id }) }
	switch e := event.(type) {
	case domain.DisputeOpened:
		k := &dispute{CompensationCase: types.CompensationCase{Dispute: e.Dispute, PayoutNo: e.Payout}, kind: e.Kind, pending: true, opened: from.revision}
		k.complain(from.act(e.Why), cmp.Or(e.Side, domain.SideOf(from.Actor)), e.Kind, e.Claimed)
		s.cases = append(s.cases, k)
	case domain.DisputeJoined:
		k := caseOf(e.Dispute)
		k.kind = domain.GraverDisputeKind(k.kind, e.Kind)
		k.complain(from.act(e.Why), e.Side, e.Kind, e.Claimed)
	case domain.DisputeResolved:
		k := caseOf(e.Dispute)
		k.Outcome, k.Ruling, k.ruled, k.pending = e.Outcome, from.act(e.Reason), from.revision, e.RestOwed
		s.noteFollowUp(k, e.FollowUp)
		onlyRepayment := e.Recovered != nil && k.kind == "" && e.Reason == "" && k.Complaints[0].At.Equal(from.EffectiveAt) // see domain.RecordRecovery
		if onlyRepayment {
			s.cases = slices.DeleteFunc(s.cases, func(other *dispute) bool { return other == k })
		}
	case domain.DisputeSettled:
		k := caseOf(e.Dispute)
		if e.Why != "" { // the event has no amount
			k.rest = s.restOf(k, from.act(e.Why))
			k.ruled = from.revision
		}
		if k.rest != nil {
			k.rest.paidElsewhere = domain.Each(e.PaidElsewhere)
		}
		k.pending = false
		s.noteFollowUp(k, e.FollowUp)
	case domain.UnpaidClosed:
		for _, k := range s.cases {
			aboutArrival := k.kind == domain.DisputeNotReceived || k.kind == domain.DisputeWrongPayee
			if e.Arrived && k.PayoutNo == e.Payout && k.Outcome == domain.DisputeUpheld && aboutArrival {
				k.Arrived = from.act(e.Why)
			}
		}
	}
}
