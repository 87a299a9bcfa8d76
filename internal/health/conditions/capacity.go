package conditions

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/rails/workers"
)

// briefWait is a little less than checkEvery: a limit that only one round meets is an ordinary burst.
const briefWait = checkEvery - time.Second

// payoutsWaiting has a finding for each limit that payouts wait for.
func (s *Source) payoutsWaiting(ctx context.Context) ([]Finding, error) {
	m := s.Node
	if m.Payer == nil || m.Sender == nil {
		return nil, nil
	}
	var all []Finding
	for _, rail := range m.SharedRails() {
		all = append(all, railLimit(rail.Name(), rail.WaitingFor())...)
	}
	payer := m.Payer.Stats()
	all = append(all, dispatcherLimit("rails", "payouts", payer.WaitingFor)...)
	all = append(all, dispatcherLimit("sms", "SMS codes", m.Sender.Stats().WaitingFor)...)
	tail, err := s.Store.Tail(ctx) // logUnavailable reports its error
	started := payer.Position > 0  // not so during a recovery
	if err == nil && started && m.BacklogFull(tail) {
		all = append(all, Finding{
			Subject: "backlog", Fails: true,
			Detail: fmt.Sprintf("new requests get OVERLOADED, because the backlog is at its limit of %d payouts", node.MaxBacklog),
		})
	}
	return s.waits.filter(all, s.Now()), nil
}

func railLimit(rail string, reached workers.Limits) []Finding {
	setting, size := "at_once", reached.AtOnce
	if reached.PerSecond > 0 {
		setting, size = "per_second", reached.PerSecond
	}
	if size == 0 {
		return nil
	}
	return []Finding{{
		Rail: rail, Subject: setting,
		Detail: fmt.Sprintf("payouts on rail %s wait for its limit %s, which is %d", rail, setting, size),
		Try:    fmt.Sprintf("if the provider allows it, raise %s in rails/%s.yaml and restart, or run amends worker --rail %[2]s", setting, rail),
	}}
}

func dispatcherLimit(dispatcher, jobs string, reached follow.Limit) []Finding {
	var f Finding
	var counted string
	switch reached.Kind {
	case follow.NoLimit:
		return nil
	case follow.WorkersLimit:
		f.Subject, counted = "concurrency", "that a node processes at once"
	case follow.OpenLimit:
		f.Subject, f.Fails, counted = "in_flight", true, "in flight"
	case follow.PolledLimit:
		f.Subject, f.Fails, counted = "at_provider", true, "transfers that wait for their customer or provider"
		f.Try = "payouts resume as those transfers are confirmed or expire; amends payouts ls --status SUBMITTED lists them"
	}
	f.Subject = dispatcher + " " + f.Subject
	f.Detail = fmt.Sprintf("%s wait for the limit of %d %s", jobs, reached.Size, counted)
	return []Finding{f}
}

// lastingWaits remembers since when every check has met a limit.
type lastingWaits struct {
	mu    sync.Mutex
	since map[string]time.Time // by Finding.key
}

// filter returns the findings that have lasted for briefWait.
func (w *lastingWaits) filter(found []Finding, now time.Time) (kept []Finding) {
	w.mu.Lock()
	defer w.mu.Unlock()
	earlier := w.since
	w.since = map[string]time.Time{}
	for _, f := range found {
		since, known := earlier[f.key()]
		if !known {
			since = now
		}
		w.since[f.key()] = since
		if now.Sub(since) >= briefWait {
			kept = append(kept, f)
		}
	}
	return kept
}
