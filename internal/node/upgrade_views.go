package node

import (
	"context"
	"log/slog"
	"slices"

	"github.com/amends-ledger/amends/projections"
)

// During a rolling upgrade the shared views stay with the older release for as long as one of its
// nodes runs, because that node can read no others. An upgraded node is therefore on standby, which
// every release honours, and serves reads from its own copy until the shared views are rebuilt.

// checkViewRelease finds out whether the shared views are still those of another release.
func (m *Node) checkViewRelease(ctx context.Context) error {
	if !m.otherViews.Load() {
		return nil
	}
	all, err := projections.Inspect(ctx, m.DB, Views(), 0)
	if err != nil {
		return err
	}
	built := slices.ContainsFunc(all, func(s projections.Status) bool { return s.State != projections.Unbuilt })
	lacking := slices.ContainsFunc(all, func(s projections.Status) bool {
		return s.State == projections.Unbuilt || s.State == projections.Outdated
	})
	m.otherViews.Store(built && lacking)
	return nil
}

// bridgeViews serves reads from a file until the shared views are current. A node that is alone
// needs none: it rebuilds the shared views at once.
func (m *Node) bridgeViews(file string) error {
	if !m.otherViews.Load() || len(m.Members.Live()) < 2 {
		return nil
	}
	run, err := m.Runner.Bridge(file)
	if err != nil {
		return err
	}
	slog.Info("upgrade: the shared views are of another release; building this node's own copy", "file", file)
	m.Start("copy of the views", func(ctx context.Context) error {
		err := run(ctx)
		switch {
		case err != nil: // readiness reports the shared views from now on
			slog.Error("upgrade: this node's copy of the views failed", "error", err)
		case ctx.Err() == nil:
			slog.Info("upgrade: the shared views are rebuilt; this node's copy is deleted")
		}
		<-ctx.Done()
		return nil
	})
	return nil
}

// viewsStarting reports whether readers are better sent to another node, because this one has not
// had current views since its start.
func (m *Node) viewsStarting(all []projections.Status) bool {
	if m.viewsStarted.Load() {
		return false
	}
	behind := slices.ContainsFunc(all, func(s projections.Status) bool { return s.Position < m.startTail })
	if !behind && !m.Runner.Rebuilding() {
		m.viewsStarted.Store(true)
		return false
	}
	return len(m.Members.Live()) > 1
}
