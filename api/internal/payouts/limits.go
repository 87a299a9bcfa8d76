package payouts

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/explain"
	"github.com/amends-ledger/amends/internal/workflow/payout"
)

type limitsInput struct {
	route.OfMerchant
	Order    string `query:"order_no" maxLength:"128" doc:"Without it, the response has only the obstacles that concern the merchant's service"`
	Earlier  string `query:"earlier_payout_no" maxLength:"64" doc:"Disputed payout that the request would follow up"`
	Replaces string `query:"replaces" maxLength:"64" doc:"Payout that the request would replace"`
}

func (s *Handlers) limitRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "get-payout-limits", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/limits",
		Summary: "Retrieve the obstacles and limits for the caller's next payout", Tags: []string{"payouts"},
		Description: "Evaluates the rules of request-payout that depend on neither the amount nor the reason, and returns what is left of each limit.",
		Errors:      []int{http.StatusConflict},
	}, s.getLimits)
}

func (s *Handlers) getLimits(ctx context.Context, c *route.Call, in *limitsInput) (*route.Body[types.PayoutLimits], error) {
	if in.Order == "" {
		out, err := s.limitsOn(ctx, c, in, nil)
		return route.OK(out), err
	}
	asked := payout.Request{Merchant: c.Merchant, Actor: c.Actor, Automated: c.Automated(), Terms: domain.PayoutTerms{
		Entry: defaultEntry, OrderNo: in.Order, Earlier: strings.ToUpper(in.Earlier), Replaces: payoutNumber(in.Replaces),
	}}
	draft, err := s.Preparer.Draft(ctx, asked)
	if err != nil {
		return nil, requestProblem("query.", err)
	}
	out, err := s.limitsOn(ctx, c, in, &draft.Terms)
	if err != nil {
		return nil, err
	}
	out.NeedsPayee, out.NoRail, out.PayeeAbsent, out.PayeeDoubtful = draft.NeedsPayee, draft.NoRail, draft.PayeeAbsent, draft.PayeeDoubtful
	out.Allowance, err = s.allowanceLimits(ctx, c, in, draft.Terms)
	return route.OK(out), err
}

// allowanceLimits evaluates the rules again for the reason that has an allowance, if it can be paid.
func (s *Handlers) allowanceLimits(ctx context.Context, c *route.Call, in *limitsInput, terms domain.PayoutTerms) (*types.AllowanceLimits, error) {
	var name string
	if err := s.View(ctx, c, func(m *domain.Merchant) { name = m.Profile.Policy }); err != nil {
		return nil, err
	}
	published, _ := s.Ledger.Policy(name)
	p := &published.Policy
	terms.Reason = p.AllowanceReason
	unlisted := len(p.ReasonsAllowed) > 0 && !slices.Contains(p.ReasonsAllowed, terms.Reason)
	if terms.Reason == "" || unlisted || slices.Contains(p.ReasonsDenied, terms.Reason) {
		return nil, nil
	}
	l, err := s.limitsOn(ctx, c, in, &terms)
	return &types.AllowanceLimits{Reason: terms.Reason, Obstacles: l.Obstacles, Amounts: l.Amounts, NeedsApproval: l.NeedsApproval}, err
}

func (s *Handlers) limitsOn(ctx context.Context, c *route.Call, in *limitsInput, terms *domain.PayoutTerms) (out types.PayoutLimits, err error) {
	limits, needsPayee, err := s.Ledger.Limits(ctx, c.Merchant, c.Actor, terms)
	if err != nil {
		return out, err
	}
	about := explain.Context{Merchant: c.Merchant, Command: domain.CommandName(domain.RequestPayout{}), Order: in.Order, Zone: s.messageZone(ctx, c.Merchant)}
	if c.Actor.Role == domain.RoleAgent {
		about.Agent = c.Actor.ID
	}
	out = types.PayoutLimits{Obstacles: []types.Failure{}, Amounts: []types.AmountLimit{}, NeedsPayee: needsPayee}
	for _, l := range limits {
		switch amount, isAmount := amountLimit(&l); {
		case l.Rule == domain.RuleMerchantMissing:
			return out, route.NoMerchant()
		case l.Rule == domain.RuleCustomerMissing:
			out.NeedsCustomer = !l.Holds
		case l.Rule == domain.RuleDuplicateSuspected:
			out.Unsettled = domain.Several(append(domain.Each(out.Unsettled), l.Earlier))
		case l.Rule == domain.RuleCustomerMarked:
			out.CustomerMarked = !l.Holds
		case !l.Holds && !l.Approvable:
			out.Obstacles = append(out.Obstacles, route.Failure(c.Lang, l.Failure, about))
		case isAmount && l.Rule == domain.RuleAmountBelowMin:
			out.Minimum = &amount.Limit
		case isAmount:
			out.Amounts = append(out.Amounts, amount)
		}
		out.NeedsApproval = out.NeedsApproval || !l.Holds && l.Approvable
	}
	return out, nil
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
