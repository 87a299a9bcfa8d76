package consumer_test

import (
	"errors"
	"io"
	"testing"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/consumer"
	"github.com/amends-ledger/amends/internal/eventlog/epochs"
	"github.com/amends-ledger/amends/internal/eventlog/moves"
	"github.com/amends-ledger/amends/internal/eventlog/moves/movestest"
)

type keeper struct {
	data []byte
	err  error
}

func (k *keeper) Load() ([]byte, error) { return k.data, k.err }

func (k *keeper) Save(data []byte) error {
	k.data = data
	return k.err
}

type state moves.Bookmark

func (s *state) Bookmark() moves.Bookmark { return moves.Bookmark(*s) }

func TestResumeInMovedLog(t *testing.T) {
	dir, from, to := t.TempDir(), movestest.NewLog(1), movestest.NewLog(10)
	movestest.Fill(t, from, 3)
	movestest.Move(t, dir, from, to)
	second, err := moves.MarkAt(t.Context(), from, 2)
	if err != nil {
		t.Fatal(err)
	}
	lost := second
	lost.ID[0]++
	saved := func(b moves.Bookmark) *keeper {
		k := &keeper{}
		if err := (consumer.Cursor{Keeper: k}).Save(b); err != nil {
			t.Fatal(err)
		}
		return k
	}
	for name, c := range map[string]struct {
		keeper  *keeper
		at      eventstore.Position
		resumed bool
		err     error
	}{
		"bookmark":      {keeper: saved(second), at: 20, resumed: true},
		"bare position": {keeper: saved(moves.Bookmark{Position: 2}), at: 20, resumed: true},
		"start of log":  {keeper: saved(moves.Bookmark{}), at: 0, resumed: true},
		"lost event":    {keeper: saved(lost), at: 30},
		"first run":     {keeper: &keeper{}, at: 30},
		"invalid JSON":  {keeper: &keeper{data: []byte("{")}, at: 30},
		"bad checksum":  {keeper: &keeper{err: consumer.ErrDamaged}, at: 30},
		"read error":    {keeper: &keeper{err: io.ErrClosedPipe}, err: io.ErrClosedPipe},
	} {
		cursor := consumer.Cursor{Store: to, Keeper: c.keeper, Moves: moves.NewTable(dir, to)}
		at, resumed, err := cursor.Resume(t.Context(), &state{})
		if at.Position != c.at || resumed != c.resumed || !errors.Is(err, c.err) {
			t.Errorf("%s: position %d, resumed %v, error %v; want %d, %v, %v", name, at.Position, resumed, err, c.at, c.resumed, c.err)
		}
	}
}

func TestLocateAfterRestore(t *testing.T) {
	cursor := consumer.Cursor{Store: movestest.NewLog(1)}
	movestest.Fill(t, cursor.Store, 3)
	present, err := moves.MarkAt(t.Context(), cursor.Store, 3)
	if err != nil {
		t.Fatal(err)
	}
	missing, restores := present, epochs.List{{ID: "e1", Common: 1}}
	missing.ID[0]++
	if at, lost, err := cursor.Locate(t.Context(), present, restores); at != present || lost || err != nil {
		t.Errorf("an event after the restore: %+v, lost %v, error %v", at, lost, err)
	}
	if at, lost, err := cursor.Locate(t.Context(), missing, restores); at.Position != 1 || !lost || err != nil {
		t.Errorf("a lost event: %+v, lost %v, error %v", at, lost, err)
	}
	if _, lost, err := cursor.Locate(t.Context(), missing, nil); lost || !errors.Is(err, eventstore.ErrPosition) {
		t.Errorf("an event of another log: lost %v, error %v", lost, err)
	}
}
