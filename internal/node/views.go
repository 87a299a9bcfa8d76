package node

import (
	"context"
	"log/slog"
	"time"

	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/exposure"
	"github.com/amends-ledger/amends/projections/quota"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/refusals"
	"github.com/amends-ledger/amends/projections/statistics"
	"github.com/amends-ledger/amends/projections/wallet"
)

// Views are the read models, all of them.
func Views() []*projections.View {
	return []*projections.View{
		wallet.View(), quota.View(), records.View(), exposure.View(), refusals.View(), statistics.View(),
	}
}

// pouring are the options of the views while events pour in and nobody reads: rows
// that change several times in a second are written once. Who waits for the views
// does not wait that long.
var pouring = projections.RunnerOptions{Gather: time.Second, Batch: 2 * projections.DefaultBatch}

// ViewStatus is Runner.Status. While the log is behind, the runner waits, and the views are
// reported as it left them.
func (m *Node) ViewStatus(ctx context.Context) ([]projections.Status, error) {
	if m.guard.Err() == nil {
		return m.Runner.Status(ctx)
	}
	tail, err := m.Unchecked.Tail(ctx)
	if err != nil {
		return nil, err
	}
	return projections.Inspect(ctx, m.DB, Views(), tail)
}

// CommandViewsLog is the logger for the views of a command, which shows a rebuild's progress itself.
func CommandViewsLog() *slog.Logger { return slog.New(warnings{slog.Default().Handler()}) }

// warnings drops what is less than a warning.
type warnings struct{ slog.Handler }

// Enabled implements slog.Handler.
func (w warnings) Enabled(ctx context.Context, level slog.Level) bool {
	return level >= slog.LevelWarn && w.Handler.Enabled(ctx, level)
}
