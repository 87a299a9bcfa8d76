package bench

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// Performance goals for HTTP.
const (
	goalHTTP      = 0.7     // of L2, at 64 connections
	goalHTTPCPU   = 100     // microseconds a payout
	goalHTTPBatch = 100_000 // rows a second
	// goalOverload: what is answered under overload, by what is at 64 connections.
	// Nine of ten callers are turned away meanwhile, and that is not free.
	goalOverload = 0.5
)

const (
	httpConnections = 64
	// batchConnections send a full batch each: some are read while one is decided
	// and others wait for the disk.
	batchConnections = 8
	batchRowsOfOne   = 1_000
	// httpWarmUp is long enough for every connection to be answered some times.
	httpWarmUp = 300 * time.Millisecond
)

// httpMeasurements are the rows of the service.
func httpMeasurements() []Measurement {
	return []Measurement{
		{
			Name: "http", Budget: 6 * time.Second, Measure: measureHTTP,
			Rows: []string{"http_64", "http_cpu_us"},
		},
		{Name: "batches", Budget: 2 * time.Second, Measure: measureBatch, Rows: []string{"http_batch"}},
		{
			Name: "overload", Budget: 6 * time.Second, Measure: measureOverload,
			Rows: []string{"http_overload", "http_overload_p99_ms"},
		},
	}
}

// httpAtWork is what the rows of HTTP share.
type httpAtWork struct {
	e    *Env
	rig  *HTTPRig
	load *httpLoad
	size string
}

func measureHTTP(ctx context.Context, e *Env) (rows []Row, err error) {
	w := &httpAtWork{e: e}
	dir, err := e.Sub("ledger")
	if err != nil {
		return nil, err
	}
	if w.rig, err = OpenHTTPRig(ctx, HTTPRigOptions{RigOptions: RigOptions{Dir: dir, Merchants: 1}}); err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, w.rig.Close()) }()
	if w.load, err = w.rig.load(httpConnections); err != nil {
		return nil, err
	}
	defer w.load.close()
	w.size = fmt.Sprintf("%d connections, rounds of %s", httpConnections, e.Size.RoundTime())
	return w.single(ctx)
}

// pair measures two loads one after the other, in the order of the round.
func (w *httpAtWork) pair(i int, ours, other *httpLoad) (mine, theirs Result, err error) {
	run := func(l *httpLoad, into *Result) func() error {
		return func() (err error) {
			*into, err = Run(len(l.conns), w.e.Size.RoundTime(), l.do)
			return err
		}
	}
	err = inTurn(i, run(ours, &mine), run(other, &theirs))
	return mine, theirs, err
}

// single measures single payouts against L2.
func (w *httpAtWork) single(ctx context.Context) ([]Row, error) {
	bytes, err := NewPayouts(w.rig.Rig, Hot, 1, 1).Bytes(ctx)
	if err != nil {
		return nil, err
	}
	bare, err := startL2(w.e.Dir, httpConnections, bytes)
	if err != nil {
		return nil, err
	}
	defer bare.close()
	other, err := newHTTPLoad(bare.server.addr, w.rig.Token, httpConnections, len(w.rig.agents))
	if err != nil {
		return nil, err
	}
	defer other.close()
	for _, l := range []*httpLoad{w.load, other} {
		if _, err := Run(len(l.conns), httpWarmUp, l.do); err != nil {
			return nil, err
		}
	}
	const against = "L2: JSON request, JSON event of the same size, checksum, group commit with sync, JSON response, using net/http and encoding/json; no token, no rules"
	all := []Row{{
		Name: "http_64", Unit: "acks/s", Goal: RatioAtLeast(goalHTTP), Size: w.size, Against: against,
		What: "single durable payouts of one merchant over HTTP, with token and Idempotency-Key, all rules enabled, 10% new customers",
	}, {
		Name: "http_cpu_us", Unit: "µs", Goal: AtMost(goalHTTPCPU), Size: w.size, Against: "the same for L2",
		What: "CPU time per HTTP payout, including the client",
	}}
	all, err = w.e.Rows(ctx, all, func(i int) ([]Round, error) {
		mine, theirs, err := w.pair(i, w.load, other)
		a, b := microseconds(mine.CPUPerAck()), microseconds(theirs.CPUPerAck())
		return []Round{{Ours: mine.PerSecond(), Ceiling: theirs.PerSecond(), OursCPU: a, CeilingCPU: b}, {Ours: a, Ceiling: b, OursCPU: a, CeilingCPU: b}}, err
	})
	return wanted(w.e, all), err
}

// wanted leaves out rows that were measured along with others.
func wanted(e *Env, rows []Row) (out []Row) {
	for _, r := range rows {
		if e.Wants(r.Name) {
			out = append(out, r)
		}
	}
	return out
}

// measureBatch measures payouts:batch, in a ledger of its own: it leaves ten times as many
// payouts in memory as single requests do, and would slow those down.
func measureBatch(ctx context.Context, e *Env) (rows []Row, err error) {
	dir, err := e.Sub("ledger")
	if err != nil {
		return nil, err
	}
	rig, err := OpenHTTPRig(ctx, HTTPRigOptions{RigOptions: RigOptions{Dir: dir, Merchants: 1}})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, rig.Close()) }()
	load, err := newBatchLoad(rig, batchConnections, e.Size.Of(20, batchRowsOfOne, batchRowsOfOne, batchRowsOfOne))
	if err != nil {
		return nil, err
	}
	defer load.close()
	row, err := e.Row(ctx, Row{
		Name: "http_batch", Unit: "rows/s", Goal: AtLeast(goalHTTPBatch),
		What: "durable payouts through payouts:batch, each row with its own outcome",
		Size: fmt.Sprintf("%d connections, %d rows per batch, rounds of %s", batchConnections, load.rows, e.Size.RoundTime()),
	}, func(int) (Round, error) {
		r, err := Run(batchConnections, e.Size.RoundTime(), load.do)
		rows := float64(load.rows)
		return Round{Ours: r.PerSecond() * rows, OursCPU: microseconds(r.CPUPerAck()) / rows}, err
	})
	row.Note = fmt.Sprintf("%d payouts of one merchant at the end, all open", load.next.Load())
	return []Row{row}, err
}
