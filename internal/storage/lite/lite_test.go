package lite_test

import (
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/storage/lite"
)

func open(t *testing.T) *lite.Conn {
	t.Helper()
	c, err := lite.Open("file:" + filepath.Join(t.TempDir(), "test.db"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := c.Close(); err != nil {
			t.Error(err)
		}
	})
	if err := c.Exec("CREATE TABLE t (n INTEGER PRIMARY KEY, a TEXT, b TEXT UNIQUE, c INTEGER) STRICT"); err != nil {
		t.Fatal(err)
	}
	return c
}

func prepare(t *testing.T, c *lite.Conn, sql string) *lite.Stmt {
	t.Helper()
	s, err := c.Prepare(sql)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	return s
}

// What is written is read: texts of every kind, numbers, and nothing.
func TestValues(t *testing.T) {
	c := open(t)
	insert := prepare(t, c, "INSERT INTO t VALUES (?, ?, ?, ?)")
	texts := []string{"", "a", "小額打款", strings.Repeat("long ", 20_000), "\x00 in the middle", "short again"}
	for i, text := range texts {
		other, number := text+"!", int64(-i)
		if n, err := insert.Exec(int64(i), text, &other, &number); n != 1 || err != nil {
			t.Fatalf("row %d: %d rows, %v", i, n, err)
		}
	}
	if _, err := insert.Exec(int64(-1<<63), nil, nil, nil); err != nil {
		t.Fatal(err)
	}
	read := prepare(t, c, "SELECT a, b, c FROM t WHERE n = ?")
	for i, want := range texts {
		if err := read.Bind(int64(i)); err != nil {
			t.Fatal(err)
		}
		if more, err := read.Next(); !more || err != nil {
			t.Fatalf("row %d: %v, %v", i, more, err)
		}
		if a, b := string(read.Bytes(0)), string(read.Bytes(1)); a != want || b != want+"!" || read.Value(0).Null() || read.Value(0).Integer() {
			t.Errorf("row %d is %q, %q; want %q", i, a, b, want)
		}
		if got := read.Int(2); got != int64(-i) || !read.Value(2).Integer() {
			t.Errorf("row %d has %d", i, got)
		}
		if more, err := read.Next(); more || err != nil {
			t.Errorf("row %d comes twice: %v", i, err)
		}
		read.Reset()
	}
	if err := read.Bind(int64(-1 << 63)); err != nil {
		t.Fatal(err)
	}
	if more, err := read.Next(); !more || err != nil || read.Columns() != 3 || !read.Value(0).Null() || !read.Value(1).Null() || !read.Value(2).Null() {
		t.Errorf("the empty row: %v, %v, %v %v %v", more, err, read.Value(0).Null(), read.Value(1).Null(), read.Value(2).Null())
	}
	read.Reset()
}

func TestErrors(t *testing.T) {
	c := open(t)
	insert := prepare(t, c, "INSERT INTO t VALUES (?, 'a', ?, 1)")
	if _, err := insert.Exec(int64(1), "x"); err != nil {
		t.Fatal(err)
	}
	for _, taken := range [][]any{{int64(1), "y"}, {int64(2), "x"}} {
		_, err := insert.Exec(taken...)
		var refused *lite.Error
		if !errors.As(err, &refused) || !refused.Taken() || !strings.Contains(refused.Error(), "UNIQUE") {
			t.Errorf("insert %v: %v", taken, err)
		}
	}
	if _, err := insert.Exec(int64(3), "z"); err != nil {
		t.Errorf("a statement is good after one that was refused: %v", err)
	}
	var other *lite.Error
	if err := c.Exec("INSERT INTO t VALUES (4, 'a', 'b', 'no number')"); !errors.As(err, &other) || other.Taken() {
		t.Errorf("a text in a column of numbers: %v", err)
	}
	if _, err := c.Prepare("SELECT nonsense FROM t"); err == nil || !strings.Contains(err.Error(), "no such column") {
		t.Errorf("a column that is not there: %v", err)
	}
	if c, err := lite.Open("file:" + filepath.Join(t.TempDir(), "no", "such", "folder.db")); err == nil {
		c.Close()
		t.Error("a file in no folder was opened")
	}
	if err := insert.Bind(int64(1), "x", "one too many"); err == nil {
		t.Error("three arguments for two places")
	}
}

// A statement that changes nothing, or more than one row, says so.
func TestChanged(t *testing.T) {
	c := open(t)
	for _, step := range []struct {
		sql  string
		want int64
	}{
		{"INSERT INTO t (n, a) VALUES (1, 'a'), (2, 'a'), (3, 'b')", 3},
		{"UPDATE t SET c = 7 WHERE a = 'a'", 2},
		{"UPDATE t SET c = 7 WHERE a = 'x'", 0},
		{"DELETE FROM t WHERE n = 3 RETURNING n", 1},
	} {
		if got, err := prepare(t, c, step.sql).Exec(); got != step.want || err != nil {
			t.Errorf("%s changed %d rows (%v), want %d", step.sql, got, err, step.want)
		}
	}
}

func BenchmarkInsert(b *testing.B) {
	c, err := lite.Open("file:bench?mode=memory")
	if err != nil {
		b.Fatal(err)
	}
	defer c.Close()
	if err := c.Exec("CREATE TABLE t (n INTEGER PRIMARY KEY, a TEXT, b TEXT, c INTEGER, d INTEGER)"); err != nil {
		b.Fatal(err)
	}
	s, err := c.Prepare("INSERT INTO t VALUES (?, ?, ?, ?, ?)")
	if err != nil {
		b.Fatal(err)
	}
	defer s.Close()
	if err := c.Exec("BEGIN"); err != nil {
		b.Fatal(err)
	}
	text, n := "PNR2VBVS0J1FPN6RA4F4T", int64(0)
	b.ReportAllocs()
	for b.Loop() {
		n++
		if _, err := s.Exec(&n, &text, &text, &n, nil); err != nil {
			b.Fatal(err)
		}
	}
}
