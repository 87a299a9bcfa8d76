package problem

import (
	"github.com/amends-ledger/amends/internal/text/texts"
)

// In returns the problem in a language that has a message for its code, and otherwise unchanged. The
// English message follows the translation, because it names the file, address or figures.
func (p *Problem) In(lang string) *Problem {
	words, name := texts.In(lang), "operator.problem."+p.Code
	what, known := words.Text(name)
	if !known || words == texts.In("en") {
		return p
	}
	translated := *p
	translated.Message, translated.Why = words.Say("operator.details", "text", what, "details", p.Message), ""
	if fix, ok := words.Text(name + ".fix"); ok {
		translated.Try = fix
	}
	return &translated
}
