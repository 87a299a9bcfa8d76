package payouts

import (
	"context"
	"net/http"
	"slices"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/payout/todo"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/statistics"
	"github.com/amends-ledger/amends/projections/wallet"
)

func (s *Handlers) taskRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "list-tasks", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/tasks",
		Summary: "List tasks that need attention", Tags: []string{"payouts"},
		Description: "Includes pending approvals and verification codes, payouts awaiting the customer's claim or confirmation, unknown outcomes, payouts that their provider refuses, payouts whose customer is still unpaid (until they are paid, replaced or closed), " +
			"the caller's payouts that somebody else rejected or cancelled in the last 7 days, an agent's payouts that were approved and complaints that were dismissed in that time, payouts to review, recent refunds after a payout, disputes, breaks, a bank's return that is not yet assigned to a payout, findings, a low balance, amounts owed, and the agreement and phone that the owner of an imported shop has yet to give. " +
			"A claim whose link is revoked has the detail revoked, and a resolved dispute whose follow-up payout came back the detail unsettled. One whose rest is still owed has the detail underpaid, counts as unpaid, and has the amount that no follow-up stands for. Agents see only their own payouts, and those that they can approve. " +
			"At most 200 unpaid payouts and 200 other tasks are listed; the counts include the rest, and list-payouts with unpaid=true has all unpaid payouts.",
	}, s.listTasks)
	s.outstandingRoutes()
}

func (s *Handlers) listTasks(ctx context.Context, c *route.Call, in *struct {
	route.OfMerchant
	query.Fresh
	Brief     bool   `query:"brief" doc:"Leaves out what a decision needs, such as the customer, the account and the order's figures. The tasks and counts are the same"`
	DetailsOf string `query:"details_of" maxLength:"64" doc:"A payout whose tasks have their details also with brief"`
	Refusals  bool   `query:"refusals" doc:"Adds tasks of the kind empty_wallet, except for agents: requests of the last 7 days that the wallet could not cover, once money has come in, and until their order has a payout"`
},
) (*route.Body[types.Tasks], error) {
	if err := s.Wait(ctx, in.Fresh, records.Name, statistics.Name); err != nil {
		return nil, err
	}
	approver, err := s.approverOf(ctx, c)
	if err != nil {
		return nil, err
	}
	about := explain.Context{Merchant: c.Merchant, Zone: s.messageZone(ctx, c.Merchant), HTTP: c.FromProgram()}
	list, err := s.ToDo.List(ctx, todo.Caller{
		Merchant: c.Merchant, Actor: c.Actor, Zone: about.Zone, Policy: approver.latest, IsLive: s.PaysRealMoney(c.Merchant),
		Brief:         in.Brief,
		DetailsOf:     in.DetailsOf,
		Refusals:      in.Refusals,
		May:           mayByRole(c),
		Rights:        approver.rights,
		Excess:        func(p *domain.Payout) []types.Failure { return excessOf(c.Lang, about, p) },
		AwaitView:     func(name string) error { return s.Wait(ctx, in.Fresh, name) },
		HasOpenReturn: func(currency string) (bool, error) { return s.HasOpenReturn(ctx, c, currency) },
		WasLive: func(r *records.Record) (bool, error) {
			return s.Modes.PayoutLive(ctx, r.Merchant, r.Rail, eventstore.Position(r.RequestedPosition))
		},
	})
	return route.OK(list), err
}

func mayByRole(c *route.Call) func(operation string) bool {
	return func(operation string) bool { return slices.Contains(access.Of(operation).Roles, c.Actor.Role) }
}

func (s *Handlers) queueRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "list-queue", Method: http.MethodGet, Path: "/v1/tasks",
		Summary: "List one kind of task across all merchants, newest first", Tags: []string{"payouts"},
		Description: "Breaks that belong to no merchant are listed by GET /v1/recovery. The queue unpaid is the list of what customers are owed, with the kinds that list-tasks gives them. " +
			"The queue underpaid has only its rests of upheld cases, which are tasks of the kind dispute. A payout can have both tasks, so a page may exceed its limit.",
	}, func(ctx context.Context, c *route.Call, in *struct {
		query.Paged
		Kind string `query:"kind" enum:"approval,unknown,break,dispute,unpaid,underpaid" default:"approval"`
	},
	) (*query.Result[types.Queue], error) {
		if err := s.Wait(ctx, in.Fresh, records.Name, wallet.Name); err != nil {
			return nil, err
		}
		queue, page, err := s.ToDo.Queue(ctx, todo.Caller{May: mayByRole(c)}, todo.Kind(in.Kind), in.Page())
		queue.Paging = query.Paging(page)
		return &query.Result[types.Queue]{Position: queue.Position, Body: queue}, err
	})
}
