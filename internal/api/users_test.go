package api

import (
	"bufio"
	"context"
	"encoding/base32"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/feed"
	"github.com/amends-ledger/amends/internal/api/logins"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/ledger"
)

const testPassword = "correct horse battery"

// signedOrPlain accepts the ring's tokens and those of testTokens.
type signedOrPlain struct{ signed Tokens }

func (t signedOrPlain) Verify(ctx context.Context, token string) (identity.Principal, error) {
	if strings.Count(token, ".") == 2 || strings.HasPrefix(token, "amk_") {
		return t.signed.Verify(ctx, token)
	}
	return testTokens{}.Verify(ctx, token)
}

func (t signedOrPlain) VerifyLogin(ctx context.Context, token string) ([]identity.Principal, error) {
	return t.signed.VerifyLogin(ctx, token)
}

func (w *world) addUsers(o *Options) {
	ring, err := identity.OpenRing(w.t.Context(), identity.RingOptions{Clock: clocktest.Clock{}, Path: "/identity.json", FS: w.fs})
	if err != nil {
		w.t.Fatal(err)
	}
	signed, err := identity.NewVerifier(identity.Options{Clock: clocktest.Clock{}, Ring: ring})
	if err != nil {
		w.t.Fatal(err)
	}
	stores, plainStepUp := UserStores{Ring: ring, Users: safefile.New(w.fs, "/users.json"), Attempts: safefile.New(w.fs, "/attempts.json")}, o.StepUp
	o.Tokens, o.Users = signedOrPlain{signed}, func(context.Context) (UserStores, error) { return stores, nil }
	o.StepUp = func(p identity.Principal) (string, time.Time, error) {
		if p.TokenID != "" {
			return ring.StepUp(p)
		}
		return plainStepUp(p)
	}
}

func (w *world) fails(r reply, status int, code string) {
	w.t.Helper()
	var p types.Problem
	if w.want(r, status, &p); p.Code != code {
		w.t.Fatalf("%s %s: code %s, want %s", r.Request.Method, r.Request.URL.Path, p.Code, code)
	}
}

func (w *world) invitation(by, role, account string) string {
	w.t.Helper()
	var link types.Invitation
	w.want(w.send(by, "POST", m1+"/members", types.MemberInvite{Role: role, Account: account}), 201, &link)
	return link.Code
}

func (w *world) accept(code, name string) reply {
	return w.send("", "POST", "/v1/invitations:accept", types.InvitationAccept{Code: code, Name: name, Password: testPassword})
}

func (w *world) logIn(name string) reply {
	return w.send("", "POST", "/v1/sessions", types.Login{Name: name, Password: testPassword})
}

// tokenIn is the token of a response that created one.
func (w *world) tokenIn(r reply) string {
	w.t.Helper()
	var body struct{ Token string }
	w.want(r, 201, &body)
	return body.Token
}

func (w *world) issue(role, account string) string {
	w.t.Helper()
	return w.tokenIn(w.send(asPlatform, "POST", "/v1/tokens", types.AccessTokenIssue{Role: role, Merchant: "m1", Account: account}))
}

func (w *world) tokensAre(status int, tokens ...string) {
	w.t.Helper()
	for _, token := range tokens {
		w.want(w.send(token, "GET", "/v1/caller", nil), status, nil)
	}
}

