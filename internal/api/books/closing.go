package books

import (
	"context"
	"net/http"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// maxClosedListed is the limit of types.Changed.Events.
const maxClosedListed = 1_000

func (s *Handlers) closeDay(ctx context.Context, c *route.Call, in *route.ChangeInput[types.DayClose]) (*route.Written[types.Changed], error) {
	r, command := c.Request(in.Key, nil), domain.SealStatement{Day: in.Body.Day, Early: in.Body.Early}
	all, err := s.meansAllMerchants(ctx, c)
	if err != nil {
		return nil, err
	}
	if !all {
		receipt, err := s.Books.CloseDay(ctx, r, command)
		return route.Respond(http.StatusOK, receipt, route.Changed(receipt)), err
	}
	receipts, err := s.Books.CloseDayOfAll(ctx, r, command)
	var last ledger.Receipt
	body := types.Changed{Revision: -1, Events: []types.Event{}}
	for _, receipt := range receipts {
		if receipt.Position > last.Position {
			last = receipt
		}
		for _, e := range route.Events(receipt) {
			e.Stream = domain.MerchantStream(receipt.Merchant)
			body.Events = append(body.Events, e)
		}
	}
	body.Position, body.EffectiveAt = int64(last.Position), last.EffectiveAt
	body.Events = body.Events[:min(len(body.Events), maxClosedListed)]
	return route.Respond(http.StatusOK, last, body), err
}

// meansAllMerchants is for commands, whose merchant the router leaves to the ledger.
func (s *Handlers) meansAllMerchants(ctx context.Context, c *route.Call) (bool, error) {
	if c.Merchant != route.EveryMerchant || c.Principal.Merchant != "" || c.Actor != c.Principal.Actor() {
		return false, nil
	}
	registered, err := workflow.Registered(ctx, s.Books.Ledger, c.Merchant)
	return !registered, err
}
