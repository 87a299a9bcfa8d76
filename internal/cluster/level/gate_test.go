package level

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cluster/members"
)

// upgradeBoard has an older node beside the caller, until that stops cleanly.
type upgradeBoard struct {
	beat    atomic.Int64
	stopped atomic.Bool
}

func (b *upgradeBoard) Renew(_ context.Context, me members.Member) ([]members.Entry, error) {
	beat := b.beat.Add(1)
	all := []members.Entry{{Member: me, Beat: beat}}
	if !b.stopped.Load() {
		all = append(all, members.Entry{Member: members.Member{ID: "old", Level: domain.Level - 1}, Beat: beat})
	}
	return all, nil
}

func (*upgradeBoard) Remove(context.Context, ...members.Entry) error { return nil }

func TestStoppedOlderNodeCountsForFourSeconds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		board := &upgradeBoard{}
		group, err := members.Join(t.Context(), members.Options{Board: board, Me: members.Member{ID: "new", Level: domain.Level}})
		if err != nil {
			t.Fatal(err)
		}
		go func() { _ = group.Run(t.Context()) }()
		gate := &Gate{Members: group}
		time.Sleep(500 * time.Millisecond)
		board.stopped.Store(true)
		for _, step := range []struct {
			after             time.Duration
			found, justJoined bool
		}{{time.Second, true, true}, {2 * time.Second, true, true}, {time.Second, true, false}, {time.Second, false, false}} {
			time.Sleep(step.after)
			_, found := gate.OlderNode()
			if found != step.found || group.JustJoined() != step.justJoined {
				t.Errorf("at beat %d: found %t, just joined %t; want %+v", board.beat.Load(), found, group.JustJoined(), step)
			}
		}
	})
}
