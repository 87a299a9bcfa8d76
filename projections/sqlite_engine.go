package projections

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/storage/lite"
)

// sqliteEngine writes a row with each statement. (Statements with many rows are no
// faster here: SQLite keeps a journal of each so that it can undo the half of it.)
// Contexts are left out everywhere: a statement takes microseconds, a batch
// milliseconds.
type sqliteEngine struct {
	conn      *lite.Conn
	prepared  map[string]*lite.Stmt
	args      []any
	row       []any
	words     entries // of the rows that the transaction has added
	statement func(string) error
	yielded   time.Time
	// While readers wait for the commits, the writer keeps its processor and checkpoints in the background.
	awaited     bool
	checkpoints checkpointer
}

func openSQLiteEngine(uri, sorts string, o Options) (*sqliteEngine, error) {
	conn, err := connect(uri, settingsOf(sqliteWriterCache, sorts, sqliteSettings...))
	if err != nil {
		return nil, err
	}
	e := &sqliteEngine{conn: conn, prepared: map[string]*lite.Stmt{}, statement: o.Statement, checkpoints: checkpointer{uri: uri}}
	if e.statement == nil {
		e.statement = func(string) error { return nil }
	}
	return e, nil
}

func (e *sqliteEngine) begin(context.Context) error {
	e.words.clear()
	e.conn.Settle()
	return e.plain("BEGIN IMMEDIATE")
}

func (e *sqliteEngine) rollback(context.Context) error { return e.plain("ROLLBACK") }

func (e *sqliteEngine) commit(ctx context.Context) error {
	for _, one := range e.words.sorted() {
		if _, err := e.exec(ctx, addWords, one.key, string(one.words)); err != nil {
			return err
		}
	}
	if err := e.plain("COMMIT"); err != nil {
		return err
	}
	if e.awaited {
		e.checkpoints.start()
	}
	return e.statement("COMMITTED")
}

// plain runs a statement without arguments.
func (e *sqliteEngine) plain(sql string) error {
	_, err := e.exec(context.Background(), sql)
	return err
}

func (e *sqliteEngine) prepare(sql string) (*lite.Stmt, error) {
	if s := e.prepared[sql]; s != nil {
		return s, nil
	}
	s, err := e.conn.Prepare(sql)
	if err != nil {
		return nil, err
	}
	e.prepared[sql] = s
	return s, nil
}

// bind makes arguments of fields and plain values.
func (e *sqliteEngine) bind(fields []any) []any {
	e.args = e.args[:0]
	for _, f := range fields {
		e.args = append(e.args, argument(f))
	}
	return e.args
}

func (e *sqliteEngine) exec(_ context.Context, sql string, args ...any) (int64, error) {
	if err := e.statement(sql); err != nil {
		return 0, err
	}
	s, err := e.prepare(sql)
	if err != nil {
		return 0, err
	}
	return s.Exec(e.bind(args)...)
}

func (e *sqliteEngine) query(_ context.Context, each func([]any) error, sql string, args ...any) error {
	if err := e.statement(sql); err != nil {
		return err
	}
	s, err := e.prepare(sql)
	if err != nil {
		return err
	}
	defer s.Reset()
	if err := s.Bind(e.bind(args)...); err != nil {
		return err
	}
	e.row = append(e.row[:0], make([]any, s.Columns())...)
	for {
		if more, err := s.Next(); err != nil || !more {
			return err
		}
		for i := range e.row {
			if err := column(s, i, &e.row[i]); err != nil {
				return err
			}
		}
		if err := each(e.row); err != nil {
			return err
		}
	}
}

// together is how many rows a statement inserts where there are as many: it opens each
// index once for all of them.
const together = 16

