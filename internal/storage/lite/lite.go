// Package lite opens SQLite databases. OpenDB is for database/sql, and suits most callers.
//
// Conn is for code that writes or reads very many rows. It calls the engine's C interface, as
// modernc.org/sqlite translates it, without database/sql and its driver: those compare every
// argument of a statement with every other, allocate each value twice, and ask for the column
// names at every query, which together takes longer than SQLite itself.
package lite

import (
	"errors"
	"fmt"
	"unsafe"

	"modernc.org/libc"
	"modernc.org/libc/sys/types"
	_ "modernc.org/sqlite" // registers the driver, and gives the engine its mutexes
	sqlite3 "modernc.org/sqlite/lib"
)

// Conn is a connection: it, its statements and their values are used by one
// goroutine at a time.
type Conn struct {
	tls *libc.TLS
	db  uintptr
	out uintptr // room for one pointer that the engine gives back

	reserves [len(reserves)]uintptr
}

// reserves are sizes of which a connection holds one piece each, and does not use it.
// Whenever a page of a tree is full, SQLite takes up to three pieces of one of these
// sizes to divide it, and gives them back. The allocator has blocks of 64 KiB for pieces
// of a size, and returns a block to the system as soon as nothing in it is used: it would
// fetch and return one for every page that fills, which takes as long as all else that
// filling does. With a reserve in it, the block stays. See Conn.Settle.
var reserves = [...]types.Size_t{8 << 10, 16 << 10}

// atOnce is how many pieces there must be room for, the reserve included.
const atOnce = 4

// Error is what the engine says, with its extended result code
// (https://www.sqlite.org/rescode.html).
type Error struct {
	Code    int
	Message string
}

func (e *Error) Error() string { return fmt.Sprintf("%s (%d)", e.Message, e.Code) }

// Taken tells whether a row was refused because its key, or another unique value,
// is there already.
func (e *Error) Taken() bool {
	switch e.Code {
	case sqlite3.SQLITE_CONSTRAINT_PRIMARYKEY, sqlite3.SQLITE_CONSTRAINT_UNIQUE, sqlite3.SQLITE_CONSTRAINT_ROWID:
		return true
	}
	return false
}

// Damage tells whether the file is no whole database.
func (e *Error) Damage() bool { return Damaged(e.Code) }

// Damaged is Damage of a result code, whichever driver it came from.
func Damaged(code int) bool {
	code &= 0xff // what kind it is stands above the first byte
	return code == sqlite3.SQLITE_CORRUPT || code == sqlite3.SQLITE_NOTADB
}

// Full tells whether a result code is of a full disk. A database that is opened there
// can't even make the file in which its processes meet.
func Full(code int) bool {
	return code == sqlite3.SQLITE_FULL || code == sqlite3.SQLITE_IOERR_SHMSIZE
}

var errMemory = errors.New("sqlite: out of memory")

// Open opens a database by its URI (https://www.sqlite.org/uri.html), for reading
// and writing. It is made if need be.
func Open(uri string) (*Conn, error) {
	c := &Conn{tls: libc.NewTLS()}
	if c.out = libc.Xmalloc(c.tls, types.Size_t(unsafe.Sizeof(c.out))); c.out == 0 {
		c.tls.Close()
		return nil, errMemory
	}
	c.Settle()
	name, err := libc.CString(uri)
	if err != nil {
		c.release()
		return nil, err
	}
	defer libc.Xfree(c.tls, name)
	// No mutex of its own: one goroutine at a time uses the connection.
	rc := sqlite3.Xsqlite3_open_v2(c.tls, name, c.out,
		sqlite3.SQLITE_OPEN_READWRITE|sqlite3.SQLITE_OPEN_CREATE|sqlite3.SQLITE_OPEN_NOMUTEX|sqlite3.SQLITE_OPEN_URI, 0)
	c.db = *(*uintptr)(at(c.out))
	if rc == sqlite3.SQLITE_OK {
		rc = c.keepPlans()
	}
	if rc != sqlite3.SQLITE_OK {
		err := c.failure(rc) // a handle is there even so, and has the reason
		sqlite3.Xsqlite3_close_v2(c.tls, c.db)
		c.release()
		return nil, err
	}
	sqlite3.Xsqlite3_extended_result_codes(c.tls, c.db, 1)
	return c, nil
}

