package bench

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"math"
	"path/filepath"
	"time"

	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/bench/projbench"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/exposure"
	"github.com/amends-ledger/amends/projections/quota"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/refusals"
	"github.com/amends-ledger/amends/projections/statistics"
	"github.com/amends-ledger/amends/projections/wallet"
)

// Performance goals for views and exports.
const (
	goalRebuild    = 0.6  // of bare inserts of the same rows into the same database
	goalViewLag    = 250  // milliseconds, 99 of 100, while lagPerSecond payouts come in
	goalExport     = 50   // MB a second
	goalExportHeap = 16e6 // bytes: a few parts of the file are in memory, however many records there are
)

// underWay is how many payouts are between request and paid at a time in the log that
// views are built from. Rows of one that is under way when a batch ends are written
// twice, so the figure depends on it.
const underWay = 250

// lagPerSecond is the load of view_lag_p99_ms, in payouts without SMS.
const lagPerSecond = 5_000

// viewsMeasurements are the rows of views and exports.
func viewsMeasurements() []Measurement {
	return []Measurement{
		{
			Name: "rebuild", Budget: 5 * time.Second, Measure: measureRebuild,
			Rows: []string{"views_rebuild_sqlite"},
		},
		{
			Name: "lag", Budget: 3 * time.Second, Measure: measureLag,
			Rows: []string{"view_lag_p99_ms"},
		},
		{
			Name: "export", Budget: 2 * time.Second, Measure: measureExport,
			Rows: []string{"export_csv_mb_s", "export_csv_memory_bytes"},
		},
	}
}

// viewsMeasured are all views of the product.
func viewsMeasured() []*projections.View {
	return []*projections.View{
		wallet.View(), quota.View(), records.View(), exposure.View(), refusals.View(), statistics.View(),
	}
}

// rebuilding is a log and the rows that the views have of it.
type rebuilding struct {
	e    *Env
	log  *segment.Log
	rows iter.Seq2[*projections.Schema, []any]
	n    int // rows
	size string
}

// measureRebuild builds all views from a log, as the first start after their database
// was deleted does (every event is read, decoded and applied, and all indexes are
// there at its end), and inserts the rows that come of it into the same tables of an
// equal database with nothing else to do. The inserts keep all indexes at each row, as
// plain ones do; the views sort those for queries when their rows are there.
func measureRebuild(ctx context.Context, e *Env) (rows []Row, err error) {
	payouts, merchants := e.Size.Of(60, 2_000, 20_000, 100_000), e.Size.Of(3, 100, 100, 1_000)
	dir, err := e.Sub("ledger")
	if err != nil {
		return nil, err
	}
	rig, err := OpenRig(ctx, RigOptions{Dir: dir, Merchants: merchants, SMS: true, SegmentBytes: segmentBytes(e.Size)})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, rig.Close()) }()
	fill := NewPayouts(rig, Many, merchants, 1)
	for done := 0; done < payouts; done += underWay {
		e.Say("filling a ledger: %d of %d payouts with SMS", done, payouts)
		if err := fill.Fill(ctx, min(underWay, payouts-done), nil); err != nil {
			return nil, err
		}
	}
	b := &rebuilding{e: e, log: rig.Store}
	first, err := projections.OpenSQLite(filepath.Join(e.Dir, "first.db"), projections.Options{})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, first.Close()) }()
	if _, err := projbench.Build(ctx, b.log, first, viewsMeasured()); err != nil {
		return nil, err
	}
	tail, err := b.log.Tail(ctx)
	if err != nil {
		return nil, err
	}
	inserted, err := projections.RowsOf(ctx, first, viewsMeasured())
	if err != nil {
		return nil, err
	}
	if b.n, err = projbench.Rows(ctx, first, viewsMeasured()); err != nil {
		return nil, err
	}
	b.rows, b.size = inserted, fmt.Sprintf("%d events of %d payouts with SMS, %d in flight at a time; %d rows of %d views", tail, payouts, underWay, b.n, len(viewsMeasured()))
	return b.row(ctx)
}

