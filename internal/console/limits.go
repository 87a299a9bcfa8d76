package console

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/policy/defaults"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// limitsPage shows a shop's people the policy that applies to them. An administrator gets the
// policy's own page, which has the forms.
var limitsPage = page{
	name: "limits", path: "/limits", anyOwnShop: true, needs: []string{"get-merchant-policy"},
	get: func(v *visit) (any, error) {
		_, err := v.policy()
		switch {
		case client.IsNotFound(err) && v.can("publish-policy"):
			return redirect(Root + policiesPage.path), nil
		case err != nil:
			return nil, err
		case v.can("publish-policy"):
			return redirect(policiesPath + escape(v.about.Profile.Policy)), nil
		}
		next, err := v.nextPolicy()
		if err != nil {
			return nil, err
		}
		labels := func(line keyValue) bool { return line.Key == "reason_labels" } // the lists of reasons show them
		return &limitsView{v.limitsForm(next).Groups(), slices.DeleteFunc(v.values(next), labels)}, nil
	},
}

type limitsView struct {
	Groups []limitGroup
	All    []keyValue
}

// limitsForm edits the main limits of a policy without YAML, in the template "limits".
type limitsForm struct {
	Form   *form
	Fields []limitField
	Firm   bool // no approval exceeds amount_max
}

// limitField is a sentence with a field in it.
type limitField struct {
	Name, Value, Prefix, Mode, Placeholder string
	Before, After, Help                    string

	approval bool // a payout above it waits, and is not refused
	rare     bool
}

// limitGroup is the limits with one consequence: "approval" or "refused".
type limitGroup struct {
	Name        string
	Usual, Rare []limitField
}

// Groups leaves out a group without limits.
func (f *limitsForm) Groups() []limitGroup {
	approval, refused := limitGroup{Name: "approval"}, limitGroup{Name: "refused"}
	for _, field := range f.Fields {
		group := &refused
		if field.approval {
			group = &approval
		}
		if field.rare {
			group.Rare = append(group.Rare, field)
		} else {
			group.Usual = append(group.Usual, field)
		}
	}
	return slices.DeleteFunc([]limitGroup{approval, refused}, func(g limitGroup) bool { return g.Usual == nil && g.Rare == nil })
}

var (
	// thresholds never refuse.
	thresholds = []string{reviewKey, platformKey, supervisorKey, "approval_percent", "approval_floor"}
	// rareLimits seldom decide a small shop's payout.
	rareLimits = []string{reviewKey, platformKey, supervisorKey, "payee_customers_max", "customer_daily_amount", "merchant_daily_amount"}
)

// limitRules are the rules that enforce a policy's limits, by key.
var limitRules = map[string]domain.Rule{
	"amount_max": domain.RuleAmountAboveMax, "order_count_max": domain.RuleOrderCountExceeded, "order_percent_max": domain.RuleOrderAmountExceeded,
	"customer_daily_amount": domain.RuleCustomerLimitExceeded, "merchant_daily_amount": domain.RuleMerchantLimitExceeded,
	"customer_count_max": domain.RuleCustomerLimitExceeded, "payee_customers_max": domain.RulePayeeLimitExceeded,
	"order_window_days": domain.RuleOrderWindowClosed,
}

func approvable(p *domain.Policy, key string) bool {
	return slices.Contains(p.ApprovalRules, limitRules[key])
}

// aroundField splits a message at its {field}, so that each language has its own word order.
func (v *visit) aroundField(name string, pairs ...any) (before, after string) {
	const marker = "\x00"
	before, after, _ = strings.Cut(v.say(name, append(pairs, "field", marker)...), marker)
	return before, after
}

// exemptionLimits lists when a payout within the SMS exemption needs a code all the same.
func (v *visit) exemptionLimits(p *domain.Policy) (all []string) {
	if p.PayeeNotOnOrder == domain.PayeeRequireApproval {
		all = append(all, v.say("team.exemption.except.typed"))
	}
	if p.SMSExemptDailyCount > 0 {
		all = append(all, v.say("team.exemption.except.count", "count", p.SMSExemptDailyCount))
	}
	if p.SMSExemptDailyAmount != nil {
		all = append(all, v.say("team.exemption.except.amount", "amount", amounts(p.SMSExemptDailyAmount.String())))
	}
	if p.SMSExemptPhoneHours > 0 {
		all = append(all, v.say("team.exemption.except.phone", "hours", p.SMSExemptPhoneHours))
	}
	return append(all, v.say("team.exemption.except.approval"))
}

