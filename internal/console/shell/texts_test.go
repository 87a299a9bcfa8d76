package shell

import (
	"net/http"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// A code of the authenticator app that is not taken is told in the person's language.
func TestWrongFactor(t *testing.T) {
	t.Parallel()
	for _, code := range []string{"TOTP_WRONG", "TOTP_USED"} {
		for _, lang := range explain.Langs() {
			v := &Visit{Lang: lang}
			box := v.Problem(&types.Problem{Code: code, Status: http.StatusUnprocessableEntity, Detail: "what the API says"})
			if box.Title != display.Say(lang, "problem.TOTP_WRONG") || box.Detail != display.Say(lang, "problem.TOTP_WRONG.detail") {
				t.Errorf("%s in %s: %+v", code, lang, box)
			}
		}
	}
}
