package pgsql

import (
	"context"
	"database/sql"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/stdlib"
)

// After a failover behind a proxy, connections stay open and never answer. So every statement on
// a connection from Config has a timeout, and a connection that exceeds one is closed.
const (
	// pingLimit is short because a false alarm costs only a new connection.
	pingLimit = 2 * time.Second
	// ResponseLimit is for what takes the server no work: connecting, beginning or rolling back a
	// transaction, and reading a few rows.
	ResponseLimit = 10 * time.Second
	// statementLimit is for other statements. The largest change, of 100,000 orders, takes 5 s on
	// two processors that the server shares.
	statementLimit = 30 * time.Second
	// scanLimit is for statements that read whole tables of tens of millions of rows: see Scan.
	scanLimit = time.Hour

	pingAfter = time.Second // idle time after which a pooled connection is checked before use
)

type (
	scanKey   struct{}
	cancelKey struct{}
	commitKey struct{}
)

// Scan allows statements to take as long as building an index or exporting a table does.
func Scan(ctx context.Context) context.Context { return context.WithValue(ctx, scanKey{}, true) }

// committing marks a statement that ends with a commit: see toggleCancelKey.
func committing(ctx context.Context) context.Context {
	return context.WithValue(ctx, commitKey{}, true)
}

// timeouts applies the limits. A tracer is the one hook through which pgx passes every statement.
type timeouts struct{}

func (timeouts) start(ctx context.Context, statement string) context.Context {
	limit := statementLimit
	switch {
	case hasKeyword(statement, "BEGIN"), hasKeyword(statement, "ROLLBACK"):
		limit = ResponseLimit
	case ctx.Value(scanKey{}) != nil:
		limit = scanLimit
	}
	ctx, cancel := context.WithTimeout(ctx, limit)
	return context.WithValue(ctx, cancelKey{}, cancel)
}

func (timeouts) end(ctx context.Context) { ctx.Value(cancelKey{}).(context.CancelFunc)() }

func hasKeyword(statement, keyword string) bool {
	return len(statement) >= len(keyword) && strings.EqualFold(statement[:len(keyword)], keyword)
}

// TraceQueryStart implements pgx.QueryTracer.
func (t timeouts) TraceQueryStart(ctx context.Context, conn *pgx.Conn, q pgx.TraceQueryStartData) context.Context {
	if hasKeyword(q.SQL, "COMMIT") {
		ctx = committing(ctx)
	}
	if ctx.Value(commitKey{}) != nil {
		toggleCancelKey(conn)
	}
	return t.start(ctx, q.SQL)
}

// TraceQueryEnd implements pgx.QueryTracer.
func (t timeouts) TraceQueryEnd(ctx context.Context, conn *pgx.Conn, _ pgx.TraceQueryEndData) {
	if ctx.Value(commitKey{}) != nil && !conn.IsClosed() {
		toggleCancelKey(conn)
	}
	t.end(ctx)
}

// toggleCancelKey makes the server ignore requests to cancel the connection's statement, or heed them again. pgx
// sends one whenever it gives up, and has no option against it. A commit that waits for a synchronous standby
// would then become visible without that standby, and the next reader would take the write for durable.
func toggleCancelKey(conn *pgx.Conn) {
	if key := conn.PgConn().SecretKey(); len(key) > 0 {
		key[0] ^= 0xff
	}
}

// TraceCopyFromStart implements pgx.CopyFromTracer.
func (t timeouts) TraceCopyFromStart(ctx context.Context, _ *pgx.Conn, _ pgx.TraceCopyFromStartData) context.Context {
	return t.start(ctx, "COPY")
}

// TraceCopyFromEnd implements pgx.CopyFromTracer.
func (t timeouts) TraceCopyFromEnd(ctx context.Context, _ *pgx.Conn, _ pgx.TraceCopyFromEndData) {
	t.end(ctx)
}

// Pool opens at most size connections on demand, and replaces idle ones that have gone silent.
func Pool(config *pgx.ConnConfig, size int) *sql.DB {
	// The driver's own ping has no timeout. After this one has failed, it fails at once.
	db := stdlib.OpenDB(*config, stdlib.OptionShouldPing(func(ctx context.Context, p stdlib.ShouldPingParams) bool {
		if p.IdleDuration < pingAfter {
			return false
		}
		ctx, cancel := context.WithTimeout(ctx, pingLimit)
		defer cancel()
		return p.Conn.Ping(ctx) != nil
	}))
	db.SetMaxOpenConns(size)
	db.SetMaxIdleConns(size)
	db.SetConnMaxIdleTime(idleTime)
	return db
}
