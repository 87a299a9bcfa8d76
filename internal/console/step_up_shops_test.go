package console

import (
	"encoding/base32"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// enrolFactor returns the next valid code of a new authenticator app.
func enrolFactor(s *consoletest.ClearingSite, owner client.Merchant) string {
	enrolment, err := owner.EnrolSecondFactor(s.T.Context(), types.SecondFactorEnrol{})
	s.Must(nil, err)
	secret, err := base32.StdEncoding.WithPadding(base32.NoPadding).DecodeString(enrolment.Secret)
	s.Must(nil, err)
	s.Must(owner.ConfirmSecondFactor(s.T.Context(), totp.Code(secret, clocktest.Now())))
	return totp.Code(secret, clocktest.Now().Add(30*time.Second)) // each code is valid once
}

func proveFactor(s *consoletest.ClearingSite, t *testing.T, asked consoletest.Shown, code string) {
	forms := consoletest.ReadDocument(t, asked.HasStatus(t, http.StatusForbidden)).Forms
	f := forms[slices.IndexFunc(forms, func(f *consoletest.HtmlForm) bool { return strings.HasPrefix(f.To, shell.Root+"/step-up") })]
	s.Wang.Submit(f, consoletest.With(f.Filled(), shell.FactorField, code))
}

func TestOneCodeOpensTheShopsOfItsAuthenticator(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	addOwnShop(s, "m2")
	addOwnShop(s, "m3")
	code := enrolFactor(s, s.Owner())
	enrolFactor(s, s.As("owner:m3:other").Merchant("m3"))
	addAgent := func(shop string) consoletest.Shown {
		return s.Wang.Post(shell.Root+"/team", "merchant", shop, "key", client.NewKey(), "do", "add", "id", "zoe", "phone", "+8613900139007", "pays", "yes", "per_payout", "20")
	}

	proveFactor(s, t, addAgent("m1"), code)
	addAgent("m2").HasStatus(t, http.StatusOK)
	addAgent("m3").HasStatus(t, http.StatusForbidden).Has(t, shell.FactorField)
}
