package console

import (
	"errors"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/explain"
)

// room is how much can be requested. It comes from dry runs, so its limits are those that the
// decision uses.
type room struct {
	Least    *types.Money // nothing smaller is possible; nil: no minimum
	Most     *types.Money // nothing larger is possible, even with approval
	Freely   *types.Money // more needs an approval; nil: nothing does
	Limits   []limitLeft
	Obstacle *problemBox // why no amount is possible

	// The order lacks these, so the request has to supply them.
	NeedsCustomer, NeedsPayee bool
	Unknown                   bool // see roomUnknown
}

// limitLeft is one limit.
type limitLeft struct {
	Name       string
	Left       types.Money
	Of         types.Money
	Used       bool
	Approvable bool // an approval lifts it

	key string
}

// tooMuch is more than any limit allows, and less than overflows a sum. It must never be shown.
const tooMuch = "999999999"

// roomFor requests far too much: the refusal names every limit on amounts, with what is used
// of it. Any other failed rule would fail for every amount.
func (v *visit) roomFor(q types.PayoutRequest) (*room, error) {
	currency := domain.Currency(v.about.Profile.Currency)
	policy, err := v.nextPolicy()
	if err != nil {
		return nil, err
	}
	r, least := &room{}, int64(1)
	if policy.AmountMin != nil {
		least = max(least, policy.AmountMin.Minor)
		smallest := minor(least, currency)
		r.Least = &smallest
	}
	q.Money = types.Money{Amount: tooMuch, Currency: string(currency)}
	refused, over, err := v.dryRun(q)
	if err != nil {
		return nil, err
	}
	var obstacles []ruleBox
	for _, f := range refused {
		limit, used, isAmount := figures(&f, currency)
		switch {
		case f.Rule == string(domain.RuleCustomerMissing):
			r.NeedsCustomer = true
		case slices.Contains(policy.ApprovalRules, domain.Rule(f.Rule)):
			r.add(v, &f, true)
		case f.Rule == string(domain.RuleOrderCountExceeded) && q.Earlier != "":
			// Approval may lift it for a case's follow-up. The next dry run tells.
		case !isAmount || f.Asked == "":
			obstacles = append(obstacles, v.rule(&f))
		case limit-used < least:
			obstacles = append(obstacles, v.exhausted(&f, minor(max(limit-used, 0), currency)))
		default:
			r.add(v, &f, false)
		}
	}
	if len(obstacles) > 0 {
		return &room{Obstacle: &problemBox{Title: v.say("pay.impossible"), Rules: obstacles}}, nil
	}
	if r.Most != nil { // the share of the order that needs approval is checked only for a request that is not refused
		q.Money = *r.Most
		if refused, over, err = v.dryRun(q); err != nil {
			return nil, err
		}
		if i := slices.IndexFunc(refused, func(f types.Failure) bool { return f.Rule == string(domain.RuleOrderCountExceeded) }); i >= 0 && !r.NeedsCustomer {
			return &room{Obstacle: &problemBox{Title: v.say("pay.impossible"), Rules: []ruleBox{v.rule(&refused[i])}}}, nil
		}
	}
	for _, f := range over {
		r.add(v, &f, true)
	}
	switch {
	case r.Freely == nil:
	case r.Most != nil && !lessThan(*r.Freely, *r.Most, currency):
		r.Freely = nil
	case minorOf(types.Sum(*r.Freely)) < least:
		*r.Freely = minor(0, currency)
	}
	return r, nil
}

// roomUnknown is for an order whose dry run the rail rejects before any limit is checked. A small
// amount tells whether it needs an account, or only cannot pay that much to the order's.
func (v *visit) roomUnknown(q types.PayoutRequest, order *types.Order) (*room, error) {
	policy, err := v.nextPolicy()
	if err != nil {
		return nil, err
	}
	r := &room{Unknown: true, NeedsCustomer: policy.CustomerRequired && order.Customer == ""}
	q.Money = types.Money{Amount: "1", Currency: v.about.Profile.Currency}
	_, _, err = v.dryRun(q)
	if r.NeedsPayee = rejectsField(err, "payee"); r.NeedsPayee {
		return r, nil
	}
	return r, err
}

