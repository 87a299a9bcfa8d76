package logins

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/auth/remaining"
	"github.com/amends-ledger/amends/internal/auth/users"
)

// JoinPath is the console's page that accepts an invitation, up to the code.
const JoinPath = "/console/join?code="

type inviteInput struct{ Body types.MemberInvite }

// memberRoutes manage who can log in with a password, and in which roles.
func (s *Handlers) memberRoutes() {
	const ofMerchant, ofPlatform = "/v1/merchants/{merchant}/members", "/v1/members"
	const inviting = "The link is returned only once, is valid for 72 hours and replaces any earlier one. Whoever accepts it gets the role, and a login that had it loses it, with the role's tokens and links. " +
		"So a new link also replaces a forgotten password, which ends an owner's or administrator's tokens too."
	const removing = "Revokes the role's tokens and sessions, and the links that were issued for it or by it. A login without roles is deleted, and so is a removed owner's second factor. " +
		"To see what remains, list the members with the parameter leaving."
	op := func(id, method, path string, status int, summary, description string) huma.Operation {
		return huma.Operation{
			OperationID: id, Method: method, Path: path, DefaultStatus: status, Summary: summary, Description: description, Tags: []string{"users"}, Errors: userErrors(),
		}
	}
	route.Add(s.router, op("list-members", http.MethodGet, ofMerchant, http.StatusOK, "List a merchant's logins and pending invitations", ""),
		withUsers(s, func(ctx context.Context, c *route.Call, d *users.Directory, in *struct {
			route.OfMerchant
			LeavingRole
		},
		) (*route.Body[types.Members], error) {
			return s.listMembers(ctx, c, d, &in.LeavingRole)
		}))
	route.Add(s.router, op("list-all-members", http.MethodGet, ofPlatform, http.StatusOK, "List all logins and pending invitations", ""), withUsers(s, s.listAllMembers))
	route.Add(s.router, op("invite-member", http.MethodPost, ofMerchant, http.StatusCreated, "Create an invitation link for a role at a merchant", "An owner can invite agents and finance staff. "+inviting),
		withUsers(s, func(ctx context.Context, c *route.Call, d *users.Directory, in *route.BodyInput[types.MemberInvite]) (*route.Body[types.Invitation], error) {
			return s.invite(ctx, c, d, &inviteInput{in.Body})
		}))
	route.Add(s.router, op("invite-platform-member", http.MethodPost, ofPlatform, http.StatusCreated, "Create an invitation link for a role that covers all merchants", inviting),
		withUsers(s, s.invite))
	route.Add(s.router, op("remove-member", http.MethodDelete, ofMerchant+"/{role}/{account}", http.StatusNoContent, "Remove a role at a merchant from its login", removing),
		withUsers(s, func(ctx context.Context, c *route.Call, d *users.Directory, in *struct {
			route.OfMerchant
			Role    string `path:"role" maxLength:"32" example:"finance"`
			Account string `path:"account" maxLength:"128" example:"accounting"`
		},
		) (*struct{}, error) {
			return nil, s.removeMember(ctx, c, d, in.Role, in.Account)
		}))
	route.Add(s.router, op("remove-platform-member", http.MethodDelete, ofPlatform+"/{role}/{account}", http.StatusNoContent, "Remove a role that covers all merchants from its login", removing),
		withUsers(s, func(ctx context.Context, c *route.Call, d *users.Directory, in *struct {
			Role    string `path:"role" maxLength:"32" example:"finance"`
			Account string `path:"account" maxLength:"128" example:"accounting"`
		},
		) (*struct{}, error) {
			return nil, s.removeMember(ctx, c, d, in.Role, in.Account)
		}))
	route.Add(s.router, op("assume-ownership", http.MethodPost, "/v1/merchants/{merchant}/owner-login", http.StatusOK, "Add the merchant's owner role to the caller's login",
		"For an administrator who also runs the shop. Needs a session that was started with a password."), withUsers(s, s.assumeOwnership))
	route.Add(s.router, op("reset-password", http.MethodPost, "/v1/users/{user}/reset", http.StatusCreated, "Create a link that sets a login's password",
		"The login keeps all its roles. The link is returned only once and is valid for 24 hours; using it ends the login's sessions."), withUsers(s, s.resetPassword))
}

