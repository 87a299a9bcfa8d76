// Package reconcile compares a merchant's books with the statements of its rails: it imports
// statements, stores their original files and closes days.
package reconcile

import (
	"cmp"
	"context"
	"errors"
	"strconv"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/statementparts"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// Books imports statements and closes days.
type Books struct {
	Ledger *ledger.Ledger
	Reader workflow.Reader
	Clock  clock.Clock
	Signer Signer // nil: closing a day hashes the whole log
	Bank   *BankCache
	Lock   func(ctx context.Context, name string) (release func(), err error) // that all nodes respect
	// Payees returns the accounts that a merchant's payouts went to, by number, without erased ones.
	Payees func(ctx context.Context, merchant string, payouts []string) (map[string]string, error)
}

// Import is a request to import a statement.
type Import struct {
	// Request has the merchant, the actor and the idempotency key.
	Request ledger.Request
	// Statement has all lines. Its currency and its expected payouts are filled in.
	Statement domain.ImportStatement
	// Expected is set by a caller that has split the statement itself.
	Expected *[]string
	DryRun   bool
}

// MaxKeyBytes leaves room in an idempotency key for the number of a part.
const MaxKeyBytes = ledger.MaxKeyBytes - 8

// Import splits a statement into parts that each fit a command, checks them all, and issues them in
// order. If that is interrupted, it returns the receipts so far; a retry with the same key resumes.
func (b Books) Import(ctx context.Context, in Import) (receipts []ledger.Receipt, err error) {
	whole := in.Statement
	var forecast statementparts.Forecast
	err = workflow.View(ctx, b.Ledger, in.Request.Merchant, func(m *domain.Merchant) {
		whole.Currency, forecast.OpenBreaks = m.Profile.Currency, len(m.Breaks)
	})
	if err != nil {
		return nil, err
	}
	if in.Request.Key, err = b.importKey(ctx, in.Request, whole.Statement); err != nil {
		return nil, err
	}
	parts, err := b.split(ctx, &in)
	if err != nil {
		return nil, err
	}
	requests := make([]ledger.Request, len(parts))
	for n, p := range parts {
		command, r := whole, in.Request
		command.Lines, command.Expected = make([]domain.StatementLine, len(p.Lines)), p.Expected
		for i, at := range p.Lines {
			command.Lines[i] = whole.Lines[at]
		}
		if n > 0 { // the first part keeps the names of a statement that has only one
			command.Statement += "/" + strconv.Itoa(n+1)
			r.Key += "/" + strconv.Itoa(n+1)
		}
		r.Command, r.BindKey = command, true
		requests[n] = r
	}
	if in.DryRun {
		return b.checkParts(ctx, requests, forecast)
	}
	if len(requests) > 1 {
		_, err = b.checkParts(ctx, requests, forecast)
	}
	if refused, ok := errors.AsType[*workflow.Refused](err); ok {
		_, recorded := workflow.Do(ctx, b.Ledger, refused.Request) // so that the log has the refusal
		err = cmp.Or(recorded, err)
	}
	if err != nil {
		return nil, err
	}
	for _, r := range requests {
		receipt, err := workflow.Do(ctx, b.Ledger, r)
		if err != nil {
			return receipts, err
		}
		receipts = append(receipts, receipt)
	}
	return receipts, nil
}

// checkParts is the dry run of all parts of a statement.
func (b Books) checkParts(ctx context.Context, requests []ledger.Request, forecast statementparts.Forecast) (receipts []ledger.Receipt, _ error) {
	for _, r := range requests {
		dry := r
		dry.BindKey = false
		receipt, err := workflow.DryRun(ctx, b.Ledger, dry)
		err = cmp.Or(workflow.Refusal(r, receipt), err) // also a recalled one, and with the part's own key
		if err != nil {
			return nil, err
		}
		fits := true
		if !receipt.Repeated {
			receipt.Events, fits = forecast.Add(receipt.Events)
		}
		if !fits {
			return nil, &domain.Invalid{Field: "lines", Why: "would bring the number of open breaks over the limit of " + strconv.Itoa(domain.MaxOpenBreaks)}
		}
		receipts = append(receipts, receipt)
	}
	return receipts, nil
}

// split expects the statement to list every payout that its rail paid in its period. For a key that
// was used, those are the payouts of that time, so that a retry is split into the same parts.
func (b Books) split(ctx context.Context, in *Import) ([]domain.StatementPart, error) {
	s, merchant := &in.Statement, in.Request.Merchant
	if in.Expected != nil {
		part := domain.StatementPart{Expected: *in.Expected}
		for i := range s.Lines {
			part.Lines = append(part.Lines, i)
		}
		return []domain.StatementPart{part}, nil
	}
	first, err := b.Ledger.Lookup(ctx, domain.MerchantStream(merchant), in.Request.Key)
	if err != nil {
		return nil, err
	}
	var expected []string
	err = workflow.EachEventBetween(ctx, b.Reader.Store, merchant, s.From, s.To, func(paid domain.PayoutPaid, revision int64, _ time.Time) {
		if later := first.Repeated && revision >= first.First; paid.Rail == s.Rail && !later {
			expected = append(expected, paid.Payout)
		}
	})
	return domain.StatementParts(s.Lines, expected), err
}
