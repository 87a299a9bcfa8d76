package projections_test

import (
	"context"
	"log/slog"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/wallet"
)

// partitioned is a log whose subscribers wait until the partition ends.
type partitioned struct {
	eventstore.Store
	subscribed, ended chan struct{}
}

func (p partitioned) Subscribe(ctx context.Context, after eventstore.Position, f eventstore.Filter, h eventstore.Handler) error {
	select {
	case p.subscribed <- struct{}{}:
		<-p.ended
	case <-p.ended:
	}
	return p.Store.Subscribe(ctx, after, f, h)
}

// The wallet's entries are inserted without a look, so the first sign of the other runner is a duplicate key.
func TestOvertakenRunnerReportsNoFault(t *testing.T) {
	t.Parallel()
	log, views, open := projtest.NewLog(), []*projections.View{wallet.View()}, projtest.SQLite(t)
	credit(t, log, "a", 1)
	db := open(t, projections.Options{})
	projtest.Run(t, log, db, views, projections.RunnerOptions{})
	var logged strings.Builder
	cutOff := partitioned{log, make(chan struct{}), make(chan struct{})}
	r, stop := projtest.Start(t, cutOff, open(t, projections.Options{}), views, projections.RunnerOptions{Log: slog.New(slog.NewTextHandler(&logged, nil))})
	<-cutOff.subscribed
	tail := credit(t, log, "a", 2)
	projtest.Run(t, log, db, views, projections.RunnerOptions{})

	close(cutOff.ended)
	if err := r.WaitFor(wait(t), tail); err != nil {
		t.Error(err)
	}
	stop()
	if got := logged.String(); !strings.Contains(got, "another process has advanced it") || strings.Contains(got, "level=WARN") {
		t.Errorf("the runner logged:\n%s", got)
	}
}
