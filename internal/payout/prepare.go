package payout

import (
	"cmp"
	"context"
	"errors"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/orders/article"
	"github.com/amends-ledger/amends/internal/orders/purchase"
	"github.com/amends-ledger/amends/internal/privacy"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/ledger"
)

// Preparer has what preparing a request reads.
type Preparer struct {
	Ledger    *ledger.Ledger
	Vault     *vault.Vault
	Privacy   *privacy.Service
	Clock     clock.Clock
	Purchases *purchase.Registry
	// StoredItem returns the articles of a stored order, as one string.
	StoredItem func(ctx context.Context, merchant, orderNo string) (string, error)
	// OtherShops returns the merchants that share an owner with one. It may be nil.
	OtherShops func(ctx context.Context, merchant string) ([]string, error)
	// Router is nil if the ledger's own options choose claim links and check rails.
	Router *Router
}

// Request is what a caller asks for, with personal values as they were typed.
type Request struct {
	Merchant  string
	Actor     domain.Actor
	Automated bool               // the caller is a program that talks to the customer
	Terms     domain.PayoutTerms // those that need no lookup

	Customer string
	Payee    string
	PayeeOf  string // a payout whose account takes the place of Payee
	Article  string
	Order    *StatedOrder // nil unless the request has the order's details

	Customers Customers // of the request's batch, if any
	// Tentative is for a row that is prepared before the rows above it are done. It changes no order and
	// brings no erased person back; where it would, its veto is ErrOutOfTurn.
	Tentative bool
}

// ErrOutOfTurn vetoes a tentative request, which must be prepared again in its turn.
var ErrOutOfTurn = errors.New("the request stores something that later rows of its batch may read")

// Prepared is a request as the ledger takes it. The fields are those of [ledger.Request].
type Prepared struct {
	Command domain.RequestPayout
	Said    *string
	Veto    error
	Again   ledger.Remaker
}

// FieldError is a validation error in one field of a request.
type FieldError struct{ Field, Why string }

func (e *FieldError) Error() string { return e.Field + ": " + e.Why }

// preparation is a request between two steps.
type preparation struct {
	*Preparer
	Request

	askedOrderNo   string  // Terms.OrderNo becomes the main number
	shortOrderNo   string  // set if the payout keeps that number instead
	statedCustomer string  // of Order; "" for a masked name or a placeholder
	customerName   string  // as typed, in the request or in its order
	namesBuyer     bool    // the request says who the customer is, and does not leave that to the stored order
	isDraft        bool    // the request is not filled in yet
	payment        payment // set by chooseClaim
}

type step func(*preparation, context.Context) error

// The steps of a request, in their order.
var (
	partySteps = []step{(*preparation).findOrder, (*preparation).findCustomer, (*preparation).findAccount}
	railSteps  = []step{(*preparation).chooseClaim, (*preparation).checkRail}
)

// Prepare completes a request in five steps: order, customer, account, claim and rail.
//
// Each step reads something that may have changed since an earlier attempt of the same request. So
// the first failure becomes the veto, which the ledger returns only if the key has no response yet.
func (p *Preparer) Prepare(ctx context.Context, r Request) Prepared {
	s := p.begin(r)
	said := s.said()
	veto := s.readOrderNo(ctx)
	if veto == nil {
		veto = s.run(ctx, partySteps)
	}
	if veto == nil {
		veto = s.run(ctx, railSteps)
	}
	command := domain.RequestPayout{PayoutTerms: s.Terms}
	if command.OrderNo != r.Terms.OrderNo {
		command.AskedOrderNo = r.Terms.OrderNo
	}
	prepared := Prepared{Command: command, Said: said, Veto: veto}
	if name := article.Name(r.Article); name != "" { // it is part of the fingerprint, so a veto must not skip it
		prepared.Command.Article = article.Tag(command.OrderNo, name)
		prepared.Again = articleRequest{command, name}
	}
	return prepared
}

// articleRequest is a request for one article. Its tag depends on the number under which the order is
// found, which may be another by the time of a retry.
type articleRequest struct {
	command domain.RequestPayout
	name    string
}

// Remake tags the article under the number that the first attempt recorded.
func (a articleRequest) Remake(events []domain.Event) (domain.Command, bool) {
	for _, e := range events {
		switch e := e.(type) {
		case domain.PayoutRequested:
			a.command.Article = article.Tag(e.OrderNo, a.name)
		case domain.PayoutRefused:
			a.command.Article = article.Tag(e.OrderNo, a.name)
		}
	}
	return a.command, a.command.Article != 0
}

// begin drops masked names and placeholders, which would make many buyers one customer.
func (p *Preparer) begin(r Request) *preparation {
	if !person.Identifies(r.Customer) {
		r.Customer = ""
	}
	stated := r.Order.customer()
	return &preparation{Preparer: p, Request: r, askedOrderNo: r.Terms.OrderNo, statedCustomer: stated, customerName: cmp.Or(r.Customer, stated)}
}

func (s *preparation) run(ctx context.Context, steps []step) error {
	for _, next := range steps {
		if err := next(s, ctx); err != nil {
			return err
		}
	}
	return nil
}

// said is ledger.Request.Said: what the caller wrote of the things that the steps look up.
func (s *preparation) said() *string {
	payee := cmp.Or(s.Payee, s.PayeeOf)
	if payee == "" {
		return &s.customerName
	}
	return new(s.customerName + "\x00" + payee)
}

func (s *preparation) chooseClaim(ctx context.Context) (err error) {
	if s.Router == nil {
		return nil
	}
	s.payment, err = s.Router.chooseClaim(ctx, s.Merchant, &s.Terms)
	return err
}

func (s *preparation) checkRail(context.Context) error {
	if s.Router == nil {
		return nil
	}
	return s.payment.checkRail(s.Terms.Money)
}
