package statistics

import (
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock/localday"
	"github.com/amends-ledger/amends/projections"
)

// simple keeps one line for each request and its latest outcome, and counts the
// lines when it is asked.
type simple struct {
	calendar localday.Calendar
	requests map[string]*request
	order    []string
	touched  []request // the rows that voiding has changed
	booked   []request // outcome is the tally; day and position are the booking's
}

type request struct {
	merchant, day, reason, by, currency, outcome string
	minor, asked, position                       int64 // asked: position of the request
	automated                                    bool
	payout                                       string
}

func newSimple() *simple {
	return &simple{requests: map[string]*request{}}
}

func (s *simple) Add(e projections.Event) {
	ended := func(payout, outcome string) {
		r := s.requests[payout]
		r.outcome, r.position = outcome, int64(e.Position)
	}
	book := func(payout, tally string, minor int64) {
		r := *s.requests[payout]
		r.day, r.outcome, r.minor, r.position = s.calendar.Day(e.Merchant, e.EffectiveAt), tally, minor, int64(e.Position)
		s.booked = append(s.booked, r)
	}
	begun := func(payout, day, outcome string, t domain.PayoutTerms) {
		key := payout
		if outcome == "refused" { // the number may come again, as the booking of a lost payout
			key = "refused " + payout
		}
		s.order = append(s.order, key)
		s.requests[key] = &request{
			e.Merchant, day, t.Reason, e.Actor.String(), string(t.Money.Currency), outcome, t.Money.Minor, int64(e.Position), int64(e.Position),
			t.Entry == domain.EntryAutomated, payout,
		}
	}
	switch b := e.Body.(type) {
	case domain.MerchantRegistered:
		s.calendar.SetZone(e.Merchant, b.Zone, e.EffectiveAt)
	case domain.MerchantProfileChanged:
		s.calendar.SetZone(e.Merchant, b.Zone, e.EffectiveAt)
	case domain.PayoutRequested:
		begun(b.Payout, s.calendar.Day(e.Merchant, e.EffectiveAt), "open", b.PayoutTerms)
	case domain.PayoutRefused:
		begun(b.Payout, s.calendar.Day(e.Merchant, e.EffectiveAt), "refused", b.PayoutTerms)
	case domain.PayoutPaid:
		ended(b.Payout, "paid")
		book(b.Payout, "booked_paid", b.Money.Minor)
	case domain.PayoutFailed:
		ended(b.Payout, "failed")
	case domain.PayoutCancelled:
		ended(b.Payout, "cancelled")
	case domain.PayoutRejected:
		ended(b.Payout, "rejected")
	case domain.PayoutExpired:
		ended(b.Payout, "expired")
	case domain.PayoutReturned:
		ended(b.Payout, "returned")
		book(b.Payout, "booked_returned", b.Money.Minor)
	case domain.PayoutVoided:
		s.void(b, int64(e.Position))
	case domain.ReturnReversed:
		ended(b.Payout, "paid")
		book(b.Payout, "booked_returned", -b.Money.Minor)
	case domain.WalletDebited:
		if b.Payout != "" {
			book(b.Payout, "booked_recovered", -b.Money.Minor)
		}
	case domain.DisputeResolved:
		if b.Recovered != nil {
			book(b.Payout, "booked_recovered", b.Recovered.Minor)
		}
	}
}

// void forgets the payout's newest booking, and with the last one the payout.
func (s *simple) void(b domain.PayoutVoided, position int64) {
	touch := func(r request) {
		r.position = position
		s.touched = append(s.touched, r)
	}
	for i, booked := range slices.Backward(s.booked) {
		if booked.payout == b.Payout {
			touch(booked)
			s.booked = slices.Delete(s.booked, i, i+1)
			break
		}
	}
	if b.State != "" {
		touch(*s.requests[b.Payout])
		s.requests[b.Payout].outcome = "voided"
	}
}

func (s *simple) Rows() map[string][]projections.Row {
	out := map[string][]projections.Row{}
	for _, row := range s.calendar.Rows() {
		out["statistics_merchants"] = append(out["statistics_merchants"], row)
	}
	rows := map[[5]string]projections.Row{}
	count := func(q *request, name string) {
		k := [5]string{q.merchant, q.day, q.reason, q.by, q.currency}
		r := rows[k]
		if r == nil {
			r = projections.Row{
				"merchant": q.merchant, "day": q.day, "reason": q.reason, "requested_by": q.by, "currency": q.currency, "position": int64(0),
			}
			for _, name := range outcomeColumns {
				r[name+"_count"], r[name+"_amount"] = int64(0), int64(0)
			}
			rows[k] = r
			out["statistics_days"] = append(out["statistics_days"], r)
		}
		if q.minor >= 0 {
			r[name+"_count"] = r[name+"_count"].(int64) + 1
		}
		r[name+"_amount"] = r[name+"_amount"].(int64) + q.minor
		r["position"] = max(r["position"].(int64), q.position)
	}
	for _, b := range s.booked {
		count(&b, b.outcome)
	}
	for _, payout := range s.order {
		q := s.requests[payout]
		accepted := q.outcome != "refused" && q.outcome != "voided"
		if q.outcome != "voided" {
			count(q, q.outcome)
		}
		if accepted {
			count(q, "accepted")
		}
		if accepted && q.automated {
			count(q, "automated")
		}
		if q.outcome != "refused" {
			out["statistics_payouts"] = append(out["statistics_payouts"], projections.Row{
				"position": q.asked, "payout_no": payout, "merchant": q.merchant, "day": q.day, "reason": q.reason,
				"requested_by": q.by, "currency": q.currency, "amount": q.minor, "automated": map[bool]int64{true: 1}[q.automated],
			})
		}
	}
	for _, q := range s.touched {
		if r := rows[[5]string{q.merchant, q.day, q.reason, q.by, q.currency}]; r != nil {
			r["position"] = max(r["position"].(int64), q.position)
		}
	}
	return out
}
