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
	s := NewSite(t)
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
	auditor := s.UpToDate(apitest.Auditor)
	changes := auditor.Get("/console/access")
	changes.Has(t, ">fay-li<", `title="login:`, `title="l_`, link.Grants.Account, ">"+token.ID)
	changes.Lacks(t, ">login:", ">l_")
	auditor.Get("/console/access?show=logins").Has(t, "fay-li", "login:")
	auditor.Get("/console/access?show=tokens").Has(t, token.ID, "Platform market")
	s.UpToDate(apitest.Owner).Get("/console/access").Has(t, "fay-li")
}

func TestSuccessorIsNotNamedForTheAdministratorsActs(t *testing.T) {
	t.Parallel()
	v := &Visit{Lang: "en", Zone: time.UTC}
	v.About = types.Merchant{ID: "m1", Owner: "ning", FormerOwners: &[]string{"mei"}}
	v.Caller.Roles = []types.Membership{{Role: "platform", Account: "admin"}, {Role: "owner", Merchant: "m1"}}
	for actor, want := range map[string]string{FirstAdministrator: English("people.administrator"), "owner": "mei", "owner/ning": "ning"} {
		if got := Who(v, actor); got != want {
			t.Errorf("%s is called %q, want %q", actor, got, want)
		}
	}
	for actor, want := range map[string]string{FirstAdministrator: "the administrator", "owner/mei": "the former owner"} {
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
		{"admin", "m2", English("people.administrator")},
		{"second", "m1", English("people.administrator")},
	} {
		v := &Visit{Lang: "en"}
		v.About = types.Merchant{ID: "m1", Owner: "boss"}
		v.Caller.Roles = []types.Membership{{Role: "platform", Account: c.account}, {Role: "owner", Merchant: c.owns}}
		got := Who(v, FirstAdministrator)
		if got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}
