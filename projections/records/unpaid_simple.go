package records

import (
	"cmp"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
)

// addUnpaid completes the rows of payouts with their chains and unpaid_at, and adds the tables of
// decisions and of the upgrade.
func (s *simple) addUnpaid(out map[string][]projections.Row) {
	byOrder := map[[2]any][]projections.Row{}
	for _, row := range out["records_payouts"] {
		order := [2]any{row["merchant"], row["order_no"]}
		if row["order_no"] != "" {
			byOrder[order] = append(byOrder[order], row)
		}
	}
	for _, row := range out["records_payouts"] {
		s.setUnpaid(row, byOrder[[2]any{row["merchant"], row["order_no"]}])
		for _, e := range s.events[row["payout_no"].(string)] {
			if kind, why := decided(e.Body); kind != "" {
				out["records_decisions"] = append(out["records_decisions"], projections.Row{
					"position": int64(e.Position), "payout_no": row["payout_no"], "merchant": row["merchant"], "requested_by": row["requested_by"],
					"kind": kind, "decided_by": e.Actor.String(), "decided_at": e.EffectiveAt.UnixNano(), "why": why,
				})
			}
		}
	}
	if s.upgrade != nil {
		out["records_upgrades"] = []projections.Row{{"level": int64(domain.UnpaidLevel), "position": int64(s.upgrade.Position)}}
	}
}

func decided(body domain.Event) (kind, why string) {
	if b, ok := body.(domain.PayoutRejected); ok && b.Failures == nil {
		return "rejected", b.Why
	}
	if b, ok := body.(domain.PayoutCancelled); ok && !b.Automatic {
		return "cancelled", b.Why
	}
	if b, ok := body.(domain.UnpaidClosed); ok && b.Instead == "" && !b.Kept {
		return "closed", b.Why
	}
	return "", ""
}

func (s *simple) setUnpaid(row projections.Row, ofOrder []projections.Row) {
	no := row["payout_no"].(string)
	events := slices.Concat(s.events[no], s.corrected[no])
	if s.upgrade != nil {
		events = append(events, *s.upgrade)
	}
	slices.SortFunc(events, func(a, b projections.Event) int { return cmp.Compare(a.Position, b.Position) })
	var unpaidAt time.Time
	var last projections.Event // that changed the row
	var status any
	replacedBy := ""
	for _, e := range events {
		if row["entry"] != domain.EntryBackfill {
			unpaidAt = domain.UnpaidAfter(e.Body, e.EffectiveAt, unpaidAt)
		}
		if set := effect(e); set != nil {
			last, status = e, cmp.Or(set["status"], status)
		}
		switch b := e.Body.(type) {
		case domain.PayoutReplaced:
			replacedBy = b.By
		case domain.NewerReleaseRequired:
			if unpaidAt.IsZero() || status == "SUBMITTED" || status == "UNKNOWN" {
				break
			}
			again := s.requestedAgain(row, ofOrder, last, unpaidAt)
			replacedBy = cmp.Or(replacedBy, again)
			if again != "" || e.EffectiveAt.Sub(unpaidAt) > domain.UnpaidBeforeUpgrade {
				unpaidAt = time.Time{}
			}
		}
	}
	request, _ := s.events[no][0].Body.(domain.PayoutRequested)
	row["replaces"] = cmp.Or(s.replaces[no], request.Replaces)
	row["replaced_by"], row["unpaid_at"] = replacedBy, nil
	if !unpaidAt.IsZero() {
		row["unpaid_at"] = unpaidAt.UnixNano()
	}
}

// requestedAgain is the first payout before the upgrade that seems to repeat one that ended unpaid.
func (s *simple) requestedAgain(row projections.Row, ofOrder []projections.Row, last projections.Event, endedAt time.Time) string {
	for _, other := range ofOrder {
		no := other["payout_no"].(string)
		request := s.events[no][0]
		accepted := slices.ContainsFunc(s.events[no], func(e projections.Event) bool {
			_, ok := e.Body.(domain.PayoutRequested)
			return ok && e.Position < s.upgrade.Position
		})
		later := int64(request.Position) > row["requested_position"].(int64)
		afterEnd := request.Position > last.Position || request.EffectiveAt.After(endedAt)
		alike := other["reason"] == row["reason"] || other["amount"] == row["amount"]
		if accepted && later && afterEnd && alike {
			return no
		}
	}
	return ""
}
