package books

import (
	"cmp"
	"context"
	"crypto/subtle"
	"errors"
	"fmt"
	"hash/crc32"
	"net/http"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/rails"
)

// outcomeRoutes tell what became of payouts that were handed to a rail: a platform by
// hand, and rails themselves.
func (s *Handlers) outcomeRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "resolve-payout", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/payouts/{payout}:resolve",
		Summary: "Record a payout's outcome manually", Tags: []string{"payouts"}, Errors: route.CommandErrors,
		Description: "Records paid, failed or returned (the money was sent and came back). The provider is queried first, and an outcome that contradicts it is refused. " +
			"Failed cancels a transfer that the customer could still confirm, and returns the money to the wallet. " +
			"Paid is also accepted after failed, cancelled or expired: the wallet is debited again and a break opens. " +
			"Paid for a number that only an open MISSING_HERE break has books that payment as a lost payout.",
	}, s.resolvePayout)
	route.Add(s.router, huma.Operation{
		OperationID: "rail-callback", Method: http.MethodPost, Path: "/v1/rails/{rail}/callbacks",
		Summary: "Report a payment's outcome from a rail", Tags: []string{"rails"}, Errors: route.CommandErrors,
		Description: "The token's subject must be the rail. Providers of http, wechat and alipay rails instead send their own signed messages, without a token or Idempotency-Key. The amount, currency and payee (if given) must match the submitted payment; otherwise no outcome is recorded and a break opens. Paid overrides any earlier state, including failed, cancelled and expired.",
	}, s.railCallback)
}

// reported is the command that records a provider's report.
func reported(reference, what string, n rails.Notice) domain.Command {
	code := cmp.Or(n.Code, unspecified)
	no, transfer := transferOf(reference)
	switch what {
	case domain.LinePaid:
		return domain.RecordPaid{Payout: no, Transfer: transfer, RailID: n.RailID, FundID: n.FundID}
	case domain.LineFailed:
		correctable := rails.Result{State: rails.Failed, Code: code, Cause: n.Cause}.Correctable()
		return domain.RecordFailed{Payout: no, Transfer: transfer, Code: code, Why: n.Why, Cause: n.Cause, Correctable: correctable}
	}
	return domain.RecordReturned{Payout: no, Transfer: transfer, RailID: n.RailID, Code: code, Cause: n.Cause}
}

// transferOf splits a reference into the Payout and Transfer fields of a report.
func transferOf(reference string) (no string, transfer int) {
	if no, transfer = domain.ParseReference(reference); transfer == 1 {
		transfer = 0
	}
	return no, transfer
}

// ordered is the payment that a provider was given. It has no account for an erased customer, so
// that only the other fields are compared.
func (s *Handlers) ordered(ctx context.Context, merchant string, given domain.PayoutSubmitted) (rails.Payment, error) {
	p := raildispatch.PaymentOf(merchant, given)
	if given.Payee == "" {
		return p, nil
	}
	value, err := s.Privacy.Value(ctx, "", given.Payee)
	p.Account, _ = rails.ReadAccount(value, s.Privacy.AccountKinds()...)
	return p, err
}

// recordMismatch opens the break for a report that differs from the order.
func (s *Handlers) recordMismatch(ctx context.Context, c *route.Call, rail string, m domain.RecordMismatch) error {
	s.Log.WarnContext(ctx, "api: provider's record differs from the submitted payment", "request_id", c.RequestID, "rail", rail, "payout", m.Payout, "fields", m.Fields)
	m.Rail = rail
	key := fmt.Sprintf("mismatch:%s:%08x", m.Payout, crc32.ChecksumIEEE(route.JSON(m)))
	if _, err := s.Ledger.Do(ctx, c.Request(key, m)); !errors.Is(err, ledger.ErrKeyReused) {
		return err
	}
	return nil
}

