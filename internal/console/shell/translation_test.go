package shell

import (
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// A hint links only to pages that the user may open.
func TestHintLinks(t *testing.T) {
	t.Parallel()
	f := domain.Failure{Rule: domain.RuleQuotaMissing, Name: "amy"}
	refused := &types.Failure{Rule: string(f.Rule), Try: explain.Failure(explain.English, f, explain.Context{Merchant: "m1"}).Try}
	v := &Visit{Console: &Console{Pages: Table()}, Lang: explain.English}
	if steps := v.Advice(refused); len(steps) != 1 {
		t.Errorf("without access: %+v", steps)
	}
	v.Caller.Operations = AgentPage.Needs
	if steps := v.Advice(refused); len(steps) != 2 || steps[1].Href != Root+"/team/amy" {
		t.Errorf("with access: %+v", steps)
	}
}

// The console has no flags, so no error in an uploaded file may name one.
func TestFileErrorsNameNoFlags(t *testing.T) {
	t.Parallel()
	for _, name := range texts.In("en").Names() {
		kind, _, _ := strings.Cut(name, ".")
		if !slices.Contains([]string{"fault", "order", "orders", "currency", "passed", "bill"}, kind) {
			continue
		}
		shown := slices.DeleteFunc([]string{"upload." + name, "several." + name}, func(name string) bool { return !display.HasText(name) })
		if len(shown) == 0 {
			shown = []string{name}
		}
		for _, name := range shown {
			for _, lang := range explain.Langs() {
				if text, _ := texts.In(string(lang)).Text(name); strings.Contains(text, "--") || strings.Contains(text, CommandStart) {
					t.Errorf("%s in %s: %s", name, lang, text)
				}
			}
		}
	}
}
