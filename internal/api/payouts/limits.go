package payouts

import (
	"context"
	"net/http"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/orders/purchase"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/internal/text/explain"
)

type limitsInput struct {
	route.OfMerchant
	Order    string `query:"order_no" maxLength:"128" doc:"Without it, the response has only the obstacles that concern the merchant's service"`
	Reason   string `query:"reason" maxLength:"64" doc:"Reason of the request. Default: any that has no allowance"`
	Amount   string `query:"amount" maxLength:"32" doc:"Amount of the request, in the merchant's currency. It affects only earlier_payouts"`
	Earlier  string `query:"earlier_payout_no" maxLength:"64" doc:"Disputed payout that the request would follow up"`
	Replaces string `query:"replaces" maxLength:"64" doc:"Payout that the request would replace"`
	Because  string `query:"because" enum:"mistake,lowered,not_received" doc:"As in the request"`
	Total    string `query:"order_total" maxLength:"32" doc:"Total of the order, if the response has typed_order_no and the request would type it"`
}

func (s *Handlers) limitRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "get-payout-limits", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/limits",
		Summary: "Retrieve the obstacles and limits for the caller's next payout", Tags: []string{"payouts"},
		Description: "Makes dry runs of request-payout at different amounts, and returns what is left of each limit. Where the request must name a customer or an account, " +
			"it assumes new ones; check-payout returns the range for those that are entered. It assumes that the request confirms suspected duplicates and a replacement's account.",
		Errors: []int{http.StatusConflict},
	}, s.getLimits)
}

func (s *Handlers) getLimits(ctx context.Context, c *route.Call, in *limitsInput) (*route.Body[types.PayoutLimits], error) {
	if in.Order == "" {
		return s.serviceLimits(ctx, c)
	}
	asked := payout.Request{Merchant: c.Merchant, Actor: c.Actor, Automated: c.Automated(), Terms: domain.PayoutTerms{
		Entry: defaultEntry, OrderNo: in.Order, Reason: in.Reason, Earlier: strings.ToUpper(in.Earlier), Replaces: payoutNumber(in.Replaces),
		Because: domain.Because(in.Because),
	}}
	var err error
	asked.Terms.Money, err = s.amountOfQuery(ctx, c, "amount", in.Amount)
	if err != nil {
		return nil, err
	}
	typedOrderNo, err := s.assumeTypedOrder(ctx, c, in, &asked)
	if err != nil {
		return nil, err
	}
	outlook, err := s.Preparer.Outlook(ctx, asked)
	if err != nil {
		return nil, requestProblem("query.", err)
	}
	about := s.aboutRequest(ctx, c, in.Order)
	out := limitsBody(c.Lang, about, &outlook.Limits)
	out.NeedsCustomer, out.NeedsPayee, out.NoRail = outlook.NeedsCustomer, outlook.NeedsPayee, outlook.NoRail
	out.PayeeAbsent, out.PayeeDoubtful = outlook.PayeeAbsent, outlook.PayeeDoubtful
	out.EarlierPayouts, out.TypedOrderNo = s.earlierBodies(ctx, c, outlook.Earlier), typedOrderNo
	if a := outlook.Allowance; a != nil {
		own := limitsBody(c.Lang, about, a)
		out.Allowance = &types.AllowanceLimits{Reason: a.Reason, Obstacles: own.Obstacles, Amounts: own.Amounts, Range: own.Range, NeedsApproval: own.NeedsApproval}
	}
	return route.OK(out), nil
}

// assumeTypedOrder returns types.PayoutLimits.TypedOrderNo, and adds that order to the request if the query has its total.
func (s *Handlers) assumeTypedOrder(ctx context.Context, c *route.Call, in *limitsInput, asked *payout.Request) (string, error) {
	if c.Automated() || c.Principal.Role != domain.RoleAgent {
		return "", nil
	}
	number, err := s.Preparer.TypedOrderNo(ctx, c.Merchant, in.Order)
	if err != nil || number == "" || in.Total == "" {
		return number, err
	}
	total, err := s.amountOfQuery(ctx, c, "order_total", in.Total)
	asked.Order = &payout.StatedOrder{Typed: true, Statement: purchase.Statement{Body: &types.OrderFacts{}, Facts: &domain.OrderFacts{Total: total}}}
	return number, err
}

