// Package receipts attaches the evidence that others hold of a payout: the provider's electronic
// receipt (电子回单) and the payout's line of an imported statement. Where there is none, it records why.
package receipts

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"log/slog"
	"strconv"
	"sync"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/storage/archive"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// Cursor is the name of the Fetcher's position in the log.
const Cursor = "receipts"

const (
	// workers is small: receipts are rare, and providers limit the rate of these calls.
	workers = 4
	// The pause between attempts grows with the wait, up to the interval that WeChat recommends.
	minPause, maxPause = 2 * time.Second, 10 * time.Minute
	// inFlightPause is how often a payout without an outcome is looked at, which asks no provider.
	inFlightPause = time.Minute
)

// Fetcher fetches receipts. All fields but Clock are required. Its methods may be called concurrently.
type Fetcher struct {
	Ledger *ledger.Ledger
	Store  eventstore.Store
	Views  *projections.DB
	Runner *projections.Runner
	Files  *attachment.Store
	Clock  clock.Clock // see follow.Options
	// Rail returns a rail by its name, or nil.
	Rail func(name string) rails.Rail
	// Payee returns the account that a record was paid to, and whether its person was erased.
	Payee func(ctx context.Context, r *records.Record) (account rails.Account, erased bool, err error)
	// Statements returns the original files of statements, with those of other nodes.
	Statements func(context.Context) (archive.Store, error)

	locks [16]sync.Mutex // by payout, so that a request and Run do not both apply

	mu           sync.Mutex
	applications map[string]application // by payout; after a restart, applying again does no harm
}

// Fetch makes one attempt for a payout whose receipt is wanted. A provider's failure is no error:
// the receipt stays pending.
func (f *Fetcher) Fetch(ctx context.Context, merchant, payout string) error {
	_, err := f.attempt(ctx, merchant, payout)
	return err
}

// Run fetches the receipts of open disputes and those that were requested, until ctx ends. One node
// at a time should run it.
func (f *Fetcher) Run(ctx context.Context, position follow.Keeper) error {
	types := eventtypes.Of(domain.DisputeOpened{}, domain.ReceiptRequested{}, domain.StatementImported{})
	filter := eventstore.Filter{StreamPrefix: domain.MerchantStream(""), Types: types}
	return follow.New(follow.Options{Name: Cursor, Store: f.Store, Filter: filter, Keeper: position, Workers: workers, Clock: f.Clock, Log: slog.Default()}, handler{f}).Run(ctx)
}

type handler struct{ *Fetcher }

// Read implements follow.Handler.
func (handler) Read(e *eventstore.Recorded) (follow.Change, error) {
	if e.Type == domain.TypeName(domain.StatementImported{}) {
		return follow.Change{Op: follow.Release}, nil
	}
	payout, err := domain.PayoutOf(e.Data)
	return follow.Change{Op: follow.Open, Key: payout}, err
}

// Handle implements follow.Handler.
func (h handler) Handle(ctx context.Context, w follow.Work) (follow.Answer, error) {
	merchant, _ := domain.MerchantOfStream(w.Event.Stream)
	return h.attempt(ctx, merchant, w.Key)
}

