package privacy

import (
	"cmp"
	"context"
	"log/slog"
	"sync"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/reconcile"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// Options are the parts of a Service.
type Options struct {
	workflow.Reader
	Ledger      *ledger.Ledger
	Vault       *vault.Vault
	Orders      *orders.File      // nil if they are not stored here
	Attachments *attachment.Store // optional
	Statements  reconcile.Originals
	// AccountKinds are those that the default rails pay. An embedding program's rail may have its own.
	AccountKinds []string
	// LastErasure stores the latest erasure outside the vault. Optional: erasures are repeated only
	// in recovery mode.
	LastErasure follow.Keeper
	// ErasureLock takes a lock that all processes with this vault respect. Optional: there is no other.
	ErasureLock func(context.Context) (release func(), err error)
	// DropExports deletes the stored exports that show accounts of the receipts' merchants.
	DropExports func(context.Context, []ledger.Receipt) error
	Clock       clock.Clock
	Log         *slog.Logger
}

// Service has the personal data of a ledger. Its methods may be called concurrently.
type Service struct {
	o                   Options
	unfinished          sync.RWMutex // each erasure holds a read lock from before its event until it is carried out
	erasing             sync.RWMutex
	statementsEncrypted bool // guarded by erasing
	causes              erasureCauses
}

// New returns a Service.
func New(o Options) *Service { return &Service{o: o} }

// HoldErasures keeps an erasure from overwriting a value that an order is being stored with, until
// release is called.
func (s *Service) HoldErasures() (release func()) {
	s.erasing.RLock()
	return s.erasing.RUnlock
}

// Caller is who makes a request. With the merchant "", the request is about all merchants.
type Caller struct {
	ledger.Request      // without a command
	Restricted     bool // the caller must learn nothing of other merchants
	EvenIfUnpaid   bool // an erasure may leave the customer unpaid
}

func (c Caller) request(merchant string, command domain.Command) ledger.Request {
	c.Merchant, c.Command, c.Key, c.BindKey = merchant, command, workflow.KeyOrNew(c.Key), true
	return c.Request
}

// Find summarizes what is stored about a person.
func (s *Service) Find(ctx context.Context, c Caller, q types.PersonQuery) (out types.Person, err error) {
	h, erased, err := s.lookUpPerson(ctx, c, q)
	if err != nil {
		return out, err
	}
	last, _ := h.lastActivity()
	if out.Found = len(h.pseudonyms) > 0; !last.IsZero() {
		out.LastActivity = new(last.UTC())
	}
	if erased != nil {
		out.ErasedAt = new(erased.At.UTC())
	}
	if out.PersonRecords, err = s.count(ctx, h); err == nil {
		out.Holds, err = s.erasureHolds(ctx, h)
	}
	return out, err
}

// Erase erases the person with an account. The receipt is that of the last merchant.
func (s *Service) Erase(ctx context.Context, c Caller, q types.PersonRequest) (out types.PersonRecords, last ledger.Receipt, err error) {
	h, erased, err := s.lookUpPerson(ctx, c, q.PersonQuery)
	if err != nil {
		return out, last, err
	}
	if len(h.pseudonyms) == 0 && erased != nil {
		h, err = s.erasedUnasked(ctx, c.Merchant, h, erased.Pseudonym)
	}
	if err != nil {
		return out, last, err
	}
	// The account stands for the pseudonyms, which a retry cannot look up any more.
	c.Said = new(string(h.kind) + ":" + q.Account)
	receipts, err := s.erase(ctx, c, domain.ErasePersonalData{Why: q.Why}, h)
	switch {
	case err != nil:
	case len(receipts) == 0 && erased != nil:
		err = &workflow.NotFound{Message: "the personal data under this account was erased"}
	case len(receipts) == 0:
		err = errNoPerson
	default:
		err = s.o.DropExports(ctx, receipts)
	}
	if err == nil {
		h, err = s.holdingsOf(ctx, erasedBy(receipts))
	}
	if err != nil {
		return out, last, err
	}
	out, err = s.count(ctx, h.at(c.Merchant))
	out.Pseudonyms = h.pseudonyms
	return out, receipts[len(receipts)-1], err
}

// ErasePseudonym erases the value behind a pseudonym at the caller's merchant.
func (s *Service) ErasePseudonym(ctx context.Context, c Caller, pseudonym, why string) (none ledger.Receipt, err error) {
	if err := workflow.View(ctx, s.o.Ledger, c.Merchant, func(*domain.Merchant) {}); err != nil {
		return none, err
	}
	h, err := s.holdingsOfPseudonym(ctx, c, pseudonym)
	if err != nil {
		return none, err
	}
	receipts, err := s.erase(ctx, c, domain.ErasePersonalData{Pseudonym: pseudonym, Why: why}, h)
	if err != nil {
		return none, err
	}
	if len(receipts) == 0 {
		_, _, err := s.Reveal(ctx, c, pseudonym) // for the cause
		return none, cmp.Or(err, pseudonymNotFound(pseudonym))
	}
	return receipts[0], s.o.DropExports(ctx, receipts)
}
