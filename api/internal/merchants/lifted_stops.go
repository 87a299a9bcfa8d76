package merchants

import (
	"context"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/texts"
	"github.com/amends-ledger/amends/internal/storage/logindex"
	"github.com/amends-ledger/amends/internal/workflow/eventtypes"
)

// Released programs rely on these edits lifting a stop, so they still do, but say so.

func warnOfLiftedStop(body *types.Changed, note string) {
	if !slices.Contains(body.Warnings, types.WarningStopLifted) {
		body.Warnings = append(body.Warnings, types.WarningStopLifted)
	}
	body.Notes = slices.Insert(body.Notes, 0, note)
}

// eventIn returns a response's first event of a type.
func eventIn[E domain.Event](body *types.Changed) (none E, _ bool) {
	for _, e := range body.Events {
		decoded, _ := domain.Decode(e.Type, e.Version, e.Data) // this process has just encoded it
		if found, ok := decoded.(E); ok {
			return found, true
		}
	}
	return none, false
}

func (s *Handlers) saveQuota(ctx context.Context, c *route.Call, key string, command domain.SetQuota) (*route.Written[types.Changed], error) {
	var missing bool
	if err := s.Ledger.View(ctx, c.Merchant, func(m *domain.Merchant) {
		a := m.Agents[command.Agent]
		missing = a != nil && a.Quota == nil
	}); err != nil {
		return nil, err
	}
	out, err := s.Change(ctx, c, key, command)
	if err != nil {
		return nil, err
	}
	if _, lifted := eventIn[domain.QuotaEnabled](&out.Body); lifted {
		warnOfLiftedStop(&out.Body, texts.In(string(c.Lang)).Say("lifted.quota", "agent", command.Agent))
	}
	if missing && out.Replayed == "" && s.quotaWasDeleted(ctx, c, command.Agent) {
		warnOfLiftedStop(&out.Body, texts.In(string(c.Lang)).Say("lifted.deleted_quota", "agent", command.Agent))
	}
	return out, nil
}

// deletionsTimeout keeps an index that is being rebuilt from holding up a new agent's first quota.
const deletionsTimeout = 10 * time.Second

// quotaWasDeleted reads the log, because the state does not tell a deleted quota from one that was never set.
func (s *Handlers) quotaWasDeleted(ctx context.Context, c *route.Call, agent string) bool {
	ctx, cancel := context.WithTimeout(ctx, deletionsTimeout)
	defer cancel()
	for rec, err := range logindex.Read(ctx, s.Store, domain.MerchantStream(c.Merchant), 0, eventtypes.Of(domain.QuotaRemoved{})) {
		var event domain.Event
		if err == nil {
			event, err = domain.Decode(rec.Type, rec.Version, rec.Data)
		}
		if err != nil { // the quota is set either way
			s.Log.WarnContext(ctx, "api: deleted quotas not read", "request_id", c.RequestID, "error", route.SafeDetail(err.Error()))
			return false
		}
		if event == (domain.QuotaRemoved{Agent: agent}) {
			return true
		}
	}
	return false
}

func (s *Handlers) putService(ctx context.Context, c *route.Call, in *route.ChangeInput[types.ServiceOpen]) (*route.Written[types.Changed], error) {
	var closed bool
	if err := s.Ledger.View(ctx, c.Merchant, func(m *domain.Merchant) { closed = m.Service == domain.ServiceIsClosed }); err != nil {
		return nil, err
	}
	out, err := route.Command(s.Commands, s.openService)(ctx, c, in)
	if err == nil && closed && out.Replayed == "" {
		warnOfLiftedStop(&out.Body, texts.In(string(c.Lang)).Say("lifted.service"))
	}
	return out, err
}

func warnOfProfile(c *route.Call, out *route.Written[types.Changed], command domain.Command, was domain.Profile) {
	now, changed := eventIn[domain.MerchantProfileChanged](&out.Body)
	if !changed || out.Replayed != "" {
		return
	}
	words := texts.In(string(c.Lang))
	if _, registers := command.(domain.RegisterMerchant); registers && now.Profile.Policy != was.Policy {
		warnOfLiftedStop(&out.Body, words.Say("lifted.policy", "was", was.Policy, "name", now.Profile.Policy))
	}
	if was.WalletClosed && now.Profile.WalletOpen {
		warnOfLiftedStop(&out.Body, words.Say("lifted.wallet"))
	}
}
