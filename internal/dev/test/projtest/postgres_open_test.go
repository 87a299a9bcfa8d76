package projtest_test

import (
	"context"
	"errors"
	"net"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgproto3"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/projections"
)

// Each reason why a database can't have the views is told in words, and never with
// the password.
func TestPostgresSaysWhyNot(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts PostgreSQL")
	}
	good := projtest.PostgresURL(t)
	with := func(edit func(u *url.URL, q url.Values)) string {
		u, err := url.Parse(good)
		if err != nil {
			t.Fatal(err)
		}
		q := u.Query()
		edit(u, q)
		u.RawQuery = q.Encode()
		return u.String()
	}
	reader := projtest.PostgresReader(t, good, "SECRET")
	for name, tc := range map[string]struct {
		dsn  string
		kind error
		want string
	}{
		"no url":        {"postgres://user:SECRET@host:port/x", projections.ErrUnusable, "cannot parse"},
		"no server":     {"postgres://user:SECRET@127.0.0.1:1/x", projections.ErrUnreachable, "connection refused"},
		"no database":   {with(func(u *url.URL, _ url.Values) { u.Path = "/nowhere" }), projections.ErrUnusable, `database "nowhere" does not exist`},
		"no role":       {with(func(u *url.URL, _ url.Values) { u.User = url.UserPassword("nobody", "SECRET") }), projections.ErrUnusable, "nobody"},
		"no schema":     {with(func(_ *url.URL, q url.Values) { q.Set("search_path", "nowhere") }), projections.ErrUnusable, "none of the schemas"},
		"no permission": {with(func(u *url.URL, _ url.Values) { u.User = url.UserPassword(reader, "SECRET") }), projections.ErrUnusable, "may not create tables in schema"},
		"read only":     {with(func(_ *url.URL, q url.Values) { q.Set("default_transaction_read_only", "on") }), projections.ErrUnusable, "read-only"},
		"old server":    {answering(t, "14.9 (Debian 14.9-1)", "UTF8"), projections.ErrUnusable, "PostgreSQL 14.9 (Debian 14.9-1), but 15 or later"},
		"no version":    {answering(t, "", "UTF8"), projections.ErrUnusable, "15 or later"},
		"other text":    {answering(t, "18beta1", "LATIN1"), projections.ErrUnusable, "its encoding is LATIN1"},
	} {
		t.Run(name, func(t *testing.T) {
			db, err := projections.OpenPostgres(t.Context(), tc.dsn, projections.Options{})
			if err == nil {
				db.Close()
				t.Fatal("it was opened")
			}
			if !errors.Is(err, tc.kind) || !strings.Contains(err.Error(), tc.want) || strings.Contains(err.Error(), "SECRET") {
				t.Errorf("got %v\nwant %v, with %q", err, tc.kind, tc.want)
			}
		})
	}
}

// answering is the address of a server that says which one it is and that it can write, and no more.
func answering(t *testing.T, version, encoding string) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	go func() {
		c, err := l.Accept()
		if err != nil {
			return
		}
		defer c.Close()
		server := pgproto3.NewBackend(c, c)
		if _, err := server.ReceiveStartupMessage(); err != nil {
			return
		}
		server.Send(&pgproto3.AuthenticationOk{})
		if version != "" {
			server.Send(&pgproto3.ParameterStatus{Name: "server_version", Value: version})
		}
		server.Send(&pgproto3.ParameterStatus{Name: "server_encoding", Value: encoding})
		server.Send(&pgproto3.ReadyForQuery{TxStatus: 'I'})
		for server.Flush() == nil {
			message, _ := server.Receive()
			if _, asks := message.(*pgproto3.Query); !asks { // the goodbye
				return
			}
			// The only query is whether the server is read-only.
			server.Send(&pgproto3.RowDescription{Fields: []pgproto3.FieldDescription{{Name: []byte("transaction_read_only")}}})
			server.Send(&pgproto3.DataRow{Values: [][]byte{[]byte("off")}})
			server.Send(&pgproto3.CommandComplete{CommandTag: []byte("SHOW")})
			server.Send(&pgproto3.ReadyForQuery{TxStatus: 'I'})
		}
	}()
	return "postgres://amends@" + l.Addr().String() + "/x?sslmode=disable"
}

// Two ledgers do not take each other's views away.
func TestPostgresOtherLedger(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts PostgreSQL")
	}
	open := projtest.Postgres(t)
	db := open(t, projections.Options{})
	log, _ := story(t, 1, 1, 40)
	projtest.Run(t, log, db, views(), projections.RunnerOptions{})
	other := projtest.NewLog() // with the same events, an hour later
	for e := range log.ReadAll(t.Context(), 0, eventstore.Filter{}, 0) {
		e.RecordedAt = e.RecordedAt.Add(time.Hour)
		if _, err := other.Append(t.Context(), eventstore.Write{Stream: e.Stream, Expect: eventstore.At(e.Revision - 1), Events: []eventstore.Event{e.Event}}); err != nil {
			t.Fatal(err)
		}
	}
	for name, store := range map[string]*projtest.Log{"full": other, "empty": projtest.NewLog()} {
		r, err := projections.NewRunner(store, db, views(), projections.RunnerOptions{})
		if err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		if err := r.Run(ctx); !errors.Is(err, projections.ErrOtherLedger) {
			t.Errorf("a runner of another ledger, %s, ended with %v", name, err)
		}
	}
	projtest.Same(t, log, db, views())

	// A ledger whose views were made before its first event owns them as well.
	db = projtest.Postgres(t)(t, projections.Options{})
	young := projtest.NewLog()
	r, stop := projtest.Start(t, young, db, views(), projections.RunnerOptions{})
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	poll.For(t, func() error { // until it has begun
		return db.Read(ctx, views()[0].Name, func(*projections.Reader) error { return nil })
	})
	if err := other.CopyTo(ctx, young, 0, other.Len()); err != nil {
		t.Fatal(err)
	}
	tail, _ := young.Tail(ctx)
	if err := r.WaitFor(ctx, tail); err != nil {
		t.Fatal(err)
	}
	stop()
	r, err := projections.NewRunner(log, db, views(), projections.RunnerOptions{})
	if err != nil {
		t.Fatal(err)
	}
	if err := r.Run(ctx); !errors.Is(err, projections.ErrOtherLedger) {
		t.Errorf("a runner of another ledger ended with %v", err)
	}
}
