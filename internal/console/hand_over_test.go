package console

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
)

// askHandOver fills in Change the owner as wang.
func askHandOver(s *clearingSite, shop string, changes ...string) shown {
	s.t.Helper()
	return s.wang.pressOn(s.wang.get(shopsPath+shop), "change_owner", append([]string{"id", "ning", "phone", "13700137000"}, changes...)...)
}

// wantRoles compares each login's roles, except the agent's.
func wantRoles(s *clearingSite, want map[string]string) {
	s.t.Helper()
	all, err := s.As(apitest.Platform).Members(s.t.Context())
	s.must(nil, err)
	got := map[string]string{}
	for _, m := range all.Members {
		if m.User != "" && m.User != "amy" {
			got[m.User] = strings.TrimSpace(got[m.User] + " " + m.Role + m.Merchant)
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		s.t.Fatalf("roles (-want +got):\n%s", diff)
	}
}

// ownerSession logs in, and returns the API as the owner of a shop.
func ownerSession(s *clearingSite, name, shop string) client.Merchant {
	s.t.Helper()
	session, err := s.As("").LogIn(s.t.Context(), types.Login{Name: name, Password: testPassword})
	s.must(nil, err)
	session, err = s.As(client.Token(session.Token)).SwitchRole(s.t.Context(), types.RoleSwitch{Role: "owner", Merchant: shop})
	s.must(nil, err)
	return s.As(client.Token(session.Token)).Merchant(shop)
}

// addFactor gives wang an authenticator app at m1, and returns its next code.
func addFactor(s *clearingSite) string {
	ctx, shop := s.t.Context(), ownerSession(s, "wang", "m1")
	enrolment, err := shop.EnrolSecondFactor(ctx, types.SecondFactorEnrol{Verification: &types.Verification{Password: testPassword}})
	s.must(nil, err)
	secret, err := base32.StdEncoding.WithPadding(base32.NoPadding).DecodeString(enrolment.Secret)
	s.must(nil, err)
	s.must(shop.ConfirmSecondFactor(ctx, totp.Code(secret, clocktest.Now())))
	return totp.Code(secret, clocktest.Now().Add(30*time.Second))
}

func inviteFirst(s *clearingSite) {
	asked := s.wang.post(Root+peoplePath, "key", client.NewKey(), "do", "invite", "role", "owner", "of", "m1")
	s.join(s.shownText(s.wang.confirmed(asked), "link"), "ning")
}

func TestFounderHandsOverTheShop(t *testing.T) {
	t.Parallel()
	for name, before := range map[string]func(*clearingSite){
		"as the owner, with a second factor": func(s *clearingSite) {
			addFactor(s)
			s.wang.post(Root+rolesPath, "do", "switch", "as", "owner/m1")
		},
		"after inviting the successor": inviteFirst,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newClearingSite(t)
			s.wang.get(Root+"/team").has(t, shopsPath+"m1#new-owner")
			before(s)
			asked := askHandOver(s, "m1")
			asked.has(t, english("hand_over.leaves"))
			s.wang.confirmed(asked)
			lost := s.shownText(s.wang.confirmed(asked), "link") // a double click

			// Nobody accepts it, so the founder is still the administrator, and can ask for another.
			wantRoles(s, map[string]string{"wang": "platform"})
			s.wang = s.logIn("wang")
			s.wang.pressOn(s.wang.get(shopsPath+"m1"), "owner").has(t, english("problem.HAND_OVER_PENDING"))
			invitation := s.wang.confirmed(askHandOver(s, "m1"))
			invitation.lacks(t, english("people.merchant")) // the page gives the shop's name
			link := s.shownText(invitation, "link")
			s.browser().get(strings.TrimPrefix(lost, s.URL)).has(t, english("join.invalid"))

			ning, _ := s.join(link, "ning")
			wantRoles(s, map[string]string{"ning": "platform ownerm1"})
			ning.get(Root+"/pay?order=o1").has(t, `value="ask"`)
			ning.get(Root+peoplePath).hasStatus(t, http.StatusOK)
			if factor, err := ownerSession(s, "ning", "m1").SecondFactor(t.Context()); err != nil || factor.Enrolled {
				t.Errorf("the successor's second factor: %+v, %v", factor, err)
			}
			for _, b := range []*browser{s.wang, s.logIn("wang")} {
				b.expect(b.get(Root+"/pay"), Root+"/login", "")
			}
		})
	}
}

func TestFounderKeepsTheAdministratorsRole(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	asked := askHandOver(s, "m1", "administrator", "")
	asked.has(t, english("hand_over.stays"))
	s.join(s.shownText(s.wang.confirmed(asked), "link"), "ning")
	wantRoles(s, map[string]string{"wang": "platform", "ning": "ownerm1"})
	s.wang.get(Root+"/pay?order=o1").hasStatus(t, http.StatusForbidden)

	// An old confirmation must not end the keys that the new owner has got since.
	key, err := s.As(apitest.Platform).IssueToken(t.Context(), types.AccessTokenIssue{Role: "platform", Merchant: "m1", Account: "shop", Abilities: "write-orders"})
	s.must(nil, err)
	s.wang.confirmed(asked).hasStatus(t, http.StatusConflict)
	s.must(s.As(client.Token(key.Token)).Caller(t.Context()))
}

func TestFounderHandsOverSeveralShops(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	s.site.addShop("m2", "Second", "UTC")
	s.wang.confirmed(s.wang.pressOn(s.wang.get(shopsPath+"m2"), "own"))
	code := addFactor(s)
	s.wang.post(Root+rolesPath, "do", "switch", "as", "owner/m1")

	s.wang.get(shopsPath+"m1").lacks(t, `name="administrator"`)
	asked := askHandOver(s, "m1")
	asked.has(t, english("hand_over.stays"))
	s.join(s.shownText(s.wang.confirmed(asked), "link"), "ning")
	wantRoles(s, map[string]string{"wang": "platform ownerm2", "ning": "ownerm1"})
	s.must(ownerSession(s, "wang", "m2").StepUp(t.Context(), code)) // the app was added at m1

	askHandOver(s, "m2").has(t, english("hand_over.stays")) // with other shops, the role goes only if that is ticked
	s.join(s.shownText(s.wang.confirmed(askHandOver(s, "m2", "administrator", "yes")), "link"), "ning")
	wantRoles(s, map[string]string{"ning": "platform ownerm1 ownerm2"})
}

// A marketplace's administrator is never offered to give that role to a merchant.
func TestOnlyAFounderIsOfferedToLeave(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	s.site.addLogins("wang", "boss")
	admin := s.browser()
	admin.post(Root+"/login", "name", "wang", "password", testPassword)
	page := admin.get(shopsPath + "m1")
	page.has(t, `value="change_owner"`)
	page.lacks(t, `name="administrator"`)
}
