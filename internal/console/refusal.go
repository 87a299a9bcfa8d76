package console

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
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
		steps = []Step{{Text: v.Say("remedy.largest", "amount", v.Shown(MinorOf(types.Sum(*largest))))}}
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
func (v *Visit) refusedField(p *types.Problem) []FieldError {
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
	return []FieldError{{Names: []string{field}, Text: text}}
}

// decidingFirst splits the failures of a stored refusal. rule is the deciding rule of a refused request,
// for one that has no remedy.
func decidingFirst(r domain.Refusal, rule string) (deciding, rest []domain.Failure) {
	i := r.Deciding()
	if r.Remedy == nil {
		i = slices.IndexFunc(r.Failures, func(f domain.Failure) bool { return string(f.Rule) == rule })
	}
	if i < 0 {
		return r.Failures, nil
	}
	return r.Failures[i : i+1], slices.Concat(r.Failures[:i], r.Failures[i+1:])
}
