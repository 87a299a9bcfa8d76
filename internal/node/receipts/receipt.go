package receipts

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"maps"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
	"github.com/amends-ledger/amends/rails"
)

const (
	// providerTimeout leaves a request time to respond within its own limit.
	providerTimeout = 20 * time.Second
	// giveUpAfter is far beyond WeChat's usual hour, and within the two days of Alipay's application.
	giveUpAfter = 24 * time.Hour
)

// application is one that the provider has not answered yet.
type application struct {
	id    string
	since time.Time
}

// attachReceipt returns when to try again; 0 if the receipt is not pending any more.
func (j *job) attachReceipt(ctx context.Context) (pause time.Duration, err error) {
	const kind = domain.AttachmentReceipt
	h := j.history
	if !h.Pending(kind) {
		return 0, nil
	}
	rail, issues := rails.As[rails.Receipter](j.Rail(h.Record.Rail))
	// The sandbox's receipt would deny a payment that was really made.
	isImported := h.Record.Imported == 1
	switch {
	case j.erased:
		return 0, j.unavailable(ctx, kind, rails.NoReceipt{Reason: domain.NoReceiptErased})
	case h.Paid == nil:
		return 0, j.unavailable(ctx, kind, rails.NoReceipt{Reason: domain.NoReceiptNotPaid})
	case !issues, isImported:
		return 0, j.unavailable(ctx, kind, rails.NoReceipt{Reason: domain.NoReceiptRailHasNone})
	}
	pdf, waited, err := j.ask(ctx, rail)
	none, final := errors.AsType[*rails.NoReceipt](err)
	if final && none.Detail != "" {
		slog.Warn("receipts: the provider refused", "payout", h.Record.Payout, "rail", h.Record.Rail, "code", none.Code, "reason", none.Detail)
	}
	switch {
	case pdf != nil:
		return 0, j.attach(ctx, kind+":"+h.Record.Payout, kind, attachment.File{Name: "receipt-" + h.Record.Payout + ".pdf", Content: pdf})
	case final && none.Reason == domain.NoReceiptProviderFailed && h.PaidManually():
		return 0, j.unavailable(ctx, kind, rails.NoReceipt{Reason: domain.NoReceiptManualOutcome, Code: none.Code})
	case final:
		return 0, j.unavailable(ctx, kind, *none)
	case err != nil && ctx.Err() == nil:
		slog.Warn("receipts: cannot fetch a receipt; retrying", "payout", h.Record.Payout, "rail", h.Record.Rail, "error", err)
	}
	return min(max(waited, minPause), maxPause), nil
}

// ask continues the payout's application, and returns how old it is.
func (j *job) ask(ctx context.Context, rail rails.Receipter) (pdf []byte, waited time.Duration, err error) {
	r, paid := &j.history.Record, j.history.Paid
	a := j.takeApplication(r.Payout)
	ctx, cancel := context.WithTimeout(ctx, providerTimeout)
	defer cancel()
	receipt, err := rail.Receipt(ctx, rails.ReceiptRequest{
		Reference: cmp.Or(r.RailRef, r.Payout), FundID: paid.FundID, Money: paid.Money, Named: j.account.Name != "", PaidAt: r.PaidAt.Time(), Application: a.id,
	})
	if _, final := errors.AsType[*rails.NoReceipt](err); final || err == nil && receipt.PDF != nil {
		return receipt.PDF, 0, err
	}
	if waited = time.Since(a.since); waited > giveUpAfter {
		return nil, waited, &rails.NoReceipt{Reason: domain.NoReceiptProviderFailed, Code: "TIMEOUT"}
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	j.applications[r.Payout] = application{receipt.Application, a.since}
	return nil, waited, err
}

// takeApplication removes and returns a payout's application, or starts one.
func (f *Fetcher) takeApplication(payout string) application {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.applications == nil {
		f.applications = map[string]application{}
	}
	// Another node may have finished one that a request started here.
	maps.DeleteFunc(f.applications, func(_ string, a application) bool { return time.Since(a.since) > giveUpAfter+2*maxPause })
	a, known := f.applications[payout]
	if delete(f.applications, payout); !known {
		a.since = time.Now()
	}
	return a
}