// keepPlans makes a plan independent of the statement's arguments. Otherwise SQLite compiles some
// statements again whenever one is bound, such as its own for each word of a full-text search.
func (c *Conn) keepPlans() int32 {
	const on, noResult = int32(1), uintptr(0)
	args := libc.NewVaList(on, noResult)
	defer libc.Xfree(nil, args)
	return sqlite3.Xsqlite3_db_config(c.tls, c.db, sqlite3.SQLITE_DBCONFIG_ENABLE_QPSG, args)
}

// Settle takes the reserves anew, which takes no time. What is there for good, such as
// pages of a cache that has grown, may have filled the block that a reserve keeps, and
// then there is no room in it. Of several pieces the last one is where room is: the
// others fit before it, and are given back. Whoever is about to write many rows calls it
// first.
func (c *Conn) Settle() {
	for i, size := range reserves {
		held := [atOnce]uintptr{}
		for j := range held {
			held[j] = libc.Xmalloc(c.tls, size)
		}
		held[atOnce-1], c.reserves[i] = c.reserves[i], held[atOnce-1]
		for _, p := range held {
			libc.Xfree(c.tls, p)
		}
	}
}

// release gives back what Open took.
func (c *Conn) release() {
	for _, p := range c.reserves {
		libc.Xfree(c.tls, p)
	}
	libc.Xfree(c.tls, c.out)
	c.tls.Close()
}

func (c *Conn) failure(rc int32) error {
	if c.db == 0 {
		return &Error{int(rc), libc.GoString(sqlite3.Xsqlite3_errstr(c.tls, rc))}
	}
	return &Error{int(rc), libc.GoString(sqlite3.Xsqlite3_errmsg(c.tls, c.db))}
}

// Close ends the connection. Its statements must be closed before.
func (c *Conn) Close() error {
	rc := sqlite3.Xsqlite3_close_v2(c.tls, c.db)
	var err error
	if rc != sqlite3.SQLITE_OK {
		err = c.failure(rc)
	}
	c.release()
	return err
}

// Exec prepares and runs one statement that is not worth keeping. Rows that it
// gives are passed over.
func (c *Conn) Exec(sql string) error {
	s, err := c.Prepare(sql)
	if err != nil {
		return err
	}
	defer s.Close()
	_, err = s.Exec()
	return err
}

// Stmt is a prepared statement, with ? for arguments.
type Stmt struct {
	c     *Conn
	p     uintptr
	texts uintptr // the texts of its arguments, one behind the other
	room  int     // bytes that texts has
}

// Prepare compiles the first statement of a text.
func (c *Conn) Prepare(sql string) (*Stmt, error) {
	text, err := libc.CString(sql)
	if err != nil {
		return nil, err
	}
	defer libc.Xfree(c.tls, text)
	rc := sqlite3.Xsqlite3_prepare_v3(c.tls, c.db, text, -1, sqlite3.SQLITE_PREPARE_PERSISTENT, c.out, 0)
	if rc != sqlite3.SQLITE_OK {
		return nil, c.failure(rc)
	}
	return &Stmt{c: c, p: *(*uintptr)(at(c.out))}, nil
}

// Close ends the statement.
func (s *Stmt) Close() {
	sqlite3.Xsqlite3_finalize(s.c.tls, s.p) // what it returns is its last run's error
	if s.texts != 0 {
		libc.Xfree(s.c.tls, s.texts)
	}
	s.p, s.texts = 0, 0
}

// Bind sets the arguments: string, int64, pointers to them, or nil. It copies
// texts; they hold until the next Bind.
func (s *Stmt) Bind(args ...any) error {
	need := 1
	for _, a := range args {
		switch v := a.(type) {
		case string:
			need += len(v)
		case *string:
			need += len(*v)
		}
	}
	if need > s.room {
		if s.texts != 0 {
			libc.Xfree(s.c.tls, s.texts)
		}
		s.room = max(need, 2*s.room, 256)
		if s.texts = libc.Xmalloc(s.c.tls, types.Size_t(s.room)); s.texts == 0 {
			s.room = 0
			return errMemory
		}
	}
	end := 0
	for i, a := range args {
		n, rc := int32(i+1), int32(0)
		switch v := a.(type) {
		case int64:
			rc = sqlite3.Xsqlite3_bind_int64(s.c.tls, s.p, n, v)
		case *int64:
			rc = sqlite3.Xsqlite3_bind_int64(s.c.tls, s.p, n, *v)
		case string:
			end, rc = s.bindText(n, end, v)
		case *string:
			end, rc = s.bindText(n, end, *v)
		case nil:
			rc = sqlite3.Xsqlite3_bind_null(s.c.tls, s.p, n)
		default:
			panic(fmt.Sprintf("lite: an argument is a %T", a))
		}
		if rc != sqlite3.SQLITE_OK {
			return s.c.failure(rc)
		}
	}
	return nil
}

