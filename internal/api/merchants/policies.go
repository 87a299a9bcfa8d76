package merchants

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/policy"
)

// ruleRoutes are the policies, and the exemption that an owner sets within one.
func (s *Handlers) ruleRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "publish-policy", Method: http.MethodPut, Path: "/v1/policies/{policy}",
		Summary: "Publish a new version of a policy", Tags: []string{"policies"}, Errors: route.CommandErrors,
		Description: "Send the policy as get-policy returns it, or as a policy file in YAML or JSON. An omitted key gets its default, and the value none lifts one. " +
			"An omission that would loosen the previous version is refused. The response lists the limits that end or get looser.",
		RequestBody: &huma.RequestBody{Required: true, Content: map[string]*huma.MediaType{"application/json": {}, "application/yaml": {}}},
	}, func(ctx context.Context, c *route.Call, in *struct {
		route.Keyed
		Policy   string `path:"policy" maxLength:"64" example:"standard"`
		Type     string `header:"Content-Type" hidden:"true"`
		DryRun   bool   `query:"dry_run" doc:"Return loosened and notes without publishing"`
		Merchant string `query:"merchant" maxLength:"128" doc:"Change the limits of this merchant only, and put it under the policy. Refused if the policy is also for other merchants"`
		RawBody  []byte
	},
	) (*route.Written[types.Changed], error) {
		document, err := s.policyDocument(in.Policy, in.Type, in.RawBody)
		if err != nil {
			return nil, err
		}
		return s.publish(ctx, c, publication{key: in.Key, name: in.Policy, merchant: in.Merchant, document: document, dry: in.DryRun})
	})
	route.Add(s.router, huma.Operation{
		OperationID: "get-policy", Method: http.MethodGet, Path: "/v1/policies/{policy}",
		Summary: "Retrieve the latest version of a policy", Tags: []string{"policies"},
	}, func(ctx context.Context, _ *route.Call, in *struct {
		Policy string `path:"policy" maxLength:"64" example:"standard"`
	},
	) (*route.Body[types.PolicyVersion], error) {
		p, ok := s.Ledger.Policy(in.Policy)
		if !ok {
			return nil, route.NotFound("policy " + in.Policy + " not found")
		}
		return route.OK(types.PolicyVersion{Name: p.Name, Version: p.Version, Policy: policy.JSON(p.Policy)}), nil
	})
	route.Add(s.router, huma.Operation{
		OperationID: "get-merchant-policy", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/policy",
		Summary: "Retrieve the policy used for the merchant's latest decision", Tags: []string{"policies"},
	}, func(ctx context.Context, c *route.Call, _ *route.OfMerchant) (*route.Body[types.PolicyVersion], error) {
		var body types.PolicyVersion
		err := s.View(ctx, c, func(m *domain.Merchant) {
			body = types.PolicyVersion{Name: m.Adopted.Name, Version: m.Adopted.Version, Policy: policy.JSON(m.Adopted.Policy)}
		})
		return route.OK(body), err
	})
	const exemption = "/v1/merchants/{merchant}/sms-exemption"
	route.Add(s.router, huma.Operation{
		OperationID: "get-sms-exemption", Method: http.MethodGet, Path: exemption,
		Summary: "Retrieve the SMS exemption", Tags: []string{"sms-exemption"},
	}, func(ctx context.Context, c *route.Call, _ *route.OfMerchant) (*route.Body[types.Exemption], error) {
		var body types.Exemption
		err := s.View(ctx, c, func(m *domain.Merchant) {
			body = types.Exemption{Max: route.Money(m.Exemption.Minor, string(m.Profile.Currency)), TypedAccounts: m.ExemptsTyped}
		})
		return route.OK(body), err
	})
	route.Add(s.router, huma.Operation{
		OperationID: "set-sms-exemption", Method: http.MethodPut, Path: exemption,
		Summary: "Set the SMS exemption", Tags: []string{"sms-exemption"}, Errors: route.CommandErrors,
		Description: "Payouts up to this amount skip SMS confirmation, within the limit that the policy sets. Zero disables the exemption. SMS confirmation itself cannot be disabled.",
	}, route.Command(s.Commands, func(_ context.Context, _ *route.Call, b *types.Exemption) (domain.Command, error) {
		m, err := route.ParseMoney("max", b.Max)
		return domain.SetSMSExemption{Max: m, TypedAccounts: b.TypedAccounts}, err
	}))
	route.Add(s.router, huma.Operation{
		OperationID: "set-sms-cover", Method: http.MethodPut, Path: "/v1/merchants/{merchant}/sms-cover",
		Summary: "Set how much one verification code covers", Tags: []string{"sms-exemption"}, Errors: route.CommandErrors,
		Description: "A code then also covers further payouts of the session that entered it, within the policy's sms_cover_max and sms_cover_minutes_max. " +
			"A change ends all open covers. An API token or key gets a cover only for a session that it names in Amends-Session.",
	}, route.Command(s.Commands, func(_ context.Context, _ *route.Call, b *types.SMSCover) (domain.Command, error) {
		total, err := route.ParseMoney("total", b.Total)
		return domain.SetSMSCover{CoverLimit: domain.CoverLimit{Total: total, Minutes: b.Minutes}}, err
	}))
	route.Add(s.router, huma.Operation{
		OperationID: "list-policies", Method: http.MethodGet, Path: "/v1/policies",
		Summary: "List the latest version of each policy", Tags: []string{"policies"},
	}, func(ctx context.Context, _ *route.Call, _ *struct{}) (*route.Body[types.Policies], error) {
		latest := map[string]bool{}
		all, err := s.published(ctx, func(p *domain.PolicyPublished) bool {
			before := latest[p.Name]
			latest[p.Name] = true
			return !before
		}, domain.MaxPolicies)
		slices.SortFunc(all, func(x, y types.PolicyVersion) int { return strings.Compare(x.Name, y.Name) })
		return route.OK(types.Policies{Policies: all}), err
	})
	route.Add(s.router, huma.Operation{
		OperationID: "list-policy-versions", Method: http.MethodGet, Path: "/v1/policies/{policy}/versions",
		Summary: "List a policy's versions, newest first", Tags: []string{"policies"},
	}, func(ctx context.Context, _ *route.Call, in *struct {
		Policy string `path:"policy" maxLength:"64" example:"standard"`
	},
	) (*route.Body[types.Policies], error) {
		all, err := s.published(ctx, func(p *domain.PolicyPublished) bool { return p.Name == in.Policy }, versionsShown)
		if err == nil && len(all) == 0 {
			return nil, route.NotFound("policy " + in.Policy + " not found")
		}
		return route.OK(types.Policies{Policies: all}), err
	})
}

// versionsShown bounds the versions of a policy that are listed.
const versionsShown = 100

// published are policies as they were published, the latest first: those that are wanted,
// and at most so many.
func (s *Handlers) published(ctx context.Context, wanted func(*domain.PolicyPublished) bool, most int) ([]types.PolicyVersion, error) {
	all := []types.PolicyVersion{}
	for rec, err := range s.Store.ReadStream(ctx, domain.PlatformStream, -1, eventstore.ReadOptions{Backwards: true}) {
		if err != nil {
			return nil, err
		}
		event, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return nil, err
		}
		p, ok := event.(domain.PolicyPublished)
		if !ok || !wanted(&p) {
			continue
		}
		meta, _, err := domain.DecodeMeta(rec.Meta)
		if err != nil {
			return nil, err
		}
		all = append(all, types.PolicyVersion{
			Name: p.Name, Version: p.Version, Policy: policy.JSON(p.Policy), PublishedAt: route.OptionalTime(rec.RecordedAt), PublishedBy: meta.Actor.String(),
		})
		if len(all) == most {
			break
		}
	}
	return all, nil
}
