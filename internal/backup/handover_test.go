package backup

import (
	"context"
	"io"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/internal/backup/continuous"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/cluster/members"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
)

var threeNodes = []string{"a", "b", "c"}

// liveBoard has threeNodes, which all keep running.
type liveBoard struct{ beat atomic.Int64 }

func (b *liveBoard) Renew(context.Context, members.Member) (all []members.Entry, _ error) {
	for _, id := range threeNodes {
		all = append(all, members.Entry{Member: members.Member{ID: id}, Beat: b.beat.Add(1)})
	}
	return all, nil
}

func (*liveBoard) Remove(context.Context, ...members.Entry) error { return nil }

func TestUploadsGoToTheNodeThatReachesTheBucket(t *testing.T) {
	for _, reaches := range threeNodes {
		synctest.Test(t, func(t *testing.T) {
			var preferred follow.Memory
			var groups []*members.Group
			for _, id := range threeNodes {
				g, err := members.Join(t.Context(), members.Options{Board: &liveBoard{}, Me: members.Member{ID: id}})
				if err != nil {
					t.Fatal(err)
				}
				groups = append(groups, g)
				go g.Run(t.Context())
				status := func() continuous.Status { return continuous.Status{Running: g.Mine(uploadTask)} }
				go Uploader{Members: g, Preferred: &preferred}.handOver(t.Context(), clock.Real{}, status, func(context.Context) error {
					if id != reaches {
						return io.ErrUnexpectedEOF
					}
					return nil
				})
			}
			time.Sleep(uploadWait)
			for _, g := range groups {
				if got := g.Of(uploadTask).ID; got != reaches {
					t.Errorf("node %s leaves the uploads to %s, want %s", g.Me().ID, got, reaches)
				}
			}
		})
	}
}