// row measures the rebuild and the bare inserts, each in a new database.
func (b *rebuilding) row(ctx context.Context) ([]Row, error) {
	files := 0
	// in calls fn with an empty database and makes rows a second of the time it took,
	// and microseconds of our processor time for a row.
	in := func(perSecond, cpu *float64, fn func(*projections.DB) (time.Duration, error)) error {
		files++
		db, err := projections.OpenSQLite(filepath.Join(b.e.Dir, fmt.Sprintf("views-%d.db", files)), projections.Options{})
		if err != nil {
			return err
		}
		used := CPUTime()
		took, err := fn(db)
		used = CPUTime() - used
		rows := 0
		if err == nil {
			rows, err = projbench.Rows(ctx, db, viewsMeasured())
		}
		if err := errors.Join(err, db.Close()); err != nil {
			return err
		}
		if rows != b.n {
			return fmt.Errorf("the views have %d rows, not %d", rows, b.n)
		}
		*perSecond, *cpu = float64(rows)/took.Seconds(), used.Seconds()*1e6/float64(rows)
		return nil
	}
	build := func(db *projections.DB) (time.Duration, error) {
		return projbench.Build(ctx, b.log, db, viewsMeasured())
	}
	insert := func(db *projections.DB) (time.Duration, error) {
		began := time.Now()
		_, err := projections.Bulk(ctx, db, viewsMeasured(), b.rows)
		return time.Since(began), err
	}
	row, err := b.e.Row(ctx, Row{
		Name: "views_rebuild_sqlite", Unit: "rows/s", Goal: RatioAtLeast(goalRebuild), Size: b.size,
		What:    "all views built from the log into SQLite, decoding and indexes included",
		Against: "bare batched inserts of the same rows into the same tables with their indexes",
	}, func(i int) (out Round, err error) {
		ours := func() error { return in(&out.Ours, &out.OursCPU, build) }
		bare := func() error { return in(&out.Ceiling, &out.CeilingCPU, insert) }
		err = inTurn(i, ours, bare)
		return out, err
	})
	return []Row{row}, err
}

// measureLag appends events as so many payouts a second leave them, and looks how long
// after they were durable the views show them.
func measureLag(ctx context.Context, e *Env) (rows []Row, err error) {
	payouts, merchants := e.Size.Of(100, lagPerSecond*6/10, 4*lagPerSecond, 20*lagPerSecond), e.Size.Of(3, 100, 100, 1_000)
	dir, err := e.Sub("ledger")
	if err != nil {
		return nil, err
	}
	rig, err := OpenRig(ctx, RigOptions{Dir: dir, Merchants: merchants, SegmentBytes: segmentBytes(e.Size)})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, rig.Close()) }()
	if err := NewPayouts(rig, Many, merchants, fillers).Fill(ctx, payouts, func(done int) {
		e.Say("filling a ledger: %d of %d payouts", done, payouts)
	}); err != nil {
		return nil, err
	}
	slowest, least := 0.0, math.MaxFloat64
	row, err := e.Row(ctx, Row{
		Name: "view_lag_p99_ms", Unit: "ms", Goal: AtMost(goalViewLag), Against: "the goal itself",
		What: "p99 lag from a durable event to its visibility in all SQLite views",
		Size: fmt.Sprintf("%d payouts at %d per second, %d events each", payouts, lagPerSecond, EventsOfPayout),
	}, func(i int) (Round, error) {
		lags, err := e.lag(ctx, rig.Store, i)
		slowest, least = max(slowest, lags.Max.Seconds()*1e3), min(least, lags.PerSecond)
		return Round{Ours: lags.P99.Seconds() * 1e3, Ceiling: goalViewLag}, err
	})
	row.Note = fmt.Sprintf("the maximum lag was %.0f ms", slowest)
	if full := float64(lagPerSecond * EventsOfPayout); least < 0.95*full && e.Size > Tiny {
		row.Note += fmt.Sprintf("; the machine reached only %.0f of the %.0f events per second, so the result is unreliable", least, full)
	}
	return []Row{row}, err
}

// lag measures one round on a log and a database of its own.
func (e *Env) lag(ctx context.Context, from *segment.Log, round int) (lags projbench.Lags, err error) {
	dir, err := e.Sub(fmt.Sprintf("live-%d", round))
	if err != nil {
		return lags, err
	}
	live, err := segment.Open(ctx, segment.Options{Dir: filepath.Join(dir, "log"), SegmentBytes: segmentBytes(e.Size)})
	if err != nil {
		return lags, err
	}
	defer func() { err = errors.Join(err, live.Close()) }()
	db, err := projections.OpenSQLite(filepath.Join(dir, "views.db"), projections.Options{})
	if err != nil {
		return lags, err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	return projbench.Lag(ctx, from, live, db, viewsMeasured(), lagPerSecond*EventsOfPayout)
}
