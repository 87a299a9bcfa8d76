package backup

import (
	"context"
	"log/slog"
	"slices"

	"github.com/amends-ledger/amends/internal/backup/continuous"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/cluster/members"
)

const (
	uploadTask = "continuous backup"
	// handOverAfter without a complete upload, the bucket is probed for as long. Another node can then
	// upload before uploadWait is over.
	handOverAfter = uploadWait / 5
)

// handOver passes the uploads on to the next node while this one cannot reach the bucket. If no node
// can, they take turns.
func (u Uploader) handOver(ctx context.Context, wall clock.Clock, status func() continuous.Status, probe func(context.Context) error) {
	for range clock.Ticks(ctx, clusterInterval/2) {
		if id, err := u.Preferred.Load(); err == nil {
			u.Members.Prefer(uploadTask, string(id))
		}
		me, s := u.Members.Me(), status()
		able := slices.DeleteFunc(u.Members.Live(), func(m members.Member) bool { return m.Level < me.Level }) // they would not know
		if len(able) < 2 || !s.Running || wall.Now().Sub(s.At) < handOverAfter || !u.Members.Mine(uploadTask) {
			continue
		}
		limited, cancel := context.WithTimeout(ctx, handOverAfter)
		err := probe(limited)
		cancel()
		if err == nil || ctx.Err() != nil {
			continue
		}
		next := able[(slices.IndexFunc(able, func(m members.Member) bool { return m.ID == me.ID })+1)%len(able)]
		if u.Preferred.Save([]byte(next.ID)) == nil { // else the next round tries again
			slog.Warn("backup: bucket unreachable; handing the uploads over", "node", next.ID, "error", err)
		}
	}
}
