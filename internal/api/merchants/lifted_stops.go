package merchants

import (
	"context"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/internal/eventlog/logindex"
	"github.com/amends-ledger/amends/internal/text/texts"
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

// historyTimeout keeps an index that is being rebuilt from holding up a response.
const historyTimeout = 10 * time.Second

// eventsBefore returns the merchant's events of some indexed types from before those of a response. A repeated
// response needs them, because the state no longer shows what its command has lifted.
func (s *Handlers) eventsBefore(ctx context.Context, c *route.Call, body *types.Changed, kinds ...domain.Event) (all []domain.Event) {
	if len(body.Events) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, historyTimeout)
	defer cancel()
	for rec, err := range logindex.Read(ctx, s.Store, domain.MerchantStream(c.Merchant), 0, eventtypes.Of(kinds...)) {
		var event domain.Event
		if err == nil {
			event, err = domain.Decode(rec.Type, rec.Version, rec.Data)
		}
		if err != nil { // the edit is made either way
			s.Log.WarnContext(ctx, "api: earlier stops not read", "request_id", c.RequestID, "error", route.SafeDetail(err.Error()))
			return nil
		}
		if rec.Revision >= body.Events[0].Revision {
			break
		}
		all = append(all, event)
	}
	return all
}

// agentWasRemoved is for a repeated response. A former owner counts as a removed agent.
func (s *Handlers) agentWasRemoved(ctx context.Context, c *route.Call, body *types.Changed, agent string) bool {
	return slices.ContainsFunc(s.eventsBefore(ctx, c, body, domain.AgentAdded{}, domain.OwnerChanged{}), func(e domain.Event) bool {
		added, _ := e.(domain.AgentAdded)
		changed, _ := e.(domain.OwnerChanged)
		return added.Agent.ID == agent || changed.Former == agent
	})
}

func (s *Handlers) putService(ctx context.Context, c *route.Call, in *struct {
	route.ChangeInput[types.ServiceOpen]
	DryRun bool `query:"dry_run" doc:"Decide as usual, but record nothing: neither the acceptance nor a refusal"`
},
) (*route.Written[types.Changed], error) {
	var closed bool
	if err := s.Ledger.View(ctx, c.Merchant, func(m *domain.Merchant) { closed = m.Service == domain.ServiceIsClosed }); err != nil {
		return nil, err
	}
	out, err := s.openService(ctx, c, in.Key, &in.Body, in.DryRun)
	if err != nil {
		return nil, err
	}
	if out.Replayed != "" {
		closed = false
		for _, e := range s.eventsBefore(ctx, c, &out.Body, domain.ServiceOpened{}, domain.ServiceClosed{}) {
			_, closed = e.(domain.ServiceClosed)
		}
	}
	if closed && !in.DryRun {
		warnOfLiftedStop(&out.Body, texts.In(string(c.Lang)).Say("lifted.service"))
	}
	return out, nil
}

func (s *Handlers) warnOfProfile(ctx context.Context, c *route.Call, out *route.Written[types.Changed], was domain.Profile) {
	now, changed := eventIn[domain.MerchantProfileChanged](&out.Body)
	if !changed {
		return
	}
	if out.Replayed != "" {
		for _, e := range s.eventsBefore(ctx, c, &out.Body, domain.MerchantRegistered{}, now) {
			switch e := e.(type) {
			case domain.MerchantRegistered:
				was = e.Profile
			case domain.MerchantProfileChanged:
				was = e.Profile
			}
		}
	}
	if was.WalletClosed && now.Profile.WalletOpen {
		warnOfLiftedStop(&out.Body, texts.In(string(c.Lang)).Say("lifted.wallet"))
	}
}