// insert needs no journal of a statement that fails halfway (FAIL): the whole batch is taken
// back then.
func (e *sqliteEngine) insert(_ context.Context, table string, s *Schema, rows [][]any) error {
	e.words.add(s, rows, false)
	pack := s.packer()
	into := "INSERT OR FAIL INTO " + table + " (" + strings.Join(s.names(), ", ") + ") VALUES "
	row := "(?" + strings.Repeat(", ?", len(s.Columns)-1) + ")"
	if len(rows) >= together {
		sql := into + row + strings.Repeat(", "+row, together-1)
		stmt, err := e.prepare(sql)
		if err != nil {
			return err
		}
		e.settle(len(rows))
		for len(rows) >= together {
			if err := e.statement(sql); err != nil {
				return err
			}
			e.args = e.args[:0]
			for _, r := range rows[:together] {
				e.args = pack(e.args, r)
			}
			switch n, err := stmt.Exec(e.args...); {
			case err != nil:
				return err
			case n != together:
				return fmt.Errorf("%d rows where %d were expected", n, together)
			}
			rows = rows[together:]
			e.yield()
		}
	}
	return e.each(into+row, pack, rows, nil)
}

// settle renews the connection's reserves of memory, if so many rows repay the system calls.
func (e *sqliteEngine) settle(rows int) {
	if rows >= 128 {
		e.conn.Settle()
	}
}

// yieldEvery is how long the writer keeps a processor from payout requests. It is a time, not a
// number of rows: a busy service returns the processor only after many requests, and a commit
// updates five rows for each merchant.
const yieldEvery = time.Millisecond

func (e *sqliteEngine) yield() {
	if !e.awaited && time.Since(e.yielded) >= yieldEvery {
		runtime.Gosched()
		e.yielded = time.Now()
	}
}

func (e *sqliteEngine) update(_ context.Context, table string, s *Schema, rows [][]any) error {
	e.words.add(s, rows, true)
	changing := s.changing()
	sql := "UPDATE OR FAIL " + table + " SET " + strings.Join(changing, " = ?, ") + " = ? WHERE " + strings.Join(s.Key, " = ? AND ") + " = ?"
	return e.each(sql, s.packer(), rows, s.places(append(changing, s.Key...)))
}

func (e *sqliteEngine) remove(_ context.Context, table string, s *Schema, rows [][]any) error {
	return e.each("DELETE FROM "+table+" WHERE "+strings.Join(s.Key, " = ? AND ")+" = ?", s.packer(), rows, s.places(s.Key))
}

// each runs a statement for every row, with the fields at places, or all, as its
// arguments. It must change one row each time: another number means that somebody
// else wrote to the table.
func (e *sqliteEngine) each(sql string, pack func(args, row []any) []any, rows [][]any, places []int) error {
	s, err := e.prepare(sql)
	if err != nil {
		return err
	}
	e.settle(len(rows))
	some := make([]any, len(places))
	for _, row := range rows {
		if err := e.statement(sql); err != nil {
			return err
		}
		e.args = pack(e.args[:0], row)
		if row = e.args; places != nil {
			for i, p := range places {
				some[i] = row[p]
			}
			row = some
		}
		switch n, err := s.Exec(row...); {
		case err != nil:
			return err
		case n != 1:
			return fmt.Errorf("%d rows where 1 was expected", n)
		}
		e.yield()
	}
	return nil
}

func (e *sqliteEngine) lookup(ctx context.Context, table string, s *Schema, by []string, keys [][]any, dest func(int) []any) error {
	if len(by) == 1 && s.worded(by) {
		return e.lookupByWord(ctx, table, s, by[0], keys, dest)
	}
	sql := "SELECT " + strings.Join(s.names(), ", ") + " FROM " + s.source(table, sqliteDialect) + " WHERE " + strings.Join(by, " = ? AND ") + " = ?"
	stmt, err := e.prepare(sql)
	if err != nil {
		return err
	}
	for i, key := range keys {
		if err := e.statement(sql); err != nil {
			return err
		}
		if err := e.one(stmt, s, key, func() []any { return dest(i) }); err != nil {
			return err
		}
	}
	return nil
}

