package records

import (
	"cmp"
	"maps"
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
	var status any
	replacedBy, imported := "", false
	for _, e := range events {
		imported = domain.ImportedAfter(e.Body, imported)
		unpaidAt = unpaidAfter(&e, unpaidAt, imported)
		if set := effect(e); set != nil {
			status = cmp.Or(set["status"], status)
		}
		switch b := e.Body.(type) {
		case domain.PayoutReplaced:
			replacedBy = b.By
		case domain.NewerReleaseRequired:
			if unpaidAt.IsZero() || status == "SUBMITTED" || status == "UNKNOWN" {
				break
			}
			again := s.sureReplacements(ofOrder)[no]
			replacedBy = cmp.Or(replacedBy, again)
			if again != "" || e.EffectiveAt.Sub(unpaidAt) > domain.UnpaidBeforeUpgrade {
				unpaidAt = time.Time{}
			}
		}
	}
	request, _ := s.events[no][0].Body.(domain.PayoutRequested)
	row["replaces"] = cmp.Or(s.replaces[no], request.Replaces)
	row["replaced_by"], row["unpaid_at"], row["imported"] = replacedBy, nil, map[bool]int64{true: 1}[imported]
	if !unpaidAt.IsZero() {
		row["unpaid_at"] = unpaidAt.UnixNano()
	}
}

// olderEnd is a payout that had ended at the upgrade.
type olderEnd struct {
	state    domain.PayoutState
	position int64 // of the last event that changed its row
	unpaidAt time.Time
}

// atUpgrade returns what had become of a payout at the upgrade.
func (s *simple) atUpgrade(row projections.Row) (end olderEnd) {
	no := row["payout_no"].(string)
	events := slices.Concat(s.events[no], s.corrected[no])
	slices.SortFunc(events, func(a, b projections.Event) int { return cmp.Compare(a.Position, b.Position) })
	imported := false
	for _, e := range events {
		if e.Position > s.upgrade.Position {
			break
		}
		imported = domain.ImportedAfter(e.Body, imported)
		end.unpaidAt = unpaidAfter(&e, end.unpaidAt, imported)
		if set := effect(e); set != nil {
			status, _ := set["status"].(string)
			end.position, end.state = int64(e.Position), cmp.Or(domain.PayoutState(status), end.state)
		}
	}
	return end
}

func (end olderEnd) before(request projections.Event) bool {
	return end.position < int64(request.Position) || !end.unpaidAt.IsZero() && end.unpaidAt.Before(request.EffectiveAt)
}

func (end olderEnd) withdrawn() bool { return domain.Withdrawn(end.state, end.unpaidAt) }

// sureReplacements maps an order's payouts to those that surely replaced them before the upgrade.
func (s *simple) sureReplacements(ofOrder []projections.Row) map[string]string {
	by, ends := map[string]string{}, map[string]olderEnd{}
	for i, row := range ofOrder {
		no := row["payout_no"].(string)
		request := s.events[no][0]
		ends[no] = s.atUpgrade(row)
		requested, accepted := request.Body.(domain.PayoutRequested)
		if !accepted || request.Position > s.upgrade.Position || requested.Entry == recoveredEntry {
			continue
		}
		var ended []domain.UnpaidPayout
		for _, earlier := range ofOrder[:i] {
			other := earlier["payout_no"].(string)
			end, match := ends[other], ends[by[other]]
			unpaid := !end.unpaidAt.IsZero() && end.state != domain.Submitted && end.state != domain.Unknown
			if unpaid && end.before(request) && (by[other] == "" || match.withdrawn() && match.before(request)) {
				ended = append(ended, domain.UnpaidPayout{Payout: other, Amount: earlier["amount"].(int64)})
			}
		}
		if replaced := domain.SureReplaced(ended, requested.Money.Minor); replaced != "" {
			by[replaced] = no
		}
	}
	maps.DeleteFunc(by, func(_, later string) bool { return ends[later].withdrawn() })
	return by
}
