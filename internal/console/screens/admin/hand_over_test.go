package admin

import (
	"encoding/base32"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// askHandOver fills in Change the owner as wang.
func askHandOver(s *consoletest.ClearingSite, shop string, changes ...string) consoletest.Shown {
	s.T.Helper()
	return s.Wang.PressOn(s.Wang.Get(shell.ShopsPath+shop), "change_owner", append([]string{"id", "ning", "phone", "13700137000"}, changes...)...)
}

// wantRoles compares each login's roles, except the agent's.
func wantRoles(s *consoletest.ClearingSite, want map[string]string) {
	s.T.Helper()
	all, err := s.As(apitest.Platform).Members(s.T.Context())
	s.Must(nil, err)
	got := map[string]string{}
	for _, m := range all.Members {
		if m.User != "" && m.User != "amy" {
			got[m.User] = strings.TrimSpace(got[m.User] + " " + m.Role + m.Merchant)
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		s.T.Fatalf("roles (-want +got):\n%s", diff)
	}
}

// ownerSession logs in, and returns the API as the owner of a shop.
func ownerSession(s *consoletest.ClearingSite, name, shop string) client.Merchant {
	s.T.Helper()
	session, err := s.As("").LogIn(s.T.Context(), types.Login{Name: name, Password: consoletest.TestPassword})
	s.Must(nil, err)
	session, err = s.As(client.Token(session.Token)).SwitchRole(s.T.Context(), types.RoleSwitch{Role: "owner", Merchant: shop})
	s.Must(nil, err)
	return s.As(client.Token(session.Token)).Merchant(shop)
}

// addFactor gives wang an authenticator app at m1, and returns its next code.
func addFactor(s *consoletest.ClearingSite) string {
	ctx, shop := s.T.Context(), ownerSession(s, "wang", "m1")
	enrolment, err := shop.EnrolSecondFactor(ctx, types.SecondFactorEnrol{Verification: &types.Verification{Password: consoletest.TestPassword}})
	s.Must(nil, err)
	secret, err := base32.StdEncoding.WithPadding(base32.NoPadding).DecodeString(enrolment.Secret)
	s.Must(nil, err)
	s.Must(shop.ConfirmSecondFactor(ctx, totp.Code(secret, clocktest.Now())))
	return totp.Code(secret, clocktest.Now().Add(30*time.Second))
}

func inviteFirst(s *consoletest.ClearingSite) {
	asked := s.Wang.Post(shell.Root+shell.PeoplePath, "key", client.NewKey(), "do", "invite", "role", "owner", "of", "m1")
	s.Join(s.ShownText(s.Wang.Confirmed(asked), "link"), "ning")
}

func TestFounderHandsOverTheShop(t *testing.T) {
	t.Parallel()
	for name, before := range map[string]func(*consoletest.ClearingSite){
		"as the owner, with a second factor": func(s *consoletest.ClearingSite) {
			addFactor(s)
			s.Wang.Post(shell.Root+shell.RolesPath, "do", "switch", "as", "owner/m1")
		},
		"after inviting the successor": inviteFirst,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := consoletest.NewClearingSite(t)
			s.Wang.Get(shell.Root+"/team").Has(t, shell.ShopsPath+"m1#new-owner")
			before(s)
			asked := askHandOver(s, "m1")
			asked.Has(t, consoletest.English("hand_over.leaves"))
			s.Wang.Confirmed(asked)
			lost := s.ShownText(s.Wang.Confirmed(asked), "link") // a double click

			// Nobody accepts it, so the founder is still the administrator, and can ask for another.
			wantRoles(s, map[string]string{"wang": "platform"})
			s.Wang = s.LogIn("wang")
			s.Wang.PressOn(s.Wang.Get(shell.ShopsPath+"m1"), "owner").Has(t, consoletest.English("problem.HAND_OVER_PENDING"))
			invitation := s.Wang.Confirmed(askHandOver(s, "m1"))
			invitation.Lacks(t, consoletest.English("people.merchant")) // the page gives the shop's name
			link := s.ShownText(invitation, "link")
			s.Browser().Get(strings.TrimPrefix(lost, s.URL)).Has(t, consoletest.English("join.invalid"))

			ning, _ := s.Join(link, "ning")
			wantRoles(s, map[string]string{"ning": "platform ownerm1"})
			ning.Get(shell.Root+"/pay?order=o1").Has(t, `value="ask"`)
			ning.Get(shell.Root+shell.PeoplePath).HasStatus(t, http.StatusOK)
			if factor, err := ownerSession(s, "ning", "m1").SecondFactor(t.Context()); err != nil || factor.Enrolled {
				t.Errorf("the successor's second factor: %+v, %v", factor, err)
			}
			for _, b := range []*consoletest.Browser{s.Wang, s.LogIn("wang")} {
				b.Expect(b.Get(shell.Root+"/pay"), shell.Root+"/login", "")
			}
		})
	}
}

func TestFounderKeepsTheAdministratorsRole(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	asked := askHandOver(s, "m1", "administrator", "")
	asked.Has(t, consoletest.English("hand_over.stays"))
	s.Join(s.ShownText(s.Wang.Confirmed(asked), "link"), "ning")
	wantRoles(s, map[string]string{"wang": "platform", "ning": "ownerm1"})
	s.Wang.Get(shell.Root+"/pay?order=o1").HasStatus(t, http.StatusForbidden)

	// An old confirmation must not end the keys that the new owner has got since.
	key, err := s.As(apitest.Platform).IssueToken(t.Context(), types.AccessTokenIssue{Role: "platform", Merchant: "m1", Account: "shop", Abilities: "write-orders"})
	s.Must(nil, err)
	s.Wang.Confirmed(asked).HasStatus(t, http.StatusConflict)
	s.Must(s.As(client.Token(key.Token)).Caller(t.Context()))
}

func TestFounderHandsOverSeveralShops(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	s.Site.AddShop("m2", "Second", "UTC")
	s.Wang.Confirmed(s.Wang.PressOn(s.Wang.Get(shell.ShopsPath+"m2"), "own"))
	code := addFactor(s)
	s.Wang.Post(shell.Root+shell.RolesPath, "do", "switch", "as", "owner/m1")

	s.Wang.Get(shell.ShopsPath+"m1").Lacks(t, `name="administrator"`)
	asked := askHandOver(s, "m1")
	asked.Has(t, consoletest.English("hand_over.stays"))
	s.Join(s.ShownText(s.Wang.Confirmed(asked), "link"), "ning")
	wantRoles(s, map[string]string{"wang": "platform ownerm2", "ning": "ownerm1"})
	s.Must(ownerSession(s, "wang", "m2").StepUp(t.Context(), code)) // the app was added at m1

	askHandOver(s, "m2").Has(t, consoletest.English("hand_over.stays")) // with other shops, the role goes only if that is ticked
	s.Join(s.ShownText(s.Wang.Confirmed(askHandOver(s, "m2", "administrator", "yes")), "link"), "ning")
	wantRoles(s, map[string]string{"ning": "platform ownerm1 ownerm2"})
}

// A marketplace's administrator is never offered to give that role to a merchant.
func TestOnlyAFounderIsOfferedToLeave(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	s.Site.AddLogins("wang", "boss")
	admin := s.Browser()
	admin.Post(shell.Root+"/login", "name", "wang", "password", consoletest.TestPassword)
	page := admin.Get(shell.ShopsPath + "m1")
	page.Has(t, `value="change_owner"`)
	page.Lacks(t, `name="administrator"`)
}
