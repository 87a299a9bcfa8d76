package call

import (
	"context"
	"iter"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/statementfile"
)

// EventsOf reads events of an answer. One of a type that only a later release
// knows is left out: the rest of the answer counts all the same.
func EventsOf(all []types.Event) (events []domain.Event) {
	for _, e := range all {
		decoded, err := domain.Decode(e.Type, e.Version, e.Data)
		if err != nil {
			continue
		}
		events = append(events, decoded)
	}
	return events
}

// Feed are events of the merchant that is named, or of all for who may see them.
func (s *Session) Feed(ctx context.Context, f client.EventFilter) iter.Seq2[types.Event, error] {
	if s.Call.Merchant != "" {
		return s.Merchant(s.Call.Merchant).Events(ctx, f)
	}
	return s.Events(ctx, f)
}

// Importer is the session for imports and for lookups across merchants.
func (s *Session) Importer() *statementfile.Session {
	return &statementfile.Session{Client: s.Client, Only: s.Call.Merchant, Fresh: s.Fresh, Own: s.Own}
}
