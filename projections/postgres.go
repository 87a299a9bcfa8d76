package projections

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgtype"

	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// copyRows is from how many new rows on COPY is used, which is faster per row
// and asks the server once more before.
const copyRows = 64

// postgresEngine writes many rows with each statement, because each is a round
// trip: a batch's rows go as arrays, one for each column.
type postgresEngine struct {
	conn      *pgx.Conn
	statement func(string) error
	opening   string // what a transaction begins with, BEGIN first
}

func (e *postgresEngine) begin(ctx context.Context) error { return e.plain(ctx, e.opening) }

// rollback waits for no server: the connection is given up if it does not answer.
func (e *postgresEngine) rollback(ctx context.Context) error {
	if e.conn.IsClosed() {
		return errors.New("the connection is closed")
	}
	return e.plain(ctx, "ROLLBACK")
}

func (e *postgresEngine) commit(ctx context.Context) error {
	if err := e.plain(ctx, "COMMIT"); err != nil {
		return err
	}
	return e.statement("COMMITTED")
}

func (e *postgresEngine) plain(ctx context.Context, sql string) error {
	_, err := e.run(ctx, sql, nil)
	return err
}

func (e *postgresEngine) run(ctx context.Context, sql string, args []any) (int64, error) {
	if err := e.statement(sql); err != nil {
		return 0, err
	}
	if strings.HasPrefix(sql, "CREATE INDEX") {
		ctx = pgsql.Scan(ctx)
	}
	tag, err := e.conn.Exec(ctx, sql, args...)
	return tag.RowsAffected(), err
}

func (e *postgresEngine) exec(ctx context.Context, sql string, args ...any) (int64, error) {
	values := make([]any, len(args))
	for i, a := range args {
		values[i] = value(a)
	}
	return e.run(ctx, postgresDialect.rewrite(sql), values)
}

func (e *postgresEngine) query(ctx context.Context, each func([]any) error, sql string, args ...any) error {
	values := make([]any, len(args))
	for i, a := range args {
		values[i] = value(a)
	}
	return e.rows(ctx, each, postgresDialect.rewrite(sql), values)
}

func (e *postgresEngine) rows(ctx context.Context, each func([]any) error, sql string, args []any) error {
	if err := e.statement(sql); err != nil {
		return err
	}
	rows, err := e.conn.Query(ctx, sql, args...)
	if err != nil {
		return err
	}
	defer rows.Close()
	for rows.Next() {
		values, err := rows.Values()
		if err != nil {
			return err
		}
		if err := each(values); err != nil {
			return err
		}
	}
	return rows.Err()
}

// arrays turns the columns at places of rows into one array each, and lists them
// as arguments: "$1::text[], $2::bigint[]".
func arrays(s *Schema, rows [][]any, places []int) (args []any, list string) {
	casts := make([]string, len(places))
	for i, p := range places {
		if s.Columns[p].Type == Text {
			column := make([]string, len(rows))
			for j, row := range rows {
				column[j], _ = value(row[p]).(string)
			}
			args, casts[i] = append(args, column), fmt.Sprintf("$%d::text[]", i+1)
			continue
		}
		column := make([]pgtype.Int8, len(rows))
		for j, row := range rows {
			column[j].Int64, column[j].Valid = value(row[p]).(int64)
		}
		args, casts[i] = append(args, column), fmt.Sprintf("$%d::bigint[]", i+1)
	}
	return args, strings.Join(casts, ", ")
}

func (e *postgresEngine) insert(ctx context.Context, table string, s *Schema, rows [][]any) error {
	if len(rows) >= copyRows {
		return e.copy(ctx, table, s, rows)
	}
	args, list := arrays(s, rows, s.places(s.names()))
	_, err := e.run(ctx, "INSERT INTO "+table+" ("+strings.Join(s.names(), ", ")+") SELECT * FROM unnest("+list+")", args)
	return err
}

