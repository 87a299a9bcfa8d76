package pgsql_test

import (
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
)

func TestScratchIsSharedAndLimited(t *testing.T) {
	t.Parallel()
	address := projtest.PostgresURL(t)
	writer, reader := open(t, address).Scratch(10), open(t, address).Scratch(10)
	put := func(id, content string, life time.Duration) {
		t.Helper()
		if err := writer.Put(t.Context(), id, []byte(content), life); err != nil {
			t.Fatal(err)
		}
	}
	want := func(id, content string) {
		t.Helper()
		if got, err := reader.Get(t.Context(), id); err != nil || string(got) != content {
			t.Errorf("%s is %q, %v; want %q", id, got, err, content)
		}
	}
	put("expired", "x", 0)
	put("first", "11111", time.Hour)
	want("expired", "")
	put("second", "22222", time.Hour)
	want("first", "11111")
	put("third", "3", time.Hour)
	want("first", "")
	want("second", "22222")
}
