package console

import (
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestAuditorSeesAccess(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	platform := s.As(apitest.Platform)
	link, err := platform.Merchant("m1").InviteMember(t.Context(), types.MemberInvite{Role: "finance", Account: "books"})
	if err == nil {
		_, err = platform.AcceptInvitation(t.Context(), types.InvitationAccept{Code: link.Code, Name: "fay-li", Password: "correct horse battery"})
	}
	if err != nil {
		t.Fatal(err)
	}
	token, err := platform.IssueToken(t.Context(), types.AccessTokenIssue{Role: "platform", Account: "order-feed"})
	if err != nil {
		t.Fatal(err)
	}
	auditor := s.upToDate(apitest.Auditor)
	changes := auditor.get("/console/access")
	changes.has(t, ">fay-li<", `title="login:`, `title="l_`, link.Grants.Account, ">"+token.ID)
	changes.lacks(t, ">login:", ">l_")
	auditor.get("/console/access?show=logins").has(t, "fay-li", "login:")
	auditor.get("/console/access?show=tokens").has(t, token.ID, "Platform market")
	s.upToDate(apitest.Owner).get("/console/access").has(t, "fay-li")
}

func TestSuccessorIsNotNamedForTheAdministratorsActs(t *testing.T) {
	t.Parallel()
	v := &visit{lang: "en", zone: time.UTC}
	v.about = types.Merchant{ID: "m1", Owner: "ning", FormerOwners: &[]string{"mei"}}
	v.caller.Roles = []types.Membership{{Role: "platform", Account: "admin"}, {Role: "owner", Merchant: "m1"}}
	for actor, want := range map[string]string{firstAdministrator: english("people.administrator"), "owner": "mei", "owner/ning": "ning"} {
		if got := who(v, actor); got != want {
			t.Errorf("%s is called %q, want %q", actor, got, want)
		}
	}
	for actor, want := range map[string]string{firstAdministrator: "the administrator", "owner/mei": "the former owner"} {
		step, _, err := newStep(v, &types.Event{Type: "PayoutReviewed", Version: 1, Actor: actor, Data: []byte(`{"payout_no":"P1"}`)}, &types.Payout{})
		if err != nil || step.What != "reviewed by "+want || strings.Contains(step.Original, "the owner") {
			t.Errorf("%s: %+v, %v", actor, step, err)
		}
	}
}

func TestOwnerWhoAdministersHasOneName(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ account, owns, want string }{
		{"admin", "m1", "boss"},
		{"admin", "m2", english("people.administrator")},
		{"second", "m1", english("people.administrator")},
	} {
		v := &visit{lang: "en"}
		v.about = types.Merchant{ID: "m1", Owner: "boss"}
		v.caller.Roles = []types.Membership{{Role: "platform", Account: c.account}, {Role: "owner", Merchant: c.owns}}
		got := who(v, firstAdministrator)
		if got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}
