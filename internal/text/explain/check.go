package explain

import "github.com/amends-ledger/amends/domain"

// CheckName states what a check of a payout request requires: "the wallet covers the amount".
// Title names the refusal instead. Each limit of a rule has its own name. A rule that this
// release does not know is shown by its code.
func CheckName(l Lang, c domain.Check) string {
	t := in(l)
	for _, name := range []string{"requires." + string(c.Rule) + "/" + c.Name, "requires." + string(c.Rule)} {
		if text, ok := t.Text(name); ok {
			return text
		}
	}
	return string(c.Rule)
}
