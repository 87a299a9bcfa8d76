package client_test

import (
	"context"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
)

// logins calls the operations on users, sessions and tokens.
func logins(ctx context.Context, t *testing.T, as func(client.Token) *client.Client) {
	t.Helper()
	const password = "correct horse battery"
	market, anonymous := as(platform), as("")
	link, err := market.InviteMember(ctx, types.MemberInvite{Role: "platform", Account: "admin"})
	must(t, err)
	checked, err := anonymous.Invitation(ctx, link.Code)
	must(t, err)
	equal(t, checked.Grants.Account+checked.Code, "admin")
	first, err := anonymous.AcceptInvitation(ctx, types.InvitationAccept{Code: link.Code, Name: "王/wang", Password: password})
	must(t, err)
	_, err = as(client.Token(first.Token)).Merchant("m1").AssumeOwnership(ctx)
	must(t, err)
	// The owner's phone was changed, perhaps within this second, which revokes the role for every
	// session up to then. Only a login that already has the role is certain to be dated later.
	first, err = anonymous.LogIn(ctx, types.Login{Name: "王/wang", Password: password})
	must(t, err)
	admin := as(client.Token(first.Token))
	switched, err := admin.SwitchRole(ctx, types.RoleSwitch{Role: "owner", Merchant: "m1"})
	must(t, err)
	equal(t, switched.Account, "boss")

	_, err = anonymous.LogIn(ctx, types.Login{Name: "王/wang", Password: password, Device: "second"})
	must(t, err)
	sessions, err := admin.Sessions(ctx)
	must(t, err)
	equal(t, sessions.Sessions[0].Device, "second")
	must(t, admin.EndSession(ctx, sessions.Sessions[0].ID))
	must(t, admin.ChangePassword(ctx, types.PasswordChange{Password: password, NewPassword: "another long phrase"}))
	reset, err := market.ResetPassword(ctx, "王/wang")
	must(t, err)
	equal(t, reset.User, "王/wang")

	shop := market.Merchant("m1")
	_, err = shop.InviteMember(ctx, types.MemberInvite{Role: "finance", Account: "fred"})
	must(t, err)
	must(t, shop.RemoveMember(ctx, "finance", "fred"))
	members, err := shop.Members(ctx)
	must(t, err)
	equal(t, len(members.Members), 1)
	equal(t, client.IsNotFound(market.RemoveMember(ctx, "finance", "fred")), true)
	members, err = market.Members(ctx)
	must(t, err)
	equal(t, len(members.Members), 2)

	panel, err := shop.CreatePanelLink(ctx, types.PanelLinkRequest{OrderNo: "o1", Origin: "https://desk.shop.example"}, client.As("owner"))
	must(t, err)
	equal(t, strings.HasPrefix(panel.URL, "/console/panel#"), true)

	token, err := market.IssueToken(ctx, types.AccessTokenIssue{Role: "auditor", Account: "reports", Seconds: 3600})
	must(t, err)
	tokens, err := market.AccessTokens(ctx)
	must(t, err)
	equal(t, tokens.Tokens[0].ID+tokens.Tokens[0].Token, token.ID)
	must(t, market.RevokeToken(ctx, token.ID))
	tokens, err = market.AccessTokens(ctx)
	must(t, err)
	equal(t, len(tokens.Tokens), 0)

	changes, err := market.AccessChanges(ctx, client.Page{Limit: 1})
	must(t, err)
	equal(t, changes.Changes[0].Action, "token_revoked")
	changes, err = market.AccessChanges(ctx, client.Page{Limit: 1, Cursor: changes.Next})
	must(t, err)
	equal(t, changes.Changes[0].Action, "token_issued")
	changes, err = shop.AccessChanges(ctx, client.Page{})
	must(t, err)
	equal(t, changes.Changes[0].Action+" "+changes.Changes[0].Account, "role_removed fred")
	equal(t, market.RecordAccessChange(ctx, types.AccessRecord{Action: "token_revoked"}) != nil, true)
}