func TestWhoInvitesWhom(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	for _, c := range []struct {
		by, path, role, account string
		want                    int
	}{
		{asOwner, m1, "agent", "amy", 201},
		{asOwner, m1, "finance", "fred", 201},
		{asOwner, m1, "agent", "unknown", 400},
		{asOwner, m1, "owner", "", 403},
		{asOwner, m1, "auditor", "eve", 403},
		{asOwner, m1, "platform", "me", 403},
		{asOwner, "/v1", "finance", "fay", 403},
		{"platform:m1:branch", m1, "owner", "", 403},
		{asPlatform, m1, "owner", "", 201},
		{asPlatform, m1, "owner", "amy", 400},
		{asPlatform, m1, "platform", "branch", 400},
		{asPlatform, "/v1", "owner", "boss", 400},
		{asPlatform, "/v1", "finance", "", 400},
		{asPlatform, "/v1", "finance", "fay", 201},
	} {
		if got := w.send(c.by, "POST", c.path+"/members", types.MemberInvite{Role: c.role, Account: c.account}); got.StatusCode != c.want {
			t.Errorf("%+v: %d %s", c, got.StatusCode, got.body)
		}
	}
	w.want(w.send(asOwner, "DELETE", m1+"/members/owner/boss", nil), 403, nil)
	var list types.Members
	if w.want(w.send(asOwner, "GET", m1+"/members", nil), 200, &list); len(list.Members) != 3 {
		t.Errorf("the owner sees %+v", list.Members)
	}
}

func TestRemovingAnAgentEndsTheirAccess(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	code := w.invitation(asOwner, "agent", "amy")
	session, token, namesake := w.tokenIn(w.accept(code, "amy")), w.issue("agent", "amy"), w.issue("auditor", "amy")
	link := w.invitation(asOwner, "agent", "amy")

	// A refused command ends nothing.
	w.want(w.send(asAgent, "PUT", m1+"/phone", types.Phone{Account: "boss", Phone: "+8613700137000"}), 403, nil)
	w.want(w.send(asOwner, "POST", m1+"/agents", types.Operator{ID: "amy", Phone: "+8613700137000"}), 422, nil)
	w.tokensAre(200, session, token)

	w.want(w.send(asOwner, "DELETE", m1+"/agents/amy", nil, "Idempotency-Key", "rm"), 200, nil)
	w.tokensAre(401, session, token)
	w.must(asOwner, "POST", m1+"/agents", types.Operator{ID: "amy", Phone: "+8613700137000"})
	successor := w.issue("agent", "amy")
	w.want(w.send(asOwner, "DELETE", m1+"/agents/amy", nil, "Idempotency-Key", "rm"), 200, nil) // a late retry
	w.tokensAre(401, session, token)
	w.tokensAre(200, successor, namesake)
	w.fails(w.logIn("amy"), 422, "LOGIN_FAILED")
	w.fails(w.accept(link, "amy"), 422, "LINK_INVALID")
	for _, secret := range []string{code, link, testPassword, session, token} {
		if strings.Contains(w.log.String(), secret) {
			t.Errorf("the log contains %s", secret)
		}
	}
}

// Earlier releases removed agents without revoking anything.
func TestReusedAgentID(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	token := w.issue("agent", "amy")
	if _, err := w.ledger.Do(t.Context(), ledger.Request{Merchant: "m1", Key: "rm", Actor: domain.Actor{Role: domain.RoleOwner}, Command: domain.RemoveAgent{Agent: "amy"}}); err != nil {
		t.Fatal(err)
	}
	w.must(asOwner, "POST", m1+"/agents", types.Operator{ID: "amy", Phone: "+8613700137000"})
	w.tokensAre(401, token)
}

