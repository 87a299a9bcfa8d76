package query

import (
	"log/slog"
	"path/filepath"
	"sync"
	"testing"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
)

func TestConcurrentSavesLeaveAReadersRecordIntact(t *testing.T) {
	t.Parallel()
	file := follow.File(filepath.Join(t.TempDir(), "reader.cursor"))
	r := NewRestores(nil, func(string) follow.Keeper { return file }, slog.New(slog.DiscardHandler))
	reader := &Reader{Restores: r}
	var saves sync.WaitGroup
	for i := range 8 {
		saves.Go(func() {
			for range 25 {
				r.mu.Lock()
				r.records["a"], r.unsaved["a"] = readerRecord{Returned: [2]eventstore.Position{1 << (4 * i)}}, true
				r.mu.Unlock()
				reader.SaveReader("a")
				if _, err := file.Load(); err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	saves.Wait()
}
