package records

import (
	"cmp"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
)

// States of a Dispute.
const (
	DisputeOpen     = "open"
	DisputeResolved = "resolved"
	// DisputeUnsettled is a resolved case whose follow-up payout came back, until that is replaced or closed or the next case
	// about its payout is opened, or an underpaid case whose rest is still owed.
	DisputeUnsettled = "unsettled"
)

// Dispute is a case about a payout or a refused request. Amounts are minor units of Currency.
type Dispute struct {
	Position int64 // of the event that opened it
	ID       string
	Merchant string
	Payout   string
	OrderNo  string
	Customer string // pseudonym
	Currency string
	Amount   int64 // of the payout
	State    string

	// The complaint is the first one from outside the merchant, or else the merchant's own.
	Kind    string
	Claimed projections.Null
	Why     string
	Side    string

	OpenedBy        string // "role/account"
	OpenedAt        projections.Instant
	AnswerBy        projections.Instant
	RemindedAt      projections.Instant
	CustomerIsParty int64 // 1 if the customer has complained

	Outcome        string
	Reason         string // for the customer
	Note           string // internal
	ResolvedBy     string
	ResolvedAt     projections.Instant
	Recovered      projections.Null // less corrections
	FollowUp       string
	FollowUpAmount projections.Null
	RestOwed       int64 // 1 until the rest of an upheld underpaid case is paid or closed
}

const isOpenDispute = "state = 'open'"

var disputes = &projections.Schema{
	Name:    "records_disputes",
	Columns: disputeColumns.schema(),
	Key:     []string{"position"},
	Unique:  [][]string{{"dispute"}},
	// Cases are written rarely, so every filter can have its index.
	Indexes: [][]string{
		{"payout_no", "position"},
		{"merchant", "position"},
		{"kind", "position"},
		{"merchant", "kind", "position"},
		{"state", "answer_by", "position"},
		{"state", "kind", "answer_by", "position"},
		{"state", "merchant", "answer_by", "position"},
		{"state", "merchant", "kind", "answer_by", "position"},
	},
	Partial: []projections.PartialIndex{{Columns: []string{"customer", "merchant"}, Where: isOpenDispute}},
}

var disputeColumns = columns[Dispute]{
	{"position", projections.Integer, plain, func(d *Dispute) any { return &d.Position }},
	{"dispute", projections.Text, fixed, func(d *Dispute) any { return &d.ID }},
	{"merchant", projections.Text, fixed, func(d *Dispute) any { return &d.Merchant }},
	{"payout_no", projections.Text, fixed, func(d *Dispute) any { return &d.Payout }},
	{"order_no", projections.Text, fixed, func(d *Dispute) any { return &d.OrderNo }},
	{"customer", projections.Text, fixed, func(d *Dispute) any { return &d.Customer }},
	{"currency", projections.Text, fixed, func(d *Dispute) any { return &d.Currency }},
	{"amount", projections.Amount, fixed, func(d *Dispute) any { return &d.Amount }},
	{"state", projections.Text, plain, func(d *Dispute) any { return &d.State }},
	{"kind", projections.Text, plain, func(d *Dispute) any { return &d.Kind }},
	{"claimed", projections.Amount, optional, func(d *Dispute) any { return &d.Claimed }},
	{"why", projections.Text, plain, func(d *Dispute) any { return &d.Why }},
	{"side", projections.Text, plain, func(d *Dispute) any { return &d.Side }},
	{"opened_by", projections.Text, fixed, func(d *Dispute) any { return &d.OpenedBy }},
	{"opened_at", projections.Moment, fixed, func(d *Dispute) any { return &d.OpenedAt }},
	{"answer_by", projections.Moment, plain, func(d *Dispute) any { return &d.AnswerBy }},
	{"reminded_at", projections.Moment, optional, func(d *Dispute) any { return &d.RemindedAt }},
	{"customer_is_party", projections.Integer, plain, func(d *Dispute) any { return &d.CustomerIsParty }},
	{"outcome", projections.Text, plain, func(d *Dispute) any { return &d.Outcome }},
	{"reason", projections.Text, plain, func(d *Dispute) any { return &d.Reason }},
	{"note", projections.Text, plain, func(d *Dispute) any { return &d.Note }},
	{"resolved_by", projections.Text, plain, func(d *Dispute) any { return &d.ResolvedBy }},
	{"resolved_at", projections.Moment, optional, func(d *Dispute) any { return &d.ResolvedAt }},
	{"recovered", projections.Amount, optional, func(d *Dispute) any { return &d.Recovered }},
	{"follow_up", projections.Text, plain, func(d *Dispute) any { return &d.FollowUp }},
	{"follow_up_amount", projections.Amount, optional, func(d *Dispute) any { return &d.FollowUpAmount }},
	{"rest_owed", projections.Integer, plain, func(d *Dispute) any { return &d.RestOwed }},
}

// DisputeEntry is one event in the history of a case.
type DisputeEntry struct {
	Position int64
	Dispute  string
	Type     string // opened, joined, replied, reminded, resolved, settled, recovery_corrected, follow_up_returned or follow_up_paid
	At       projections.Instant
	Actor    string
	Side     string
	Text     string
	Internal int64 // 1 if the customer must not see it
	Kind     string
	Currency string
	Amount   projections.Null // claimed, taken off the recovery, or returned
}

