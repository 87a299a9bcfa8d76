package merchants

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/internal/eventlog/logindex"
	"github.com/amends-ledger/amends/internal/policy/defaults"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

const quotaEditDescription = "Changes only the limits that the request names; without lifts one. An agent's first quota is enabled. " +
	"A disabled quota stays disabled until enable-quota, and a deleted one is set again only with keep_disabled false."

// setQuota is changeQuota, and names the limits that stay: a caller may expect PUT to replace them.
func (s *Handlers) setQuota(ctx context.Context, c *route.Call, in *agentChange[types.QuotaPatch]) (*route.Written[types.Changed], error) {
	out, err := s.changeQuota(ctx, c, in)
	if err != nil {
		return nil, err
	}
	set, _ := eventIn[domain.QuotaSet](&out.Body)
	if kept := keptLimits(set, &in.Body); kept != nil {
		out.Body.Notes = append(out.Body.Notes, texts.In(string(c.Lang)).Say("quota.kept_limits", "limits", strings.Join(kept, ", ")))
	}
	return out, nil
}

func keptLimits(set domain.QuotaSet, p *types.QuotaPatch) (names []string) {
	for _, limit := range []struct {
		name string
		kept bool
	}{
		{"per_payout", set.PerPayout != nil && p.PerPayout == nil},
		{"daily_amount", set.DailyAmount != nil && p.DailyAmount == nil},
		{"daily_count", set.DailyCount != 0 && p.DailyCount == nil},
		{"monthly_amount", set.MonthlyAmount != nil && p.MonthlyAmount == nil},
	} {
		if limit.kept && !p.Suggested {
			names = append(names, limit.name)
		}
	}
	return names
}

// changeQuota changes the limits that are named, and nothing else.
func (s *Handlers) changeQuota(ctx context.Context, c *route.Call, in *agentChange[types.QuotaPatch]) (*route.Written[types.Changed], error) {
	now, currency, missing := domain.SetQuota{Agent: in.Agent}, domain.Currency(""), false
	if err := s.Ledger.View(ctx, c.Merchant, func(m *domain.Merchant) {
		a := m.Agents[in.Agent]
		currency, missing = m.Profile.Currency, a != nil && a.Quota == nil
		if a != nil && a.Quota != nil {
			q := a.Quota // its amounts are never changed in place
			now.PerPayout, now.DailyAmount, now.DailyCount, now.MonthlyAmount = q.PerPayout, q.DailyAmount, q.DailyCount, q.MonthlyAmount
		}
	}); err != nil {
		return nil, err
	}
	command, err := patchedQuota(now, &in.Body, currency)
	if err != nil {
		return nil, err
	}
	alone, err := patchedQuota(domain.SetQuota{Agent: in.Agent}, &in.Body, currency)
	if err != nil {
		return nil, err
	}
	stay := in.Body.StayDisabled
	command.KeepDisabled = stay == nil || *stay
	// Of what is not named, the quota may be another by the next try. Keys that earlier releases answered stand for
	// the request alone, as it was written.
	alone.KeepDisabled = stay != nil && *stay
	said := fmt.Sprint(in.Body.Suggested, in.Body.Without, in.Body.DailyCount != nil) + string(route.JSON(alone))
	c.Said, c.Again = &said, ledger.RemakerFunc(func([]domain.Event) (domain.Command, bool) { return alone, true })
	if missing && command.KeepDisabled {
		if err := s.refuseDeletedQuota(ctx, c, in.Key, command); err != nil {
			return nil, err
		}
	}
	out, err := s.Change(ctx, c, in.Key, command)
	if err != nil {
		return nil, err
	}
	s.noteQuotaState(ctx, c, &out.Body, command)
	if in.Body.Suggested || in.Body.DailyCount != nil {
		s.noteCodeLimit(ctx, c, &out.Body, command)
	}
	return out, nil
}

