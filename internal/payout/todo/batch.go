package todo

import (
	"context"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/projections/records"
)

// eventsBeforeRequest is more than a command records before its request.
const eventsBeforeRequest = 16

// batchOf reads a payout's batch and row from its idempotency key, which is BATCH/ROW. It returns zero values
// for a single request, and for a row that brought its own key.
func (s *Lister) batchOf(ctx context.Context, r *records.Record) (batch string, row int, _ error) {
	if r.Entry != importer.BatchEntry {
		return "", 0, nil
	}
	key, err := s.keyOfRequest(ctx, r)
	slash := strings.LastIndexByte(key, '/')
	if row, _ = strconv.Atoi(key[slash+1:]); slash < 1 || row < 1 {
		return "", 0, err
	}
	return key[:slash], row, err
}

// keyOfRequest reads back to the command's first event, which alone has the key. A request may follow the
// adoption of a policy, for example.
func (s *Lister) keyOfRequest(ctx context.Context, r *records.Record) (string, error) {
	request, err := eventstore.EventAt(ctx, s.Store, eventstore.Position(r.RequestedPosition))
	if err != nil {
		return "", err
	}
	for e, err := range s.Store.ReadStream(ctx, request.Stream, request.Revision, eventstore.ReadOptions{Backwards: true, Limit: eventsBeforeRequest}) {
		if err != nil {
			return "", err
		}
		if meta, events, err := domain.DecodeMeta(e.Meta); err != nil || events > 0 {
			return meta.Key, err
		}
	}
	return "", nil
}
