package api

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"net/http"
	"slices"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/vault"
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
	const person = "/v1/merchants/{merchant}/personal-data/{pseudonym}"
	register(s, huma.Operation{
		OperationID: "reveal-personal-data", Method: http.MethodPost, Path: person + ":reveal",
		Summary: "Reveal the personal data behind a pseudonym", Tags: []string{"audit"}, Errors: commandErrors,
		Description: "Records who requested the data, when and why in the merchant's stream before returning it. A reused Idempotency-Key returns no data, so every access is recorded.",
	}, s.reveal)
	register(s, huma.Operation{
		OperationID: "erase-personal-data", Method: http.MethodPost, Path: person + ":erase",
		Summary: "Permanently erase the personal data behind a pseudonym", Tags: []string{"audit"}, Errors: commandErrors,
		Description: "Works as erase-person does. Events and records keep the pseudonym, so limits and duplicate checks still apply. If the request is interrupted, retry with the same Idempotency-Key to complete it.",
	}, s.erasePseudonym)
	s.peopleRoutes()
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

// OfPerson names a personal value, and says why it is asked for.
type OfPerson struct {
	OfMerchant
	Keyed
	Pseudonym string `path:"pseudonym" maxLength:"64" doc:"Pseudonym, as it appears in events and records"`
	Body      types.Reason
}

func (s *Server) reveal(ctx context.Context, c *call, in *OfPerson) (*written[types.Revealed], error) {
	value, salt, err := s.person(ctx, c, in.Pseudonym)
	if err != nil {
		return nil, err
	}
	receipt, err := s.do(ctx, c, workflow.KeyOrNew(in.Key), domain.RevealPersonalData{Pseudonym: in.Pseudonym, Why: in.Body.Why})
	if err != nil {
		return nil, err
	}
	if receipt.Repeated {
		return nil, revealedAlready()
	}
	return answered(http.StatusOK, receipt, types.Revealed{
		Pseudonym: in.Pseudonym, Value: value, Salt: hex.EncodeToString(salt), Position: int64(receipt.Position),
	}), nil
}

func revealedAlready() *problem {
	return newProblem(http.StatusConflict, "REVEALED_ALREADY", "this Idempotency-Key was already used to reveal the data", "use a new Idempotency-Key; each access is recorded as a separate event")
}

func (s *Server) erasePseudonym(ctx context.Context, c *call, in *OfPerson) (*written[types.Changed], error) {
	if err := s.see(ctx, c, func(*domain.Merchant) {}); err != nil {
		return nil, err
	}
	h, err := s.holdingsOfPseudonym(ctx, c, in.Pseudonym)
	if err != nil {
		return nil, err
	}
	receipts, err := s.erase(ctx, c, in.Key, domain.ErasePersonalData{Pseudonym: in.Pseudonym, Why: in.Body.Why}, h)
	if err != nil {
		return nil, err
	}
	if len(receipts) == 0 {
		_, _, err := s.person(ctx, c, in.Pseudonym)
		return nil, cmp.Or(err, error(pseudonymNotFound(in.Pseudonym)))
	}
	return answered(http.StatusOK, receipts[0], changed(receipts[0])), s.dropExports(ctx, receipts)
}

func pseudonymNotFound(pseudonym string) *problem {
	return notFound("pseudonym " + pseudonym + " not found")
}

// person is the value behind a pseudonym. To a caller who is bound to a merchant, a pseudonym
// that only other merchants' records have is one that nobody has.
func (s *Server) person(ctx context.Context, c *call, pseudonym string) (value string, salt []byte, err error) {
	if err := s.see(ctx, c, func(*domain.Merchant) {}); err != nil {
		return "", nil, err
	}
	if c.principal.Merchant != "" {
		h, err := s.holdingsOf(ctx, []string{pseudonym})
		if err != nil {
			return "", nil, err
		}
		if len(h.at(c.merchant).records) == 0 {
			return "", nil, pseudonymNotFound(pseudonym)
		}
	}
	value, salt, err = s.o.Vault.At(c.merchant).Reveal(ctx, pseudonym)
	switch {
	case errors.Is(err, vault.ErrUnknown):
		err = pseudonymNotFound(pseudonym)
	case errors.Is(err, vault.ErrErased):
		err = notFound("the personal data behind " + pseudonym + " was erased")
	}
	return value, salt, err
}