// dryRun returns the rules that refuse a request, or else the limits for which it needs approval.
// A suspected duplicate is acknowledged, as the user can do, so that it hides no limit.
func (v *visit) dryRun(q types.PayoutRequest) (refused, over []types.Failure, err error) {
	answer, err := v.merchant.CheckPayout(v.Context(), q)
	p, ok := errors.AsType[*types.Problem](err)
	if !ok || len(p.Failures) == 0 {
		for _, f := range excess(&answer) {
			over = append(over, types.Failure{Rule: string(f.Rule), Name: f.Name, Unit: f.Unit, Limit: f.Limit, Used: f.Used})
		}
		return nil, over, err
	}
	for _, f := range p.Failures {
		if f.Rule == string(domain.RuleDuplicateSuspected) && q.Earlier == "" && f.Earlier != "" {
			q.Earlier = f.Earlier
			return v.dryRun(q)
		}
	}
	return p.Failures, nil, nil
}

// add lowers the room to a limit and lists it. A limit on anything but amounts leaves no room.
func (r *room) add(v *visit, f *types.Failure, approvable bool) {
	if f.Rule == string(domain.RuleDuplicateSuspected) { // it depends on the reason and the amount
		return
	}
	currency := domain.Currency(v.about.Profile.Currency)
	limit, used, isAmount := figures(f, currency)
	left := minor(max(limit-used, 0), currency)
	if approvable {
		r.Freely = lower(r.Freely, left, currency)
	} else {
		r.Most = lower(r.Most, left, currency)
	}
	if isAmount && !slices.ContainsFunc(r.Limits, func(l limitLeft) bool { return l.key == f.Name }) {
		r.Limits = append(r.Limits, limitLeft{Name: v.limitName(f), Left: left, Of: minor(limit, currency), Used: used > 0, Approvable: approvable, key: f.Name})
	}
}

// exhausted describes a limit that leaves too little for any payout. The API's description
// would quote the amount of the dry run.
func (v *visit) exhausted(f *types.Failure, left types.Money) ruleBox {
	box := ruleBox{What: v.say("pay.exhausted", "limit", v.limitName(f), "left", v.shown(minorOf(types.Sum(left))))}
	switch resets := v.at(f.ResetsAt); {
	case f.Rule == string(domain.RuleInsufficientBalance):
		box.Try = []step{{Text: v.say("pay.exhausted.wallet")}}
	case resets != nil:
		box.Try = []step{{Text: v.say("pay.exhausted.until", "time", resets.Text)}}
	case f.Rule == string(domain.RuleOrderAmountExceeded):
		box.Try = []step{{Text: v.say("pay.exhausted.order")}}
	}
	return box
}

// lower is the smaller amount; a nil limit is unlimited.
func lower(limit *types.Money, m types.Money, currency domain.Currency) *types.Money {
	if limit == nil || lessThan(m, *limit, currency) {
		return &m
	}
	return limit
}

// figures are the limit of a rule and what is used of it, where it limits amounts.
func figures(f *types.Failure, currency domain.Currency) (limit, used int64, ok bool) {
	if f.Unit != string(currency) || f.Limit == "" {
		return 0, 0, false
	}
	l, err := domain.ParseMoney(f.Limit, currency)
	if err != nil {
		return 0, 0, false
	}
	if f.Used != "" {
		u, err := domain.ParseMoney(f.Used, currency)
		if err != nil {
			return 0, 0, false
		}
		used = u.Minor
	}
	return l.Minor, used, true
}

func minor(n int64, currency domain.Currency) types.Money {
	return types.Money{Amount: domain.Money{Minor: n, Currency: currency}.Amount(), Currency: string(currency)}
}

func lessThan(a, b types.Money, currency domain.Currency) bool {
	x, _ := domain.ParseMoney(a.Amount, currency) // both were written by it
	y, _ := domain.ParseMoney(b.Amount, currency)
	return x.Minor < y.Minor
}

// limitName is what people call a limit.
func (v *visit) limitName(f *types.Failure) string {
	if name := "limit." + f.Name; hasText(name) {
		return v.say(name)
	}
	return explain.Title(v.lang, domain.Rule(f.Rule))
}
