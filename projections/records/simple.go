package records

import (
	"encoding/json"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock/localday"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/internal/deciding"
)

// simple keeps the events of each payout and tells a record's row from all of
// them at once.
type simple struct {
	calendar localday.Calendar
	policies deciding.Simple
	days     map[string]projections.Row // the columns that depend on the calendar or the policy, by payout
	order    []string
	events   map[string][]projections.Event // the first one is the request
	booked   map[string][]projections.Row   // all money that moved, by payout

	corrected map[string][]projections.Event // by payout
	replaces  map[string]string
	upgrade   *projections.Event // the first that requires domain.UnpaidLevel
}

func newSimple() *simple {
	return &simple{
		days: map[string]projections.Row{}, events: map[string][]projections.Event{}, booked: map[string][]projections.Row{},
		corrected: map[string][]projections.Event{}, replaces: map[string]string{}, policies: deciding.Simple{},
	}
}

func (s *simple) Add(e projections.Event) {
	no := payoutOf(e.Body)
	switch b := e.Body.(type) {
	case domain.MerchantRegistered:
		s.calendar.SetZone(e.Merchant, b.Zone, e.EffectiveAt)
		return
	case domain.MerchantProfileChanged:
		s.calendar.SetZone(e.Merchant, b.Zone, e.EffectiveAt)
		return
	case domain.PolicyAdopted:
		s.policies[e.Merchant] = b.Policy
		return
	case domain.NewerReleaseRequired:
		if s.upgrade == nil && b.Level >= domain.UnpaidLevel {
			s.upgrade = &e
		}
		return
	case domain.TimeCorrected:
		for _, open := range b.Payouts {
			s.corrected[open] = append(s.corrected[open], e)
		}
		return
	case domain.PayoutReplaced:
		s.replaces[b.By] = no
	case domain.DisputeResolved:
		if b.FollowUp != "" {
			s.days[b.FollowUp]["irregular"] = int64(1)
		}
	case domain.PayoutRequested, domain.PayoutRefused:
		if len(s.events[no]) > 0 { // a lost payout whose retry was refused
			break
		}
		s.order = append(s.order, no)
		s.days[no] = projections.Row{
			"utc_offset": s.calendar.Offset(e.Merchant, e.EffectiveAt), "requested_day": s.calendar.Day(e.Merchant, e.EffectiveAt),
			"paid_day": "", "returned_day": "", "bank_date": "", "deciding_rule": "",
		}
		if refused, ok := b.(domain.PayoutRefused); ok {
			s.days[no]["deciding_rule"] = string(s.policies.Rule(e.Merchant, &refused))
		}
	case domain.PayoutPaid:
		s.days[no]["paid_day"] = s.calendar.Day(e.Merchant, e.EffectiveAt)
	case domain.PayoutReturned:
		s.days[no]["returned_day"], s.days[no]["bank_date"] = s.calendar.Day(e.Merchant, e.EffectiveAt), b.BankDate
	case domain.PayoutVoided:
		if b.State != "" {
			s.days[no]["paid_day"], s.days[no]["returned_day"], s.days[no]["bank_date"] = "", "", ""
		}
	case domain.ReturnReversed:
		s.days[no]["returned_day"], s.days[no]["bank_date"] = "", ""
	case domain.WalletDebited:
		if no == "" {
			return
		}
	case domain.CommandRefused, domain.FileAttached, domain.ReceiptRequested, domain.ReceiptUnavailable:
		if known := s.events[no]; len(known) == 0 || known[0].Merchant != e.Merchant || e.Merchant == "" {
			return
		}
	}
	s.events[no] = append(s.events[no], e)
	if category, money := moneyMoved(e.Body); category != "" {
		s.booked[no] = append(s.booked[no], projections.Row{
			"position": int64(e.Position), "requested_position": int64(s.events[no][0].Position), "merchant": e.Merchant,
			"requested_day": s.days[no]["requested_day"], "day": s.calendar.Day(e.Merchant, e.EffectiveAt),
			"category": category, "currency": string(money.Currency), "amount": money.Minor,
		})
	}
}

// moneyMoved returns the category of the money that an event moved, or "". It checks domain.EffectOf,
// so it must not call that.
func moneyMoved(body domain.Event) (category string, money domain.Money) {
	switch b := body.(type) {
	case domain.PayoutPaid:
		return "paid", b.Money
	case domain.PayoutReturned:
		return "returned", b.Money
	case domain.ReturnReversed:
		return "returned", domain.Money{Minor: -b.Money.Minor, Currency: b.Money.Currency}
	case domain.DisputeResolved:
		if b.Recovered != nil {
			return "recovered", *b.Recovered
		}
	case domain.WalletDebited:
		return "recovered", domain.Money{Minor: -b.Money.Minor, Currency: b.Money.Currency}
	}
	return "", money
}

