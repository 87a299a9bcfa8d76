package moves_test

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/moves"
	"github.com/amends-ledger/amends/internal/eventlog/moves/movestest"
)

func grow(t *testing.T, s eventstore.Store, events int) {
	t.Helper()
	for range events {
		if _, err := s.Append(t.Context(), eventstore.Write{
			Stream: "s", Expect: eventstore.Expect{Kind: eventstore.Any}, Events: []eventstore.Event{{ID: uuid.New(), Type: "T", Version: 1}},
		}); err != nil {
			t.Fatal(err)
		}
	}
}

func wantFormer(t *testing.T, table *moves.Table, want map[eventstore.Position][]eventstore.Position) {
	t.Helper()
	for at, want := range want {
		events, err := table.Former(t.Context(), at)
		var got []eventstore.Position
		for _, e := range events {
			got = append(got, e.Position)
		}
		if err != nil || !slices.Equal(got, want) {
			t.Errorf("former position %d is now %v (%v), want %v", at, got, err, want)
		}
	}
}

func TestTable(t *testing.T) {
	type translated = map[eventstore.Position][]eventstore.Position
	dir := t.TempDir()
	first, second, third := movestest.NewLog(1), movestest.NewLog(3), movestest.NewLog(100)
	grow(t, first, 4)
	movestest.Move(t, dir, first, second)
	grow(t, first, 2)
	movestest.Move(t, dir, first, second)
	if files, _ := os.ReadDir(dir); len(files) != 1 {
		t.Errorf("a copy that was run twice left %v", files)
	}
	// The ledger has not switched yet.
	wantFormer(t, moves.NewTable(dir, first), translated{1: nil, 3: nil, 6: nil})

	grow(t, second, 2)
	wantFormer(t, moves.NewTable(dir, second), translated{0: nil, 1: {3}, 3: {9}, 6: {18}, 7: nil, 21: nil})

	movestest.Move(t, dir, second, third)
	wantFormer(t, moves.NewTable(dir, third), translated{2: {200}, 6: {200, 600}, 7: nil, 24: {800}, 25: nil})

	movestest.Move(t, dir, third, first)
	wantFormer(t, moves.NewTable(dir, first), translated{2: nil, 6: {2}, 800: {8}, 801: nil})
}

func TestDamagedTableDoesNotMistranslate(t *testing.T) {
	dir, from, to := t.TempDir(), movestest.NewLog(1), movestest.NewLog(2)
	grow(t, from, 5)
	movestest.Move(t, dir, from, to)
	names, _ := filepath.Glob(filepath.Join(dir, "*"))
	data, err := os.ReadFile(names[0])
	if err != nil {
		t.Fatal(err)
	}
	data[15] = 4 // the first event's new position is now the second's
	if err := os.WriteFile(names[0], data, 0o600); err != nil {
		t.Fatal(err)
	}
	if events, err := moves.NewTable(dir, to).Former(t.Context(), 1); err == nil {
		t.Errorf("translated to %v", events)
	}
}

func TestBookmark(t *testing.T) {
	dir, from, to := t.TempDir(), movestest.NewLog(1), movestest.NewLog(3)
	grow(t, from, 5)
	movestest.Move(t, dir, from, to)
	mark, err := moves.MarkAt(t.Context(), from, 3)
	if err != nil {
		t.Fatal(err)
	}
	if found, err := mark.Find(t.Context(), to, nil); err != nil || found.Position != 9 {
		t.Errorf("bookmark: position %d, %v", found.Position, err)
	}
	if found, err := (moves.Bookmark{Position: 3}).Find(t.Context(), to, moves.NewTable(dir, to)); err != nil || found.Position != 9 || found.ID != mark.ID {
		t.Errorf("bare position: %+v, %v", found, err)
	}
	other := movestest.NewLog(1)
	grow(t, other, 5)
	if _, err := mark.Find(t.Context(), other, nil); !errors.Is(err, eventstore.ErrPosition) {
		t.Errorf("bookmark of another log: %v", err)
	}
}
