package sandbox

import (
	"context"
	"errors"

	"github.com/amends-ledger/amends/internal/storage/lite"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// takeBatch is how many entries one transaction moves, far within its time limit.
const takeBatch = 1_000

// take moves the book of a file. After an interruption it resumes behind the last batch.
func (s *Shared) take(ctx context.Context, from string) error {
	return s.db.Take(ctx, sharedPart, "file", func(ctx context.Context, l pgsql.Look, after int64) (int64, bool, error) {
		batch, err := readBatch(ctx, from, after)
		if err != nil || len(batch) == 0 {
			return after, true, err
		}
		return batch[len(batch)-1].no, false, putAll(ctx, l, batch)
	})
}

// readBatch reads the entries of a file that follow a number.
func readBatch(ctx context.Context, file string, after int64) (batch []Entry, err error) {
	db, err := lite.OpenDB(file, lite.ReadWrite)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	b := &Bank{read: db} // whose references nobody looks up any more
	for e, err := range b.entries(ctx, selectEntry+` WHERE no > ? ORDER BY no LIMIT ?`, after, takeBatch) {
		if err != nil {
			return nil, err
		}
		batch = append(batch, e)
	}
	return batch, nil
}

// putAll books entries in their order, with one round trip.
func putAll(ctx context.Context, l pgsql.Look, entries []Entry) error {
	var amounts []int64
	var texts [8][]string
	for _, e := range entries {
		amounts = append(amounts, e.Money.Minor)
		for i, text := range [...]string{e.Reference, e.Merchant, string(e.Money.Currency), e.Payee, e.Note, e.State, e.Code, e.Why} {
			texts[i] = append(texts[i], text)
		}
	}
	args := []any{amounts}
	for _, column := range texts {
		args = append(args, column)
	}
	_, err := l.Exec(ctx, `INSERT INTO ~demo_rail (amount, reference, merchant, currency, payee, note, state, code, why)
		SELECT * FROM unnest($1::bigint[], $2::text[], $3::text[], $4::text[], $5::text[], $6::text[], $7::text[], $8::text[], $9::text[])
		ON CONFLICT DO NOTHING`, args...)
	return err
}
