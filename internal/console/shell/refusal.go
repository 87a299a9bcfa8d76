package shell

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// refusalRules describes the failed rules of a refusal. If the API names the one that decided it, the
// others are folded away, without advice: following it would not help.
func (v *Visit) refusalRules(p *types.Problem) (shown, folded []RuleBox) {
	decided := p.Deciding < len(p.Failures) && p.Failures[p.Deciding].LiftedBy != ""
	for i := range p.Failures {
		f := &p.Failures[i]
		box := v.Rule(f)
		switch {
		case !decided:
			shown = append(shown, box)
		case i == p.Deciding:
			box.Try = v.Remedy(f, p.Largest, box.Try)
			shown = append(shown, box)
		default:
			folded = append(folded, RuleBox{Title: box.Title, What: box.What, Approvable: f.LiftedBy == domain.LiftedByApprover})
		}
	}
	return shown, folded
}

// Remedy is the advice for the deciding rule. For a limit on the amount, the rule's general advice
// might suggest a smaller amount where none would pass, so only its links stay.
func (v *Visit) Remedy(f *types.Failure, largest *types.Money, general []Step) (steps []Step) {
	_, _, isAmount := Figures(f, domain.Currency(v.About.Profile.Currency))
	switch {
	case largest != nil:
		steps = []Step{{Text: v.Say("remedy.largest", "amount", v.Shown(display.MinorOf(types.Sum(*largest))))}}
	case isAmount && f.Asked != "" && f.Rule != string(domain.RuleAmountBelowMin):
		steps = v.Exhausted(f, types.Money{Amount: "0", Currency: f.Unit}).Try
	default:
		return general
	}
	if largest != nil && f.Rule == string(domain.RuleInsufficientBalance) {
		steps = append(steps, Step{Text: " " + v.Say("pay.exhausted.wallet")})
	} else if f.LiftedBy == domain.LiftedByOwner && v.Caller.Role == string(domain.RoleAgent) {
		steps = append(steps, Step{Text: " " + v.Say("remedy.owner")})
	}
	return append(steps, slices.DeleteFunc(general, func(s Step) bool { return s.Href == "" })...)
}

// refusedField is a refusal that another code or a lower amount would avoid.
func (v *Visit) refusedField(p *types.Problem) []htmlform.FieldError {
	field := "amount"
	if len(p.Failures) == 1 && p.Failures[0].Rule == string(domain.RuleSMSWrong) {
		field = "code"
	} else if p.Largest == nil {
		return nil
	}
	shown, _ := v.refusalRules(p)
	text := v.Say("several.sentence", "text", shown[0].What)
	for _, try := range shown[0].Try {
		if try.Href == "" {
			text += " " + strings.TrimSpace(try.Text)
		}
	}
	return []htmlform.FieldError{{Names: []string{field}, Text: text}}
}

// Exhausted describes a limit that leaves too little for any payout. The API's description
// would quote an amount that nobody entered.
func (v *Visit) Exhausted(f *types.Failure, left types.Money) RuleBox {
	box := RuleBox{What: v.Say("pay.exhausted", "limit", v.LimitName(f), "left", v.Shown(display.MinorOf(types.Sum(left))))}
	switch resets := v.At(f.ResetsAt); {
	case f.Rule == string(domain.RuleInsufficientBalance):
		box.Try = []Step{{Text: v.Say("pay.exhausted.wallet")}}
	case resets != nil:
		box.Try = []Step{{Text: v.Say("pay.exhausted.until", "time", resets.Text)}}
	case f.Rule == string(domain.RuleOrderAmountExceeded):
		box.Try = []Step{{Text: v.Say("pay.exhausted.order")}}
	}
	return box
}

// Figures are the limit of a rule and what is used of it, where it limits amounts.
func Figures(f *types.Failure, currency domain.Currency) (limit, used int64, ok bool) {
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

// LimitName is what people call a limit.
func (v *Visit) LimitName(f *types.Failure) string {
	if name := "limit." + f.Name; display.HasText(name) {
		return v.Say(name)
	}
	return explain.Title(v.Lang, domain.Rule(f.Rule))
}
