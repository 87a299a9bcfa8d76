package bench

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/ledger"
)

// callerRow is a row of callers that ask for payouts, each one at a time.
type callerRow struct {
	name    string
	spread  Spread
	callers int
	goal    *Goal
}

var callerRows = []callerRow{
	{"hot_64", Hot, 64, RatioAtLeast(goalOfGroupCommit)},
	{"hot_1024", Hot, 1024, RatioAtLeast(goalOfGroupCommit)},
	{"many_64", Many, 64, RatioAtLeast(goalOfGroupCommit)},
	{"many_1024", Many, 1024, RatioAtLeast(goalOfGroupCommit)},
	{"zipf_1024", Zipf, 1024, nil},
	{"single", Hot, 1, RatioAtLeast(goalOfSingle)},
}

// batchPayouts is how many payouts a batch has: as many as make a full record of the
// ceiling's.
const batchPayouts = 500

// callersAtWork is what the rows of callers share: a ledger with one merchant, one
// with many, and the bare disk. Each is made when a row first needs it.
type callersAtWork struct {
	e       *Env
	disk    *Disk
	many    int  // merchants
	crowded *Rig // with many merchants; nil until it is needed
	hot     *Rig // of the row that is measured
	hots    int  // that there were
}

func measureCallers(ctx context.Context, e *Env) (rows []Row, err error) {
	w := &callersAtWork{e: e, many: e.Size.Of(20, 2_000, 10_000, 10_000)}
	defer func() {
		err = errors.Join(err, w.closeHot())
		if w.crowded != nil {
			err = errors.Join(err, w.crowded.Close())
		}
		if w.disk != nil {
			w.disk.Close()
		}
	}()
	if w.disk, err = OpenDisk(e.Dir); err != nil {
		return nil, err
	}
	for _, c := range callerRows {
		if !e.Wants(c.name) {
			continue
		}
		row, err := w.measure(ctx, c)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", c.name, err)
		}
		rows = append(rows, row)
	}
	for _, more := range []struct {
		name    string
		measure func(context.Context) (Row, error)
	}{{"batch", w.batch}, {"p99_half_load", w.halfLoad}} {
		if !e.Wants(more.name) {
			continue
		}
		row, err := more.measure(ctx)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", more.name, err)
		}
		rows = append(rows, row)
	}
	return rows, nil
}

// payouts are ready to be asked for. All payouts of a ledger stay open, since nobody
// pays them, and each makes the next a little slower: so a row of one merchant gets a
// ledger of its own. The rows of many share one, which takes seconds to set up.
func (w *callersAtWork) payouts(ctx context.Context, spread Spread, callers int) (*Payouts, int, error) {
	r, merchants, err := w.crowded, w.many, error(nil)
	switch {
	case spread == Hot:
		if err = w.closeHot(); err == nil {
			w.hots++
			w.hot, err = w.open(ctx, fmt.Sprint("hot-", w.hots), 1)
			r, merchants = w.hot, 1
		}
	case r == nil:
		w.crowded, err = w.open(ctx, "many", w.many)
		r = w.crowded
	}
	if err != nil {
		return nil, 0, err
	}
	p := NewPayouts(r, spread, merchants, callers)
	bytes, err := p.Bytes(ctx)
	return p, bytes, err
}

func (w *callersAtWork) open(ctx context.Context, name string, merchants int) (*Rig, error) {
	dir, err := w.e.Sub(name)
	if err != nil {
		return nil, err
	}
	w.e.Say("setting up %d merchants", merchants)
	return OpenRig(ctx, RigOptions{Dir: dir, Merchants: merchants})
}

func (w *callersAtWork) closeHot() (err error) {
	if w.hot != nil {
		err = w.hot.Close()
		w.hot = nil
	}
	return err
}

// ceiling is what the bare disk does for so many callers.
func (w *callersAtWork) ceiling(callers, bytes int) (Result, error) {
	if callers == 1 {
		return w.disk.Single(bytes, w.e.Size.RoundTime())
	}
	return w.disk.GroupCommit(callers, bytes, w.e.Size.RoundTime())
}