// LeavingRole asks what outlasts a role.
type LeavingRole struct {
	Leaving string `query:"leaving" maxLength:"161" doc:"A role, as ROLE/ACCOUNT. Adds what remains of its holder once it is removed"`
}

func (s *Handlers) listMembers(ctx context.Context, c *route.Call, d *users.Directory, in *LeavingRole) (*route.Body[types.Members], error) {
	all, err := d.Members(c.Merchant)
	body := types.Members{Members: make([]types.Member, len(all))}
	for i, m := range all {
		body.Members[i] = types.Member{Membership: membership(m.Grant), User: m.User, Person: m.Person, Credential: m.Credential, InvitedUntil: route.OptionalTime(m.InvitedUntil)}
	}
	if in.Leaving != "" {
		who := domain.ParseActor(in.Leaving)
		if who.ID == "" {
			return nil, route.BadRequest("query.leaving", "must be ROLE/ACCOUNT, such as owner/boss")
		}
		body.Remaining = s.remainingOf(ctx, c, remaining.Leaver{Role: users.Grant{Role: who.Role, Merchant: c.Merchant, Account: who.ID}})
	}
	return route.OK(body), err
}

func (s *Handlers) listAllMembers(ctx context.Context, c *route.Call, d *users.Directory, in *LeavingRole) (*route.Body[types.Members], error) {
	out, err := s.listMembers(ctx, c, d, in)
	if err != nil {
		return nil, err
	}
	out.Body.SoleOwner, _, err = s.router.SoleOwner(ctx)
	return out, err
}

// mayManage limits an owner to the roles of their own staff, and an API key to roles that cannot fund a wallet.
func mayManage(c *route.Call, role domain.Role) error {
	if c.Principal.Abilities != "" && role != domain.RoleOwner && role != domain.RoleAgent {
		return route.Denied(&access.Denial{Status: http.StatusForbidden, Code: string(domain.RuleRoleForbidden), Why: "an API key can manage only owners and agents"})
	}
	if c.Actor.Role == domain.RoleOwner && role != domain.RoleAgent && role != domain.RoleFinance {
		return route.Denied(&access.Denial{Status: http.StatusForbidden, Code: string(domain.RuleRoleForbidden), Why: "an owner can manage only agents and finance staff"})
	}
	return nil
}

func (s *Handlers) invite(ctx context.Context, c *route.Call, d *users.Directory, in *inviteInput) (*route.Body[types.Invitation], error) {
	g := users.Grant{Role: domain.Role(in.Body.Role), Merchant: c.Merchant, Account: in.Body.Account}
	if err := mayManage(c, g.Role); err != nil {
		return nil, err
	}
	if g.Role == domain.RolePlatform && g.Merchant != "" {
		return nil, route.BadRequest("body.role", "an administrator cannot be restricted to a merchant")
	}
	if err := s.checkGrant(ctx, &g); err != nil {
		return nil, err
	}
	if in.Body.HandOver != "" {
		return s.handOver(ctx, c, d, g, in.Body.HandOver)
	}
	by := issuerOf(c)
	if c.Via != "" {
		by.For = users.Grant{Role: c.Actor.Role, Merchant: c.Merchant, Account: c.Actor.ID}
		if err := s.checkGrant(ctx, &by.For); err != nil {
			return nil, err
		}
	}
	members, err := d.Members(g.Merchant)
	if err != nil {
		return nil, err
	}
	code, link, err := d.Invite(ctx, g, by)
	if err != nil {
		return nil, err
	}
	if err := s.record(ctx, c, accessChange(domain.AccessInvited, g, "", link.ID())); err != nil {
		return nil, err // nobody learns the code
	}
	out := s.invitation(c, link, code)
	if slices.ContainsFunc(members, func(m users.Member) bool { return m.Grant == g && m.User != "" }) {
		out.Notes = domain.Several(remaining.Notes(s.remainingOf(ctx, c, remaining.Leaver{Role: g})))
	}
	return route.OK(out), nil
}

func issuerOf(c *route.Call) users.Issuer {
	return users.Issuer{Grant: users.GrantOf(c.Principal), Person: c.Principal.Person}
}