// lookupByWord is lookup by a value that rows are found by.
func (e *sqliteEngine) lookupByWord(ctx context.Context, table string, s *Schema, by string, keys [][]any, dest func(int) []any) error {
	wanted, values := make(map[string]int, len(keys)), make([]string, len(keys))
	for i, key := range keys {
		values[i] = value(key[0]).(string)
		wanted[values[i]] = i
	}
	var found [][]any // keys of rows
	var of []int      // whose they are
	look := "SELECT " + s.Key[0] + ", " + by + " FROM " + table + " WHERE " + s.Key[0] + " IN " + foundBy
	for some := range slices.Chunk(values, wordsTogether) {
		if err := e.query(ctx, func(row []any) error {
			if i, ok := wanted[row[1].(string)]; ok {
				found, of = append(found, []any{row[0]}), append(of, i)
			}
			return nil
		}, look, eitherWord([]string{by}, some)); err != nil {
			return err
		}
	}
	return e.lookup(ctx, table, s, s.Key, found, func(i int) []any { return dest(of[i]) })
}

// one reads the row that a look-up finds, if there is one.
func (e *sqliteEngine) one(stmt *lite.Stmt, s *Schema, key []any, dest func() []any) error {
	defer stmt.Reset()
	if err := stmt.Bind(e.bind(key)...); err != nil {
		return err
	}
	for {
		if more, err := stmt.Next(); err != nil || !more {
			return err
		}
		for i, field := range dest() {
			if err := column(stmt, i, field); err != nil {
				return fmt.Errorf("%s: %w", s.Columns[i].Name, err)
			}
		}
	}
}

// Readers of a WAL database hold nothing that a writer needs.
func (e *sqliteEngine) patience(context.Context, time.Duration) error { return nil }
func (e *sqliteEngine) busy(error) bool                               { return false }

func (e *sqliteEngine) taken(err error) bool {
	var refused *lite.Error
	return errors.As(err, &refused) && refused.Taken()
}

func (e *sqliteEngine) forget() {
	for _, s := range e.prepared {
		s.Close()
	}
	clear(e.prepared)
}

func (e *sqliteEngine) close() error {
	e.forget()
	return errors.Join(e.checkpoints.close(), e.conn.Close())
}

// argument is what a field of a row is bound as. Values are not copied: a pointer
// stays one.
func argument(field any) any {
	switch f := field.(type) {
	case *string:
		if strings.IndexByte(*f, 0) < 0 {
			return f
		}
	case *int64:
		return f
	case *Instant:
		if *f != 0 {
			return (*int64)(f)
		}
		return nil
	case *Null:
		if f.Valid {
			return &f.V
		}
		return nil
	}
	return value(field)
}

// column sets a field from a column of the row at hand.
func column(s *lite.Stmt, i int, field any) error {
	v := s.Value(i)
	null := v.Null()
	switch f := field.(type) {
	case *string:
		if null || v.Integer() {
			return errors.New("read string: the column is not a string")
		}
		if b := v.Bytes(); string(b) != *f { // the row before had the same: no new memory
			*f = string(b)
		}
	case *int64:
		if !v.Integer() {
			return errors.New("read integer: the column is not an integer")
		}
		*f = v.Int()
	case *Instant:
		if *f = 0; !null {
			*f = Instant(v.Int())
		}
	case *Null:
		if *f = (Null{}); !null {
			*f = Null{V: v.Int(), Valid: true}
		}
	case *any:
		switch {
		case null:
			*f = nil
		case v.Integer():
			*f = v.Int()
		default:
			b := v.Bytes()
			if before, ok := (*f).(string); !ok || before != string(b) {
				*f = string(b)
			}
		}
	default:
		panic(fmt.Sprintf("projections: a row has a field of type %T", field))
	}
	return nil
}