// amountOfQuery is zero for an empty amount.
func (s *Handlers) amountOfQuery(ctx context.Context, c *route.Call, name, amount string) (money domain.Money, err error) {
	if amount == "" {
		return money, nil
	}
	if err := s.View(ctx, c, func(m *domain.Merchant) { money.Currency = m.Profile.Currency }); err != nil {
		return money, err
	}
	money, err = domain.ParseMoney(amount, money.Currency)
	if err != nil {
		return money, route.BadRequest("query."+name, "must be an amount such as 12.30")
	}
	return money, nil
}

// serviceLimits has only the obstacles to any payout of the merchant.
func (s *Handlers) serviceLimits(ctx context.Context, c *route.Call) (*route.Body[types.PayoutLimits], error) {
	checks, _, err := s.Ledger.Limits(ctx, c.Merchant, c.Actor, nil)
	if err != nil {
		return nil, err
	}
	var limits payout.Limits
	for _, check := range checks {
		if check.Rule == domain.RuleMerchantMissing {
			return nil, route.NoMerchant()
		}
		if !check.Holds {
			limits.Obstacles = append(limits.Obstacles, check.Failure)
		}
	}
	return route.OK(limitsBody(c.Lang, s.aboutRequest(ctx, c, ""), &limits)), nil
}

func (s *Handlers) aboutRequest(ctx context.Context, c *route.Call, orderNo string) explain.Context {
	about := explain.Context{Merchant: c.Merchant, Command: domain.CommandName(domain.RequestPayout{}), Order: orderNo, Zone: s.messageZone(ctx, c.Merchant), HTTP: c.FromProgram()}
	if c.Actor.Role == domain.RoleAgent {
		about.Agent = c.Actor.ID
	}
	return about
}

func limitsBody(lang explain.Lang, about explain.Context, limits *payout.Limits) types.PayoutLimits {
	out := types.PayoutLimits{Obstacles: []types.Failure{}, Amounts: []types.AmountLimit{}, Range: rangeBody(limits.Range)}
	out.NeedsApproval = out.Range != nil && limits.WithoutApproval.Minor == 0
	for _, f := range limits.Obstacles {
		out.Obstacles = append(out.Obstacles, route.Failure(lang, f, about))
	}
	for _, l := range limits.Checks {
		switch amount, isAmount := amountLimit(&l); {
		case l.Rule == domain.RuleDuplicateSuspected:
			out.Unsettled = domain.Several(append(domain.Each(out.Unsettled), l.Earlier))
		case l.Rule == domain.RuleCustomerMarked:
			out.CustomerMarked = !l.Holds
		case !l.Holds && !l.Approvable: // it is among the obstacles
		case isAmount && l.Rule == domain.RuleAmountBelowMin:
			out.Minimum = &amount.Limit
		case isAmount:
			out.Amounts = append(out.Amounts, amount)
		}
	}
	return out
}

// rangeBody is nil if no amount is accepted.
func rangeBody(r payout.Range) *types.AmountRange {
	if r.Maximum.Minor == 0 {
		return nil
	}
	wire := &types.AmountRange{WithoutApproval: *route.WireMoney(r.WithoutApproval), Maximum: *route.WireMoney(r.Maximum)}
	if r.From != nil {
		wire.From = route.WireMoney(*r.From)
	}
	return wire
}

// rangeOf returns how large a request could be.
func (s *Handlers) rangeOf(ctx context.Context, c *route.Call, q *types.PayoutRequest) (*types.AmountRange, error) {
	asked, err := s.readRequest(ctx, c, q)
	if err != nil {
		return nil, err
	}
	found, err := s.Preparer.RangeOf(ctx, asked)
	return rangeBody(found), requestProblem("body.", err)
}

// amountLimit converts a row of the table of checks, if it limits the amount.
func amountLimit(l *domain.PayoutLimit) (types.AmountLimit, bool) {
	currency := domain.Currency(l.Unit)
	limit, err := domain.ParseMoney(l.Limit, currency)
	if err != nil || l.Asked == "" {
		return types.AmountLimit{}, false
	}
	used, _ := domain.ParseMoney(l.Used, currency) // it is empty if nothing is used
	return types.AmountLimit{
		Rule: string(l.Rule), Name: l.Name, Approvable: l.Approvable,
		Limit: route.Money(limit.Minor, l.Unit), Left: route.Money(max(limit.Minor-used.Minor, 0), l.Unit),
	}, true
}
