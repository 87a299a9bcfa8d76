package team

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/policy/defaults"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// limitsHandler shows a shop's people the policy that applies to them. An administrator gets the
// policy's own page, which has the forms.
var limitsHandler = shell.Handler{
	Of: &shell.LimitsPage,
	Get: func(v *shell.Visit) (any, error) {
		_, err := adoptedPolicy(v)
		switch {
		case client.IsNotFound(err) && v.Can("publish-policy"):
			return shell.Redirect(shell.Root + shell.PoliciesPage.Path), nil
		case err != nil:
			return nil, err
		case v.Can("publish-policy"):
			return shell.Redirect(shell.PoliciesPath + display.Escape(v.About.Profile.Policy)), nil
		}
		next, err := v.NextPolicy()
		if err != nil {
			return nil, err
		}
		labels := func(line display.KeyValue) bool { return line.Key == "reason_labels" } // the lists of reasons show them
		return &limitsView{newLimitsForm(v, next).Groups(), slices.DeleteFunc(parts.Values(v, next), labels)}, nil
	},
}

type limitsView struct {
	Groups []limitGroup
	All    []display.KeyValue
}

// limitsForm edits the main limits of a policy without YAML, in the template "limits".
type limitsForm struct {
	Form   *display.Form
	Fields []limitField
	Firm   bool // no approval exceeds amount_max
}

// limitField is a sentence with a field in it.
type limitField struct {
	Name, Value, Prefix, Mode, Placeholder string
	Before, After, Help                    string

	group string // see limitGroup
	rare  bool
}

// limitGroup is the limits with one consequence: "approval", "refused" or "codes".
type limitGroup struct {
	Name        string
	Usual, Rare []limitField
}

// Groups leaves out a group without limits.
func (f *limitsForm) Groups() []limitGroup {
	all := []limitGroup{{Name: "approval"}, {Name: "refused"}, {Name: "codes"}}
	for _, field := range f.Fields {
		group := &all[slices.IndexFunc(all, func(g limitGroup) bool { return g.Name == field.group })]
		if field.rare {
			group.Rare = append(group.Rare, field)
		} else {
			group.Usual = append(group.Usual, field)
		}
	}
	return slices.DeleteFunc(all, func(g limitGroup) bool { return g.Usual == nil && g.Rare == nil })
}

// aroundField splits a message at its {field}, so that each language has its own word order.
func aroundField(v *shell.Visit, name string, pairs ...any) (before, after string) {
	const marker = "\x00"
	before, after, _ = strings.Cut(v.Say(name, append(pairs, "field", marker)...), marker)
	return before, after
}

// exemptionLimits lists when a payout within the SMS exemption needs a code all the same.
func exemptionLimits(v *shell.Visit, p *domain.Policy) (all []string) {
	if p.PayeeNotOnOrder == domain.PayeeRequireApproval {
		all = append(all, v.Say("team.exemption.except.typed"))
	}
	if p.SMSExemptDailyCount > 0 {
		all = append(all, v.Say("team.exemption.except.count", "count", p.SMSExemptDailyCount))
	}
	if p.SMSExemptDailyAmount != nil {
		all = append(all, v.Say("team.exemption.except.amount", "amount", display.Amounts(p.SMSExemptDailyAmount.String())))
	}
	if p.SMSExemptPhoneHours > 0 {
		all = append(all, v.Say("team.exemption.except.phone", "hours", p.SMSExemptPhoneHours))
	}
	return append(all, v.Say("team.exemption.except.approval"))
}

const reviewKey = "payee_review_max"

// currencyOf is the currency of a policy's amounts or, if it has none yet, that of its shops.
func currencyOf(v *shell.Visit, p *domain.Policy) domain.Currency {
	return cmp.Or(p.Currency(), shopCurrency(v, v.PathValue("policy")))
}

// shopCurrency prefers a shop that names the policy to the page's shop, and that to any other.
func shopCurrency(v *shell.Visit, policy string) domain.Currency {
	currency := v.About.Profile.Currency
	for _, shop := range v.Shops {
		if shop.Policy == policy {
			return domain.Currency(shop.Available.Currency)
		}
		currency = cmp.Or(currency, shop.Available.Currency)
	}
	return domain.Currency(cmp.Or(currency, "CNY"))
}

func newLimitsForm(v *shell.Visit, p *domain.Policy) *limitsForm {
	return &limitsForm{Form: v.NewForm(), Fields: limitFields(v, p), Firm: !policy.KeyNamed("amount_max").Approvable(p)}
}

func limitFields(v *shell.Visit, p *domain.Policy) (all []limitField) {
	sign := display.SignOf(&types.Money{Currency: string(currencyOf(v, p))})
	for _, k := range policy.MainLimits(p) {
		field := limitField{Name: k.Name, Mode: "decimal", Placeholder: v.Say("quota.unlimited")}
		field.Before, field.After = aroundField(v, "limits."+k.Name, "days", k.Days(p))
		field.group, field.rare = "refused", k.Console.Rare
		if k.Console.Ceiling {
			field.group = "codes"
		} else if k.Approvable(p) || k.Console.Threshold {
			field.group = "approval"
		}
		if help := "limits." + k.Name + ".help"; display.HasText(help) {
			field.Help = v.Say(help)
		}
		if k.AbsentIsTightest {
			field.Placeholder = v.Say("limits.off")
		}
		switch value := k.Field(p).(type) {
		case **domain.Money:
			field.Prefix = sign
			if *value != nil {
				field.Value = strings.TrimSuffix((*value).Amount(), ".00") // also valid in a currency without decimals
			}
		case **domain.Percent:
			if *value != nil {
				field.Value = (*value).String()
			}
		case *int:
			field.Mode = "numeric"
			if *value != 0 {
				field.Value = strconv.Itoa(*value)
			}
		}
		all = append(all, field)
	}
	return append(all, allowanceField(v, p, sign))
}