func (s *simple) Rows() map[string][]projections.Row {
	out := map[string][]projections.Row{}
	for _, row := range s.calendar.Rows() {
		out["records_merchants"] = append(out["records_merchants"], row)
	}
	for _, no := range s.order {
		row, steps := story(s.events[no])
		maps.Copy(row, s.days[no])
		out["records_payouts"] = append(out["records_payouts"], row)
		out["records_history"] = append(out["records_history"], steps...)
		var paidAs any = ""
		for _, step := range steps {
			id := step["rail_id"]
			if step["type"] == domain.TypeName(domain.PayoutPaid{}) {
				id, paidAs = paidAs, id
			}
			if id != "" {
				out["records_references"] = append(out["records_references"], projections.Row{"position": step["position"], "rail_id": id, "payout_no": no})
			}
		}
		for _, b := range s.booked[no] {
			if b["as_requested"] = int64(0); b["category"] == "paid" && b["amount"] == row["amount"] && b["currency"] == row["currency"] {
				b["as_requested"] = int64(1)
			}
			if b["as_requested"] == int64(0) || b["day"] != b["requested_day"] {
				out["records_bookings"] = append(out["records_bookings"], b)
			}
		}
		s.disputeRows(out, row, s.events[no])
	}
	s.policies.AddRows(out, policies)
	s.addUnpaid(out)
	return out
}

func story(events []projections.Event) (row projections.Row, steps []projections.Row) {
	first := events[0]
	var terms domain.PayoutTerms
	var labels domain.Labels
	named := ""
	switch b := first.Body.(type) {
	case domain.PayoutRequested:
		terms, labels = b.PayoutTerms, b.Labels
	case domain.PayoutRefused:
		terms, labels, named = b.PayoutTerms, b.Labels, b.Merchant
	}
	row = projections.Row{
		"requested_position": int64(first.Position), "payout_no": payoutOf(first.Body), "merchant": first.Merchant, "named_merchant": named,
		"label": labels.Label, "reason_label": labels.ReasonLabel,
		"failure_code": "", "failure_why": "", "failures": "", "held_back": "", "excess": "",
		"order_no": terms.OrderNo, "customer": "", "reason": terms.Reason, "currency": string(terms.Money.Currency),
		"amount": terms.Money.Minor, "order_total": nil, "order_refunded": nil,
		"requested_at": first.EffectiveAt.UnixNano(), "confirmed_at": nil, "submitted_at": nil, "paid_at": nil,
		"approved_at": nil, "returned_at": nil, "dispute": "", "recovered": int64(0),
		"requested_person": first.Person, "approved_by": "", "approved_person": "",
		"requested_by": first.Actor.String(), "entry": terms.Entry, "confirm_method": "",
		"rail": "", "rail_ref": "", "rail_id": "", "external": terms.External, "earlier": terms.Earlier,
		"buyer_note": terms.BuyerNote, "rail_note": terms.RailNote, "internal_note": terms.InternalNote, "article": int64(terms.Article), "irregular": int64(0), "voided": int64(0),
		"payee": "", "payee_origin": string(terms.PayeeOrigin()), "claim": claimsAtFirst[terms.Claim],
	}
	if terms.PayeeOrigin() != "" {
		row["payee"] = terms.PaidTo()
	}
	if o := terms.Order; o != nil {
		row["order_total"], row["order_refunded"] = o.Total.Minor, o.Refunded.Minor
		if terms.OrderNo == "" {
			row["order_no"] = o.ID
		}
	}
	if terms.Customer != nil {
		row["customer"] = terms.Customer.Pseudonym
	}
	recovered := int64(0)
	for _, e := range events {
		if b, ok := e.Body.(domain.DisputeResolved); ok && b.Recovered != nil {
			recovered += b.Recovered.Minor
		}
		if b, ok := e.Body.(domain.WalletDebited); ok {
			recovered -= b.Money.Minor
		}
		if set := effect(e); set != nil {
			for column, v := range set {
				row[column] = v
			}
			row["changed_at"], row["recorded_at"] = e.EffectiveAt.UnixNano(), e.RecordedAt.UnixNano()
			row["revision"], row["event_id"], row["position"] = e.Revision, e.ID.String(), int64(e.Position)
		}
		details, _ := json.Marshal(DetailsOf(e.Body))
		steps = append(steps, projections.Row{
			"requested_position": row["requested_position"], "position": int64(e.Position), "type": e.Type,
			"status": row["status"], "actor": e.Actor.String(), "effective_at": e.EffectiveAt.UnixNano(),
			"recorded_at": e.RecordedAt.UnixNano(), "revision": e.Revision, "details": string(details), "rail_id": DetailsOf(e.Body).RailID,
		})
	}
	if row["voided"] == int64(1) {
		recovered = 0
	}
	row["recovered"], row["provider_error"] = recovered, lastProviderError(events)
	return row, steps
}

