package client

import (
	"context"
	"net/http"

	"github.com/amends-ledger/amends/api/types"
)

// LogIn starts a session. It needs no token.
func (c *Client) LogIn(ctx context.Context, login types.Login, opts ...Option) (types.SessionToken, error) {
	return ask[types.SessionToken](ctx, c, newCall("log in", http.MethodPost, "/v1/sessions", opts).json(login).atMostOnce())
}

// Invitation describes the link with this code, without using it up. It needs no token.
func (c *Client) Invitation(ctx context.Context, code string, opts ...Option) (types.Invitation, error) {
	return ask[types.Invitation](ctx, c, newCall("check invitation", http.MethodPost, "/v1/invitations:check", opts).json(types.InvitationCode{Code: code}))
}

// AcceptInvitation uses up a link and starts a session. It needs no token.
func (c *Client) AcceptInvitation(ctx context.Context, accept types.InvitationAccept, opts ...Option) (types.SessionToken, error) {
	return ask[types.SessionToken](ctx, c, newCall("accept invitation", http.MethodPost, "/v1/invitations:accept", opts).json(accept).atMostOnce())
}

// SwitchRole returns a token of the caller's session for another of its roles.
func (c *Client) SwitchRole(ctx context.Context, to types.RoleSwitch, opts ...Option) (types.SessionToken, error) {
	return ask[types.SessionToken](ctx, c, newCall("switch role", http.MethodPost, "/v1/sessions:switch", opts).json(to))
}

// Sessions lists the caller's sessions, newest first.
func (c *Client) Sessions(ctx context.Context, opts ...Option) (types.Sessions, error) {
	return ask[types.Sessions](ctx, c, newCall("list sessions", http.MethodGet, "/v1/sessions", opts))
}

// EndSession ends one of the caller's sessions.
func (c *Client) EndSession(ctx context.Context, id string, opts ...Option) error {
	return c.sendOnly(ctx, callAt("end session", http.MethodDelete, opts, fixed("/v1/sessions"), named("the session", id)))
}

// ChangePassword replaces the caller's password and ends the caller's other sessions.
func (c *Client) ChangePassword(ctx context.Context, change types.PasswordChange, opts ...Option) error {
	return c.sendOnly(ctx, newCall("change password", http.MethodPut, "/v1/password", opts).json(change).atMostOnce())
}

// ResetPassword creates a link that sets a login's password. The link is returned only once.
func (c *Client) ResetPassword(ctx context.Context, user string, opts ...Option) (types.Invitation, error) {
	return ask[types.Invitation](ctx, c, callAt("reset password", http.MethodPost, opts, fixed("/v1/users"), named("the user", user), fixed("/reset")))
}

// Members lists the logins and pending invitations of the platform and of all merchants.
func (c *Client) Members(ctx context.Context, opts ...Option) (types.Members, error) {
	return ask[types.Members](ctx, c, newCall("list members", http.MethodGet, "/v1/members", opts))
}

// InviteMember creates a link for a role that covers all merchants. The link is returned only once.
func (c *Client) InviteMember(ctx context.Context, invite types.MemberInvite, opts ...Option) (types.Invitation, error) {
	return ask[types.Invitation](ctx, c, newCall("invite member", http.MethodPost, "/v1/members", opts).json(invite))
}

// RemoveMember takes a role that covers all merchants from its login, and revokes its tokens.
func (c *Client) RemoveMember(ctx context.Context, role, account string, opts ...Option) error {
	return c.sendOnly(ctx, callAt("remove member", http.MethodDelete, opts, fixed("/v1/members"), named("the role", role), named("the account", account)))
}

// Members lists the merchant's logins and pending invitations.
func (m Merchant) Members(ctx context.Context, opts ...Option) (types.Members, error) {
	return ask[types.Members](ctx, m.c, m.call("list members", http.MethodGet, opts, fixed("/members")))
}

// InviteMember creates a link for a role at the merchant. The link is returned only once.
func (m Merchant) InviteMember(ctx context.Context, invite types.MemberInvite, opts ...Option) (types.Invitation, error) {
	return ask[types.Invitation](ctx, m.c, m.call("invite member", http.MethodPost, opts, fixed("/members")).json(invite))
}

// RemoveMember takes a role at the merchant from its login, and revokes its tokens.
func (m Merchant) RemoveMember(ctx context.Context, role, account string, opts ...Option) error {
	return m.c.sendOnly(ctx, m.call("remove member", http.MethodDelete, opts, fixed("/members"), named("the role", role), named("the account", account)))
}

// AssumeOwnership adds the merchant's owner role to the login of the calling administrator.
func (m Merchant) AssumeOwnership(ctx context.Context, opts ...Option) (types.Member, error) {
	return ask[types.Member](ctx, m.c, m.call("assume ownership", http.MethodPost, opts, fixed("/owner-login")))
}

// AccessTokens lists the valid API tokens, newest first.
func (c *Client) AccessTokens(ctx context.Context, opts ...Option) (types.AccessTokens, error) {
	return ask[types.AccessTokens](ctx, c, newCall("list tokens", http.MethodGet, "/v1/tokens", opts))
}

// IssueToken issues an API token. It is returned only once.
func (c *Client) IssueToken(ctx context.Context, issue types.AccessTokenIssue, opts ...Option) (types.AccessToken, error) {
	return ask[types.AccessToken](ctx, c, newCall("issue token", http.MethodPost, "/v1/tokens", opts).json(issue).atMostOnce())
}

// RevokeToken revokes an API token by its ID.
func (c *Client) RevokeToken(ctx context.Context, id string, opts ...Option) error {
	return c.sendOnly(ctx, callAt("revoke token", http.MethodDelete, opts, fixed("/v1/tokens"), named("the token", id)))
}

// callAt makes a call whose path is not below a merchant.
func callAt(operation, method string, opts []Option, parts ...part) *call {
	c := newCall(operation, method, "", opts)
	for _, p := range parts {
		if p.what == "" {
			c.path += p.fixed
			continue
		}
		text, err := segment(p.what, p.text)
		if c.path += "/" + text; err != nil {
			c.err = err
		}
	}
	return c
}

// sendOnly sends a call whose response has no body.
func (c *Client) sendOnly(ctx context.Context, call *call) error {
	_, err := c.send(ctx, call, func(*answer) error { return nil })
	return err
}

// Leaving makes Members report what would outlast a role, given as ROLE/ACCOUNT, and AccessTokens what
// would outlast some tokens, given as comma-separated IDs.
func Leaving(who string) Option { return func(c *call) { c.set("leaving", who) } }
