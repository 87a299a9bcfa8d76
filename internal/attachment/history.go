package attachment

import (
	"context"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// MayRead reports whether an actor of the file's merchant may have its name and content. Receipts
// have the customer's name, and uploads may have anything. An agent does not see what others put
// into a dispute, which may be about that agent.
func MayRead(actor domain.Actor, e domain.FileAttached, attachedBy, requestedBy domain.Actor) bool {
	switch actor.Role {
	case domain.RoleOwner, domain.RolePlatform, domain.RoleAuditor:
		return true
	case domain.RoleFinance:
		return e.Kind == domain.AttachmentStatementLine
	case domain.RoleAgent:
		return actor == requestedBy && e.Kind == domain.AttachmentUpload && (e.Dispute == "" || actor == attachedBy)
	}
	return false
}

// Attached is a FileAttached with its actor and time.
type Attached struct {
	domain.FileAttached
	By domain.Actor
	At time.Time
}

// History is what the log says about the files of a payout or a refused request.
type History struct {
	Record     records.Record
	AsOf       eventstore.Position
	Files      []Attached // oldest first, without repetitions
	Disputes   []string   // all that were opened
	Paid       *domain.PayoutPaid
	Evidence   []string                             // of its outcomes, where the rail did not report them itself
	Requested  bool                                 // somebody asked for the receipt, other than by opening a dispute
	LastAsked  int64                                // the revision of the last request or opened dispute
	Unanswered map[string]bool                      // by kind: nothing was recorded since LastAsked
	Missing    map[string]domain.ReceiptUnavailable // by kind: the last one
}

// historyTypes are the events that ReadHistory decodes.
var historyTypes = []string{"FileAttached", "ReceiptRequested", "ReceiptUnavailable", "DisputeOpened", "PayoutPaid", "PayoutFailed", "PayoutReturned"}

// ReadHistory reads a payout's events, as far as the records view has them; or returns records.ErrNotFound.
func ReadHistory(ctx context.Context, views *projections.DB, store eventstore.Store, merchant, payout string) (*History, error) {
	story, err := records.Show(ctx, views, merchant, payout)
	if err != nil {
		return nil, err
	}
	h := &History{Record: story.Record, AsOf: story.AsOf, Unanswered: map[string]bool{}, Missing: map[string]domain.ReceiptUnavailable{}}
	for _, step := range story.Steps {
		if !slices.Contains(historyTypes, step.Type) {
			continue
		}
		for rec, err := range store.ReadStream(ctx, domain.MerchantStream(merchant), step.Revision, eventstore.ReadOptions{Limit: 1}) {
			if err != nil {
				return nil, err
			}
			e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
			if err != nil {
				return nil, err
			}
			h.add(e, &step)
		}
	}
	return h, nil
}

func (h *History) add(event domain.Event, step *records.Step) {
	ask := func() {
		h.LastAsked, h.Unanswered[domain.AttachmentReceipt], h.Unanswered[domain.AttachmentStatementLine] = step.Revision, true, true
	}
	switch e := event.(type) {
	case domain.FileAttached:
		by := domain.ParseActor(step.Actor)
		if !slices.ContainsFunc(h.Files, func(f Attached) bool { return f.FileAttached == e && f.By == by }) {
			h.Files = append(h.Files, Attached{e, by, step.EffectiveAt.Time()})
		}
	case domain.ReceiptRequested:
		h.Requested = true
		ask()
	case domain.DisputeOpened:
		h.Disputes = append(h.Disputes, e.Dispute)
		ask()
	case domain.ReceiptUnavailable:
		h.Missing[e.Kind], h.Unanswered[e.Kind] = e, false
	case domain.PayoutPaid:
		h.Paid, h.Evidence = &e, append(h.Evidence, e.Evidence)
	case domain.PayoutFailed:
		h.Evidence = append(h.Evidence, e.Evidence)
	case domain.PayoutReturned:
		h.Evidence = append(h.Evidence, e.Evidence)
	}
}

// Wanted reports whether the receipt and the statement line should be fetched.
func (h *History) Wanted() bool { return h.Requested || h.Record.Dispute != "" }

// Last returns the newest file of a kind, or nil.
func (h *History) Last(kind string) *Attached {
	for i, f := range slices.Backward(h.Files) {
		if f.Kind == kind {
			return &h.Files[i]
		}
	}
	return nil
}
