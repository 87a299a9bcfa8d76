package bench

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"runtime"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/ledger"
)

// filled is a ledger on the disk whose payouts have all been paid, which the rows of
// the log share.
type filled struct {
	e         *Env
	dir       string
	plain     string // folder with the log's files as they were before they were compressed
	payouts   int
	merchants int
	events    int64
	cost      diskCost
}

func measureLog(ctx context.Context, e *Env) ([]Row, error) {
	f, err := fill(ctx, e)
	if err != nil {
		return nil, err
	}
	var rows []Row
	for _, part := range []struct {
		rows    []string
		measure func(context.Context) ([]Row, error)
	}{
		{[]string{"ready_seconds", "first_command_seconds"}, f.start},
		{[]string{"fold", "fsck"}, f.read},
		{[]string{"disk_bytes_per_payout"}, f.disk},
		{[]string{"grown_1024"}, f.grown},
	} {
		if !e.WantsAny(part.rows...) {
			continue
		}
		more, err := part.measure(ctx)
		if err != nil {
			return nil, err
		}
		rows = append(rows, more...)
	}
	return rows, nil
}

// segmentBytes makes a small log have full segments too, as a large one has.
func segmentBytes(s Size) int64 { return int64(s.Of(1<<20, 8<<20, 0, 0)) }

// fill makes the ledger, weighs it and leaves its files.
func fill(ctx context.Context, e *Env) (*filled, error) {
	events := e.Size.Of(12_000, 120_000, 400_000, readyEvents)
	f := &filled{e: e, payouts: events / EventsOfPayout, merchants: e.Size.Of(5, 100, 100, 10_000)}
	var err error
	if f.dir, err = e.Sub("ledger"); err != nil {
		return nil, err
	}
	r, err := OpenRig(ctx, RigOptions{Dir: f.dir, Merchants: f.merchants, SegmentBytes: segmentBytes(e.Size), Uncompressed: true})
	if err != nil {
		return nil, err
	}
	hot := min(f.payouts/2, exemptCount*9/10) // of one merchant; an agent has no more exempt ones a day
	for _, part := range []struct {
		spread  Spread
		payouts int
	}{{Hot, hot}, {Many, f.payouts - hot}} {
		if err = NewPayouts(r, part.spread, f.merchants, fillers).Fill(ctx, part.payouts, func(done int) {
			e.Say("filling a ledger: %d of %d payouts, %s", done, part.payouts, part.spread)
		}); err != nil {
			break
		}
	}
	if err = errors.Join(err, r.Close()); err != nil {
		return nil, err
	}
	if f.plain, err = e.Sub("plain"); err != nil {
		return nil, err
	}
	if err := linkFiles(filepath.Join(f.dir, "log"), f.plain); err != nil {
		return nil, err
	}
	e.Say("compressing the ledger and measuring its size")
	f.cost, err = measureDisk(ctx, f.dir, f.payouts, EventsOfPayout)
	return f, err
}

func (f *filled) size() string {
	return fmt.Sprintf("%d events of %d merchants", f.events, f.merchants)
}

// start opens the ledger as a process does, and closes it.
func (f *filled) start(ctx context.Context) ([]Row, error) {
	rows, err := f.e.Rows(ctx, []Row{
		{Name: "ready_seconds", Unit: "s", What: "time from opening the log to accepting commands, with a warm file cache"},
		{Name: "first_command_seconds", Unit: "s", What: "first read after startup of a merchant with half of all payouts"},
	}, func(int) ([]Round, error) {
		r, start, err := MeasureStart(ctx, f.dir)
		if err != nil {
			return nil, err
		}
		f.events = start.Events
		return []Round{{Ours: start.Ready().Seconds()}, {Ours: start.FirstCommand().Seconds()}}, r.Close()
	})
	if err != nil {
		return nil, err
	}
	ready := &rows[0]
	if f.events >= readyEvents {
		ready.aim(AtMost(goalReady))
	} else {
		ready.Note = fmt.Sprintf("the goal, %.0f s, is for %d events: amends bench --full --only ready_seconds", goalReady, readyEvents)
	}
	return f.wanted(rows), nil
}

func (f *filled) wanted(rows []Row) (out []Row) {
	for _, r := range rows {
		if f.e.Wants(r.Name) {
			r.Size = f.size()
			out = append(out, r)
		}
	}
	return out
}

