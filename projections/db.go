package projections

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"
)

// maxReaders bounds the connections that queries use at a time; more wait.
const maxReaders = 8

// rollbackTimeout bounds the clean-up after a failed transaction; if it is not
// done by then, the connection is given up.
const rollbackTimeout = 5 * time.Second

// DB is the database of the views. Queries may run concurrently with each other
// and with the one write transaction.
type DB struct {
	dialect  dialect
	read     readers
	open     func(ctx context.Context) (engine, error)
	queried  func(sql string, args []any)    // Options.Query
	damage   chan error                      // what readers met of it
	replace  func(ctx context.Context) error // puts an empty database in the place; nil where that is not ours to do
	versions sync.Map                        // by view: the version that this release's queries are written for
	bridge   atomic.Pointer[bridge]          // serves readers instead; nil for none

	mu     sync.Mutex // held by the write transaction
	engine engine     // nil before the first write and after a broken connection
	closed bool
}

// Options of a database.
type Options struct {
	// Statement, if set, is called with the text of each statement of a write
	// transaction before it runs, BEGIN and COMMIT included, and with
	// "COMMITTED" when a commit is done. An error is taken for the statement's
	// own: tests kill a transaction everywhere with it.
	Statement func(sql string) error
	// Query, if set, is called with the text and the arguments of each query of a Reader.
	Query func(sql string, args []any)
	// Renew puts an empty file in the place of one that is found damaged when it is
	// opened. It is for who runs the Runner.
	Renew bool
}

// ErrClosed says that the database was closed.
var ErrClosed = errors.New("views are closed")

// engine is a connection that writes: one transaction at a time, used by one
// goroutine. Rows are slices of fields in the order of the schema's columns.
type engine interface {
	begin(ctx context.Context) error
	commit(ctx context.Context) error
	rollback(ctx context.Context) error
	// exec runs sql, with ? for arguments, and tells how many rows it changed.
	exec(ctx context.Context, sql string, args ...any) (int64, error)
	// query calls each with the values of each row: string, int64 or nil.
	query(ctx context.Context, each func(row []any) error, sql string, args ...any) error

	insert(ctx context.Context, table string, s *Schema, rows [][]any) error
	update(ctx context.Context, table string, s *Schema, rows [][]any) error
	remove(ctx context.Context, table string, s *Schema, rows [][]any) error
	// lookup fills dest(i) with the row whose columns by equal keys[i], if there
	// is one; dest is called for rows that exist.
	lookup(ctx context.Context, table string, s *Schema, by []string, keys [][]any, dest func(i int) []any) error

	// patience makes the transaction give up soon where readers hold what it needs;
	// busy tells such an error.
	patience(ctx context.Context, limit time.Duration) error
	busy(err error) bool
	// taken tells the error of a row whose key, or another unique value, is there
	// already.
	taken(err error) bool

	// forget drops what is prepared for tables that are no more.
	forget()
	close() error
}

// Close ends the database's use. It waits for a write transaction under way.
func (db *DB) Close() error {
	db.mu.Lock()
	defer db.mu.Unlock()
	db.closed = true
	var err error
	if db.engine != nil {
		err = db.engine.close()
		db.engine = nil
	}
	return errors.Join(err, db.read.close())
}

// Engine names the kind of database: "sqlite" or "postgres".
func (db *DB) Engine() string { return db.dialect.name }

