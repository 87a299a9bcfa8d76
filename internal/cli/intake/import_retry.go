package intake

import (
	"context"
	"fmt"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/importer"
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
