package payouts

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/explain"
	"github.com/amends-ledger/amends/internal/format/accountcheck"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/internal/workflow/privacy"
	"github.com/amends-ledger/amends/rails"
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
	terms, err := s.knownTerms(ctx, c, in)
	if err != nil {
		return nil, err
	}
	out, err := s.limitsOn(ctx, c, in, terms)
	if err != nil || terms == nil {
		return route.OK(out), err
	}
	if err := s.describeRoute(ctx, c.Merchant, *terms, &out); err != nil {
		return nil, err
	}
	out.Allowance, err = s.allowanceLimits(ctx, c, in, *terms)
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

// describeRoute says why a request cannot simply go to the order's account.
func (s *Handlers) describeRoute(ctx context.Context, merchant string, terms domain.PayoutTerms, out *types.PayoutLimits) error {
	if terms.Order == nil {
		return nil
	}
	named := terms.Order.Payee != ""
	terms.Money, _ = domain.ParseMoney("1", terms.Order.Total.Currency) // knownTerms has checked the currency
	err := s.Ledger.Route(ctx, merchant, &terms)
	_, out.NoRail = errors.AsType[workflow.NoRail](err)
	out.PayeeAbsent = named && !out.NoRail && (out.NeedsPayee || terms.Claim == domain.ClaimAccount)
	if _, invalid := errors.AsType[*domain.Invalid](err); invalid {
		return nil
	}
	if err != nil || !named || out.PayeeAbsent {
		return err
	}
	text, err := s.Privacy.Value(ctx, merchant, terms.Order.Payee)
	account, _ := rails.ReadAccount(text) // Route has checked it
	out.PayeeDoubtful = accountcheck.Doubtful(account.Kind, account.ID)
	return err
}

// knownTerms are the order, customer and account that a request would have; nil without an order.
func (s *Handlers) knownTerms(ctx context.Context, c *route.Call, in *limitsInput) (*domain.PayoutTerms, error) {
	if in.Order == "" {
		return nil, nil
	}
	q := &types.PayoutRequest{OrderNo: in.Order}
	terms := &domain.PayoutTerms{Entry: defaultEntry, OrderNo: in.Order, Earlier: strings.ToUpper(in.Earlier), Replaces: payoutNumber(in.Replaces)}
	c.Said = &q.Customer
	if err := s.lookUpParties(ctx, c, q, terms, s.issuer(c)); errors.Is(err, privacy.ErrErased) {
		return nil, personErased()
	} else if err != nil {
		return nil, err
	}
	var currency domain.Currency
	if err := s.View(ctx, c, func(m *domain.Merchant) { currency = m.Profile.Currency }); err != nil {
		return nil, err
	}
	if o := terms.Order; o != nil && o.Total.Currency != currency {
		return nil, route.BadRequest("query.order_no", "the order is in "+string(o.Total.Currency)+", but the merchant pays in "+string(currency))
	}
	return terms, nil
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
