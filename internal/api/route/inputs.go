package route

import (
	"context"
	"net/http"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// CommandErrors are the statuses of commands beside those of every route.
var CommandErrors = []int{http.StatusConflict, http.StatusUnprocessableEntity}

// Body is an answer that is a body and nothing else.
type Body[B any] struct{ Body B }

// OK is the response with a body.
func OK[B any](body B) *Body[B] { return &Body[B]{body} }

// BodyInput is a request to a merchant that takes no idempotency key.
type BodyInput[B any] struct {
	OfMerchant
	Body B
}

// PayoutChange is the request of a command about a payout.
type PayoutChange[B any] struct {
	OfPayout
	Keyed
	Body B
}

// ChangeInput is the request of a command that a body says all about.
type ChangeInput[B any] struct {
	OfMerchant
	Keyed
	Body B
}

// Command is the handler of such a command.
func Command[B any](s *Commands, make func(context.Context, *Call, *B) (domain.Command, error)) func(context.Context, *Call, *ChangeInput[B]) (*Written[types.Changed], error) {
	return func(ctx context.Context, c *Call, in *ChangeInput[B]) (*Written[types.Changed], error) {
		command, err := make(ctx, c, &in.Body)
		if err != nil {
			return nil, err
		}
		return s.Change(ctx, c, in.Key, command)
	}
}

// WhyInput is the request of a command that needs no body.
type WhyInput struct {
	OfMerchant
	Keyed
	Body *types.Why
}

// CommandWithReason is the handler of a command that takes a reason at most.
func CommandWithReason(s *Commands, make func(why string) domain.Command) func(context.Context, *Call, *WhyInput) (*Written[types.Changed], error) {
	return func(ctx context.Context, c *Call, in *WhyInput) (*Written[types.Changed], error) {
		why := ""
		if in.Body != nil {
			why = in.Body.Why
		}
		return s.Change(ctx, c, in.Key, make(why))
	}
}

// OfMerchant is the part of every route below a merchant.
type OfMerchant struct {
	Merchant string `path:"merchant" maxLength:"128" doc:"Merchant ID" example:"m_8"`
}

// OfPayout is the part of every route below a payout.
type OfPayout struct {
	OfMerchant
	Payout string `path:"payout" maxLength:"64" doc:"Payout number" example:"P2V7K9M4X1QRT8WY6ZJ3N"`
}

// Keyed is the part of every request that writes.
type Keyed struct {
	Key string `header:"Idempotency-Key" maxLength:"128" doc:"A unique string, such as a UUID. A retry with the same key returns the original response; keys never expire. Required for requests that move money"`
}
