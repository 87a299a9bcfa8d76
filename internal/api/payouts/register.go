// Package payouts has the routes that request, confirm and list payouts, and the tasks about them.
package payouts

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/internal/payout/todo"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/sms"
)

// Deps is what the routes need. A field named like one of api.Options has its meaning.
type Deps struct {
	*route.Commands
	*query.Reader

	Orders                workflow.Orders
	Preparer              *payout.Preparer
	ToDo                  *todo.Lister
	ClaimURL              func(merchant, payout string, number int) string
	NextSend, SendVerdict func(ctx context.Context, merchant string, issued domain.SMSChallengeIssued) (time.Time, error)
	Administrator         func(ctx context.Context, c *route.Call, ofOwner bool, count func(context.Context, int) (int, error)) (string, error)
	Texts                 interface {
		sms.Listener
		SentTo(ctx context.Context, number string) ([]domain.PhoneSendCounted, error)
	}
}

// Handlers serves the routes.
type Handlers struct {
	Deps
	router *route.Router

	// HasOpenReturn is set once the routes of the books are registered.
	HasOpenReturn func(ctx context.Context, c *route.Call, currency string) (bool, error)
}

// Register adds the routes.
func Register(router *route.Router, deps Deps) *Handlers {
	s := &Handlers{Deps: deps, router: router}
	s.payoutRoutes()
	s.batchRoutes()
	s.recordRoutes()
	s.claimLinkRoutes()
	s.taskRoutes()
	s.reviewRoutes()
	s.markRoutes()
	s.closeRoutes()
	s.queueRoutes()
	return s
}
