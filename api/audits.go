package api

import (
	"cmp"
	"context"
	"encoding/base64"
	"net/http"
	"slices"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit"
	"github.com/amends-ledger/amends/domain"
)

// Checkpoints tells what was signed of the log, such as *audit.Checkpoints.
type Checkpoints interface {
	Latest() (audit.Checkpoint, bool)
	Key() *audit.Key
}

// auditRoutes are what auditors look at and write down.
func (s *Server) auditRoutes() {
	register(s, huma.Operation{
		OperationID: "list-checkpoints", Method: http.MethodGet, Path: "/v1/audit/checkpoints",
		Summary: "Retrieve the latest signed checkpoint", Tags: []string{"audit"},
		Description: "A checkpoint is a signed note (C2SP tlog-checkpoint, Ed25519) over the event log's Merkle tree. Store it: a later log that is not consistent with it has been altered.",
	}, s.listCheckpoints)
	const findings = "/v1/merchants/{merchant}/findings"
	register(s, huma.Operation{
		OperationID: "list-findings", Method: http.MethodGet, Path: findings, Summary: "List open audit findings", Tags: []string{"audit"},
	}, s.listFindings)
	register(s, huma.Operation{
		OperationID: "raise-finding", Method: http.MethodPost, Path: findings, Summary: "Raise an audit finding", Tags: []string{"audit"}, Errors: commandErrors,
	}, changing(s, func(_ context.Context, _ *call, b *types.FindingRaise) (domain.Command, error) {
		return domain.RaiseFinding{Finding: b.Finding, About: b.About, Why: b.Why}, nil
	}))
	register(s, huma.Operation{
		OperationID: "close-finding", Method: http.MethodPost, Path: findings + "/{finding}:close", Summary: "Close an audit finding", Tags: []string{"audit"}, Errors: commandErrors,
	}, func(ctx context.Context, c *call, in *struct {
		OfMerchant
		Keyed
		Finding string `path:"finding" maxLength:"128"`
		Body    types.Reason
	},
	) (*written[types.Changed], error) {
		return s.change(ctx, c, in.Key, domain.CloseFinding{Finding: in.Finding, Why: in.Body.Why})
	})
}

func (s *Server) listCheckpoints(context.Context, *call, *struct{}) (*bodyOf[types.Checkpoints], error) {
	body := types.Checkpoints{Checkpoints: []types.Checkpoint{}}
	if s.o.Checkpoints == nil {
		return &bodyOf[types.Checkpoints]{body}, nil
	}
	body.PublicKey = s.o.Checkpoints.Key().Public.String()
	if c, ok := s.o.Checkpoints.Latest(); ok {
		body.Checkpoints = append(body.Checkpoints, types.Checkpoint{
			Origin: c.Origin, Size: c.Size, Root: base64.StdEncoding.EncodeToString(c.Root[:]), Note: string(c.Signed), Forks: len(c.Forks),
		})
	}
	body.Witnesses = s.witnesses()
	return &bodyOf[types.Checkpoints]{body}, nil
}

func (s *Server) listFindings(ctx context.Context, c *call, _ *OfMerchant) (*bodyOf[types.Findings], error) {
	body := types.Findings{Findings: []types.Finding{}}
	err := s.see(ctx, c, func(m *domain.Merchant) {
		body.Revision = m.Rev
		for id, f := range m.Findings {
			body.Findings = append(body.Findings, types.Finding{Finding: id, About: f.About, Why: f.Why})
		}
	})
	slices.SortFunc(body.Findings, func(x, y types.Finding) int { return cmp.Compare(x.Finding, y.Finding) })
	return &bodyOf[types.Findings]{body}, err
}
