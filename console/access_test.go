package console

import (
	"testing"

	"github.com/amends-ledger/amends/api/apitest"
	"github.com/amends-ledger/amends/api/types"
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
	auditor.get("/console/access").has(t, "fay-li · login:", link.Grants.Account, token.ID)
	auditor.get("/console/access?show=logins").has(t, "fay-li", "login:")
	auditor.get("/console/access?show=tokens").has(t, token.ID, "Platform market")
	s.upToDate(apitest.Owner).get("/console/access").has(t, "fay-li")
}
