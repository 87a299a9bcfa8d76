package console

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/derive/promise"
)

// step is a part of what to try: words, and where they lead.
type step struct {
	Text string
	Href string // "" of words alone
}

// commandStart begins every command line in a hint of the API.
const commandStart = "amends "

// advice is what to do about a failed rule. A hint that names a command is written for the
// CLI, so the console shows its own sentence instead, followed by links to the pages that
// stand for those commands.
func (v *visit) advice(f *types.Failure) []step {
	if link := ownRemedy(v, f); link.Href != "" {
		return []step{{Text: v.say("advice.own")}, link}
	}
	_, commands, found := strings.Cut(f.Try, commandStart)
	variant := f.Name
	if domain.IsElsewhereNo(f.Earlier) && variant != "paid_meanwhile" {
		variant = "elsewhere"
	}
	var all []step
	for _, name := range []string{"advice." + f.Rule + "/" + variant, "advice." + f.Rule} {
		if hasText(name) {
			all = append(all, step{Text: v.say(name)})
			break
		}
	}
	namesField := all != nil && (strings.Contains(f.Try, "--") || strings.Contains(f.Try, "_"))
	if !found && !namesField {
		if f.Try == "" {
			return nil
		}
		return []step{{Text: capital(v.lang, amounts(f.Try))}}
	}
	for found {
		args, rest := commandLine(commands)
		if link := pageFor(v, args); link.Href != "" && !slices.Contains(all, link) && !isHere(v, link.Href) {
			all = append(all, link)
		}
		_, commands, found = strings.Cut(rest, commandStart)
	}
	return all
}

// approversCheck is what an approver should find out first, or "".
func approversCheck(v *visit, over []types.Failure) string {
	risk := promise.RiskToCheck(over)
	if risk == nil {
		return ""
	}
	if key := "advice." + risk.Rule + "/" + risk.Name; hasText(key) {
		return v.say(key)
	}
	return v.say("advice." + risk.Rule)
}

func hasTypedOrder(over []types.Failure) bool {
	return slices.ContainsFunc(over, func(f types.Failure) bool { return f.Rule == string(domain.RuleOrderTyped) })
}

// isHere reports whether an address is that of the Pay form that is shown.
func isHere(v *visit, address string) bool {
	return v.Request != nil && v.page.name == "pay" && address == Root+"/pay?order="+escape(v.FormValue("order"))
}

// ownRemedy links to where an owner who is also the administrator changes what other owners must
// ask the platform for. The link is empty for anybody else, and for other rules.
func ownRemedy(v *visit, f *types.Failure) step {
	if v.administrator == nil {
		return step{}
	}
	switch rule := domain.Rule(f.Rule); {
	case rule == domain.RuleOrderMissing, rule == domain.RulePayeeNotOnOrder:
		return pageFor(v, []string{"orders", "import"})
	case rule == domain.RuleOrderStateUnknown, rule == domain.RuleOrderWindowClosed, rule == domain.RuleLimitAbovePolicy, rule == domain.RuleClaimLinkForbidden:
		return step{v.say("advice.link", "page", v.say("limits.title")), Root + "/limits"}
	case rule == domain.RuleMerchantNotEligible, rule == domain.RuleRolloutNotInvited, f.Name == "suspended_by_platform":
		return step{v.say("advice.link", "page", v.shopName()), shopsPath + escape(v.merchant.ID())}
	}
	return step{}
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
func pageFor(v *visit, args []string) step {
	for n := min(2, len(args)); n > 0; n-- {
		verb := strings.Join(args[:n], " ")
		for i := range v.c.pages {
			p := &v.c.pages[i]
			at, ok := p.does[verb]
			if !ok {
				continue
			}
			if !v.open(p) || v.panel != nil {
				return step{}
			}
			name := v.say(p.name + ".title")
			if strings.Contains(at, "{1}") {
				if len(args) == n || strings.HasPrefix(args[n], "-") || slices.Contains(placeholders, args[n]) {
					return step{}
				}
				name, at = args[n], strings.ReplaceAll(at, "{1}", escape(args[n]))
			}
			return step{Text: v.say("advice.link", "page", name), Href: Root + at}
		}
	}
	return step{}
}

// placeholders stand in a command line for an ID that the API does not know.
var placeholders = []string{"AGENT", "MERCHANT", "ORDER", "PAYOUT"}
