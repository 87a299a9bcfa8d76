package telemetry

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/rails"
)

const (
	// probeReference is that of no payout.
	probeReference = "AMENDSPROBE"
	// probeEvery is the pause between the probes of a rail that is known to fail.
	probeEvery = time.Minute
	// dueEvery is how soon a rail is probed after another call has failed.
	dueEvery = time.Second
)

// Called takes the result of a call that concerns no payment, such as one for a balance. Its
// failure may only be a missing permission that payouts do not need, so a probe decides: a query
// with the credentials that pay.
func (o *Outages) Called(rail string, err error) {
	if o == nil || interrupted(err) {
		return
	}
	o.change(rail, func(s *railState) {
		s.suspect = s.suspect || err != nil || s.unreachable() || s.ProbeRefused != nil
	})
}

// Tested takes the result of an operator's test of a rail. One that passes ends the outage
// at once if a probe agrees: the test reads the settings files, which may not be in use yet.
func (o *Outages) Tested(ctx context.Context, rail string, passed bool) {
	if o == nil {
		return
	}
	var probed rails.Rail
	o.change(rail, func(s *railState) {
		if passed {
			s.PayoutRefused = nil
		}
		if passed && (s.unreachable() || s.ProbeRefused != nil) {
			probed = s.rail
		}
		s.suspect = s.suspect || !passed
	})
	if probed != nil {
		o.probe(ctx, probed)
	}
}

// Run probes the rails that are in doubt, until ctx ends.
func (o *Outages) Run(ctx context.Context) error {
	var probes sync.WaitGroup
	defer probes.Wait()
	tidied := time.Now()
	for range clock.Ticks(ctx, dueEvery) {
		for _, rail := range o.due() {
			probes.Go(func() { o.probe(ctx, rail) })
		}
		if time.Since(tidied) >= probeEvery {
			o.tidy()
			tidied = time.Now()
		}
	}
	return ctx.Err()
}

func (o *Outages) tidy() {
	if o.shared != nil {
		if err := o.exchangeSuccesses(); err != nil {
			slog.Debug("conditions: cannot share the providers' successes; retrying", "error", err)
		}
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	o.save()
}

// due returns the rails to probe now. While payouts are retried, their calls show enough.
func (o *Outages) due() (all []rails.Rail) {
	o.mu.Lock()
	defer o.mu.Unlock()
	abandoned := func(s *streak) bool { return s.failing() && o.idle(s) }
	for _, s := range o.rails {
		failing := s.Probes.failing() || s.ProbeRefused != nil || abandoned(&s.Orders) || abandoned(&s.Queries)
		again := failing && time.Since(s.probed) >= probeEvery
		if s.rail != nil && (s.suspect || again) {
			s.suspect, s.probed = false, time.Now()
			all = append(all, s.rail)
		}
	}
	return all
}

func (o *Outages) probe(ctx context.Context, rail rails.Rail) {
	err := query(ctx, rail)
	if interrupted(err) {
		return
	}
	trouble := rails.TroubleOf(err)
	o.change(rail.Name(), func(s *railState) {
		switch {
		case err == nil:
			o.responded(s)
		case trouble == nil:
			s.Probes.fail("")
			s.suspect = s.suspect || !s.Probes.failing()
		default:
			s.Probes = streak{}
			if s.ProbeRefused == nil || s.ProbeRefused.Code != trouble.Code {
				s.ProbeRefused = &Refusal{Code: trouble.Code, Cause: trouble.Cause, Why: trouble.Do, At: time.Now()}
			}
		}
	})
}

func query(ctx context.Context, rail rails.Rail) (err error) {
	ctx, cancel := context.WithTimeout(ctx, raildispatch.DefaultCallTimeout)
	defer cancel()
	defer func() {
		if cause := recover(); cause != nil { // a program's own rail must not stop the service
			err = fmt.Errorf("the rail panicked: %v", cause)
		}
	}()
	_, err = rail.Query(ctx, probeReference)
	return err
}

// Balances returns the rail with its balance calls observed.
func (o *Outages) Balances(rail rails.Rail) rails.Rail {
	if b, ok := rails.As[rails.Balancer](rail); ok && o != nil {
		return balancer{aside{rail, o}, b}
	}
	return rail
}

// Receipts returns the rail, which may be nil, with its receipt calls observed.
func (o *Outages) Receipts(rail rails.Rail) rails.Rail {
	if r, ok := rails.As[rails.Receipter](rail); ok && o != nil {
		return receipter{aside{rail, o}, r}
	}
	return rail
}

// Bills observes the statement calls of a rail.
func (o *Outages) Bills(rail string, b rails.Biller) rails.Biller { return biller{b, rail, o} }

// aside is a rail with one kind of call that goes to Outages.Called.
type aside struct {
	rails.Rail
	outages *Outages
}

// Unwrap is the rail itself: see rails.As.
func (a aside) Unwrap() rails.Rail { return a.Rail }

type balancer struct {
	aside
	of rails.Balancer
}

func (b balancer) Balances(ctx context.Context) ([]domain.Money, error) {
	all, err := b.of.Balances(ctx)
	b.outages.Called(b.Name(), err)
	return all, err
}

type receipter struct {
	aside
	of rails.Receipter
}

func (r receipter) Receipt(ctx context.Context, request rails.ReceiptRequest) (rails.Receipt, error) {
	receipt, err := r.of.Receipt(ctx, request)
	if _, none := errors.AsType[*rails.NoReceipt](err); !none {
		r.outages.Called(r.Name(), err)
	}
	return receipt, err
}

type biller struct {
	rails.Biller
	rail    string
	outages *Outages
}

func (b biller) Bill(ctx context.Context, day time.Time) (string, []byte, error) {
	name, file, err := b.Biller.Bill(ctx, day)
	if !errors.Is(err, rails.ErrNoBill) {
		b.outages.Called(b.rail, err)
	}
	return name, file, err
}
