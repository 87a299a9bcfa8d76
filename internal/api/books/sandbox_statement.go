package books

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/clock/localday"
	"github.com/amends-ledger/amends/internal/workflow"
)

const (
	sandboxStatementDays = 30
	// maxSandboxLines is the most that an import accepts.
	maxSandboxLines = 30_000
)

func (s *Handlers) sandboxStatementRoute() {
	route.Add(s.router, huma.Operation{
		OperationID: "get-sandbox-statement", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/sandbox/statement",
		Summary: "Retrieve the sandbox rail's statement for the last 30 days", Tags: []string{"statements"},
		Description: "For practicing reconciliation. Payments and amounts come from the sandbox rail's own records. It has no clock, so the times are the ledger's.",
	}, s.getSandboxStatement)
}

func (s *Handlers) getSandboxStatement(ctx context.Context, c *route.Call, _ *route.OfMerchant) (*route.Body[types.SandboxStatement], error) {
	if s.DemoRail == nil {
		return nil, route.NotFound("this server has no sandbox rail")
	}
	lines, err := s.DemoRail.Statement(ctx, c.Merchant)
	if err != nil {
		return nil, err
	}
	paid := map[string]time.Time{}
	if err := workflow.EachEvent(ctx, s.Store, c.Merchant, func(e domain.PayoutPaid, _ int64, at time.Time) { paid[e.Payout] = at }); err != nil {
		return nil, err
	}
	now := s.Clock.Now().In(s.Zone(ctx, c.Merchant))
	// Whole days, because an import expects every payout of the days that the lines touch.
	from := localday.Start(now.Year(), now.Month(), now.Day()+1-sandboxStatementDays, now.Location())
	out := types.SandboxStatement{Lines: []types.StatementLine{}}
	for _, l := range lines {
		no, _ := domain.ParseReference(l.Reference)
		if at := cmp.Or(paid[no], now); !at.Before(from) { // the ledger may not know of it yet
			l.SettledAt = route.OptionalTime(at)
			out.Lines = append(out.Lines, l)
		}
	}
	if len(out.Lines) > maxSandboxLines {
		return nil, route.BadRequest("path.merchant", fmt.Sprintf("the sandbox made more than %d payments in the period, which is too many for one statement", maxSandboxLines))
	}
	return route.OK(out), nil
}
