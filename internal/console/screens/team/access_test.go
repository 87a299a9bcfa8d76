package team

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestAuditorSeesAccess(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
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

func TestOwnerWhoAdministersHasOneName(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ account, owns, want string }{
		{"admin", "m1", "boss"},
		{"admin", "m2", consoletest.English("people.administrator")},
		{"second", "m1", consoletest.English("people.administrator")},
	} {
		v := &shell.Visit{Lang: "en"}
		v.About = types.Merchant{ID: "m1", Owner: "boss"}
		v.Caller.Roles = []types.Membership{{Role: "platform", Account: c.account}, {Role: "owner", Merchant: c.owns}}
		got := parts.Who(v, parts.FirstAdministrator)
		if got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}