// limit points at one of a policy's main limits; one of its pointers is set.
type limit struct {
	key     string
	amount  **domain.Money
	percent **domain.Percent
	count   *int
	days    int // the period of a count, if it has one
}

const (
	reviewKey     = "payee_review_max"
	platformKey   = "platform_approval_above"
	supervisorKey = "supervisor_approval_max"
	// customerDays is the period of customer_count_max in a policy that had no such limit.
	customerDays = 30
)

// mainLimits are the limits that can decide an everyday payout under a policy.
func mainLimits(p *domain.Policy) []limit {
	all := []limit{{key: "amount_max", amount: &p.AmountMax}}
	if p.PayeeNotOnOrder == domain.PayeeRequireApproval {
		all = append(all, limit{key: reviewKey, amount: &p.PayeeReviewMax})
	}
	if p.PlatformApprovalAbove != nil {
		all = append(all, limit{key: platformKey, amount: &p.PlatformApprovalAbove})
	}
	if p.SupervisorApprovalMax != nil {
		all = append(all, limit{key: supervisorKey, amount: &p.SupervisorApprovalMax})
	}
	return append(all,
		limit{key: "approval_percent", percent: &p.ApprovalPercent},
		limit{key: "approval_floor", amount: &p.ApprovalFloor},
		limit{key: "order_percent_max", percent: &p.OrderPercentMax},
		limit{key: "order_count_max", count: &p.OrderCountMax},
		limit{key: "order_window_days", count: &p.OrderWindowDays},
		limit{key: "customer_count_max", count: &p.CustomerCountMax, days: cmp.Or(p.CustomerCountDays, customerDays)},
		limit{key: "payee_customers_max", count: &p.PayeeCustomersMax, days: cmp.Or(p.PayeeCustomersDays, domain.DefaultPayeeCustomersDays)},
		limit{key: "customer_daily_amount", amount: &p.CustomerDailyAmount},
		limit{key: "merchant_daily_amount", amount: &p.MerchantDailyAmount},
	)
}

// currencyOf is the currency of a policy's amounts or, if it has none yet, that of its shops.
func (v *visit) currencyOf(p *domain.Policy) domain.Currency {
	return cmp.Or(defaults.CurrencyOf(p), v.shopCurrency(v.PathValue("policy")))
}

// shopCurrency prefers a shop that names the policy to the page's shop, and that to any other.
func (v *visit) shopCurrency(policy string) domain.Currency {
	currency := v.about.Profile.Currency
	for _, shop := range v.shops {
		if shop.Policy == policy {
			return domain.Currency(shop.Available.Currency)
		}
		currency = cmp.Or(currency, shop.Available.Currency)
	}
	return domain.Currency(cmp.Or(currency, "CNY"))
}

func (v *visit) limitsForm(p *domain.Policy) *limitsForm {
	return &limitsForm{Form: v.newForm(), Fields: v.limitFields(p), Firm: !approvable(p, "amount_max")}
}

func (v *visit) limitFields(p *domain.Policy) (all []limitField) {
	sign := signOf(&types.Money{Currency: string(v.currencyOf(p))})
	for _, l := range mainLimits(p) {
		field := limitField{Name: l.key, Mode: "decimal", Placeholder: v.say("quota.unlimited")}
		field.Before, field.After = v.aroundField("limits."+l.key, "days", l.days)
		field.approval = approvable(p, l.key) || slices.Contains(thresholds, l.key)
		field.rare = slices.Contains(rareLimits, l.key)
		if help := "limits." + l.key + ".help"; hasText(help) {
			field.Help = v.say(help)
		}
		if l.key == reviewKey || l.key == "approval_floor" { // left empty, it allows less
			field.Placeholder = v.say("limits.off")
		}
		switch {
		case l.amount != nil:
			if field.Prefix = sign; *l.amount != nil {
				field.Value = strings.TrimSuffix((*l.amount).Amount(), ".00") // also valid in a currency without decimals
			}
		case l.percent != nil:
			if *l.percent != nil {
				field.Value = (*l.percent).String()
			}
		default:
			if field.Mode = "numeric"; *l.count != 0 {
				field.Value = strconv.Itoa(*l.count)
			}
		}
		all = append(all, field)
	}
	return append(all, v.allowanceField(p, sign))
}