// invitation describes a link. code is empty unless the link was just created.
func (s *Handlers) invitation(c *route.Call, l users.Link, code string) types.Invitation {
	out := types.Invitation{User: l.User, SetUp: l.SetUp, Administrator: l.HandsOver, ExpiresAt: l.Expires}
	if code != "" {
		out.Code, out.Path, out.Origin = code, JoinPath+code, s.PublicURL
		if out.Origin == "" && c.Owned { // other callers know by which address they came
			out.Origin = s.ListenURL
		}
	}
	if l.User == "" {
		out.Grants = new(membership(l.Grant))
	}
	return out
}

func (s *Handlers) removeMember(ctx context.Context, c *route.Call, d *users.Directory, role, account string) (err error) {
	g := users.Grant{Role: domain.Role(role), Merchant: c.Merchant, Account: account}
	if err := mayManage(c, g.Role); err != nil {
		return err
	}
	changes, err := removalOf(d, g)
	if err != nil {
		return err
	}
	if err := d.Remove(ctx, g, c.Owned); err != nil {
		return err
	}
	s.recordDone(ctx, c, changes...)
	defer func() { err = cmp.Or(s.endLinks(ctx, changes), err) }() // the removal stands either way
	if hadLogin := len(changes) > 0 && changes[0].Login != ""; !hadLogin {
		return nil
	}
	return s.removeFactor(ctx, c, g)
}

func (s *Handlers) assumeOwnership(ctx context.Context, c *route.Call, d *users.Directory, _ *route.OfMerchant) (*route.Body[types.Member], error) {
	session, err := passwordSession(c, d)
	if err != nil {
		return nil, err
	}
	g := users.Grant{Role: domain.RoleOwner, Merchant: c.Merchant}
	if err := s.checkGrant(ctx, &g); err != nil {
		return nil, err
	}
	record := func() error {
		return s.record(ctx, c, accessChange(domain.AccessRoleAssumed, g, c.Principal.Person, ""))
	}
	if err := d.Assume(ctx, session, g, record); err != nil {
		return nil, err
	}
	return route.OK(types.Member{Membership: membership(g), User: session.User}), nil
}

func (s *Handlers) resetPassword(ctx context.Context, c *route.Call, d *users.Directory, in *struct {
	User string `path:"user" doc:"Login name" maxLength:"256"`
},
) (*route.Body[types.Invitation], error) {
	code, link, err := d.Reset(ctx, in.User, issuerOf(c))
	if err != nil {
		return nil, err
	}
	members, err := d.Members("")
	if err != nil {
		return nil, err
	}
	for _, m := range members { // one event for each role, so that each merchant sees its own
		if m.User != link.User {
			continue
		}
		if err := s.record(ctx, c, accessChange(domain.AccessResetCreated, m.Grant, m.Person, link.ID())); err != nil {
			return nil, err // nobody learns the code
		}
	}
	return route.OK(s.invitation(c, link, code)), nil
}

// SetUpPath returns the path of a new single-use link that creates the first administrator. It
// returns "" if the ledger has an administrator, a policy or a merchant.
func (s *Handlers) SetUpPath(ctx context.Context) (string, error) {
	if used, err := s.inUse(ctx); used || err != nil {
		return "", err
	}
	d, err := s.users(ctx)
	if err != nil {
		return "", err
	}
	code, _, err := d.SetUp(ctx)
	if errors.Is(err, users.ErrSetUpDone) {
		return "", nil
	} else if err != nil {
		return "", err
	}
	return JoinPath + code, nil
}

// inUse reports whether the ledger has a policy or a merchant. From then on no set-up link is
// valid: one that is still in a terminal or a journal must not open a ledger that holds money.
func (s *Handlers) inUse(ctx context.Context) (bool, error) {
	first := eventstore.Filter{Types: []string{domain.TypeName(domain.PolicyPublished{}), domain.TypeName(domain.MerchantRegistered{})}}
	for _, err := range s.Store.ReadAll(ctx, 0, first, 1) {
		return true, err
	}
	return false, nil
}

// LockAll is users.Directory.LockAll, if the server stores logins.
func (s *Handlers) LockAll(ctx context.Context) error {
	if s.Users == nil {
		return nil
	}
	d, err := s.users(ctx)
	if err != nil {
		return err
	}
	return d.LockAll(ctx)
}
