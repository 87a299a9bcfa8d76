package intake

import (
	"context"
	"fmt"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// rowKeys returns the key of each row's latest request. With again, a row whose latest request was
// refused gets the next key, and so a new decision. A row that was accepted never does, unless that was
// a test.
func rowKeys(ctx context.Context, s *call.Session, key string, rows []importer.BatchRow, again bool) ([]string, error) {
	sent, err := keyUsed(ctx, s, key, rows, func(types.Payout) bool { return true })
	keys := make([]string, len(rows))
	for i := 0; err == nil && i < len(rows); i++ {
		keys[i] = rowKey(key, rows[i].Number)
		if sent {
			keys[i], err = latestKey(ctx, s, keys[i], again)
		}
	}
	return keys, err
}

// recall corrects the rows that were not sent, if an earlier import of the file has requested them: leaving a row out
// does not take its payout back.
func (b *batch) recall(ctx context.Context, results []rowResult) error {
	for i, r := range results {
		isLeftOut := r.Status == types.RowSkipped && r.Repeats == "" && r.Bounced == ""
		if !isLeftOut && !r.DryRun {
			continue
		}
		key, err := latestKey(ctx, b.Session, rowKey(b.key, r.Row), true) // of an accepted request, or unused
		if err != nil {
			return err
		}
		was, there, err := askedFor(ctx, b.Session, key)
		if err != nil {
			return err
		}
		if there {
			state := explain.Label(b.Call.Lang(), explain.State, was.Status)
			results[i] = rowResult{
				Row: r.Row, Line: r.Line, Payout: was.PayoutNo, Status: was.Status, Order: r.Order, Amount: was.Money.Amount, Currency: r.Currency,
				Words: b.Call.Words.Say("batch.requested", "state", state), Repeated: true, DryRun: r.DryRun,
			}
		}
	}
	return nil
}

func latestKey(ctx context.Context, s *call.Session, first string, again bool) (string, error) {
	refused, key := first, first
	for attempt := 2; ; attempt++ {
		was, there, err := askedFor(ctx, s, key)
		switch {
		case err != nil:
			return "", err
		case !there && !again:
			return refused, nil
		case !there:
			return key, nil
		case was.Status != string(domain.Refused) && !was.Voided:
			return key, nil
		}
		refused, key = key, fmt.Sprintf("%s:%d", first, attempt)
		if was.Voided {
			refused = key // nothing real was asked yet
		}
	}
}
