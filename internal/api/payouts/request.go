package payouts

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/orders/purchase"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/internal/privacy"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// defaultEntry says in the log that a request came over HTTP and did not say from
// which page.
const defaultEntry = "api"

// Prepare returns the ledger's request for a body.
func (s *Handlers) Prepare(ctx context.Context, c *route.Call, key string, q *types.PayoutRequest) (ledger.Request, error) {
	asked, err := s.readRequest(ctx, c, q)
	if err != nil {
		return ledger.Request{}, err
	}
	c.StatesOrder = asked.Order != nil
	return s.prepare(ctx, c, key, asked, key == workflow.DryKey), nil
}

func (s *Handlers) prepare(ctx context.Context, c *route.Call, key string, asked payout.Request, dry bool) ledger.Request {
	if asked.Order != nil && !dry {
		asked.Order.Key = key
	}
	prepared := s.Preparer.Prepare(ctx, asked)
	r := c.Request(key, prepared.Command)
	r.Said, r.Again, r.Veto = prepared.Said, prepared.Again, requestProblem("body.", prepared.Veto)
	return r
}

// issue is route.Commands.Do for a prepared request.
func (s *Handlers) issue(ctx context.Context, r ledger.Request) (ledger.Receipt, error) {
	r.BindKey = true
	return workflow.Do(ctx, s.Ledger, r)
}

// Issue is issue for a single request. Its refusal is the problem that Refusal returns.
func (s *Handlers) Issue(ctx context.Context, c *route.Call, r ledger.Request) (ledger.Receipt, error) {
	receipt, err := s.issue(ctx, r)
	if refused, ok := errors.AsType[*workflow.Refused](err); ok {
		return receipt, s.Refusal(ctx, c, refused.Request, refused.Receipt)
	}
	if errors.Is(err, ledger.ErrKeyReused) && !c.Automated() { // its tool derives the key, and has its own answer
		return receipt, s.keyReused(ctx, c, r, err)
	}
	return receipt, err
}

// requestProblem maps the workflow's own errors. place is where the request has its fields.
func requestProblem(place string, err error) error {
	if wrong, ok := errors.AsType[*payout.FieldError](err); ok {
		return route.BadRequest(place+wrong.Field, wrong.Why)
	}
	if conflict, ok := errors.AsType[*purchase.Conflict](err); ok {
		hint := "if the copy is right, send it with put-order, then repeat this request; otherwise omit the order field"
		if conflict.Older {
			hint = "the copy is out of date: send the current one, or omit the order field"
		}
		return route.NewProblem(http.StatusUnprocessableEntity, "ORDER_CONFLICT", conflict.Error(), hint)
	}
	if errors.Is(err, payout.ErrCannotType) {
		return route.NewProblem(http.StatusForbidden, "ORDER_FACTS_NOT_ALLOWED", err.Error(), "omit the order field")
	}
	if errors.Is(err, privacy.ErrErased) {
		return route.NewProblem(http.StatusConflict, "PERSON_ERASED", "the customer's personal data was erased, so this order cannot be paid",
			"only an order placed after the erasure can be paid; if the retention period erased a customer who is still unpaid, store the order again first")
	}
	return err
}

// readRequest parses a body, and adds who sends it.
func (s *Handlers) readRequest(ctx context.Context, c *route.Call, q *types.PayoutRequest) (r payout.Request, err error) {
	namesCustomer := person.Identifies(q.Customer)
	if c.Automated() && !namesCustomer {
		return r, route.BadRequest("body.customer_account", "an automated agent must name the customer whom it has verified")
	}
	r = payout.Request{
		Merchant: c.Merchant, Actor: c.Actor, Automated: c.Automated(),
		Customer: q.Customer, Payee: q.Payee, PayeeOf: q.PayeeOf, Article: q.Article,
		Terms: domain.PayoutTerms{
			Reason: q.Reason, Entry: cmp.Or(q.Entry, defaultEntry), OrderNo: q.OrderNo, Earlier: strings.ToUpper(q.Earlier), External: q.External,
			BuyerNote: q.BuyerNote, RailNote: q.RailNote, InternalNote: q.InternalNote, Session: c.Session(),
			Replaces: payoutNumber(q.Replaces), Because: domain.Because(q.Because), AdditionalTo: payoutNumbers(domain.Each(q.AdditionalTo)),
		},
	}
	if domain.IsElsewhereNo(r.Terms.Earlier) { // readers take an earlier payout's number for a payout
		r.Terms.Earlier, r.Terms.AdditionalTo = "", new(append(domain.Each(r.Terms.AdditionalTo), r.Terms.Earlier))
	}
	if q.NewAccount {
		r.Terms.NewAccount = domain.AccountConfirmed
	}
	r.Terms.Money, err = route.ParseMoney("money", q.Money)
	if err != nil {
		return r, err
	}
	r.Terms.Administrator, err = s.administrator(ctx, c)
	if err != nil {
		return r, err
	}
	r.Order, err = s.readStatedOrder(c, q)
	return r, err
}

// readStatedOrder returns the body's order, if the caller may state it. It ignores a platform's copy of
// an order that will be fetched.
func (s *Handlers) readStatedOrder(c *route.Call, q *types.PayoutRequest) (*payout.StatedOrder, error) {
	switch {
	case q.Order == nil:
		return nil, nil
	case c.Principal.Role == domain.RoleAgent && !c.Automated():
		return readTypedOrder(q)
	case c.Principal.Role != domain.RolePlatform:
		return nil, route.NewProblem(http.StatusForbidden, "ORDER_FACTS_NOT_ALLOWED", "only the platform role can supply order details", "omit the order field")
	case q.OrderNo != "" && s.Preparer.Purchases.HasSource(c.Merchant):
		return nil, nil
	case !c.Principal.Abilities.Has(access.WriteOrders):
		return nil, route.Denied(access.NeedsAbility(c.Principal, "the order field", access.WriteOrders))
	case q.OrderNo == "":
		return nil, route.BadRequest("body.order_no", "required when order is given")
	}
	statement, err := purchase.ReadStatement(q.OrderNo, q.Order)
	if err != nil {
		return nil, err
	}
	from := c.OrderSupplier()
	from.Actor, from.Via = c.Principal.Actor(), "" // whoever it requests the payout for
	return &payout.StatedOrder{Statement: statement, From: from}, nil
}

// readTypedOrder returns the order of an agent's request.
func readTypedOrder(q *types.PayoutRequest) (*payout.StatedOrder, error) {
	bare := types.OrderFacts{Total: q.Order.Total, Customer: q.Order.Customer}
	if *q.Order != bare || q.OrderNo == "" {
		return nil, requestProblem("body.", payout.ErrCannotType)
	}
	statement, err := purchase.ReadStatement(q.OrderNo, q.Order)
	if err == nil && statement.Facts.Total.Minor <= 0 {
		err = route.BadRequest("body.order.total", "must be above zero")
	}
	return &payout.StatedOrder{Statement: statement, Typed: true}, err
}