func patchedQuota(c domain.SetQuota, p *types.QuotaPatch, currency domain.Currency) (domain.SetQuota, error) {
	if p.Suggested {
		c = defaults.Quota(c.Agent, currency)
	}
	for _, limit := range []struct {
		name string
		from *types.Money
		to   **domain.Money
	}{{"per_payout", p.PerPayout, &c.PerPayout}, {"daily_amount", p.DailyAmount, &c.DailyAmount}, {"monthly_amount", p.MonthlyAmount, &c.MonthlyAmount}} {
		switch {
		case limit.from != nil:
			m, err := route.ParseMoney(limit.name, *limit.from)
			if err != nil {
				return c, err
			}
			*limit.to = &m
		case slices.Contains(p.Without, limit.name):
			*limit.to = nil
		}
	}
	switch {
	case p.DailyCount != nil:
		c.DailyCount = *p.DailyCount
	case slices.Contains(p.Without, "daily_count"):
		c.DailyCount = 0
	}
	return c, nil
}

// refuseDeletedQuota keeps a recurring sync from giving back a quota that the owner has deleted.
func (s *Handlers) refuseDeletedQuota(ctx context.Context, c *route.Call, key string, command domain.SetQuota) error {
	deleted, err := s.quotaWasDeleted(ctx, c, command.Agent, math.MaxInt64)
	if err != nil || !deleted {
		return err
	}
	receipt, err := s.DryRun(ctx, c, key, command)
	if _, refused := errors.AsType[*workflow.Refused](err); refused || receipt.Repeated { // the ledger has its own answer
		return nil
	}
	if err != nil {
		return err
	}
	return route.BadRequest("body.keep_disabled", texts.In(string(c.Lang)).Say("quota.was_deleted", "agent", command.Agent))
}

// noteQuotaState reads only events, so that a repeated response is the same.
func (s *Handlers) noteQuotaState(ctx context.Context, c *route.Call, body *types.Changed, command domain.SetQuota) {
	words := texts.In(string(c.Lang))
	if _, stays := eventIn[domain.QuotaDisabled](body); stays {
		body.Notes = append(body.Notes, words.Say("quota.stays_disabled", "agent", command.Agent))
	}
	if _, lifted := eventIn[domain.QuotaEnabled](body); lifted {
		warnOfLiftedStop(body, words.Say("lifted.quota", "agent", command.Agent))
	}
	if command.KeepDisabled || len(body.Events) == 0 {
		return
	}
	deleted, err := s.quotaWasDeleted(ctx, c, command.Agent, body.Events[0].Revision)
	if err != nil { // the edit is made either way
		s.Log.WarnContext(ctx, "api: earlier stops not read", "request_id", c.RequestID, "error", route.SafeDetail(err.Error()))
	}
	if deleted {
		warnOfLiftedStop(body, words.Say("lifted.deleted_quota", "agent", command.Agent))
	}
}

// quotaWasDeleted reads the log before a revision, because the state does not tell a deleted quota from one that
// was never set. An agent who is added again starts afresh.
func (s *Handlers) quotaWasDeleted(ctx context.Context, c *route.Call, agent string, before int64) (bool, error) {
	ctx, cancel := context.WithTimeout(ctx, historyTimeout)
	defer cancel()
	read := func(kinds ...domain.Event) (deleted bool, _ error) {
		for rec, err := range logindex.Read(ctx, s.Store, domain.MerchantStream(c.Merchant), 0, eventtypes.Of(kinds...)) {
			if err != nil {
				return false, err
			}
			if rec.Revision >= before {
				break
			}
			event, err := domain.Decode(rec.Type, rec.Version, rec.Data)
			if err != nil {
				return false, err
			}
			switch e := event.(type) {
			case domain.QuotaRemoved:
				deleted = deleted || e.Agent == agent
			case domain.QuotaSet:
				deleted = deleted && e.Agent != agent
			case domain.AgentAdded:
				deleted = deleted && e.Agent.ID != agent
			}
		}
		return deleted, nil
	}
	if ever, err := read(domain.QuotaRemoved{}); !ever { // nearly always, and cheap to read
		return false, err
	}
	return read(domain.QuotaRemoved{}, domain.QuotaSet{}, domain.AgentAdded{})
}
