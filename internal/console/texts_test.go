package console

import (
	"html"
	"net/http"
	"regexp"
	"slices"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// Message is a message as the catalogue has it. An unknown name panics: a test for the absence
// of such a message would always pass.
func Message(name string) string {
	text, ok := texts.In("en").Text(name)
	if !ok {
		panic("no message " + name)
	}
	return text
}

// English is a message as it appears in the HTML of an English page.
func English(name string, pairs ...any) string {
	Message(name)
	return html.EscapeString(Say(explain.English, name, pairs...))
}

// Heading is a message that pages capitalize.
func Heading(name string) string { return Capital(explain.English, English(name)) }

// Fragment is the longest piece of a message between its values.
func Fragment(name string) string {
	pieces := regexp.MustCompile(`\[[^]]*\]|\{[^}]*\}`).Split(Message(name), -1)
	return html.EscapeString(slices.MaxFunc(pieces, func(a, b string) int { return len(a) - len(b) }))
}

// Every page has a title, and every key of a policy a name.
func TestTextsNamed(t *testing.T) {
	t.Parallel()
	for _, p := range AllPages() {
		if !HasText(p.Name + ".title") {
			t.Errorf("page %s has no title", p.Name)
		}
	}
	for _, k := range policy.Keys() {
		if !HasText("rule." + k.Name) {
			t.Errorf("key %s of policies has no name", k.Name)
		}
	}
}

// A code of the authenticator app that is not taken is told in the person's language.
func TestWrongFactor(t *testing.T) {
	t.Parallel()
	for _, code := range []string{"TOTP_WRONG", "TOTP_USED"} {
		for _, lang := range explain.Langs() {
			v := &Visit{Lang: lang}
			box := v.Problem(&types.Problem{Code: code, Status: http.StatusUnprocessableEntity, Detail: "what the API says"})
			if box.Title != Say(lang, "problem.TOTP_WRONG") || box.Detail != Say(lang, "problem.TOTP_WRONG.detail") {
				t.Errorf("%s in %s: %+v", code, lang, box)
			}
		}
	}
}

// A problem's keys are built from its code, also for codes that no other test provokes.
func TestEveryProblemHasWords(t *testing.T) {
	t.Parallel()
	ofCode := regexp.MustCompile(`^problem\.([A-Z_]+)$`)
	for _, key := range texts.In("en").Names() {
		if ofCode.MatchString(key) && !HasText(key+".detail") {
			t.Errorf("%s has no detail", key)
		}
	}
}
