package orders

import (
	"context"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// scheduleTable is for both engines. It is created by the first schedule, so that a ledger without
// scheduled imports keeps its tables.
const scheduleTable = `order_schedules (
	merchant    TEXT PRIMARY KEY, -- '' is anybody's
	imported_at BIGINT NOT NULL,  -- Unix seconds, as due_at
	due_at      BIGINT NOT NULL
)`

const (
	putSchedule = `order_schedules VALUES ($1, $2, $3)
		ON CONFLICT (merchant) DO UPDATE SET imported_at = excluded.imported_at, due_at = excluded.due_at`
	dropSchedule = `order_schedules WHERE merchant = $1`
	lateImports  = `order_schedules WHERE due_at < $1 ORDER BY merchant`
)

// LateImport is a merchant whose scheduled import has not run when it was due.
type LateImport struct {
	Merchant   string    // "" for orders that are available to all
	ImportedAt time.Time // of the last complete run
}

// ExpectImport notes that a merchant's orders were imported completely at a time, and will be again
// within a duration. Zero expects no further import. The note is outside the log, because it
// changes with every run and decides no payout.
func (f *File) ExpectImport(ctx context.Context, merchant string, at time.Time, within time.Duration) (err error) {
	verb, rest, args := "INSERT INTO ", putSchedule, []any{merchant, at.Unix(), at.Add(within).Unix()}
	if within == 0 {
		verb, rest, args = "DELETE FROM ", dropSchedule, args[:1]
	}
	switch t := f.kept.(type) {
	case *sqliteTable:
		err = t.changeSchedule(ctx, verb+rest, args)
	case *shared:
		err = t.changeSchedule(ctx, verb+"~"+rest, args)
	}
	if err != nil {
		return fmt.Errorf("store the schedule of order imports: %w", err)
	}
	return nil
}

func (f *sqliteTable) changeSchedule(ctx context.Context, statement string, args []any) error {
	// Waiting for the writer inside SQLite would hold the connection that payouts read from.
	select {
	case f.writer.turn <- struct{}{}:
		defer func() { <-f.writer.turn }()
	case <-ctx.Done():
		return ctx.Err()
	}
	if _, err := f.db.ExecContext(ctx, "CREATE TABLE IF NOT EXISTS "+scheduleTable); err != nil {
		return err
	}
	_, err := f.db.ExecContext(ctx, statement, args...)
	return err
}

func (s *shared) changeSchedule(ctx context.Context, statement string, args []any) error {
	if err := s.db.Make(ctx, "CREATE TABLE IF NOT EXISTS ~"+scheduleTable); err != nil {
		return err
	}
	return s.db.Repeat(ctx, func(ctx context.Context, l pgsql.Look) error {
		_, err := l.Exec(ctx, statement, args...)
		return err
	})
}

// LateImports lists the imports that were due before now, by merchant.
func (f *File) LateImports(ctx context.Context, now time.Time) (late []LateImport, err error) {
	switch t := f.kept.(type) {
	case *sqliteTable:
		late, err = t.lateImports(ctx, now)
	case *shared:
		late, err = t.lateImports(ctx, now)
	}
	if err != nil {
		return nil, fmt.Errorf("read the schedule of order imports: %w", err)
	}
	return late, nil
}

func (f *sqliteTable) lateImports(ctx context.Context, now time.Time) (late []LateImport, err error) {
	var there bool
	err = f.db.QueryRowContext(ctx, `SELECT count(*) FROM sqlite_schema WHERE name = 'order_schedules'`).Scan(&there)
	if err != nil || !there {
		return nil, err
	}
	rows, err := f.db.QueryContext(ctx, "SELECT merchant, imported_at FROM "+lateImports, now.Unix())
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	for rows.Next() {
		var merchant string
		var at int64
		if err := rows.Scan(&merchant, &at); err != nil {
			return nil, err
		}
		late = append(late, LateImport{merchant, time.Unix(at, 0).UTC()})
	}
	return late, rows.Err()
}

func (s *shared) lateImports(ctx context.Context, now time.Time) (late []LateImport, err error) {
	err = s.db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
		late = nil
		there, err := l.Has(ctx, "order_schedules")
		if err != nil || !there {
			return err
		}
		var merchant string
		var at int64
		return l.Each(ctx, []any{&merchant, &at}, func() error {
			late = append(late, LateImport{merchant, time.Unix(at, 0).UTC()})
			return nil
		}, "SELECT merchant, imported_at FROM ~"+lateImports, now.Unix())
	})
	return late, err
}
