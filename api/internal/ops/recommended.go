package ops

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/format/texts"
	"github.com/amends-ledger/amends/internal/workflow"
)

func (s *Handlers) recommendedRoutes() {
	tags := []string{"operations"}
	route.Add(s.router, huma.Operation{
		OperationID: "list-recommended-settings", Method: http.MethodGet, Path: "/v1/recommended-settings", Tags: tags,
		Summary: "List the settings that a new set-up has and this ledger lacks",
	}, func(ctx context.Context, c *route.Call, _ *struct{}) (*route.Body[types.RecommendedSettings], error) {
		return s.offeredSettings(ctx, c)
	})
	route.Add(s.router, huma.Operation{
		OperationID: "decide-recommended-settings", Method: http.MethodPost, Path: "/v1/recommended-settings:decide", Tags: tags, Errors: route.CommandErrors,
		Summary: "Turn recommended settings on, or decline them",
		Description: "Publishes a new version of each policy that lacks an accepted setting, and returns the settings that are still on offer. " +
			"A request that failed halfway can be repeated.",
	}, func(ctx context.Context, c *route.Call, in *struct{ Body types.SettingsChoice }) (*route.Body[types.RecommendedSettings], error) {
		if err := s.decideSettings(ctx, c, in.Body); err != nil {
			return nil, err
		}
		return s.offeredSettings(ctx, c)
	})
}

func (s *Handlers) decideSettings(ctx context.Context, c *route.Call, choice types.SettingsChoice) error {
	commands, err := s.choices.Decide(ctx, s.Store, choice.Accept, choice.Decline, c.Interface)
	if err != nil {
		return err
	}
	if s.RequireUpgrade != nil { // an older node would go on paying without backup.strict
		if err := s.RequireUpgrade(ctx, "deciding on recommended settings"); err != nil {
			return err
		}
	}
	for _, command := range commands {
		if _, err := workflow.Do(ctx, s.Ledger, c.Request(workflow.KeyOrNew(""), command)); err != nil {
			return err
		}
	}
	return nil
}

func (s *Handlers) offeredSettings(ctx context.Context, c *route.Call) (*route.Body[types.RecommendedSettings], error) {
	names, err := s.choices.Offered(ctx, s.Store, s.StrictBackupSet)
	out := types.RecommendedSettings{Settings: []types.RecommendedSetting{}}
	for _, name := range names {
		out.Settings = append(out.Settings, types.RecommendedSetting{Name: name, Effect: texts.In(string(c.Lang)).Say("recommended." + name)})
	}
	return route.OK(out), err
}
