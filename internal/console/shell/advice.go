package shell

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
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
