package logins

import (
	"context"
	"errors"
	"net/http"
	"net/netip"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/workflow"
)

// maxLoginBody fits the longest token of an identity provider. Anybody can send one.
const maxLoginBody = 16 << 10

// sessionRoutes log people in and out.
func (s *Handlers) sessionRoutes() {
	op := func(id, method, path string, status int, summary, description string) huma.Operation {
		return huma.Operation{
			OperationID: id, Method: method, Path: path, DefaultStatus: status, Summary: summary, Description: description,
			Tags: []string{"users"}, Errors: userErrors(), MaxBodyBytes: maxLoginBody,
		}
	}
	route.Add(s.router, op("log-in", http.MethodPost, "/v1/sessions", http.StatusCreated, "Start a session",
		"Returns a token for the user's first role. After five failures a name is locked at the caller's address for 1 to 15 minutes, whether or not it exists."), withUsers(s, s.logIn))
	route.Add(s.router, op("check-invitation", http.MethodPost, "/v1/invitations:check", http.StatusOK, "Retrieve an invitation without using it up", ""),
		withUsers(s, func(ctx context.Context, c *route.Call, d *users.Directory, in *struct{ Body types.InvitationCode }) (*route.Body[types.Invitation], error) {
			out, err := s.checkInvitation(ctx, c, d, in.Body.Code)
			if err == nil && out.Grants != nil && out.Grants.Merchant != "" {
				err = s.Ledger.View(ctx, out.Grants.Merchant, func(m *domain.Merchant) { out.MerchantName = m.Profile.Name })
			}
			return route.OK(out), err
		}))
	route.Add(s.router, op("accept-invitation", http.MethodPost, "/v1/invitations:accept", http.StatusCreated, "Accept an invitation or reset a password, and start a session", ""),
		withUsers(s, s.acceptInvitation))
	route.Add(s.router, op("list-sessions", http.MethodGet, "/v1/sessions", http.StatusOK, "List the caller's sessions", "The list is empty for a token that belongs to no session."),
		withUsers(s, listSessions))
	route.Add(s.router, op("end-session", http.MethodDelete, "/v1/sessions/{session}", http.StatusNoContent, "End one of the caller's sessions", ""),
		withUsers(s, func(ctx context.Context, c *route.Call, d *users.Directory, in *struct {
			ID string `path:"session" maxLength:"64"`
		},
		) (*struct{}, error) {
			session, err := sessionOf(c, d)
			if err != nil {
				return nil, err
			}
			return nil, d.EndSession(ctx, session, in.ID)
		}))
	route.Add(s.router, op("switch-role", http.MethodPost, "/v1/sessions:switch", http.StatusOK, "Get a token of the caller's session for another role", "The caller's token stays valid. Both end with the session."),
		withUsers(s, func(ctx context.Context, c *route.Call, d *users.Directory, in *struct{ Body types.RoleSwitch }) (*route.Body[types.SessionToken], error) {
			if !users.IsSession(c.Principal) {
				return nil, sessionNeeded()
			}
			return sessionToken(s.switchRole(ctx, d, c.Principal, users.Grant{Role: domain.Role(in.Body.Role), Merchant: in.Body.Merchant, Account: in.Body.Account}))
		}))
	route.Add(s.router, op("change-password", http.MethodPut, "/v1/password", http.StatusNoContent, "Change the caller's password", "Ends the caller's other sessions."),
		withUsers(s, func(ctx context.Context, c *route.Call, d *users.Directory, in *struct{ Body types.PasswordChange }) (*struct{}, error) {
			session, err := passwordSession(c, d)
			if err != nil {
				return nil, err
			}
			if err := d.ChangePassword(ctx, session, in.Body.Password, in.Body.NewPassword); err != nil {
				return nil, wrongPassword(err)
			}
			s.recordDone(ctx, c, accessChange(domain.AccessPasswordChanged, users.GrantOf(c.Principal), c.Principal.Person, ""))
			return nil, nil
		}))
}