const allowanceKey = "allowance_amount"

// allowanceField differs from the limits: left empty, it allows less.
func (v *visit) allowanceField(p *domain.Policy, sign string) limitField {
	reason := cmp.Or(p.AllowanceReason, domain.ReasonReturnShipping)
	field := limitField{Name: allowanceKey, Mode: "decimal", Prefix: sign, Placeholder: v.say("limits.off")}
	field.Before, field.After = v.aroundField("limits.allowance_amount", "reason", reasonLabel(v.lang, reason, p.ReasonLabels[reason]))
	if p.AllowanceAmount == nil {
		usual := domain.DefaultPolicy(v.currencyOf(p)).AllowanceAmount
		field.Help = v.say("limits.allowance_amount.off", "amount", strings.TrimSuffix(usual.Amount(), ".00"))
		return field
	}
	field.Value = strings.TrimSuffix(p.AllowanceAmount.Amount(), ".00")
	field.Help = v.say("limits.allowance_amount.help")
	return field
}

// set parses a field of the form. An empty one removes the limit.
func (l limit) set(text string, currency domain.Currency) (valid bool) {
	switch {
	case l.amount != nil:
		if *l.amount = nil; text == "" {
			return true
		}
		a, err := typedAmount(text, currency)
		m, invalid := domain.ParseMoney(a.Text, currency)
		*l.amount = &m
		return err == nil && invalid == nil && !a.Negative && m.Minor > 0
	case l.percent != nil:
		if *l.percent = nil; text == "" {
			return true
		}
		percent, err := domain.ParsePercent(strings.TrimSuffix(text, "%"))
		*l.percent = &percent
		return err == nil && percent > 0
	}
	n, err := strconv.Atoi(text)
	*l.count = n
	return text == "" || err == nil && n > 0
}

// setLimits puts the limits that were entered into p. Those that the form lacks stay as they are.
func (v *visit) setLimits(p *domain.Policy) error {
	allowance := p.AllowanceAmount
	currency := v.currencyOf(p)
	for _, l := range append(mainLimits(p), limit{key: allowanceKey, amount: &allowance}) {
		if !v.PostForm.Has(l.key) {
			continue
		}
		valid := l.set(pasted.Number(v.text(l.key)), currency)
		switch {
		case valid:
		case l.key == allowanceKey, l.key == reviewKey:
			return v.wrongField(l.key, "pay.amount.positive")
		default:
			return v.wrongField(l.key, "limits.wrong")
		}
	}
	defaults.SetAllowance(p, allowance)
	if v.PostForm.Has("amount_max") {
		p.ApprovalRules = setMember(p.ApprovalRules, domain.RuleAmountAboveMax, v.text("firm") == "")
	}
	p.CustomerCountDays = cmp.Or(p.CustomerCountDays, customerDays)
	if p.CustomerCountMax == 0 {
		p.CustomerCountDays = 0
	}
	return v.checkLimits(p)
}

func (v *visit) checkLimits(p *domain.Policy) error {
	if p.ApprovalPercent == nil && p.ApprovalFloor != nil {
		return v.wrongField("approval_floor", "limits.floor.alone")
	}
	if p.PayeeReviewMax != nil && p.PayeeCustomersMax == 0 {
		return v.wrongField("payee_customers_max", "limits.review.alone")
	}
	if invalid, ok := errors.AsType[*domain.Invalid](p.Validate()); ok {
		return v.wrongField(strings.Replace(invalid.Field, "amount_min", "amount_max", 1), "limits.range")
	}
	return nil
}