// attempt does what the payout's history still calls for, so it can be repeated at any time.
func (f *Fetcher) attempt(ctx context.Context, merchant, payout string) (follow.Answer, error) {
	lock := &f.locks[crc32.ChecksumIEEE([]byte(payout))%uint32(len(f.locks))]
	lock.Lock()
	defer lock.Unlock()
	tail, err := f.Store.Tail(ctx)
	if err == nil {
		err = f.Runner.WaitFor(ctx, tail, records.Name)
	}
	if err != nil {
		return follow.Answer{}, err
	}
	h, err := attachment.ReadHistory(ctx, f.Views, f.Store, merchant, payout)
	if errors.Is(err, records.ErrNotFound) || err == nil && !h.Wanted() {
		return follow.Answer{}, nil
	}
	if err != nil {
		return follow.Answer{}, err
	}
	j := &job{Fetcher: f, history: h}
	if j.account, j.erased, err = f.Payee(ctx, &h.Record); err != nil {
		return follow.Answer{}, err
	}
	if err := f.Ledger.ViewPayouts(ctx, merchant, []string{payout}, j.look); err != nil {
		return follow.Answer{}, err
	}
	hasLine, lineErr := j.attachStatementLines(ctx)
	pause, err := j.attachReceipt(ctx)
	switch err = errors.Join(lineErr, err); {
	case err != nil:
		return follow.Answer{}, fmt.Errorf("fetch the receipt of payout %s: %w", payout, err)
	case pause > 0:
		return follow.Answer{Outcome: follow.Again, After: pause}, nil
	case j.inFlight:
		return follow.Answer{Outcome: follow.Again, After: inFlightPause}, nil
	case !j.erased && (h.Record.Dispute != "" || h.Paid != nil && !hasLine): // the next statement may have the payment, or its return
		return follow.Answer{Outcome: follow.Aside}, nil
	}
	return follow.Answer{}, nil
}

// job is one attempt for one payout.
type job struct {
	*Fetcher
	history  *attachment.History
	account  rails.Account
	erased   bool
	inFlight bool
	currency domain.Currency
}

// attach stores a file and records it under an idempotency key, which makes it count once on all nodes.
func (j *job) attach(ctx context.Context, key, kind string, file attachment.File) error {
	r := &j.history.Record
	err := j.Files.Put(ctx, r.Merchant, r.Payout, domain.RoleProcessor, file)
	if errors.Is(err, attachment.ErrErased) {
		return j.unavailable(ctx, kind, rails.NoReceipt{Reason: domain.NoReceiptErased})
	}
	if err == nil {
		_, j.erased, err = j.Payee(ctx, r)
	}
	if err == nil && j.erased { // during the download, so the erasure may have missed this file
		_, err = j.Files.Erase(ctx, r.Merchant, r.Payout)
	}
	if err != nil {
		return err
	}
	return j.record(ctx, key, domain.AttachFile{RequestedBy: r.RequestedBy, FileAttached: domain.FileAttached{
		Payout: r.Payout, Kind: kind, SHA256: attachment.Hash(file.Content), Bytes: int64(len(file.Content)),
		MediaType: attachment.MediaTypeOf(file.Content), CustomerVisible: kind == domain.AttachmentReceipt,
		Masked: kind == domain.AttachmentStatementLine || r.Rail == sandbox.Name, // the sandbox's receipts name nobody
	}})
}

// unavailable records why there is no file, once for each request and reason.
func (j *job) unavailable(ctx context.Context, kind string, why rails.NoReceipt) error {
	h := j.history
	if h.Last(kind) != nil || !h.Pending(kind) && h.Missing[kind].Reason == why.Reason {
		return nil
	}
	key := "no-" + kind + ":" + h.Record.Payout + ":" + strconv.FormatInt(h.LastAsked, 10) + ":" + why.Reason
	return j.record(ctx, key, domain.RecordNoReceipt{
		RequestedBy: h.Record.RequestedBy, ReceiptUnavailable: domain.ReceiptUnavailable{Payout: h.Record.Payout, Kind: kind, Reason: why.Reason, Code: why.Code},
	})
}

func (j *job) record(ctx context.Context, key string, c domain.Command) error {
	receipt, err := j.Ledger.Do(ctx, ledger.Request{Merchant: j.history.Record.Merchant, Key: key, Actor: domain.Actor{Role: domain.RoleProcessor}, Command: c})
	if errors.Is(err, ledger.ErrKeyReused) { // another node was first
		return nil
	}
	if err == nil && receipt.Refusal() != nil {
		return fmt.Errorf("%s was refused: %s", domain.CommandName(c), receipt.Refusal().Outcome())
	}
	return err
}
