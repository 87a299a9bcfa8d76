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

// Step is a part of what to try: words, and where they lead.
type Step struct {
	Text string
	Href string // "" of words alone
}

// CommandStart begins every command line in a hint of the API.
const CommandStart = "amends "

// Advice is what to do about a failed rule. A hint that names a command is written for the
// CLI, so the console shows its own sentence instead, followed by links to the pages that
// stand for those commands.
func (v *Visit) Advice(f *types.Failure) []Step {
	if link := ownRemedy(v, f); link.Href != "" {
		return []Step{{Text: v.Say("advice.own")}, link}
	}
	_, commands, found := strings.Cut(f.Try, CommandStart)
	variant := f.Name
	if domain.IsElsewhereNo(f.Earlier) && variant != "paid_meanwhile" {
		variant = "elsewhere"
	}
	var all []Step
	for _, name := range []string{"advice." + f.Rule + "/" + variant, "advice." + f.Rule} {
		if display.HasText(name) {
			all = append(all, Step{Text: v.Say(name)})
			break
		}
	}
	namesField := all != nil && (strings.Contains(f.Try, "--") || strings.Contains(f.Try, "_"))
	if !found && !namesField {
		if f.Try == "" {
			return nil
		}
		return []Step{{Text: display.Capital(v.Lang, display.Amounts(f.Try))}}
	}
	for found {
		args, rest := commandLine(commands)
		if link := pageFor(v, args); link.Href != "" && !slices.Contains(all, link) && !isHere(v, link.Href) {
			all = append(all, link)
		}
		_, commands, found = strings.Cut(rest, CommandStart)
	}
	return all
}

// isHere reports whether an address is that of the Pay form that is shown.
func isHere(v *Visit, address string) bool {
	return v.Request != nil && v.Page.Name == "pay" && address == Root+"/pay?order="+display.Escape(v.FormValue("order"))
}

// ownRemedy links to where an owner who is also the administrator changes what other owners must
// ask the platform for. The link is empty for anybody else, and for other rules.
func ownRemedy(v *Visit, f *types.Failure) Step {
	if v.Administrator == nil {
		return Step{}
	}
	switch rule := domain.Rule(f.Rule); {
	case rule == domain.RuleOrderMissing, rule == domain.RulePayeeNotOnOrder:
		return pageFor(v, []string{"orders", "import"})
	case rule == domain.RuleOrderStateUnknown, rule == domain.RuleOrderWindowClosed, rule == domain.RuleLimitAbovePolicy, rule == domain.RuleClaimLinkForbidden:
		return Step{v.Say("advice.link", "page", v.Say("limits.title")), Root + "/limits"}
	case rule == domain.RuleMerchantNotEligible, rule == domain.RuleRolloutNotInvited, f.Name == "suspended_by_platform":
		return Step{v.Say("advice.link", "page", v.ShopName()), ShopsPath + display.Escape(v.Merchant.ID())}
	}
	return Step{}
}

// commandLine splits the words of a command line off a text, up to the sentence's next
// part.
func commandLine(text string) (args []string, rest string) {
	var word strings.Builder
	quoted := false
	end := func() {
		if word.Len() > 0 {
			args = append(args, word.String())
			word.Reset()
		}
	}
	for i, r := range text {
		switch {
		case r == '\'':
			quoted = !quoted
		case !quoted && (r == ';' || r == '；'):
			end()
			return args, text[i:]
		case !quoted && r == ' ':
			end()
		default:
			word.WriteRune(r)
		}
	}
	end()
	return args, ""
}

// pageFor links to the page that does what a command line does. The link is empty if there
// is no such page or the user may not open it.
func pageFor(v *Visit, args []string) Step {
	for n := min(2, len(args)); n > 0; n-- {
		verb := strings.Join(args[:n], " ")
		for i := range v.Console.Pages {
			p := &v.Console.Pages[i]
			at, ok := p.does[verb]
			if !ok {
				continue
			}
			if !v.Open(p) || v.Panel != nil {
				return Step{}
			}
			name := v.Say(p.Name + ".title")
			if strings.Contains(at, "{1}") {
				if len(args) == n || strings.HasPrefix(args[n], "-") || slices.Contains(placeholders, args[n]) {
					return Step{}
				}
				name, at = args[n], strings.ReplaceAll(at, "{1}", display.Escape(args[n]))
			}
			return Step{Text: v.Say("advice.link", "page", name), Href: Root + at}
		}
	}
	return Step{}
}

// placeholders stand in a command line for an ID that the API does not know.
var placeholders = []string{"AGENT", "MERCHANT", "ORDER", "PAYOUT"}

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
