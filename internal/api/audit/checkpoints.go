package audit

import (
	"cmp"
	"context"
	"encoding/base64"
	"net/http"
	"slices"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
)

// auditRoutes are what auditors look at and write down.
func (s *Handlers) auditRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "list-checkpoints", Method: http.MethodGet, Path: "/v1/audit/checkpoints",
		Summary: "Retrieve the latest signed checkpoint", Tags: []string{"audit"},
		Description: "A checkpoint is a signed note (C2SP tlog-checkpoint, Ed25519) over the event log's Merkle tree. Store it: a later log that is not consistent with it has been altered.",
	}, s.listCheckpoints)
	const findings = "/v1/merchants/{merchant}/findings"
	route.Add(s.router, huma.Operation{
		OperationID: "list-findings", Method: http.MethodGet, Path: findings, Summary: "List open audit findings", Tags: []string{"audit"},
	}, s.listFindings)
	route.Add(s.router, huma.Operation{
		OperationID: "raise-finding", Method: http.MethodPost, Path: findings, Summary: "Raise an audit finding", Tags: []string{"audit"}, Errors: route.CommandErrors,
	}, route.Command(s.Commands, func(_ context.Context, _ *route.Call, b *types.FindingRaise) (domain.Command, error) {
		return domain.RaiseFinding{Finding: b.Finding, About: b.About, Why: b.Why}, nil
	}))
	route.Add(s.router, huma.Operation{
		OperationID: "close-finding", Method: http.MethodPost, Path: findings + "/{finding}:close", Summary: "Close an audit finding", Tags: []string{"audit"}, Errors: route.CommandErrors,
	}, func(ctx context.Context, c *route.Call, in *struct {
		route.OfMerchant
		route.Keyed
		Finding string `path:"finding" maxLength:"128"`
		Body    types.Reason
	},
	) (*route.Written[types.Changed], error) {
		return s.Change(ctx, c, in.Key, domain.CloseFinding{Finding: in.Finding, Why: in.Body.Why})
	})
}

func (s *Handlers) listCheckpoints(context.Context, *route.Call, *struct{}) (*route.Body[types.Checkpoints], error) {
	body := types.Checkpoints{Checkpoints: []types.Checkpoint{}}
	if s.Checkpoints == nil {
		return route.OK(body), nil
	}
	body.PublicKey = s.Checkpoints.Key().Public.String()
	if c, ok := s.Checkpoints.Latest(); ok {
		body.Checkpoints = append(body.Checkpoints, types.Checkpoint{
			Origin: c.Origin, Size: c.Size, Root: base64.StdEncoding.EncodeToString(c.Root[:]), Note: string(c.Signed), Forks: len(c.Forks),
		})
	}
	body.Witnesses = s.witnesses()
	return route.OK(body), nil
}

func (s *Handlers) listFindings(ctx context.Context, c *route.Call, _ *route.OfMerchant) (*route.Body[types.Findings], error) {
	body := types.Findings{Findings: []types.Finding{}}
	err := s.View(ctx, c, func(m *domain.Merchant) {
		body.Revision = m.Rev
		for id, f := range m.Findings {
			body.Findings = append(body.Findings, types.Finding{Finding: id, About: f.About, Why: f.Why})
		}
	})
	slices.SortFunc(body.Findings, func(x, y types.Finding) int { return cmp.Compare(x.Finding, y.Finding) })
	return route.OK(body), err
}

// witnesses are who countersigns the checkpoints, as they stand.
func (s *Handlers) witnesses() (all []types.Witness) {
	if s.Witnesses == nil {
		return nil
	}
	for _, w := range s.Witnesses.States() {
		all = append(all, types.Witness{Name: w.Name, Size: w.Size, SignedAt: route.OptionalTime(w.At), Why: w.Why, Disagrees: w.Disagrees})
	}
	return all
}