func origin(c *route.Call, device string) users.Origin {
	from := users.Origin{Device: device}
	if address, err := netip.ParseAddrPort(c.Remote); err == nil {
		from.Address = address.Addr().Unmap().String()
	}
	return from
}

func sessionToken(t users.Token, err error) (*route.Body[types.SessionToken], error) {
	return route.OK(types.SessionToken{Token: t.Token, Membership: membership(t.Grant), Roles: memberships(t.Roles), ExpiresAt: t.Expires}), err
}

func (s *Handlers) logIn(ctx context.Context, c *route.Call, d *users.Directory, in *struct{ Body types.Login }) (*route.Body[types.SessionToken], error) {
	var token users.Token
	var err error
	if b := &in.Body; b.ProviderToken != "" {
		token, err = s.logInByProvider(ctx, d, b.ProviderToken, origin(c, b.Device))
	} else {
		from := origin(c, b.Device)
		from.OwnDevice = workflow.OnOwnDevice(ctx)
		token, err = d.LogIn(ctx, b.Name, b.Password, from)
	}
	if err == nil {
		s.logSession(ctx, c, token)
		return sessionToken(token, nil)
	}
	// The name is not logged: it may be personal data, or a password in the wrong field.
	login := ""
	if in.Body.ProviderToken == "" {
		login, _ = d.LoginID(in.Body.Name) // if the key ring cannot be read, err says so
	}
	s.Log.InfoContext(ctx, "api: login failed", "request_id", c.RequestID, "person", login, "address", c.Remote, "reason", err)
	if kind := identity.KindOf(err); errors.Is(err, users.ErrCredentials) || kind != "" && kind != identity.Unavailable {
		s.router.CountRefused(c.Remote, err)
		return nil, users.ErrCredentials
	}
	return nil, err
}

func (s *Handlers) logSession(ctx context.Context, c *route.Call, t users.Token) {
	s.Log.InfoContext(ctx, "api: session started", "request_id", c.RequestID, "person", t.Person, "address", c.Remote,
		"role", t.Grant.Role, "merchant", t.Grant.Merchant, "account", t.Grant.Account)
}

func (s *Handlers) logInByProvider(ctx context.Context, d *users.Directory, token string, from users.Origin) (users.Token, error) {
	verified, err := s.router.Tokens.VerifyLogin(ctx, token)
	if err != nil {
		return users.Token{}, err
	}
	return d.LogInVerified(ctx, verified, from)
}

func (s *Handlers) checkInvitation(ctx context.Context, c *route.Call, d *users.Directory, code string) (types.Invitation, error) {
	link, user, err := d.Link(code)
	if err == nil && link.SetUp {
		var used bool
		if used, err = s.inUse(ctx); used && err == nil {
			err = users.ErrLink
		}
	}
	if errors.Is(err, users.ErrLink) {
		s.router.CountRefused(c.Remote, err)
	}
	out := s.invitation(c, link, "")
	out.User = user
	return out, err
}

func (s *Handlers) acceptInvitation(ctx context.Context, c *route.Call, d *users.Directory, in *struct{ Body types.InvitationAccept }) (*route.Body[types.SessionToken], error) {
	b := &in.Body
	if _, err := s.checkInvitation(ctx, c, d, b.Code); err != nil {
		return nil, err
	}
	token, err := d.Accept(ctx, b.Code, b.Name, b.Password, origin(c, b.Device), func(u users.Use) error { return s.recordUse(ctx, c, d, u) })
	if errors.Is(err, users.ErrNameTaken) {
		s.router.CountRefused(c.Remote, err)
	} else if err == nil {
		s.logSession(ctx, c, token)
	}
	return sessionToken(token, err)
}

