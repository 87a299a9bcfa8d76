package follow

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
)

// The file is cursors/timers.cursor of a ledger that release 5d570760 wrote.
func TestReleasedCheckpointLoads(t *testing.T) {
	const stored = "0cc49cd7\n" + `{"version":1,"subscriber":"timers","position":43,` +
		`"last":{"stream":"merchant-m1","revision":30,"id":"3cb1b462-6823-5572-9801-cf86d995150d"},` +
		`"open":[{"key":"P4C048CCPY5FW74BCSCC7-D1","stream":"merchant-m1","revision":30,"position":34}]}`
	store := newStore(t)
	fill := func(stream string, n int) {
		for range n {
			add(t, store, stream, other, "x")
		}
	}
	fill("platform", 3)
	fill("merchant-m1", 30)
	if _, err := store.Append(t.Context(), eventstore.Write{Stream: "merchant-m1", Expect: eventstore.At(29), Events: []eventstore.Event{{
		ID: uuid.MustParse("3cb1b462-6823-5572-9801-cf86d995150d"), Type: asked, Version: 1, RecordedAt: time.Unix(1, 0), Data: []byte("x"), Meta: []byte("{}"),
	}}}); err != nil {
		t.Fatal(err)
	}
	fill("platform", 9)
	path := filepath.Join(t.TempDir(), "timers.cursor")
	if err := os.WriteFile(path, []byte(stored), 0o600); err != nil {
		t.Fatal(err)
	}

	f := New(Options{Name: "timers", Store: store, Keeper: File(path)}, newDesk(done))
	if err := f.restore(t.Context()); err != nil || f.Stats() != (Stats{Position: 43, Active: 1}) {
		t.Fatalf("restored %+v, %v", f.Stats(), err)
	}
	if err := f.save(); err != nil {
		t.Fatal(err)
	}
	if got, err := os.ReadFile(path); err != nil || string(got) != stored {
		t.Errorf("saved again as %s, %v", got, err)
	}
}
