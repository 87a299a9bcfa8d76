package conditions

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/internal/eventlog/logindex"
)

// resumedFrom is the time of the latest restore; zero if there was none, or it is not resumed.
func (s *Source) resumedFrom(ctx context.Context) (time.Time, error) {
	state, err := s.Node.Ledger.Recovery(ctx)
	if err != nil || state.Active {
		return time.Time{}, err
	}
	return state.StartedAt, nil
}

func (s *Source) restoreLogins(ctx context.Context) ([]Finding, error) {
	restored, err := s.resumedFrom(ctx)
	if restored.IsZero() || s.Tokens == nil {
		return nil, err
	}
	stores, err := s.Node.OpenUsers(ctx, s.Home, s.Tokens.Ring)
	if err != nil {
		return nil, err
	}
	locked, err := users.New(stores.Ring, stores.Users, stores.Attempts, s.Node.Time).Locked()
	if locked == 0 {
		return nil, err
	}
	return []Finding{{Value: strconv.Itoa(locked), Detail: "logins that the restore locked: " + strconv.Itoa(locked)}}, nil
}

func (s *Source) restoreQuotas(ctx context.Context) (all []Finding, _ error) {
	restored, err := s.resumedFrom(ctx)
	if restored.IsZero() {
		return nil, err
	}
	q := &s.quotas
	q.mu.Lock()
	defer q.mu.Unlock()
	if err := q.catchUp(ctx, s.Store); err != nil {
		return nil, err
	}
	for _, merchant := range slices.Sorted(maps.Keys(q.agents)) {
		agents := strings.Join(q.agents[merchant], ", ")
		all = append(all, Finding{
			Subject: merchant, Merchants: []string{merchant}, Value: agents,
			Detail: "quotas of " + merchant + " that the restore disabled: " + agents,
		})
	}
	return all, nil
}

// disabledQuotas follows the quotas that were disabled in recovery mode, until somebody decides on each.
type disabledQuotas struct {
	mu         sync.Mutex
	read       eventstore.Position
	lastResume eventstore.Position
	recovering bool
	agents     map[string][]string // by merchant
}

var quotaEvents = eventstore.Filter{Types: eventtypes.Of(
	domain.RecoveryStarted{}, domain.RecoveryEnded{},
	domain.QuotaDisabled{}, domain.QuotaEnabled{}, domain.QuotaSet{}, domain.QuotaRemoved{}, domain.AgentRemoved{},
)}

// start finds the recoveries. None starts while a service runs.
func (q *disabledQuotas) start(ctx context.Context, log eventstore.Store) error {
	for rec, err := range log.ReadStream(ctx, domain.RecoveryStream, 0, eventstore.ReadOptions{}) {
		switch {
		case err != nil:
			return err
		case rec.Type == domain.TypeName(domain.RecoveryStarted{}):
			q.read = cmp.Or(q.read, rec.Position)
		case rec.Type == domain.TypeName(domain.RecoveryEnded{}):
			q.lastResume = rec.Position
		}
	}
	q.recovering, q.agents = true, map[string][]string{}
	return nil
}

func (q *disabledQuotas) done() bool { return q.read >= q.lastResume && len(q.agents) == 0 }

func (q *disabledQuotas) catchUp(ctx context.Context, log eventstore.Store) error {
	if q.agents == nil {
		if err := q.start(ctx, log); err != nil {
			return err
		}
	}
	if q.done() {
		return nil
	}
	tail, err := log.Tail(ctx)
	if err != nil {
		return err
	}
	for rec, err := range logindex.Continue(ctx, log, &q.read, quotaEvents.Types) {
		if err != nil {
			return err
		}
		e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return err
		}
		merchant, _ := domain.MerchantOfStream(rec.Stream)
		if set, ok := e.(domain.QuotaSet); ok && slices.Contains(q.agents[merchant], set.Agent) {
			if kept, err := keptDisabled(ctx, log, &rec, set.Agent); err != nil {
				return err
			} else if kept {
				continue
			}
		}
		q.apply(merchant, e)
		q.read = rec.Position
		if q.done() {
			break
		}
	}
	q.read = max(q.read, tail)
	return nil
}

// keptDisabled reports whether a QuotaSet changed only the limits, as a sync does. That decides nothing.
func keptDisabled(ctx context.Context, log eventstore.Store, set *eventstore.Recorded, agent string) (kept bool, _ error) {
	for next, err := range log.ReadStream(ctx, set.Stream, set.Revision+1, eventstore.ReadOptions{Limit: 1}) {
		if err != nil {
			return false, err
		}
		e, err := domain.Decode(next.Type, next.Version, next.Data)
		if err != nil {
			return false, err
		}
		kept = e == domain.QuotaDisabled{Agent: agent}
	}
	return kept, nil
}

func (q *disabledQuotas) apply(merchant string, e domain.Event) {
	switch e := e.(type) {
	case domain.RecoveryStarted:
		q.recovering = true
	case domain.RecoveryEnded:
		q.recovering = false
	case domain.QuotaDisabled:
		if q.recovering && !slices.Contains(q.agents[merchant], e.Agent) {
			q.agents[merchant] = append(q.agents[merchant], e.Agent)
		}
	case domain.QuotaEnabled:
		q.decided(merchant, e.Agent)
	case domain.QuotaSet:
		q.decided(merchant, e.Agent)
	case domain.QuotaRemoved:
		q.decided(merchant, e.Agent)
	case domain.AgentRemoved:
		q.decided(merchant, e.Agent)
	}
}

func (q *disabledQuotas) decided(merchant, agent string) {
	q.agents[merchant] = slices.DeleteFunc(q.agents[merchant], func(a string) bool { return a == agent })
	if len(q.agents[merchant]) == 0 {
		delete(q.agents, merchant)
	}
}
