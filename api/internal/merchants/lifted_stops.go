package merchants

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/texts"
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
	out, err := s.Change(ctx, c, key, command)
	if err != nil {
		return nil, err
	}
	if _, lifted := eventIn[domain.QuotaEnabled](&out.Body); lifted {
		warnOfLiftedStop(&out.Body, texts.In(string(c.Lang)).Say("lifted.quota", "agent", command.Agent))
	}
	return out, nil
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
