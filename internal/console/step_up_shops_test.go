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
)

// enrolFactor returns the next valid code of a new authenticator app.
func enrolFactor(s *clearingSite, owner client.Merchant) string {
	enrolment, err := owner.EnrolSecondFactor(s.t.Context(), types.SecondFactorEnrol{})
	s.must(nil, err)
	secret, err := base32.StdEncoding.WithPadding(base32.NoPadding).DecodeString(enrolment.Secret)
	s.must(nil, err)
	s.must(owner.ConfirmSecondFactor(s.t.Context(), totp.Code(secret, clocktest.Now())))
	return totp.Code(secret, clocktest.Now().Add(30*time.Second)) // each code is valid once
}

func proveFactor(s *clearingSite, t *testing.T, asked shown, code string) {
	forms := readDocument(t, asked.hasStatus(t, http.StatusForbidden)).forms
	f := forms[slices.IndexFunc(forms, func(f *htmlForm) bool { return strings.HasPrefix(f.to, Root+"/step-up") })]
	s.wang.submit(f, with(f.filled(), factorField, code))
}

func TestOneCodeOpensTheShopsOfItsAuthenticator(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	addOwnShop(s, "m2")
	addOwnShop(s, "m3")
	code := enrolFactor(s, s.owner())
	enrolFactor(s, s.As("owner:m3:other").Merchant("m3"))
	addAgent := func(shop string) shown {
		return s.wang.post(Root+"/team", "merchant", shop, "key", client.NewKey(), "do", "add", "id", "zoe", "phone", "+8613900139007", "pays", "yes", "per_payout", "20")
	}

	proveFactor(s, t, addAgent("m1"), code)
	addAgent("m2").hasStatus(t, http.StatusOK)
	addAgent("m3").hasStatus(t, http.StatusForbidden).has(t, factorField)
}
