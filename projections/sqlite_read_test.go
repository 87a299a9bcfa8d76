package projections

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"testing"
)

// A reader that comes while something is written waits for it, in memory as well: there
// a writer keeps all others out.
func TestReadersComeWhileSomebodyWrites(t *testing.T) {
	for name, open := range map[string]func() (*DB, error){
		"file":   func() (*DB, error) { return OpenSQLite(filepath.Join(t.TempDir(), "views.db"), Options{}) },
		"memory": func() (*DB, error) { return OpenMemory(Options{}) },
	} {
		t.Run(name, func(t *testing.T) {
			db, err := open()
			if err != nil {
				t.Fatal(err)
			}
			defer db.Close()
			stop, written := make(chan struct{}), make(chan error, 1)
			go func() {
				written <- func() error {
					conn := db.engine.(*sqliteEngine).conn
					if err := conn.Exec("CREATE TABLE busy (n INTEGER)"); err != nil {
						return err
					}
					for {
						select {
						case <-stop:
							return nil
						default:
						}
						if err := conn.Exec("INSERT INTO busy SELECT 1 FROM sqlite_schema"); err != nil {
							return err
						}
					}
				}()
			}()
			for range 20 {
				var all sync.WaitGroup
				readers := db.read.(*sqliteReaders)
				for range maxReaders {
					all.Go(func() {
						s, err := readers.look(t.Context())
						if err != nil {
							t.Error(err)
							return
						}
						s.(*sqliteReader).close() // the next one connects anew
						<-readers.turns
					})
				}
				all.Wait()
			}
			close(stop)
			if err := <-written; err != nil {
				t.Error(err)
			}
		})
	}
}

func TestAwaitedCommitsAreCheckpointed(t *testing.T) {
	path := filepath.Join(t.TempDir(), "views.db")
	db, err := OpenSQLite(path, Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	e := db.engine.(*sqliteEngine)
	for _, awaited := range []bool{false, true} {
		e.awaited = awaited
		table := fmt.Sprint("awaited_", awaited)
		err := errors.Join(e.begin(t.Context()), e.plain("CREATE TABLE "+table+" (n INTEGER)"), e.commit(t.Context()), e.checkpoints.close())
		file, unread := os.ReadFile(path)
		if copied := bytes.Contains(file, []byte(table)); err != nil || unread != nil || copied != awaited {
			t.Errorf("%s: copied from the write-ahead log: %t (%v, %v)", table, copied, err, unread)
		}
	}
}

func TestFullStatementCacheDropsOneStatement(t *testing.T) {
	db, err := OpenMemory(Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	look, err := db.read.look(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer look.end()
	for i := range int64(2 * maxPrepared) {
		var got int64
		if err := look.rows(t.Context(), fmt.Sprint("SELECT ", i), nil, []any{&got}, func() bool { return true }); err != nil || got != i {
			t.Fatalf("SELECT %d: %d, %v", i, got, err)
		}
		if kept := len(look.(*sqliteReader).prepared); i >= maxPrepared && kept != maxPrepared {
			t.Fatalf("after %d queries %d statements are kept, want %d", i+1, kept, maxPrepared)
		}
	}
}