func (e *postgresEngine) copy(ctx context.Context, table string, s *Schema, rows [][]any) error {
	if err := e.statement("COPY " + table); err != nil {
		return err
	}
	values := make([]any, len(s.Columns))
	_, err := e.conn.CopyFrom(ctx, pgx.Identifier{table}, s.names(), pgx.CopyFromSlice(len(rows), func(i int) ([]any, error) {
		for j, field := range rows[i] {
			values[j] = value(field)
		}
		return values, nil
	}))
	return err
}

// match is "t.a = v.a AND t.b = v.b".
func match(columns []string) string {
	terms := make([]string, len(columns))
	for i, c := range columns {
		terms[i] = "t." + c + " = v." + c
	}
	return strings.Join(terms, " AND ")
}

func (e *postgresEngine) update(ctx context.Context, table string, s *Schema, rows [][]any) error {
	changing := s.changing()
	columns := append(changing, s.Key...)
	args, list := arrays(s, rows, s.places(columns))
	sets := make([]string, len(changing))
	for i, c := range changing {
		sets[i] = c + " = v." + c
	}
	return e.exactly(ctx, len(rows), "UPDATE "+table+" AS t SET "+strings.Join(sets, ", ")+
		" FROM unnest("+list+") AS v("+strings.Join(columns, ", ")+") WHERE "+match(s.Key), args)
}

func (e *postgresEngine) remove(ctx context.Context, table string, s *Schema, rows [][]any) error {
	args, list := arrays(s, rows, s.places(s.Key))
	return e.exactly(ctx, len(rows), "DELETE FROM "+table+" AS t USING unnest("+list+") AS v("+strings.Join(s.Key, ", ")+") WHERE "+match(s.Key), args)
}

// exactly runs a statement that changes want rows. Another number means that
// somebody else wrote to the table.
func (e *postgresEngine) exactly(ctx context.Context, want int, sql string, args []any) error {
	n, err := e.run(ctx, sql, args)
	if err == nil && n != int64(want) {
		err = fmt.Errorf("%d rows where %d were expected", n, want)
	}
	return err
}

func (e *postgresEngine) lookup(ctx context.Context, table string, s *Schema, by []string, keys [][]any, dest func(int) []any) error {
	places := s.places(by)
	shaped := make([][]any, len(keys)) // keys as rows that have nothing else
	for i, key := range keys {
		shaped[i] = make([]any, len(s.Columns))
		for j, p := range places {
			shaped[i][p] = key[j]
		}
	}
	args, list := arrays(s, shaped, places)
	sql := "SELECT v.place, t." + strings.Join(s.names(), ", t.") + " FROM unnest(" + list + ") WITH ORDINALITY AS v(" +
		strings.Join(by, ", ") + ", place) JOIN " + table + " AS t ON " + match(by)
	return e.rows(ctx, func(row []any) error {
		place, ok := row[0].(int64)
		if !ok || place < 1 || place > int64(len(keys)) {
			return fmt.Errorf("the server returned an invalid row number %v", row[0])
		}
		for j, field := range dest(int(place) - 1) {
			if err := assign(field, row[j+1]); err != nil {
				return fmt.Errorf("%s: %w", s.Columns[j].Name, err)
			}
		}
		return nil
	}, sql, args)
}

// patience: to put other tables behind a name, PostgreSQL waits for everybody who
// reads it, and lets nobody else read meanwhile. A long export must not stop the
// rest, so the wait is short and is tried again.
func (e *postgresEngine) patience(ctx context.Context, limit time.Duration) error {
	return e.plain(ctx, fmt.Sprintf("SET LOCAL lock_timeout = '%dms'", limit.Milliseconds()))
}

func (e *postgresEngine) busy(err error) bool {
	var refused *pgconn.PgError
	return errors.As(err, &refused) && refused.Code == "55P03" // lock_not_available
}

func (e *postgresEngine) taken(err error) bool {
	var refused *pgconn.PgError
	return errors.As(err, &refused) && refused.Code == "23505" // unique_violation
}

// forget does nothing: no statement is prepared.
func (e *postgresEngine) forget() {}

func (e *postgresEngine) close() error {
	ctx, cancel := context.WithTimeout(context.Background(), rollbackTimeout)
	defer cancel()
	return e.conn.Close(ctx)
}