func listSessions(_ context.Context, c *route.Call, d *users.Directory, _ *struct{}) (*route.Body[types.Sessions], error) {
	out := route.OK(types.Sessions{Sessions: []types.Session{}})
	if !users.IsSession(c.Principal) {
		return out, nil
	}
	current, err := sessionOf(c, d)
	if err != nil {
		return nil, err
	}
	all, err := d.Sessions(current)
	for _, s := range all {
		out.Body.Sessions = append(out.Body.Sessions, types.Session{
			ID: s.ID, Current: s.ID == current.ID, Device: s.Device, Address: s.Address, StartedAt: s.Issued, ExpiresAt: s.Expires,
		})
	}
	return out, err
}

func sessionNeeded() *route.Problem {
	return route.NewProblem(http.StatusConflict, "SESSION_NEEDED", "this operation is not available with this kind of token", "log in with a name and password")
}

func sessionOf(c *route.Call, d *users.Directory) (users.Session, error) {
	if !users.IsSession(c.Principal) {
		return users.Session{}, sessionNeeded()
	}
	session, _, err := d.Session(c.Principal)
	return session, err
}

// passwordSession is sessionOf for operations on a login, which an identity provider's users lack.
func passwordSession(c *route.Call, d *users.Directory) (users.Session, error) {
	session, err := sessionOf(c, d)
	if err == nil && session.User == "" {
		err = sessionNeeded()
	}
	return session, err
}

// wrongPassword rewords a failed login for a caller who is logged in and gave no name.
func wrongPassword(err error) error {
	if errors.Is(err, users.ErrCredentials) {
		return route.NewProblem(http.StatusUnprocessableEntity, "PASSWORD_WRONG", "incorrect password", "")
	}
	return err
}

// VerifySession refuses the token of a session that has ended, and adds the person behind it.
func (s *Handlers) VerifySession(ctx context.Context, p identity.Principal) (identity.Principal, error) {
	d, err := s.users(ctx)
	if err != nil {
		return p, &identity.Refusal{Kind: identity.Unavailable, Detail: "cannot open the sessions", Err: err}
	}
	return d.Identify(p)
}

// describeSession adds the caller's session, if its token has one.
func (s *Handlers) describeSession(ctx context.Context, c *route.Call, out *types.Caller) error {
	if !users.IsSession(c.Principal) {
		return nil
	}
	d, err := s.users(ctx)
	if err != nil {
		return err
	}
	session, roles, err := d.Session(c.Principal)
	out.Session, out.User, out.Roles = session.ID, session.User, memberships(roles)
	return s.userProblem(err)
}

// VerifyOwner requires proof that an owner's request comes from the owner in person: a recent
// second factor, the password, or a recent login at an identity provider. A token that belongs to
// no session is a program's, and is verified only if the request asks for it.
func (s *Handlers) VerifyOwner(ctx context.Context, c *route.Call, proof *types.Verification) error {
	p := c.Principal
	if p.Role != domain.RoleOwner || proof == nil && !users.IsSession(p) {
		return nil
	}
	return s.verifyPerson(ctx, c, proof, "the owner")
}

// verifyPerson is VerifyOwner for any role, and has no exception for programs.
func (s *Handlers) verifyPerson(ctx context.Context, c *route.Call, proof *types.Verification, who string) error {
	p := c.Principal
	recent := s.Clock.Now().Add(-identity.StepUpTTL - identity.Leeway)
	if p.SecondFactorAt.After(recent) {
		return nil
	}
	needed := func(hint string) error {
		return route.NewProblem(http.StatusForbidden, "VERIFICATION_NEEDED", "this change requires verification of "+who, hint)
	}
	if !users.IsSession(p) {
		return needed("verify a second factor, or log in with a password")
	}
	d, err := s.users(ctx)
	if err != nil {
		return err
	}
	session, err := sessionOf(c, d)
	switch {
	case err != nil, session.User == "" && session.Issued.After(recent):
	case session.User == "":
		err = needed("log in again at the identity provider")
	case proof == nil || proof.Password == "":
		err = needed("send the password in verification.password")
	default:
		err = wrongPassword(d.CheckPassword(ctx, session, proof.Password))
	}
	return s.userProblem(err)
}
