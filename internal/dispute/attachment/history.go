package attachment

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// Reader is somebody who asks for a file of a merchant.
type Reader struct {
	domain.Actor
	AllMerchants bool // the credential is not bound to that merchant
	Supervisor   bool // an agent who approves the payouts of the requester
}

// ShowsPayee reports whether a file from a provider may have the payee's account or name in full: a
// real receipt, or a statement line that an earlier release stored. A masked copy would not match its hash.
func ShowsPayee(e domain.FileAttached) bool { return e.Kind != domain.AttachmentUpload && !e.Masked }

// MayRead reports whether a reader may have a file's name and content. One that shows the payee is
// for those who can reveal accounts or download original statements. Uploads may have anything: an
// agent does not see what others put into a dispute, which may be about that agent.
func MayRead(r Reader, e domain.FileAttached, attachedBy, requestedBy domain.Actor) bool {
	switch r.Role {
	case domain.RoleAuditor:
		return true
	case domain.RoleOwner, domain.RoleViewer:
		return !ShowsPayee(e)
	case domain.RolePlatform:
		return !ShowsPayee(e) || r.AllMerchants
	case domain.RoleFinance:
		return e.Kind == domain.AttachmentStatementLine && (!ShowsPayee(e) || r.AllMerchants)
	case domain.RoleAgent:
		involved := r.Actor == requestedBy || r.Supervisor
		return involved && e.Kind == domain.AttachmentUpload && (e.Dispute == "" || r.Actor == attachedBy)
	}
	return false
}

// Attached is a FileAttached with its actor, time and position.
type Attached struct {
	domain.FileAttached
	By       domain.Actor
	At       time.Time
	Position int64
}

// History is what the log says about the files of a payout or a refused request.
type History struct {
	Record     records.Record
	AsOf       eventstore.Position
	Files      []Attached // oldest first, once per actor and dispute; the latest upload sets CustomerVisible
	Disputes   []string   // all that were opened
	Paid       *domain.PayoutPaid
	Statements map[string]string // that reported an outcome first, with that outcome
	Requested  bool              // somebody asked for the receipt, other than by opening a dispute
	LastAsked  int64             // the revision of the last request or opened dispute

	Missing    map[string]domain.ReceiptUnavailable // the last one of each kind
	unanswered map[string]bool                      // by kind: no reason was recorded since LastAsked
}

// historyTypes are the events that ReadHistory decodes.
var historyTypes = eventtypes.Of(
	domain.FileAttached{}, domain.ReceiptRequested{}, domain.ReceiptUnavailable{}, domain.DisputeOpened{},
	domain.PayoutPaid{}, domain.PayoutFailed{}, domain.PayoutReturned{}, domain.ReturnReversed{},
)

// ReadHistory reads a payout's events, as far as the records view has them; or returns records.ErrNotFound.
func ReadHistory(ctx context.Context, views *projections.DB, store eventstore.Store, merchant, payout string) (*History, error) {
	story, err := records.Show(ctx, views, merchant, payout)
	if err != nil {
		return nil, err
	}
	h := &History{
		Record: story.Record, AsOf: story.AsOf,
		Statements: map[string]string{}, Missing: map[string]domain.ReceiptUnavailable{}, unanswered: map[string]bool{},
	}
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
		h.LastAsked, h.unanswered[domain.AttachmentReceipt], h.unanswered[domain.AttachmentStatementLine] = step.Revision, true, true
	}
	switch e := event.(type) {
	case domain.FileAttached:
		by := domain.ParseActor(step.Actor)
		for i := range h.Files {
			if f := &h.Files[i]; f.SHA256 == e.SHA256 && f.Kind == e.Kind && f.By.Role != domain.RoleCustomer {
				f.CustomerVisible = e.CustomerVisible
			}
		}
		if !slices.ContainsFunc(h.Files, func(f Attached) bool { return f.FileAttached == e && f.By == by }) {
			h.Files = append(h.Files, Attached{e, by, step.EffectiveAt.Time(), step.Position})
		}
	case domain.ReceiptRequested:
		h.Requested = true
		ask()
	case domain.DisputeOpened:
		h.Disputes = append(h.Disputes, e.Dispute)
		ask()
	case domain.ReceiptUnavailable:
		h.Missing[e.Kind], h.unanswered[e.Kind] = e, false
	case domain.PayoutPaid:
		h.Paid = &e
		h.addStatement(e.Evidence, domain.LinePaid)
	case domain.PayoutFailed:
		h.addStatement(e.Evidence, domain.LineFailed)
	case domain.PayoutReturned:
		h.addStatement(e.Evidence, domain.LineReturned)
	case domain.ReturnReversed:
		maps.DeleteFunc(h.Statements, func(_, outcome string) bool { return outcome == domain.LineReturned })
	}
}

// statementEvidence starts the evidence of an outcome that a statement reported.
const statementEvidence = "statement "

func (h *History) addStatement(evidence, outcome string) {
	if id, ok := strings.CutPrefix(evidence, statementEvidence); ok {
		h.Statements[id] = outcome
	}
}

// PaidManually reports whether a person recorded the payment.
func (h *History) PaidManually() bool {
	return h.Paid != nil && h.Paid.Evidence != "" && !strings.HasPrefix(h.Paid.Evidence, statementEvidence)
}

// MayRead reports whether any attachment of the file with this hash lets r read it.
func (h *History) MayRead(r Reader, sha256 string) bool {
	return slices.ContainsFunc(h.Files, func(f Attached) bool {
		return f.SHA256 == sha256 && MayRead(r, f.FileAttached, f.By, domain.ParseActor(h.Record.RequestedBy))
	})
}

// Listed has each file once, with whoever attached it first. A file of the payout is shown in all
// of its cases; only one that belongs to several cases is listed for each. An upload never hides
// the provider's file or the customer's.
func (h *History) Listed() (all []Attached) {
	for _, f := range h.Files {
		covers := func(a, b Attached) bool {
			return a.SHA256 == b.SHA256 && (a.Dispute == "" || a.Dispute == b.Dispute)
		}
		hides := func(listed Attached) bool {
			return covers(listed, f) || listed.SHA256 == f.SHA256 && listed.By.Role == domain.RoleCustomer
		}
		if f.Kind == domain.AttachmentUpload && f.By.Role != domain.RoleCustomer && slices.ContainsFunc(all, hides) {
			continue
		}
		all = append(slices.DeleteFunc(all, func(listed Attached) bool {
			return covers(f, listed)
		}), f)
	}
	return all
}

// Distinct is Listed with one entry for a file of several cases.
func (h *History) Distinct() []Attached {
	seen := map[string]bool{}
	return slices.DeleteFunc(h.Listed(), func(f Attached) bool {
		repeated := seen[f.SHA256]
		seen[f.SHA256] = true
		return repeated
	})
}

// Pending reports whether a receipt or a statement line is wanted, and has neither a file nor a
// reason that still applies.
func (h *History) Pending(kind string) bool {
	paidSince := h.Missing[kind].Reason == domain.NoReceiptNotPaid && h.Paid != nil
	return h.Wanted() && h.Last(kind) == nil && (h.unanswered[kind] || paidSince)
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
