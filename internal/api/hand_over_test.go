package api

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
)

func TestHandOverIsRefusedWhereItDoesNotFit(t *testing.T) {
	t.Parallel()
	w := newWorldWith(t, func(*Options) {})
	w.open()
	admin := w.administrator()
	key := w.tokenIn(w.send(admin, "POST", "/v1/tokens", types.AccessTokenIssue{Role: "platform", Account: "backend", Abilities: "manage-merchants"}))
	try := func(status int, by, role, scope string) (link types.Invitation) {
		t.Helper()
		r := w.want(w.send(by, "POST", m1+"/members", types.MemberInvite{Role: role, Account: map[string]string{"agent": "amy"}[role], HandOver: scope}), status, nil)
		if status == 201 {
			w.want(r, status, &link)
		}
		return link
	}
	try(400, admin, "owner", types.HandOverShop) // the owner has not changed
	w.must(admin, "PUT", m1+"/owner", types.Operator{ID: "li", Phone: "+8613700137000"})
	try(403, key, "owner", types.HandOverShop)
	try(400, admin, "agent", types.HandOverShop)
	try(409, asPlatform, "owner", types.HandOverLedger) // a token has no login to leave

	// The administrator's login could not end while it owns another merchant.
	w.openAs("m2", "chief", "bob")
	var second types.Invitation
	w.want(w.send(admin, "POST", "/v1/merchants/m2/members", types.MemberInvite{Role: "owner"}), 201, &second)
	w.tokenIn(w.accept(second.Code, "admin"))
	try(400, admin, "owner", types.HandOverLedger)
	w.must(asPlatform, "DELETE", "/v1/merchants/m2/members/owner/chief", nil)

	// An administrator who accepts their own link loses nothing.
	link := try(201, admin, "owner", types.HandOverLedger)
	w.tokensAre(200, w.tokenIn(w.accept(link.Code, "admin")), admin)
	w.want(w.send(key, "GET", "/v1/caller", nil), 200, nil)
	try(409, admin, "owner", types.HandOverShop) // the new owner has a login
}

func TestNewOwnerAndKeysForAllMerchants(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		query   string
		several bool
		status  int // of the key that pays
	}{
		"only merchant":     {"", false, 401},
		"kept":              {"?keep_keys=true", false, 200},
		"several merchants": {"", true, 200},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorldWith(t, func(*Options) {})
			w.open()
			issue := func(account, abilities string) string {
				return w.tokenIn(w.send(asPlatform, "POST", "/v1/tokens", types.AccessTokenIssue{Role: "platform", Account: account, Abilities: abilities}))
			}
			site, backend, reports := issue("site", "request-payouts"), issue("backend", "manage-merchants,request-payouts"), issue("reports", "read-records")
			if c.several {
				w.openAs("m2", "chief", "bob")
			}
			var changed types.Changed
			w.want(w.send(backend, "PUT", m1+"/owner"+c.query, types.Operator{ID: "li", Phone: "+8613700137000"}), 200, &changed)
			w.tokensAre(c.status, site)
			w.tokensAre(200, backend, reports)
			for _, holder := range []string{"platform/site", "platform/backend", "platform/reports"} {
				if named := strings.Contains(strings.Join(changed.Notes, "\n"), holder); named == c.several {
					t.Errorf("%s is named: %t, in %q", holder, named, changed.Notes)
				}
			}
		})
	}
}

func TestClaimLinksOutlastAForgottenPassword(t *testing.T) {
	t.Parallel()
	for name, leave := range map[string]func(*world){
		"another login": func(w *world) { w.tokenIn(w.accept(w.invitation(asPlatform, "owner", ""), "buyer")) },
		"another owner": func(w *world) {
			w.must(asPlatform, "PUT", m1+"/owner", types.Operator{ID: "li", Phone: "+8613700137000"})
		},
	} {
		w := newWorldWith(t, func(*Options) {})
		w.open()
		join := func() string { return w.tokenIn(w.accept(w.invitation(asPlatform, "owner", ""), "boss")) }
		boss, no := join(), w.unclaimed(true)
		works := func() bool {
			return strings.Contains(string(w.send(asPlatform, "GET", m1+"/payouts/"+no+"/claim-link", nil).body), testClaimURL("m1", no, 1))
		}
		w.must(boss, "POST", m1+"/payouts/"+no+":show-link", nil)
		join()
		w.tokensAre(401, boss)
		if !works() {
			t.Fatal("a new password has replaced the customer's link")
		}
		if leave(w); works() {
			t.Errorf("the link that the owner has seen outlasts %s", name)
		}
	}
}