// read measures how fast the log becomes states again, and how fast it is proved,
// against reading the same files with a checksum over all bytes.
func (f *filled) read(ctx context.Context) (rows []Row, err error) {
	r, start, err := MeasureStart(ctx, f.dir)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, r.Close()) }()
	f.events = start.Events
	workers := runtime.GOMAXPROCS(0)
	for _, one := range []struct {
		row  Row
		read func(context.Context, *Rig, int) (int64, error)
	}{
		{Row{Name: "fold", Goal: AtLeast(goalFold), What: "replay of the whole log into the states of all merchants"}, foldAll},
		{Row{Name: "fsck", Goal: AtLeast(goalFsck), What: "verification of every byte, every invariant and the Merkle root of the log"}, proveAll},
	} {
		if !f.e.Wants(one.row.Name) {
			continue
		}
		one.row.Unit, one.row.Size = "events/s", f.size()
		one.row.Against = "reading the same events from uncompressed files, with a CRC-32C over all bytes"
		row, err := f.e.Row(ctx, one.row, func(i int) (Round, error) {
			return compare(i,
				func() (Result, error) {
					return timed(func() (int64, error) { return one.read(ctx, r, workers) })
				},
				func() (Result, error) {
					return timed(func() (int64, error) { return f.events, readFiles(ctx, f.plain, workers) })
				})
		})
		if err != nil {
			return nil, err
		}
		rows = append(rows, row)
	}
	return rows, nil
}

// timed measures one call that deals with so many events.
func timed(do func() (int64, error)) (Result, error) {
	runtime.GC() // what others left is not this call's
	began, cpu := time.Now(), CPUTime()
	n, err := do()
	return Result{Acks: n, Elapsed: time.Since(began), CPU: CPUTime() - cpu}, err
}

func foldAll(ctx context.Context, r *Rig, workers int) (int64, error) {
	return ledger.FoldAll(ctx, r.Store, workers, func(string, *domain.Merchant) error { return nil })
}

// proveAll does what amends fsck does with a log.
func proveAll(ctx context.Context, r *Rig, _ int) (int64, error) {
	tail, err := r.Store.Tail(ctx)
	if err != nil {
		return 0, err
	}
	checker, tree := audit.NewChecker(audit.CheckOptions{Expect: uint64(tail)}), audit.NewTree(r.Store)
	hash := func(events []eventstore.Recorded) error {
		for i := range events {
			if err := tree.Add(&events[i]); err != nil {
				return err
			}
		}
		return nil
	}
	verified := make(chan error, 1)
	go func() {
		for _, err := range r.Store.Verify(ctx) {
			if err != nil {
				verified <- err
				return
			}
		}
		verified <- nil
	}()
	n, err := audit.Scan(ctx, r.Store, checker.Consume, hash)
	if err = errors.Join(err, <-verified); err != nil {
		return n, err
	}
	found, err := checker.Finish(ctx, r.Store)
	if err == nil && !found.Good() {
		err = errors.New("the benchmark ledger violates an invariant")
	}
	return n, err
}

func (f *filled) disk(ctx context.Context) ([]Row, error) {
	row, err := f.e.Once(Row{
		Name: "disk_bytes_per_payout", Unit: "bytes", Goal: AtMost(goalDisk),
		What: fmt.Sprintf("a payout without SMS from request to paid, %d events", EventsOfPayout),
		Size: fmt.Sprintf("%d payouts", f.payouts), Note: f.cost.String(),
	}, Round{Ours: f.cost.total()})
	return []Row{row}, err
}

// grown asks the large ledger for payouts, and a small one beside it.
func (f *filled) grown(ctx context.Context) (rows []Row, err error) {
	const callers = 1024
	merchants := min(f.merchants, fewMerchants)
	large, _, err := MeasureStart(ctx, f.dir)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, large.Close()) }()
	dir, err := f.e.Sub("small")
	if err != nil {
		return nil, err
	}
	small, err := OpenRig(ctx, RigOptions{Dir: dir, Merchants: merchants})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, small.Close()) }()
	ours, ceiling := NewPayouts(large, Many, merchants, callers), NewPayouts(small, Many, merchants, callers)
	d := f.e.Size.RoundTime()
	// The first command of a merchant reads its snapshot: not what is measured here.
	for _, p := range []*Payouts{ours, ceiling} {
		if _, err := Run(callers, d, p.Do); err != nil {
			return nil, err
		}
	}
	row, err := f.e.Row(ctx, Row{
		Name: "grown_1024", Unit: "acks/s", Goal: RatioAtLeast(goalGrowth),
		What:    fmt.Sprintf("payouts of %d merchants, round-robin, on a large ledger", merchants),
		Against: "the same on an empty ledger",
		Size:    fmt.Sprintf("%d callers, %s per round, %d existing events", callers, d, f.events),
	}, func(i int) (Round, error) {
		return compare(i,
			func() (Result, error) { return Run(callers, d, ours.Do) },
			func() (Result, error) { return Run(callers, d, ceiling.Do) })
	})
	return []Row{row}, err
}
