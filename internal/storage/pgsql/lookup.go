package pgsql

import "context"

// Lookup finds rows by a merchant and a key. Concurrent callers share a statement.
type Lookup[R any] struct{ gatherer *Gatherer[keysOf, []R] }

type keysOf struct {
	merchant string
	keys     []string
}

// NewLookup returns the Lookup of a query for one key, which names it asked.key and its merchant
// asked.merchant. fields has a row's field for each of the query's columns.
func NewLookup[R any](s *Shared, query string, fields func(*R) []any) Lookup[R] {
	// OFFSET keeps the planner from joining with the whole table, as it would by outdated statistics.
	statement := `SELECT asked.caller, found.* FROM unnest($1::integer[], $2::text[], $3::text[]) AS asked (caller, merchant, key),
		LATERAL (SELECT * FROM (` + query + `) AS one OFFSET 0) AS found`
	return Lookup[R]{Gather(func(ctx context.Context, questions []keysOf) (found [][]R, err error) {
		var callers []int32
		var merchants, keys []string
		for i, q := range questions {
			for _, key := range q.keys {
				callers, merchants, keys = append(callers, int32(i)), append(merchants, q.merchant), append(keys, key)
			}
		}
		var caller int
		var row R
		err = s.Read(ctx, func(ctx context.Context, l Look) error {
			found = make([][]R, len(questions))
			return l.Each(ctx, append([]any{&caller}, fields(&row)...), func() error {
				found[caller] = append(found[caller], row)
				return nil
			}, statement, callers, merchants, keys)
		})
		return found, err
	})}
}

// Rows returns the rows of all keys, in no particular order.
func (l Lookup[R]) Rows(ctx context.Context, merchant string, keys ...string) ([]R, error) {
	if len(keys) > MaxShared {
		return l.gatherer.AskAlone(ctx, keysOf{merchant, keys})
	}
	return l.gatherer.Ask(ctx, keysOf{merchant, keys})
}