// write runs fn in a transaction. After an error nothing of it is there, with
// one exception: the error of a commit over a network may hide that it
// happened. Positions are therefore read back before anything is applied again.
func (db *DB) write(ctx context.Context, fn func(tx *Tx) error) error {
	db.mu.Lock()
	defer db.mu.Unlock()
	if db.closed {
		return ErrClosed
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	if db.engine == nil {
		e, err := db.open(ctx)
		if err != nil {
			return err
		}
		db.engine = e
	}
	tx := &Tx{ctx: ctx, engine: db.engine, dialect: &db.dialect, one: new(turn)}
	err := db.engine.begin(ctx)
	if err == nil {
		err = fn(tx)
		if err == nil {
			err = tx.failed() // a writer must not hide it
		}
		if err == nil {
			err = db.engine.commit(ctx)
		}
	}
	if err != nil {
		db.abandon()
	}
	return err
}

// busy tells whether a transaction failed because readers held what it needed.
func (db *DB) busy(err error) bool {
	db.mu.Lock()
	defer db.mu.Unlock()
	return db.engine != nil && db.engine.busy(err)
}

// taken tells whether a transaction failed because a row was there already.
func (db *DB) taken(err error) bool {
	db.mu.Lock()
	defer db.mu.Unlock()
	return db.engine != nil && db.engine.taken(err)
}

// abandon rolls back. A connection that can't even do that is closed, which
// does it as well.
func (db *DB) abandon() {
	ctx, cancel := context.WithTimeout(context.Background(), rollbackTimeout)
	defer cancel()
	if err := db.engine.rollback(ctx); err != nil {
		db.engine.close()
		db.engine = nil
	}
}

// Tx is the write transaction of a batch, as one view's writer sees it. Several
// goroutines may use it, each for a view of its own: one at a time has the database.
type Tx struct {
	ctx        context.Context
	engine     engine
	dialect    *dialect
	generation int64
	careful    bool // rows that are added are looked for first: see Table.New
	one        *turn
}

// turn is whose turn it is to use the transaction, and what became of it.
type turn struct {
	sync.Mutex
	fault error // the first error of the database in this transaction
}

// of is the transaction on another generation's tables.
func (tx *Tx) of(generation int64) *Tx {
	t := *tx
	t.generation = generation
	return &t
}

// failed is the transaction's first error: nothing that comes after it counts.
func (tx *Tx) failed() error {
	tx.one.Lock()
	defer tx.one.Unlock()
	return tx.one.fault
}

// use calls the database, unless it has failed before. what says what is done, to name
// it in an error.
func (tx *Tx) use(call func() error, what func() string) error {
	tx.one.Lock()
	defer tx.one.Unlock()
	if tx.one.fault == nil {
		if err := call(); err != nil {
			tx.one.fault = fmt.Errorf("%s: %w", what(), err)
		}
	}
	return tx.one.fault
}

func (tx *Tx) insert(s *Schema, rows [][]any) error {
	if len(rows) == 0 {
		return tx.failed()
	}
	return tx.use(func() error { return tx.engine.insert(tx.ctx, s.physical(tx.generation), s, rows) }, s.doing("insert into"))
}

func (tx *Tx) update(s *Schema, rows [][]any) error {
	if len(rows) == 0 {
		return tx.failed()
	}
	return tx.use(func() error { return tx.engine.update(tx.ctx, s.physical(tx.generation), s, rows) }, s.doing("update"))
}

func (tx *Tx) remove(s *Schema, rows [][]any) error {
	if len(rows) == 0 {
		return tx.failed()
	}
	return tx.use(func() error { return tx.engine.remove(tx.ctx, s.physical(tx.generation), s, rows) }, s.doing("delete from"))
}

func (tx *Tx) lookup(s *Schema, by []string, keys [][]any, dest func(i int) []any) error {
	return tx.use(func() error {
		return tx.engine.lookup(tx.ctx, s.physical(tx.generation), s, by, keys, dest)
	}, s.doing("read"))
}

// doing is what is done to a table.
func (s *Schema) doing(verb string) func() string {
	return func() string { return verb + " " + s.Name }
}

func (tx *Tx) exec(sql string, args ...any) (n int64, err error) {
	err = tx.use(func() (err error) {
		n, err = tx.engine.exec(tx.ctx, sql, args...)
		return err
	}, func() string { return fmt.Sprintf("run %q", sql) })
	return n, err
}
