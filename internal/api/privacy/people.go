// Package privacy has the routes for a person's requests for access and erasure.
package privacy

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/privacy"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/workflow"
)

// Deps is what the routes need.
type Deps struct {
	*route.Commands
	*query.Reader
}

// Handlers serves the routes.
type Handlers struct{ Deps }

// Register adds the routes.
func Register(router *route.Router, deps Deps) {
	s := &Handlers{deps}
	const path = "/v1/merchants/{merchant}/people"
	tags := []string{"audit"}
	route.Add(router, huma.Operation{
		OperationID: "find-person", Method: http.MethodPost, Path: path + ":find", Summary: "Find what is stored about a person", Tags: tags,
		Description: "Counts the person's orders, payouts and attachments, and lists what would prevent an erasure. Reveals nothing and records nothing.",
	}, s.findPerson)
	route.Add(router, huma.Operation{
		OperationID: "export-person", Method: http.MethodPost, Path: path + ":export", Summary: "Export a person's data", Tags: tags, Errors: route.CommandErrors,
		Description: "Records who exported the data and why, then returns the person's accounts, orders, payouts, cases and attachments, without internal notes.",
	}, s.exportPerson)
	route.Add(router, huma.Operation{
		OperationID: "erase-person", Method: http.MethodPost, Path: path + ":erase", Summary: "Permanently erase a person's data", Tags: tags, Errors: route.CommandErrors,
		Description: "Affects this merchant only. Refused with ERASURE_HELD while the person has an open case or payout, and without even_if_unpaid while they are unpaid. Limits still apply if the person returns. " +
			"If the request is interrupted, retry with the same Idempotency-Key to complete it.",
	}, s.erasePerson)
	const person = "/v1/merchants/{merchant}/personal-data/{pseudonym}"
	route.Add(router, huma.Operation{
		OperationID: "reveal-personal-data", Method: http.MethodPost, Path: person + ":reveal",
		Summary: "Reveal the personal data behind a pseudonym", Tags: tags, Errors: route.CommandErrors,
		Description: "Records who requested the data, when and why in the merchant's stream before returning it. A reused Idempotency-Key returns no data, so every access is recorded. " +
			"An owner can reveal only the customer accounts of the merchant's own payouts.",
	}, s.reveal)
	route.Add(router, huma.Operation{
		OperationID: "erase-personal-data", Method: http.MethodPost, Path: person + ":erase",
		Summary: "Permanently erase the personal data behind a pseudonym", Tags: tags, Errors: route.CommandErrors,
		Description: "Works as erase-person does. Events and records keep the pseudonym, so limits and duplicate checks still apply. If the request is interrupted, retry with the same Idempotency-Key to complete it.",
	}, s.erasePseudonym)
}

func (s *Handlers) findPerson(ctx context.Context, c *route.Call, in *route.BodyInput[types.PersonQuery]) (*route.Body[types.Person], error) {
	found, err := s.Privacy.Find(ctx, callerOf(c, ""), in.Body)
	return route.OK(found), accountProblem(err, in.Body)
}

func (s *Handlers) exportPerson(ctx context.Context, c *route.Call, in *route.BodyInput[types.PersonRequest]) (*route.Body[types.PersonExport], error) {
	out, err := s.Privacy.Export(ctx, callerOf(c, ""), in.Body)
	if err != nil {
		return nil, accountProblem(err, in.Body.PersonQuery)
	}
	out.Orders, err = s.StoredOrders(ctx, c, out.OrderRows)
	if err == nil {
		out.Payouts, err = s.Payouts(ctx, out.PayoutRows)
	}
	return route.OK(out.PersonExport), err
}

func (s *Handlers) erasePerson(ctx context.Context, c *route.Call, in *struct {
	route.ChangeInput[types.PersonRequest]
	Erasing
},
) (*route.Written[types.PersonErased], error) {
	erased, last, err := s.Privacy.Erase(ctx, in.caller(c, in.Key), in.Body)
	body := types.PersonErased{PersonRecords: erased, Position: int64(last.Position)}
	return route.Respond(http.StatusOK, last, body), accountProblem(unpaidProblem(err), in.Body.PersonQuery)
}

// Erasing is the word that erases a customer who is owed money.
type Erasing struct {
	EvenIfUnpaid bool `query:"even_if_unpaid" doc:"Erase a customer who is still unpaid. Those payouts can then only be closed"`
}

func (e Erasing) caller(c *route.Call, key string) privacy.Caller {
	caller := callerOf(c, key)
	caller.EvenIfUnpaid = e.EvenIfUnpaid
	return caller
}

func unpaidProblem(err error) error {
	if unpaid, ok := errors.AsType[privacy.StillUnpaid](err); ok {
		return route.NewProblem(http.StatusConflict, string(domain.RuleErasureHeld), unpaid.Error(),
			"pay or close those payouts first, or erase with even_if_unpaid (--even-if-unpaid)")
	}
	return err
}

func callerOf(c *route.Call, key string) privacy.Caller {
	return privacy.Caller{Request: c.Request(key, nil), Restricted: c.Principal.Merchant != ""}
}

func accountProblem(err error, q types.PersonQuery) error {
	if errors.Is(err, vault.ErrInvalid) {
		return route.BadRequest("body.account", "not a valid "+cmp.Or(q.Kind, types.PersonCustomer)+" account")
	}
	return err
}

// OfPerson names a personal value, and says why it is asked for.
type OfPerson struct {
	route.OfMerchant
	route.Keyed
	Pseudonym string `path:"pseudonym" maxLength:"64" doc:"Pseudonym, as it appears in events and records"`
	Body      types.Reason
}

func (s *Handlers) reveal(ctx context.Context, c *route.Call, in *OfPerson) (*route.Written[types.Revealed], error) {
	value, salt, err := s.Privacy.Reveal(ctx, callerOf(c, ""), in.Pseudonym)
	if err != nil {
		return nil, err
	}
	receipt, err := s.Do(ctx, c, workflow.KeyOrNew(in.Key), domain.RevealPersonalData{Pseudonym: in.Pseudonym, Why: in.Body.Why})
	if err != nil {
		return nil, err
	}
	if receipt.Repeated {
		return nil, route.RevealedAlready()
	}
	return route.Respond(http.StatusOK, receipt, types.Revealed{
		Pseudonym: in.Pseudonym, Value: value, Salt: hex.EncodeToString(salt), Position: int64(receipt.Position),
	}), nil
}

func (s *Handlers) erasePseudonym(ctx context.Context, c *route.Call, in *struct {
	OfPerson
	Erasing
},
) (*route.Written[types.Changed], error) {
	receipt, err := s.Privacy.ErasePseudonym(ctx, in.caller(c, in.Key), in.Pseudonym, in.Body.Why)
	return route.Respond(http.StatusOK, receipt, route.Changed(receipt)), unpaidProblem(err)
}