const allowanceKey = "allowance_amount"

// allowanceField differs from the limits: left empty, it allows less.
func allowanceField(v *shell.Visit, p *domain.Policy, sign string) limitField {
	reason := cmp.Or(p.AllowanceReason, domain.ReasonReturnShipping)
	field := limitField{Name: allowanceKey, Mode: "decimal", Prefix: sign, Placeholder: v.Say("limits.off"), group: "refused"}
	field.Before, field.After = aroundField(v, "limits.allowance_amount", "reason", display.ReasonLabel(v.Lang, reason, p.ReasonLabels[reason]))
	if p.AllowanceAmount == nil {
		usual := domain.DefaultPolicy(currencyOf(v, p)).AllowanceAmount
		field.Help = v.Say("limits.allowance_amount.off", "amount", strings.TrimSuffix(usual.Amount(), ".00"))
		return field
	}
	field.Value = strings.TrimSuffix(p.AllowanceAmount.Amount(), ".00")
	field.Help = v.Say("limits.allowance_amount.help")
	return field
}

// setLimit parses a field of the form into p. An empty one removes the limit.
func setLimit(p *domain.Policy, k policy.Key, text string, currency domain.Currency) (valid bool) {
	switch value := k.Field(p).(type) {
	case **domain.Money:
		*value = nil
		if text == "" {
			return true
		}
		a, err := parts.TypedAmount(text, currency)
		m, invalid := domain.ParseMoney(a.Text, currency)
		*value = &m
		return err == nil && invalid == nil && !a.Negative && m.Minor > 0
	case **domain.Percent:
		*value = nil
		if text == "" {
			return true
		}
		percent, err := domain.ParsePercent(strings.TrimSuffix(text, "%"))
		*value = &percent
		return err == nil && percent > 0
	case *int:
		n, err := strconv.Atoi(text)
		*value = n
		return text == "" || err == nil && n > 0
	}
	return false
}

// setLimits puts the limits that were entered into p. Those that the form lacks stay as they are.
func setLimits(v *shell.Visit, p *domain.Policy) error {
	currency := currencyOf(v, p)
	for _, k := range append(policy.MainLimits(p), policy.KeyNamed(allowanceKey)) {
		if !v.PostForm.Has(k.Name) {
			continue
		}
		valid := setLimit(p, k, pasted.Number(v.Text(k.Name)), currency)
		switch {
		case valid:
		case k.AbsentIsTightest: // an empty field does not mean "no limit"
			return v.WrongField(k.Name, "pay.amount.positive")
		default:
			return v.WrongField(k.Name, "limits.wrong")
		}
	}
	defaults.SetAllowance(p, p.AllowanceAmount)
	if v.PostForm.Has("amount_max") {
		p.ApprovalRules = shell.SetMember(p.ApprovalRules, domain.RuleAmountAboveMax, v.Text("firm") == "")
	}
	p.CustomerCountDays = policy.KeyNamed("customer_count_max").Days(p)
	if p.CustomerCountMax == 0 {
		p.CustomerCountDays = 0
	}
	return checkLimits(v, p)
}

func checkLimits(v *shell.Visit, p *domain.Policy) error {
	if p.ApprovalPercent == nil && p.ApprovalFloor != nil {
		return v.WrongField("approval_floor", "limits.floor.alone")
	}
	if p.PayeeReviewMax != nil && p.PayeeCustomersMax == 0 {
		return v.WrongField("payee_customers_max", "limits.review.alone")
	}
	if invalid, ok := errors.AsType[*domain.Invalid](p.Validate()); ok {
		return v.WrongField(strings.Replace(invalid.Field, "amount_min", "amount_max", 1), "limits.range")
	}
	return nil
}

// tighterLimits describes the limits that are below a quota, which may be nil.
func tighterLimits(v *shell.Visit, q *types.Quota) (all []parts.TighterLimit) {
	if q == nil {
		return nil
	}
	for _, limit := range domain.Each(q.Tighter) {
		name, amount := "team.tighter."+limit.Key, ""
		if limit.Amount != nil {
			amount = display.Amounts(limit.Amount.Currency + " " + limit.Amount.Amount)
		}
		switch {
		case limit.Key == reviewKey && amount == "":
			name = "team.tighter.typed"
		case limit.Key == "approval_floor" && amount == "":
			name = "team.tighter.share"
		case limit.Key == "approval_floor":
			name = "team.tighter.share.floor"
		}
		all = append(all, parts.TighterLimit{Key: limit.Key, Text: v.Say(name, "amount", amount, "percent", limit.Percent)})
	}
	return all
}

// tighterForm has the fields of those limits. It is nil if there are none, or the person cannot change them.
func tighterForm(v *shell.Visit, p *domain.Policy, limits []parts.TighterLimit) *limitsForm {
	if limits == nil || !v.Can("publish-policy") {
		return nil
	}
	offered := map[string]bool{}
	for _, l := range limits {
		offered[l.Key] = true
	}
	offered["payee_customers_max"] = offered[reviewKey] && p.PayeeCustomersMax == 0 // a review requires it
	offered["approval_percent"] = offered["approval_floor"]                         // the two are one sentence
	form := newLimitsForm(v, p)
	form.Fields = slices.DeleteFunc(form.Fields, func(f limitField) bool { return !offered[f.Name] })
	for i := range form.Fields {
		form.Fields[i].rare = false
	}
	return form
}
