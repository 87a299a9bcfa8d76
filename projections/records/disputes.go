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
	Name: "records_disputes",
	Columns: []projections.Column{
		{Name: "position", Type: projections.Integer},
		{Name: "dispute", Type: projections.Text, Fixed: true},
		{Name: "merchant", Type: projections.Text, Fixed: true},
		{Name: "payout_no", Type: projections.Text, Fixed: true},
		{Name: "order_no", Type: projections.Text, Fixed: true},
		{Name: "customer", Type: projections.Text, Fixed: true},
		{Name: "currency", Type: projections.Text, Fixed: true},
		{Name: "amount", Type: projections.Amount, Fixed: true},
		{Name: "state", Type: projections.Text},
		{Name: "kind", Type: projections.Text},
		{Name: "claimed", Type: projections.Amount, Nullable: true},
		{Name: "why", Type: projections.Text},
		{Name: "side", Type: projections.Text},
		{Name: "opened_by", Type: projections.Text, Fixed: true},
		{Name: "opened_at", Type: projections.Moment, Fixed: true},
		{Name: "answer_by", Type: projections.Moment},
		{Name: "reminded_at", Type: projections.Moment, Nullable: true},
		{Name: "customer_is_party", Type: projections.Integer},
		{Name: "outcome", Type: projections.Text},
		{Name: "reason", Type: projections.Text},
		{Name: "note", Type: projections.Text},
		{Name: "resolved_by", Type: projections.Text},
		{Name: "resolved_at", Type: projections.Moment, Nullable: true},
		{Name: "recovered", Type: projections.Amount, Nullable: true},
		{Name: "follow_up", Type: projections.Text},
		{Name: "follow_up_amount", Type: projections.Amount, Nullable: true},
		{Name: "rest_owed", Type: projections.Integer},
	},
	Key:    []string{"position"},
	Unique: [][]string{{"dispute"}},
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

func (d *Dispute) fields() []any {
	return []any{
		&d.Position, &d.ID, &d.Merchant, &d.Payout, &d.OrderNo, &d.Customer, &d.Currency, &d.Amount, &d.State,
		&d.Kind, &d.Claimed, &d.Why, &d.Side, &d.OpenedBy, &d.OpenedAt, &d.AnswerBy, &d.RemindedAt, &d.CustomerIsParty,
		&d.Outcome, &d.Reason, &d.Note, &d.ResolvedBy, &d.ResolvedAt, &d.Recovered, &d.FollowUp, &d.FollowUpAmount, &d.RestOwed,
	}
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
	Name: "records_dispute_entries",
	Columns: []projections.Column{
		{Name: "position", Type: projections.Integer},
		{Name: "dispute", Type: projections.Text},
		{Name: "type", Type: projections.Text},
		{Name: "effective_at", Type: projections.Moment},
		{Name: "actor", Type: projections.Text},
		{Name: "side", Type: projections.Text},
		{Name: "text", Type: projections.Text},
		{Name: "internal", Type: projections.Integer},
		{Name: "kind", Type: projections.Text},
		{Name: "currency", Type: projections.Text},
		{Name: "amount", Type: projections.Amount, Nullable: true},
	},
	Key:     []string{"position"},
	Indexes: [][]string{{"dispute", "position"}},
}

func (e *DisputeEntry) fields() []any {
	return []any{&e.Position, &e.Dispute, &e.Type, &e.At, &e.Actor, &e.Side, &e.Text, &e.Internal, &e.Kind, &e.Currency, &e.Amount}
}

// followUp links a payout to the case that it settled.
type followUp struct{ payout, dispute string }

var followUps = &projections.Schema{
	Name:    "records_follow_ups",
	Columns: []projections.Column{{Name: "payout_no", Type: projections.Text}, {Name: "dispute", Type: projections.Text}},
	Key:     []string{"payout_no"},
}

func (f *followUp) fields() []any { return []any{&f.payout, &f.dispute} }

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