var disputeEntries = &projections.Schema{
	Name:    "records_dispute_entries",
	Columns: entryColumns.schema(),
	Key:     []string{"position"},
	Indexes: [][]string{{"dispute", "position"}},
}

var entryColumns = columns[DisputeEntry]{
	{"position", projections.Integer, plain, func(e *DisputeEntry) any { return &e.Position }},
	{"dispute", projections.Text, plain, func(e *DisputeEntry) any { return &e.Dispute }},
	{"type", projections.Text, plain, func(e *DisputeEntry) any { return &e.Type }},
	{"effective_at", projections.Moment, plain, func(e *DisputeEntry) any { return &e.At }},
	{"actor", projections.Text, plain, func(e *DisputeEntry) any { return &e.Actor }},
	{"side", projections.Text, plain, func(e *DisputeEntry) any { return &e.Side }},
	{"text", projections.Text, plain, func(e *DisputeEntry) any { return &e.Text }},
	{"internal", projections.Integer, plain, func(e *DisputeEntry) any { return &e.Internal }},
	{"kind", projections.Text, plain, func(e *DisputeEntry) any { return &e.Kind }},
	{"currency", projections.Text, plain, func(e *DisputeEntry) any { return &e.Currency }},
	{"amount", projections.Amount, optional, func(e *DisputeEntry) any { return &e.Amount }},
}

// followUp links a payout to the case that it settled.
type followUp struct{ payout, dispute string }

var followUps = &projections.Schema{
	Name:    "records_follow_ups",
	Columns: followUpColumns.schema(),
	Key:     []string{"payout_no"},
}

var followUpColumns = columns[followUp]{
	{"payout_no", projections.Text, plain, func(f *followUp) any { return &f.payout }},
	{"dispute", projections.Text, plain, func(f *followUp) any { return &f.dispute }},
}

// disputeEntry is the history entry of an event of a case. Its Dispute is empty for other events,
// and for a return or its reversal, which do not name the case.
func disputeEntry(e *projections.Event) (entry DisputeEntry) {
	var amount *domain.Money
	public := false
	switch b := e.Body.(type) {
	case domain.DisputeOpened:
		entry = DisputeEntry{Dispute: b.Dispute, Type: "opened", Side: cmp.Or(b.Side, domain.SideOf(e.Actor)), Text: b.Why, Kind: cmp.Or(b.Kind, domain.DisputeOther)}
		amount, public = b.Claimed, entry.Side == domain.SideCustomer
	case domain.DisputeJoined:
		entry = DisputeEntry{Dispute: b.Dispute, Type: "joined", Side: b.Side, Text: b.Why, Kind: b.Kind}
		amount, public = b.Claimed, b.Side == domain.SideCustomer
	case domain.DisputeReplied:
		entry, public = DisputeEntry{Dispute: b.Dispute, Type: "replied", Side: b.Side, Text: b.Text}, !b.Internal
	case domain.DisputeReminded:
		entry = DisputeEntry{Dispute: b.Dispute, Type: "reminded"}
	case domain.DisputeResolved:
		entry, public = DisputeEntry{Dispute: b.Dispute, Type: "resolved", Side: domain.SideOf(e.Actor), Text: b.Reason}, true
	case domain.DisputeSettled:
		entry, amount = DisputeEntry{Dispute: b.Dispute, Type: "settled", Text: b.Why}, b.RestPaid
	case domain.WalletDebited:
		entry, amount = DisputeEntry{Dispute: b.Reference, Type: "recovery_corrected"}, &b.Money
	case domain.PayoutReturned:
		entry, amount, public = DisputeEntry{Type: "follow_up_returned"}, &b.Money, true
	case domain.ReturnReversed:
		entry, amount, public = DisputeEntry{Type: "follow_up_paid"}, &b.Money, true
	}
	entry.Position, entry.At, entry.Actor = int64(e.Position), projections.InstantOf(e.EffectiveAt), e.Actor.String()
	if !public {
		entry.Internal = 1
	}
	if amount != nil {
		entry.Currency, entry.Amount = string(amount.Currency), projections.Null{V: amount.Minor, Valid: true}
	}
	return entry
}

// deadlineOf caps a deadline, because an Instant ends in the year 2262.
func deadlineOf(answerBy, at time.Time) projections.Instant {
	deadline := domain.DisputeDeadline(answerBy, at)
	if last := time.Date(2262, 1, 1, 0, 0, 0, 0, time.UTC); deadline.After(last) {
		deadline = last
	}
	return projections.InstantOf(deadline)
}

// maxEarlierCases limits how many of a payout's earlier cases a new one takes over from, so that
// the work per event is bounded.
const maxEarlierCases = 20

// earlierCases are the IDs of the latest cases before id about the same payout.
func earlierCases(id, payout string) (ids []string) {
	var n int
	_, _ = fmt.Sscanf(id[min(len(payout), len(id)):], "-D%d", &n) // any other ID has no earlier cases
	for i := max(1, n-maxEarlierCases); i < n; i++ {
		ids = append(ids, domain.DisputeID(payout, i))
	}
	return ids
}
