package bench

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// Goals for the ledger, as shares of the bare disk's rate.
const (
	goalOfGroupCommit = 0.5
	goalOfSingle      = 0.8
)

// callerRow is a row of callers that request payouts of one merchant, each one at a time.
type callerRow struct {
	name    string
	callers int
	goal    *Goal
	against string
}

var callerRows = []callerRow{
	{"hot_64", 64, RatioAtLeast(goalOfGroupCommit), "group commit of the same number of bytes, same callers"},
	{"single", 1, RatioAtLeast(goalOfSingle), "one append of the same number of bytes and one sync"},
}

func measureCallers(ctx context.Context, e *Env) (rows []Row, err error) {
	disk, err := OpenDisk(e.Dir)
	if err != nil {
		return nil, err
	}
	defer disk.Close()
	for _, c := range callerRows {
		if !e.Wants(c.name) {
			continue
		}
		row, err := c.measure(ctx, e, disk)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", c.name, err)
		}
		rows = append(rows, row)
	}
	return rows, nil
}

// measure uses a ledger of its own: nobody pays its payouts, and each open one makes the next a
// little slower.
func (c callerRow) measure(ctx context.Context, e *Env, disk *Disk) (row Row, err error) {
	dir, err := e.Sub(c.name)
	if err != nil {
		return row, err
	}
	rig, err := OpenRig(ctx, RigOptions{Dir: dir, Merchants: 1})
	if err != nil {
		return row, err
	}
	defer func() { err = errors.Join(err, rig.Close()) }()
	p := NewPayouts(rig, 1, c.callers)
	bytes, err := p.Bytes(ctx)
	if err != nil {
		return row, err
	}
	d := e.Size.RoundTime()
	ours := func() (Result, error) { return Run(c.callers, d, p.Do) }
	ceiling := func() (Result, error) {
		if c.callers == 1 {
			return disk.Single(bytes, d)
		}
		return disk.GroupCommit(c.callers, bytes, d)
	}
	return e.Row(ctx, Row{
		Name: c.name, Unit: "acks/s", Goal: c.goal, What: "payouts of one merchant", Against: c.against,
		Size: fmt.Sprintf("%d callers, %s per round, %d bytes per payout", c.callers, d, bytes),
	}, func(i int) (Round, error) { return compare(i, ours, ceiling) })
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
