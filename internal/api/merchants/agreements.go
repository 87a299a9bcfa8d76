package merchants

import (
	"context"
	"errors"
	"net/http"
	"slices"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/policy/agreement"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// agreementRoutes are the texts that owners accept.
func (s *Handlers) agreementRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "get-agreement", Method: http.MethodGet, Path: "/v1/agreements/{agreement}",
		Summary: "Retrieve the text of an agreement", Tags: []string{"service"},
		Description: "Uses the language in Accept-Language, or another if there is no such translation. Show the text before the owner accepts it, and send its text_hash when opening the service.",
	}, func(_ context.Context, c *route.Call, in *struct {
		Agreement string `path:"agreement" maxLength:"64" doc:"Agreement version, from the policy's agreement_version" example:"1"`
	},
	) (*route.Body[types.Agreement], error) {
		all, err := s.Agreements.Texts(in.Agreement)
		if errors.Is(err, agreement.ErrUnknown) {
			return nil, route.NotFound("agreement " + in.Agreement + " not found")
		}
		if err != nil {
			return nil, err
		}
		best := max(slices.IndexFunc(all, func(t agreement.Text) bool { return explain.Match(t.Language) == c.Lang }), 0)
		t := all[best]
		return route.OK(types.Agreement{Version: t.Version, Language: t.Language, Text: t.Markdown, TextHash: t.Hash}), nil
	})
}

// openService issues the command, or its dry run. A hash is one of a text that could have been shown.
func (s *Handlers) openService(ctx context.Context, c *route.Call, key string, b *types.ServiceOpen, dry bool) (*route.Written[types.Changed], error) {
	if b.TextHash != "" {
		all, err := s.Agreements.Texts(b.Agreement)
		if err != nil && !errors.Is(err, agreement.ErrUnknown) {
			return nil, err
		}
		if !slices.ContainsFunc(all, func(t agreement.Text) bool { return t.Hash == b.TextHash }) {
			return nil, route.BadRequest("body.text_hash", "does not match any text of this agreement version; retrieve the agreement again")
		}
	}
	command := domain.OpenService{Agreement: b.Agreement, TextHash: b.TextHash}
	var cover domain.SetSMSCover
	var err error
	if b.SMSCover {
		if cover, err = s.firstCover(ctx, c, key, command); err != nil {
			return nil, err
		}
	}
	builtin, err := s.missingBuiltin(ctx, c, true)
	if err != nil {
		return nil, err
	}
	if dry && builtin != nil {
		return s.tryUnder(ctx, c, command, builtin)
	}
	if err := s.publishBuiltin(ctx, builtin); err != nil {
		return nil, err
	}
	out, err := s.changeOrTry(ctx, c, key, command, dry)
	if err != nil || dry || !b.SMSCover {
		return out, err
	}
	if _, isFirst := eventIn[domain.ServiceOpened](&out.Body); !isFirst {
		return out, nil
	}
	return out, s.follow(ctx, c, c.Merchant, key, "cover", cover)
}
