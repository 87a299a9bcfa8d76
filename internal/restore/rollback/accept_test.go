package rollback

import (
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/cluster/lossguard"
	"github.com/amends-ledger/amends/internal/eventlog/moves"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// Commands that a node appended before it noticed a rollback are not part of the common history,
// and a retry of a lost command does not stand in for it.
func TestLastCommonEvent(t *testing.T) {
	t.Parallel()
	log, err := segment.Open(t.Context(), segment.Options{Dir: "/log", FS: vfs.NewMem()})
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	kept := eventstore.Event{ID: uuid.New(), Type: "Noted", Version: 1, RecordedAt: time.Unix(1, 0).UTC(), Data: []byte("{}")}
	retried := kept
	retried.ID, retried.RecordedAt = uuid.New(), time.Unix(2, 0).UTC()
	commit, err := log.Append(t.Context(), eventstore.Write{Stream: "s", Events: []eventstore.Event{kept, retried}})
	if err != nil {
		t.Fatal(err)
	}
	lost := lossguard.EventMark{Bookmark: moves.Mark(&eventstore.Recorded{Event: retried, Stream: "s", Revision: commit.Revision, Position: commit.Position}), RecordedAt: kept.RecordedAt.UnixNano()}
	a := acceptance{store: log, own: lossguard.Mark{Event: lost}}
	if common, err := a.lastCommon(t.Context()); err != nil || common.ID != kept.ID {
		t.Errorf("the last common event is at %d (%v), want the first", common.Position, err)
	}
}
