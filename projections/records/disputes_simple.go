package records

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
)

// disputeRows adds the cases of one record, each computed from all of its events at once.
func (s *simple) disputeRows(out map[string][]projections.Row, record projections.Row, events []projections.Event) {
	var ids []string
	cases := map[string][]projections.Event{}
	for _, e := range events {
		if id := disputeEntry(&e).Dispute; id != "" {
			if cases[id] == nil {
				ids = append(ids, id)
			}
			cases[id] = append(cases[id], e)
		}
	}
	for i, id := range ids {
		row := s.disputeRow(id, record, cases[id])
		if no := row["follow_up"].(string); no != "" {
			out[followUps.Name] = append(out[followUps.Name], projections.Row{"payout_no": no, "dispute": id})
			// While a rest is owed, what becomes of the follow-up does not change the state.
			restEnded := slices.IndexFunc(cases[id], func(e projections.Event) bool { return e.Type == domain.TypeName(domain.DisputeSettled{}) })
			follow := func(e projections.Event, state string) {
				if row["rest_owed"] == int64(0) && (restEnded < 0 || cases[id][restEnded].Position < e.Position) {
					row["state"] = state
				}
			}
			for _, e := range s.events[no] {
				if _, reversed := e.Body.(domain.ReturnReversed); reversed && e.Position > settledAt(cases[id]) {
					cases[id] = append(cases[id], e)
					follow(e, DisputeResolved)
				}
				if endsReturn(e.Body) {
					follow(e, DisputeResolved)
				}
				if _, returned := e.Body.(domain.PayoutReturned); !returned || e.Position < settledAt(cases[id]) {
					continue
				}
				cases[id] = append(cases[id], e)
				later := ids[i+1 : min(i+1+maxEarlierCases, len(ids))]
				if !slices.ContainsFunc(later, func(next string) bool { return cases[next][0].Position > e.Position }) {
					follow(e, DisputeUnsettled)
				}
			}
		}
		out[disputes.Name] = append(out[disputes.Name], row)
		for _, e := range cases[id] {
			entry := disputeEntry(&e)
			out[disputeEntries.Name] = append(out[disputeEntries.Name], projections.Row{
				"position": entry.Position, "dispute": id, "type": entry.Type, "effective_at": int64(entry.At), "actor": entry.Actor, "side": entry.Side,
				"text": entry.Text, "internal": entry.Internal, "kind": entry.Kind, "currency": entry.Currency, "amount": nullable(entry.Amount),
			})
		}
	}
}

func (s *simple) disputeRow(id string, record projections.Row, events []projections.Event) projections.Row {
	first := events[0]
	row := projections.Row{
		"position": int64(first.Position), "dispute": id, "state": DisputeOpen,
		"opened_by": first.Actor.String(), "opened_at": first.EffectiveAt.UnixNano(), "reminded_at": nil, "customer_is_party": int64(0),
		"outcome": "", "reason": "", "note": "", "resolved_by": "", "resolved_at": nil, "follow_up": "", "follow_up_amount": nil,
		"rest_owed": int64(0),
	}
	for _, column := range []string{"merchant", "payout_no", "order_no", "customer", "currency", "amount"} {
		row[column] = record[column]
	}
	var complaints []DisputeEntry
	var recovered projections.Null
	for _, e := range events {
		switch b := e.Body.(type) {
		case domain.DisputeOpened:
			complaints, row["answer_by"] = append(complaints, disputeEntry(&e)), int64(deadlineOf(b.AnswerBy, e.EffectiveAt))
		case domain.DisputeJoined:
			if complaints = append(complaints, disputeEntry(&e)); !b.AnswerBy.IsZero() {
				row["answer_by"], row["reminded_at"] = int64(deadlineOf(b.AnswerBy, e.EffectiveAt)), nil
			}
		case domain.DisputeReminded:
			row["reminded_at"] = e.EffectiveAt.UnixNano()
		case domain.DisputeSettled:
			row["state"], row["rest_owed"] = DisputeResolved, int64(0)
		case domain.WalletDebited:
			recovered = projections.Null{V: recovered.V - b.Money.Minor, Valid: true}
		case domain.DisputeResolved:
			row["state"], row["outcome"], row["reason"], row["note"] = DisputeResolved, b.Outcome, b.Reason, b.Why
			row["resolved_by"], row["resolved_at"], row["follow_up"] = e.Actor.String(), e.EffectiveAt.UnixNano(), b.FollowUp
			if b.Recovered != nil {
				recovered = projections.Null{V: recovered.V + b.Recovered.Minor, Valid: true}
			}
			if b.RestOwed {
				row["state"], row["rest_owed"] = DisputeUnsettled, int64(1)
			}
			if b.FollowUp != "" {
				paid, _ := story(s.events[b.FollowUp])
				row["follow_up_amount"] = paid["amount"]
			}
		}
	}
	lead := complaints[max(0, slices.IndexFunc(complaints, func(c DisputeEntry) bool { return c.Side != domain.SideMerchant }))]
	claimed, kind := lead.Amount, ""
	for _, c := range complaints {
		kind = domain.GraverDisputeKind(kind, c.Kind)
		if claimed = cmp.Or(claimed, c.Amount); c.Side == domain.SideCustomer {
			row["customer_is_party"] = int64(1)
		}
	}
	row["side"], row["kind"], row["why"] = lead.Side, kind, cmp.Or(lead.Text, complaints[0].Text)
	row["claimed"], row["recovered"] = nullable(claimed), nullable(recovered)
	return row
}

// settledAt is the position at which a case was resolved. Its follow-up's earlier events are no part of it.
func settledAt(events []projections.Event) eventstore.Position {
	return events[slices.IndexFunc(events, func(e projections.Event) bool { return e.Type == domain.TypeName(domain.DisputeResolved{}) })].Position
}

func nullable(n projections.Null) any {
	if !n.Valid {
		return nil
	}
	return n.V
}
