package reconcile

import (
	"errors"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/storage/archive"
	"github.com/amends-ledger/amends/internal/workflow"
)

func TestOriginalsCheckTheirChunks(t *testing.T) {
	ctx, files, unknown := t.Context(), Originals{Dir: t.TempDir()}, strings.Repeat("a", 64)
	for _, size := range []int{0, archive.ChunkBytes + 1} {
		if _, err := files.PutChunk(ctx, make([]byte, size)); !errors.As(err, new(*domain.Invalid)) {
			t.Errorf("a chunk of %d bytes: %v", size, err)
		}
	}
	if _, err := files.Put(ctx, types.StatementFileUpload{Chunks: []string{unknown}}, march(1), Decisions{}); !errors.As(err, new(*domain.Invalid)) {
		t.Errorf("a file without its chunk: %v", err)
	}
	if _, err := files.Chunk(ctx, unknown); !errors.As(err, new(*workflow.NotFound)) {
		t.Errorf("an unknown chunk: %v", err)
	}
	if _, err := (Originals{}).List(ctx, Decisions{}); !errors.As(err, new(*workflow.NotFound)) {
		t.Errorf("a server without files: %v", err)
	}
	if err := (Originals{}).EncryptAll(ctx); err != nil {
		t.Error(err)
	}
}

// Earlier releases stored no period. The next import needs that of a rail's newest file.
func TestNewestFileGetsAPeriod(t *testing.T) {
	files := Originals{Dir: t.TempDir()}
	for day, f := range []struct{ rail, closing string }{{"bank", "1"}, {"bank", "2"}, {"no balance", ""}} {
		info := types.StatementFileInfo{
			Rail: f.rail, Totals: []types.StatementTotals{{ClosingBalance: f.closing}}, Movements: []types.StatementMovement{{Day: "2026-03-02", Amount: "1"}},
		}
		if _, err := files.Put(t.Context(), types.StatementFileUpload{StatementFileInfo: info}, march(day), Decisions{}); err != nil {
			t.Fatal(err)
		}
	}
	all, err := files.List(t.Context(), Decisions{})
	if err != nil || all[0].Period != nil || all[1].Period == nil || all[1].Period.Balances[0].Closing != "2" || all[2].Period != nil {
		t.Errorf("%+v, %v", all, err)
	}
}