func TestChangingTheOwnersPhone(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	session, token := w.tokenIn(w.accept(w.invitation(asPlatform, "owner", ""), "boss")), w.issue("owner", "boss")
	link := w.invitation(session, "finance", "fred")
	change := func(by, phone string, proof *types.Verification) reply {
		return w.send(by, "PUT", m1+"/phone", types.Phone{Phone: phone, Verification: proof})
	}
	right := &types.Verification{Password: testPassword}
	w.fails(change(session, "+8613700137000", nil), 403, "VERIFICATION_NEEDED")
	w.fails(change(session, "+8613700137000", &types.Verification{Password: "wrong"}), 422, "PASSWORD_WRONG")
	w.fails(change(token, "+8613700137000", &types.Verification{}), 403, "VERIFICATION_NEEDED")
	w.want(change(token, "+8613800138000", nil), 200, nil) // the same number
	w.tokensAre(200, session, token)
	w.want(change(session, "+8613700137000", right), 200, nil)
	w.tokensAre(401, session, token)
	w.fails(w.accept(link, "fred"), 422, "LINK_INVALID")

	// The password stays. An authenticator app needs it once, and then takes its place.
	session = w.tokenIn(w.logIn("boss"))
	w.fails(w.send(session, "POST", m1+"/second-factor", nil), 403, "VERIFICATION_NEEDED")
	var enrolment types.SecondFactorEnrolment
	w.want(w.send(session, "POST", m1+"/second-factor", types.SecondFactorEnrol{Verification: right}), 201, &enrolment)
	secret, err := base32.StdEncoding.WithPadding(base32.NoPadding).DecodeString(enrolment.Secret)
	if err != nil {
		t.Fatal(err)
	}
	w.want(w.send(session, "POST", m1+"/second-factor:confirm", types.SecondFactorCode{Code: totp.Code(secret, clocktest.Now())}), 200, nil)
	w.fails(change(session, "+8613600136000", right), 403, "SECOND_FACTOR_NEEDED")
	w.fails(w.send(session, "POST", m1+"/members", types.MemberInvite{Role: "agent", Account: "amy"}), 403, "SECOND_FACTOR_NEEDED")
	var stepped types.SteppedUp
	w.want(w.send(session, "POST", m1+"/second-factor:step-up", types.SecondFactorCode{Code: totp.Code(secret, clocktest.Now().Add(totp.Step))}), 200, &stepped)
	w.want(change(stepped.Token, "+8613600136000", nil), 200, nil)
	w.tokensAre(401, session, stepped.Token)

	var factor types.SecondFactor
	w.want(w.send(asPlatform, "DELETE", m1+"/members/owner/boss", nil), 204, nil)
	if w.want(w.send(asOwner, "GET", m1+"/second-factor", nil), 200, &factor); factor.Enrolled {
		t.Error("the next owner inherits the authenticator app")
	}
}

func TestRevokedTokenLosesItsFeed(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	var token types.AccessToken
	w.want(w.send(asPlatform, "POST", "/v1/tokens", types.AccessTokenIssue{Role: "auditor", Account: "eve"}), 201, &token)
	ctx, cancel := context.WithTimeout(t.Context(), poll.Timeout)
	defer cancel()
	r, err := http.NewRequestWithContext(ctx, "GET", w.http.URL+"/v1/events?type=WalletCredited", nil)
	if err != nil {
		t.Fatal(err)
	}
	r.Header = http.Header{"Authorization": {"Bearer " + token.Token}, "Accept": {feed.EventStream}}
	response, err := w.http.Client().Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	feed := bufio.NewReader(response.Body)
	if _, err := feed.ReadString('}'); err != nil { // the first top-up: the feed is open
		t.Fatal(err)
	}
	w.want(w.send(asPlatform, "DELETE", "/v1/tokens/"+token.ID, nil), 204, nil)
	w.must(asPlatform, "POST", m1+"/wallet/credits", types.Movement{Money: cny("1.00"), Reference: "after-revocation"})
	if rest, err := io.ReadAll(feed); err != nil || strings.Contains(string(rest), "after-revocation") {
		t.Errorf("after the revocation: %v, %s", err, rest)
	}
}

func TestSetUpLinkEndsWhenTheLedgerIsUsed(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	path, err := w.server.logins.SetUpPath(t.Context())
	code, ok := strings.CutPrefix(path, logins.JoinPath)
	if err != nil || !ok {
		t.Fatalf("%q, %v", path, err)
	}
	w.want(w.send("", "POST", "/v1/invitations:check", types.InvitationCode{Code: code}), 200, nil)
	w.open()
	w.fails(w.accept(code, "wang"), 422, "LINK_INVALID")
	if path, err := w.server.logins.SetUpPath(t.Context()); path != "" || err != nil {
		t.Errorf("a ledger in use has the link %q, %v", path, err)
	}
}
