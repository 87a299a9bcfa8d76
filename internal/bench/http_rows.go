package bench

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// Performance goals for HTTP.
const (
	goalHTTP    = 0.7 // of L2, at 64 connections
	goalHTTPCPU = 100 // microseconds a payout
)

const (
	httpConnections = 64
	// httpWarmUp is long enough for every connection to be answered some times.
	httpWarmUp = 300 * time.Millisecond
)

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
	if w.rig, err = OpenHTTPRig(ctx, RigOptions{Dir: dir, Merchants: 1}); err != nil {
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
	bytes, err := NewPayouts(w.rig.Rig, 1, 1).Bytes(ctx)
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