func (s *Handlers) railCallback(ctx context.Context, c *route.Call, in *struct {
	route.Keyed
	Rail string `path:"rail" maxLength:"128" example:"sandbox"`
	Body types.RailCallback
},
) (*route.Written[types.Changed], error) {
	if c.Principal.Subject != in.Rail {
		return nil, route.NewProblem(http.StatusForbidden, "RAIL_FORBIDDEN", "the token was not issued for this rail", "")
	}
	told, err := route.ParseMoney("money", in.Body.Money)
	if err != nil {
		return nil, err
	}
	no := strings.ToUpper(in.Body.Reference)
	given, merchant, err := s.handedOver(ctx, no)
	if errors.Is(err, errNoPayment) || err == nil && given.Rail != in.Rail && (given.Rail != "" || in.Body.Outcome == domain.LineFailed) {
		if in.Body.Outcome != domain.LineFailed { // another rail's payments are nobody's business, but money is
			line := domain.StatementLine{Reference: no, Money: told, Outcome: in.Body.Outcome, RailID: in.Body.RailID}
			if _, err := s.unknownPayment(ctx, c, in.Rail, line); err != nil {
				return nil, err
			}
		}
		return nil, route.NotFound("payment " + in.Body.Reference + " was not submitted to this rail")
	}
	if err != nil {
		return nil, err
	}
	payee := true
	if in.Body.Payee != "" {
		value, err := s.Privacy.Value(ctx, "", given.Payee)
		if err != nil {
			return nil, err
		}
		// Who was erased meanwhile can't be compared any more, and the money moved all the same.
		payee = given.Payee != "" && (value == "" || samePayee(value, in.Body.Payee, s.Privacy.AccountKinds()...))
	}
	of := *c
	of.Merchant = merchant
	if told != given.Money || !payee {
		differs := domain.RecordMismatch{RailID: in.Body.RailID, Outcome: in.Body.Outcome}
		differs.Payout, differs.Transfer = transferOf(no)
		if told != given.Money {
			differs.Money = told
		}
		if !payee {
			differs.Fields = "account"
		}
		if err := s.recordMismatch(ctx, &of, in.Rail, differs); err != nil {
			return nil, err
		}
		return nil, route.NewProblem(http.StatusUnprocessableEntity, "PAYMENT_DIFFERS", "the amount, currency or payee differs from the submitted payment", "no outcome was recorded; check the open breaks and the rail's statement")
	}
	command := reported(no, in.Body.Outcome, rails.Notice{RailID: in.Body.RailID, Code: in.Body.Code, Cause: domain.Cause(in.Body.Cause)})
	if paid, is := command.(domain.RecordPaid); is && given.Rail == "" {
		paid.Rail = in.Rail
		command = paid
	}
	return s.Commit(ctx, &of, http.StatusOK, in.Key, command)
}

// samePayee compares what the vault has, as it was typed, with what a rail was given: that has
// the form of accounts.
func samePayee(ours, theirs string, ownKinds ...string) bool {
	if a, err := rails.ReadAccount(ours, ownKinds...); err == nil {
		if b, err := rails.ReadAccount(theirs, ownKinds...); err == nil {
			ours, theirs = a.Text(), b.Text()
		}
	}
	return subtle.ConstantTimeCompare([]byte(ours), []byte(theirs)) == 1
}

// unspecified is the code of a failure for which a rail gives none.
const unspecified = "UNSPECIFIED"

// errNoPayment: a number is of no payout.
var errNoPayment = errors.New("no such payment")

// handedOver is what was handed to a rail under a reference, as the log has it,
// and whose payout it is. What was handed to none has no rail.
func (s *Handlers) handedOver(ctx context.Context, reference string) (out domain.PayoutSubmitted, merchant string, err error) {
	no, transfer := domain.ParseReference(reference)
	record, err := s.recordOf(ctx, no)
	if err != nil {
		return out, "", err
	}
	if record == nil || record.Status == string(domain.Refused) || transfer > 1 && record.Claim == "" && record.RailRef != reference {
		return out, "", errNoPayment
	}
	merchant = record.Merchant
	story, err := records.Show(ctx, s.Views, merchant, no)
	if errors.Is(err, records.ErrNotFound) {
		return out, "", errNoPayment
	}
	if err != nil {
		return out, "", err
	}
	for _, step := range slices.Backward(story.Steps) {
		if step.Type != domain.TypeName(domain.PayoutSubmitted{}) && step.Type != domain.TypeName(domain.PayoutRequested{}) {
			continue
		}
		switch e, err := s.EventAt(ctx, merchant, step.Revision); e := e.(type) {
		case domain.PayoutSubmitted:
			if e.Reference == reference {
				return e, merchant, nil
			}
		case domain.PayoutRequested:
			return domain.PayoutSubmitted{Payout: no, Reference: reference, Money: e.Money, Payee: e.PaidTo(), Note: e.NoteOnRail()}, merchant, nil
		default:
			return out, "", cmp.Or(err, errNoPayment)
		}
	}
	return out, "", errNoPayment
}
