package payouts

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/payout"
)

func (s *Handlers) closeRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "close-unpaid-payouts", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/payouts:close",
		Summary: "Close unpaid payouts", Tags: []string{"payouts"}, Errors: route.CommandErrors,
		Description: "Records that the customers will not be paid through the ledger, and why. An agent can close their own payouts, and those of the automated agents " +
			"whose approver they are. If one payout is refused, none is closed. A closed payout can still be replaced, with an approval.",
	}, route.Command(s.Commands, func(_ context.Context, _ *route.Call, b *types.UnpaidClose) (domain.Command, error) {
		return domain.CloseUnpaid{Payouts: payoutNumbers(b.Payouts), Why: b.Why, PaidElsewhere: b.PaidElsewhere}, nil
	}))
}

// payoutNumber is a number that somebody typed, as the ledger has it.
func payoutNumber(typed string) string { return strings.ToUpper(strings.TrimSpace(typed)) }

// payoutNumbers is payoutNumber for a list, and nil for an empty one.
func payoutNumbers(typed []string) *[]string {
	var all []string
	for _, no := range typed {
		all = append(all, payoutNumber(no))
	}
	return domain.Several(all)
}

// addChain adds a payout's chain, and what can be done about its customer.
func (s *Handlers) addChain(ctx context.Context, body *types.Payout) error {
	hasEnded := slices.Contains(payout.Ended, body.Status)
	withoutPayment := hasEnded || body.UnpaidSince != nil
	if !withoutPayment && body.Replaces == "" && body.ReplacedBy == "" && body.Recovered == nil {
		return nil // reading the state would hold up the merchant's commands
	}
	customer := ""
	var again *domain.PayoutTerms
	err := s.Ledger.ViewPayouts(ctx, body.Merchant, []string{body.PayoutNo}, func(m *domain.Merchant) {
		p := m.Payouts[body.PayoutNo]
		if p == nil {
			return
		}
		body.Chain, customer = chainOf(m, p), p.Customer.Pseudonym
		if current := m.PromiseOf(p).Current(); current != nil && hasEnded {
			body.PaidAgain = current.No
		}
		if withoutPayment || p.IsMisdirected() {
			body.Replaceable = payout.Replaceable(m, p)
			again = payout.AgainFromAllowance(p, body.Replaceable)
		}
		if body.Replaceable != "" {
			body.PaidLater = payout.PaidLater(m, p)
		}
	})
	if err == nil {
		body.Replaceable, err = s.Preparer.UnlessErased(ctx, body.Merchant, customer, body.Replaceable)
	}
	if err == nil {
		body.AllowanceLeft = s.Preparer.AllowanceShortOf(ctx, body.Merchant, again)
	}
	return err
}

func chainOf(m *domain.Merchant, p *domain.Payout) *[]types.ChainPayout {
	if p.Chain == nil {
		return nil
	}
	var all []types.ChainPayout
	for _, no := range p.Chain.Payouts {
		member := m.Payouts[no]
		all = append(all, types.ChainPayout{PayoutNo: no, Status: string(member.State), Money: *route.WireMoney(member.Money)})
	}
	return &all
}