func (s *Stmt) bindText(n int32, from int, text string) (end int, rc int32) {
	to := s.texts + uintptr(from)
	copy(unsafe.Slice((*byte)(at(to)), len(text)), text)
	return from + len(text), sqlite3.Xsqlite3_bind_text(s.c.tls, s.p, n, to, int32(len(text)), 0)
}

// Exec runs the statement to its end and tells how many rows it changed.
func (s *Stmt) Exec(args ...any) (changed int64, err error) {
	if err := s.Bind(args...); err != nil {
		return 0, err
	}
	rc := sqlite3.Xsqlite3_step(s.c.tls, s.p)
	for rc == sqlite3.SQLITE_ROW {
		rc = sqlite3.Xsqlite3_step(s.c.tls, s.p)
	}
	if rc != sqlite3.SQLITE_DONE {
		err = s.c.failure(rc)
	} else {
		changed = int64(sqlite3.Xsqlite3_changes(s.c.tls, s.c.db))
	}
	sqlite3.Xsqlite3_reset(s.c.tls, s.p)
	return changed, err
}

// Next steps to the next row; false at the end. Reset must follow the last one.
func (s *Stmt) Next() (bool, error) {
	switch rc := sqlite3.Xsqlite3_step(s.c.tls, s.p); rc {
	case sqlite3.SQLITE_ROW:
		return true, nil
	case sqlite3.SQLITE_DONE:
		return false, nil
	default:
		return false, s.c.failure(rc)
	}
}

// Reset ends a run of the statement, so that it can run again.
func (s *Stmt) Reset() { sqlite3.Xsqlite3_reset(s.c.tls, s.p) }

// Steps is how many instructions the statement has run: a measure of work that load does not affect.
func (s *Stmt) Steps() int {
	return int(sqlite3.Xsqlite3_stmt_status(s.c.tls, s.p, sqlite3.SQLITE_STMTSTATUS_VM_STEP, 0))
}

// Value is a column of the current row. It is valid until the next step.
type Value struct {
	tls *libc.TLS
	p   uintptr
}

// Value is column i, from 0.
func (s *Stmt) Value(i int) Value {
	return Value{s.c.tls, sqlite3.Xsqlite3_column_value(s.c.tls, s.p, int32(i))}
}

// Null reports whether the value is NULL.
func (v Value) Null() bool { return sqlite3.Xsqlite3_value_type(v.tls, v.p) == sqlite3.SQLITE_NULL }

// Integer reports whether the value is an integer.
func (v Value) Integer() bool {
	return sqlite3.Xsqlite3_value_type(v.tls, v.p) == sqlite3.SQLITE_INTEGER
}

// Int is the value as an integer.
func (v Value) Int() int64 { return sqlite3.Xsqlite3_value_int64(v.tls, v.p) }

// Int is column i of the row as an integer.
func (s *Stmt) Int(i int) int64 { return sqlite3.Xsqlite3_column_int64(s.c.tls, s.p, int32(i)) }

// Bytes is column i of the row as a text. It is the engine's memory: it must not be
// changed, and not be used after the next step.
func (s *Stmt) Bytes(i int) []byte { return s.Value(i).Bytes() }

// Bytes is the value as a text: see Stmt.Bytes.
func (v Value) Bytes() []byte {
	p := sqlite3.Xsqlite3_value_text(v.tls, v.p)
	n := sqlite3.Xsqlite3_value_bytes(v.tls, v.p)
	if p == 0 || n == 0 {
		return nil
	}
	return unsafe.Slice((*byte)(at(p)), int(n))
}

// Columns is how many columns the statement's rows have.
func (s *Stmt) Columns() int { return int(sqlite3.Xsqlite3_column_count(s.c.tls, s.p)) }

// at is a place in the engine's memory, which is not Go's: nothing there moves or is
// collected.
func at(p uintptr) unsafe.Pointer { return *(*unsafe.Pointer)(unsafe.Pointer(&p)) }
