package node_test

import (
	"errors"
	"io/fs"
	"os"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/storage/archive"
)

// A node with an empty directory has the originals that another one stored, but no partial write.
func TestStatementFilesAreShared(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several servers")
	}
	c := newCluster(t)
	a, dir := open(t, c.first, c.options("a")), archive.Dir(c.first.StatementFiles())
	hash, err := dir.PutChunk([]byte("original"))
	check(t, err)
	_, err = dir.PutRecord([]byte("{}"), time.Date(2026, 1, 2, 0, 0, 0, 0, time.UTC))
	partial := "statements/" + hash + ".new"
	write(t, c.first, partial, "orig")
	check(t, err, a.SyncFiles(t.Context()), a.Node.Close())

	h := c.emptyHome()
	open(t, h, c.options("b"))
	dir = archive.Dir(h.StatementFiles())
	if content, err := dir.Chunk(hash); err != nil || string(content) != "original" {
		t.Errorf("the chunk is %q, %v", content, err)
	}
	if records, err := dir.Records(); err != nil || len(records) != 1 {
		t.Errorf("%d records, %v", len(records), err)
	}
	if _, err := os.Stat(h.Path(partial)); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the partial write: %v", err)
	}
}
