package jobs

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/dev/test/roundrobin"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

func TestMain(m *testing.M) {
	code := m.Run()
	projtest.StopPostgres()
	os.Exit(code)
}

func TestPostgresStore(t *testing.T) {
	ctx, db := t.Context(), roundrobin.Database(t)
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	open := func(secret, queue string) Store {
		s, err := Postgres(ctx, db, []byte(secret), queue)
		must(err)
		return s
	}
	a, b := open("secret", "exports"), open("secret", "exports")
	const personal = "Lin Yu, 13800138000\n"
	content := bytes.Repeat([]byte(personal), 5*chunkBytes/2/len(personal))
	w, err := a.createFile(ctx, "f")
	must(err)
	_, err = io.CopyBuffer(w, io.LimitReader(bytes.NewReader(content), int64(len(content))), make([]byte, 99_991))
	must(errors.Join(err, w.Close()))
	must(a.changeTable(ctx, func([]byte) ([]byte, error) { return []byte(personal), nil }))

	read := func(s Store, from int64) ([]byte, error) {
		f, err := s.openFile(ctx, "f", int64(len(content)))
		if err != nil {
			return nil, err
		}
		_, err = f.Seek(from, io.SeekStart)
		must(err)
		return io.ReadAll(f)
	}
	for _, from := range []int64{0, chunkBytes - 1, chunkBytes, int64(len(content))} {
		if got, err := read(b, from); err != nil || !bytes.Equal(got, content[from:]) {
			t.Errorf("from %d on another node: %d bytes, %v", from, len(got), err)
		}
	}
	if table, err := b.readTable(ctx); err != nil || string(table) != personal {
		t.Errorf("table on another node: %q, %v", table, err)
	}
	if names, err := open("secret", "other").listFiles(ctx); err != nil || len(names) != 0 {
		t.Errorf("files of another queue: %q, %v", names, err)
	}

	must(db.Tx(ctx, func(ctx context.Context, l pgsql.Look) error {
		var rows, readable int
		_, err := l.One(ctx, []any{&rows, &readable}, `SELECT count(*), count(*) FILTER (WHERE position('Lin Yu' IN content) > 0)
			FROM (SELECT content FROM ~job_files UNION ALL SELECT content FROM ~documents) AS stored`)
		if rows != 4 || readable != 0 {
			t.Errorf("%d of %d rows are not encrypted", readable, rows)
		}
		return err
	}))
	if _, err := read(open("another secret", "exports"), 0); !errors.Is(err, pgsql.ErrKey) {
		t.Errorf("with another secret: %v", err)
	}
	must(db.Tx(ctx, func(ctx context.Context, l pgsql.Look) error {
		_, err := l.Exec(ctx, `UPDATE ~job_files SET content = (SELECT content FROM ~job_files WHERE chunk = 0) WHERE chunk = 1`)
		return err
	}))
	if _, err := read(b, 0); !errors.Is(err, pgsql.ErrKey) {
		t.Errorf("a chunk in the wrong place: %v", err)
	}
	must(b.removeFile(ctx, "f"))
	if _, err := read(a, 0); !errors.Is(err, ErrNotFound) {
		t.Errorf("a removed file: %v", err)
	}
}