// lastProviderError looks back for a provider's objection, as far as the payout has not moved on.
func lastProviderError(events []projections.Event) string {
	for _, e := range slices.Backward(events) {
		switch b := e.Body.(type) {
		case domain.TransferRefused, domain.TransferRejected, domain.PayoutFailed, domain.PayoutReturned:
			d := DetailsOf(b)
			text, _ := json.Marshal(ProviderError{d.Cause, d.Code, d.Why, d.ExpiresAt})
			return string(text)
		case domain.TransferRetried:
			if b.InDoubt {
				return ""
			}
		case domain.PayoutPaid, domain.PayoutOutcomeUnknown, domain.PayeeAsked, domain.PayoutClaimed, domain.PayoutCancelled, domain.PayoutExpired, domain.PayoutRejected:
			return ""
		}
	}
	return ""
}

// effect is what an event sets in the row; nil if it only is history.
func effect(e projections.Event) projections.Row {
	at := e.EffectiveAt.UnixNano()
	text := func(v any) string {
		b, _ := json.Marshal(v)
		return string(b)
	}
	switch b := e.Body.(type) {
	case domain.PayoutRequested:
		if b.Confirm == domain.ConfirmRecovered {
			return projections.Row{"status": "REQUESTED", "confirm_method": b.Confirm, "payee": "", "payee_origin": ""}
		}
		return projections.Row{"status": "REQUESTED", "confirm_method": b.Confirm}
	case domain.PayoutRefused:
		return projections.Row{"status": "REFUSED", "failures": text(b.Failures), "failure_code": string(b.Failures[0].Rule)}
	case domain.SMSChallengeIssued:
		return projections.Row{"status": "AWAITING_SMS"}
	case domain.PayoutAuthorized:
		return projections.Row{"status": "AUTHORIZED", "confirmed_at": at, "confirm_method": b.By}
	case domain.PayoutHeldBack:
		return projections.Row{"held_back": text(b.Failures)}
	case domain.PayoutSubmitted:
		return projections.Row{"status": "SUBMITTED", "submitted_at": at, "held_back": "", "rail": b.Rail, "rail_ref": b.Reference}
	case domain.PayoutOutcomeUnknown:
		return projections.Row{"status": "UNKNOWN"}
	case domain.PayeeAsked:
		if b.After != "" {
			return projections.Row{"status": "SUBMITTED"}
		}
		return projections.Row{}
	case domain.TransferRefused:
		return projections.Row{"status": "SUBMITTED"}
	case domain.ReturnAwaited, domain.ReturnNoted, domain.TransferRetried: // shown in the history
		return projections.Row{}
	case domain.PayoutPaid:
		row := projections.Row{"status": "PAID", "paid_at": at, "rail_id": b.RailID}
		if b.After != "" {
			maps.Copy(row, projections.Row{"failure_code": "", "failure_why": "", "held_back": "", "rail": b.Rail, "rail_ref": b.Payout})
		}
		if b.Reference != "" {
			row["rail"], row["rail_ref"] = b.Rail, b.Reference
		}
		if b.Payee != "" {
			row["payee"] = b.Payee
		}
		return row
	case domain.PayoutFailed:
		return projections.Row{"status": "FAILED", "failure_code": b.Code, "failure_why": b.Why, "held_back": ""}
	case domain.PayoutCancelled:
		return projections.Row{"status": "CANCELLED", "failure_why": b.Why, "held_back": ""}
	case domain.ApprovalRequested:
		return projections.Row{"status": "AWAITING_APPROVAL", "excess": text(b.Excess)}
	case domain.PayoutApproved:
		return projections.Row{"approved_at": at, "approved_by": e.Actor.String(), "approved_person": e.Person}
	case domain.PayoutRejected:
		return projections.Row{"status": "REJECTED", "failure_why": b.Why, "held_back": ""}
	case domain.PayoutExpired:
		return projections.Row{"status": "EXPIRED", "held_back": ""}
	case domain.PayoutReturned:
		return projections.Row{"status": "RETURNED", "returned_at": at, "failure_code": b.Code, "failure_why": b.Why, "held_back": ""}
	case domain.ReturnReversed:
		return projections.Row{"status": "PAID", "returned_at": nil, "failure_code": "", "failure_why": ""}
	case domain.PayoutVoided:
		row := projections.Row{}
		if b.State != "" {
			row["voided"], row["irregular"] = int64(1), int64(1)
		}
		if b.State == domain.Paid || b.State == domain.Returned {
			maps.Copy(row, projections.Row{"status": "CANCELLED", "paid_at": nil, "returned_at": nil, "failure_code": "", "failure_why": ""})
		}
		return row
	case domain.DisputeOpened:
		return projections.Row{"dispute": b.Dispute, "irregular": int64(1)}
	case domain.DisputeResolved:
		return projections.Row{"dispute": ""}
	case domain.UnpaidClosed, domain.DeliveryChanged:
		return projections.Row{"irregular": int64(1)}
	case domain.WalletDebited, domain.PayoutReplaced:
		return projections.Row{}
	}
	return effectOfClaim(e.Body)
}