func (w *callersAtWork) measure(ctx context.Context, c callerRow) (Row, error) {
	p, bytes, err := w.payouts(ctx, c.spread, c.callers)
	if err != nil {
		return Row{}, err
	}
	what := map[Spread]string{
		Hot: "payouts of one merchant", Many: fmt.Sprintf("payouts of %d merchants, round-robin", w.many),
		Zipf: fmt.Sprintf("payouts of %d merchants, skewed towards the first", w.many),
	}[c.spread]
	against := "group commit of the same number of bytes, same callers"
	if c.callers == 1 {
		against = "one append of the same number of bytes and one sync"
	}
	return w.e.Row(ctx, Row{
		Name: c.name, Unit: "acks/s", Goal: c.goal, What: what, Against: against,
		Size: fmt.Sprintf("%d callers, %s per round, %d bytes per payout", c.callers, w.e.Size.RoundTime(), bytes),
	}, func(i int) (Round, error) {
		return compare(i,
			func() (Result, error) { return Run(c.callers, w.e.Size.RoundTime(), p.Do) },
			func() (Result, error) { return w.ceiling(c.callers, bytes) })
	})
}

// compare measures both sides of a round, one after the other.
func compare(i int, ours, ceiling func() (Result, error)) (Round, error) {
	var r Round
	measureOurs := func() error {
		res, err := ours()
		r.Ours, r.OursCPU = res.PerSecond(), microseconds(res.CPUPerAck())
		return err
	}
	measureCeiling := func() error {
		res, err := ceiling()
		r.Ceiling, r.CeilingCPU = res.PerSecond(), microseconds(res.CPUPerAck())
		return err
	}
	err := inTurn(i, measureOurs, measureCeiling)
	return r, err
}

func microseconds(d time.Duration) float64 { return float64(d.Nanoseconds()) / 1000 }

// batch is one caller that asks for many payouts at a time.
func (w *callersAtWork) batch(ctx context.Context) (Row, error) {
	p, bytes, err := w.payouts(ctx, Hot, 1)
	if err != nil {
		return Row{}, err
	}
	requests := make([]ledger.Request, batchPayouts)
	ask := func(int, int) error {
		for i := range requests {
			requests[i] = p.Next(0)
		}
		return p.rig.accept(ctx, requests)
	}
	record := min(batchPayouts*bytes, MaxRecord)
	each := func(r Result, err error) (Result, error) {
		r.Acks *= batchPayouts
		return r, err
	}
	return w.e.Row(ctx, Row{
		Name: "batch", Unit: "acks/s", What: "batched payouts of one merchant by one caller",
		Against: "appends of the same number of bytes, one sync each",
		Size:    fmt.Sprintf("%d payouts per call, %s per round", batchPayouts, w.e.Size.RoundTime()),
	}, func(i int) (Round, error) {
		return compare(i,
			func() (Result, error) { return each(Run(1, w.e.Size.RoundTime(), ask)) },
			func() (Result, error) { return each(w.disk.Single(record, w.e.Size.RoundTime())) })
	})
}

// halfLoadCallers share half of what as many callers get done at most.
const halfLoadCallers = 64

// halfLoad is how long the slowest of a hundred payouts takes while the ledger has
// half the work that it can do, against one sync.
func (w *callersAtWork) halfLoad(ctx context.Context) (Row, error) {
	p, bytes, err := w.payouts(ctx, Hot, halfLoadCallers)
	if err != nil {
		return Row{}, err
	}
	d, slowest := w.e.Size.RoundTime(), []float64{}
	row, err := w.e.Row(ctx, Row{
		Name: "p99_half_load", Unit: "µs", Goal: RatioAtMost(goalHalfLoadP99),
		What:    "p99 payout latency at 50% load",
		Against: "median latency of one append and sync",
		Size:    fmt.Sprintf("%d callers, %s per round", halfLoadCallers, d),
	}, func(i int) (Round, error) {
		most, err := Run(halfLoadCallers, d/2, p.Do)
		if err != nil {
			return Round{}, err
		}
		sync, err := w.disk.Single(bytes, d/2)
		if err != nil {
			return Round{}, err
		}
		slowest = append(slowest, microseconds(sync.Latencies.Quantile(0.99)))
		half, err := Paced(halfLoadCallers, most.PerSecond()/2, d, p.Do)
		return Round{
			Ours: microseconds(half.Latencies.Quantile(0.99)), Ceiling: microseconds(sync.Latencies.Quantile(0.5)),
			OursCPU: microseconds(half.CPUPerAck()), CeilingCPU: microseconds(sync.CPUPerAck()),
		}, err
	})
	if err == nil {
		row.Note = fmt.Sprintf("p99 latency of a bare sync was %.0f µs", median(slowest))
	}
	return row, err
}
