package api

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/internal/workflow/privacy"
	"github.com/amends-ledger/amends/vault"
)

// peopleRoutes answer a person's requests for access and erasure.
func (s *Server) peopleRoutes() {
	const path = "/v1/merchants/{merchant}/people"
	tags := []string{"audit"}
	register(s, huma.Operation{
		OperationID: "find-person", Method: http.MethodPost, Path: path + ":find", Summary: "Find what is stored about a person", Tags: tags,
		Description: "Counts the person's orders, payouts and attachments, and lists what would prevent an erasure. Reveals nothing and records nothing.",
	}, s.findPerson)
	register(s, huma.Operation{
		OperationID: "export-person", Method: http.MethodPost, Path: path + ":export", Summary: "Export a person's data", Tags: tags, Errors: commandErrors,
		Description: "Records who exported the data and why, then returns the person's accounts, orders, payouts, cases and attachments, without internal notes.",
	}, s.exportPerson)
	register(s, huma.Operation{
		OperationID: "erase-person", Method: http.MethodPost, Path: path + ":erase", Summary: "Permanently erase a person's data", Tags: tags, Errors: commandErrors,
		Description: "Affects this merchant only. Refused with ERASURE_HELD while the person has an open case or payout. Limits still apply if the person returns. " +
			"If the request is interrupted, retry with the same Idempotency-Key to complete it.",
	}, s.erasePerson)
	const person = "/v1/merchants/{merchant}/personal-data/{pseudonym}"
	register(s, huma.Operation{
		OperationID: "reveal-personal-data", Method: http.MethodPost, Path: person + ":reveal",
		Summary: "Reveal the personal data behind a pseudonym", Tags: tags, Errors: commandErrors,
		Description: "Records who requested the data, when and why in the merchant's stream before returning it. A reused Idempotency-Key returns no data, so every access is recorded.",
	}, s.reveal)
	register(s, huma.Operation{
		OperationID: "erase-personal-data", Method: http.MethodPost, Path: person + ":erase",
		Summary: "Permanently erase the personal data behind a pseudonym", Tags: tags, Errors: commandErrors,
		Description: "Works as erase-person does. Events and records keep the pseudonym, so limits and duplicate checks still apply. If the request is interrupted, retry with the same Idempotency-Key to complete it.",
	}, s.erasePseudonym)
}

func (s *Server) findPerson(ctx context.Context, c *call, in *struct {
	OfMerchant
	Body types.PersonQuery
},
) (*bodyOf[types.Person], error) {
	found, err := s.privacy.Find(ctx, callerOf(c, ""), in.Body)
	return &bodyOf[types.Person]{found}, accountProblem(err, in.Body)
}

func (s *Server) exportPerson(ctx context.Context, c *call, in *struct {
	OfMerchant
	Body types.PersonRequest
},
) (*bodyOf[types.PersonExport], error) {
	out, err := s.privacy.Export(ctx, callerOf(c, ""), in.Body)
	if err != nil {
		return nil, accountProblem(err, in.Body.PersonQuery)
	}
	out.Orders, out.Payouts = make([]types.StoredOrder, len(out.OrderRows)), make([]types.Payout, len(out.PayoutRows))
	for i := 0; err == nil && i < len(out.Orders); i++ {
		out.Orders[i], err = s.storedOrder(ctx, c, &out.OrderRows[i])
	}
	for i := 0; err == nil && i < len(out.Payouts); i++ {
		out.Payouts[i], err = s.record(ctx, &out.PayoutRows[i])
	}
	return &bodyOf[types.PersonExport]{out.PersonExport}, err
}

func (s *Server) erasePerson(ctx context.Context, c *call, in *struct {
	OfMerchant
	Keyed
	Body types.PersonRequest
},
) (*written[types.PersonErased], error) {
	erased, last, err := s.privacy.Erase(ctx, callerOf(c, in.Key), in.Body)
	body := types.PersonErased{PersonRecords: erased, Position: int64(last.Position)}
	return answered(http.StatusOK, last, body), accountProblem(err, in.Body.PersonQuery)
}

func callerOf(c *call, key string) privacy.Caller {
	return privacy.Caller{Request: c.request(key, nil), Restricted: c.principal.Merchant != ""}
}

func accountProblem(err error, q types.PersonQuery) error {
	if errors.Is(err, vault.ErrInvalid) {
		return badRequest("body.account", "not a valid "+cmp.Or(q.Kind, types.PersonCustomer)+" account")
	}
	return err
}

// OfPerson names a personal value, and says why it is asked for.
type OfPerson struct {
	OfMerchant
	Keyed
	Pseudonym string `path:"pseudonym" maxLength:"64" doc:"Pseudonym, as it appears in events and records"`
	Body      types.Reason
}

func (s *Server) reveal(ctx context.Context, c *call, in *OfPerson) (*written[types.Revealed], error) {
	value, salt, err := s.privacy.Reveal(ctx, callerOf(c, ""), in.Pseudonym)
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

func (s *Server) erasePseudonym(ctx context.Context, c *call, in *OfPerson) (*written[types.Changed], error) {
	receipt, err := s.privacy.ErasePseudonym(ctx, callerOf(c, in.Key), in.Pseudonym, in.Body.Why)
	return answered(http.StatusOK, receipt, changed(receipt)), err
}
