package api

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/api/identity"
	"github.com/amends-ledger/amends/internal/workflow/users"
	"github.com/amends-ledger/amends/api/totp"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// UserStores hold logins, sessions and tokens. All servers of a ledger must share them.
type UserStores struct {
	// Ring signs the tokens of sessions, so Options.Tokens must accept its tokens.
	Ring *identity.Ring
	// Users has password hashes, roles, invitations and sessions.
	Users identity.Keeper
	// Attempts has the counts of failed logins.
	Attempts identity.Keeper
	// Factors has the second factor that is removed with an owner's login. Default Options.Factors.
	Factors *totp.Guard
}

// InspectUsers validates the content of UserStores.Users and returns its number of logins.
func InspectUsers(content []byte) (int, error) { return users.Inspect(content) }

// lazyUsers opens the directory on first use, since most commands of the CLI never need it.
type lazyUsers struct {
	mu      sync.Mutex
	opened  atomic.Pointer[users.Directory]
	factors *totp.Guard // set before opened
}

func (s *Server) users(ctx context.Context) (*users.Directory, error) {
	if s.o.Users == nil {
		return nil, newProblem(http.StatusNotImplemented, "NOT_CONFIGURED", "this server stores no users and issues no tokens", "")
	}
	if d := s.directory.opened.Load(); d != nil {
		return d, nil
	}
	s.directory.mu.Lock()
	defer s.directory.mu.Unlock()
	if s.directory.opened.Load() == nil {
		stores, err := s.o.Users(ctx)
		if err != nil {
			return nil, err
		}
		s.directory.factors = cmp.Or(stores.Factors, s.o.Factors)
		s.directory.opened.Store(users.New(stores.Ring, stores.Users, stores.Attempts, s.o.Clock))
	}
	return s.directory.opened.Load(), nil
}

// configured removes the operations that manage users from a list, if the server stores none.
func (s *Server) configured(operations []string) []string {
	if s.o.Users != nil {
		return operations
	}
	return slices.DeleteFunc(operations, func(op string) bool { return slices.Contains(userManagement, op) })
}

var userManagement = []string{
	"list-members", "invite-member", "remove-member", "assume-ownership", "list-all-members", "invite-platform-member", "remove-platform-member",
	"reset-password", "list-tokens", "issue-token", "revoke-token",
}

// withUsers makes the handler of an operation on the directory.
func withUsers[I, O any](s *Server, handle func(context.Context, *call, *users.Directory, *I) (*O, error)) func(context.Context, *call, *I) (*O, error) {
	return func(ctx context.Context, c *call, in *I) (*O, error) {
		d, err := s.users(ctx)
		if err != nil {
			return nil, err
		}
		out, err := handle(ctx, c, d, in)
		return out, s.userProblem(err)
	}
}

// userErrors are the statuses that operations on users add to those of every operation.
func userErrors() []int {
	return []int{http.StatusConflict, http.StatusUnprocessableEntity, http.StatusNotImplemented}
}

// userProblem turns the directory's errors into problems. A wrong password is not 401, which
// means that the request's token is invalid.
func (s *Server) userProblem(err error) error {
	if locked, ok := errors.AsType[*users.LockedError](err); ok {
		p := newProblem(http.StatusUnprocessableEntity, "LOGIN_LOCKED", locked.Error(), "wait for the lock to expire, or ask for a new invitation link")
		p.retryAfter = int((locked.Until.Sub(s.o.Clock.Now()) + time.Second - 1) / time.Second)
		return p
	}
	switch {
	case err == nil:
		return nil
	case errors.Is(err, users.ErrName):
		return badRequest("body.name", users.ErrName.Error())
	case errors.Is(err, users.ErrBusy):
		return overloaded()
	case identity.KindOf(err) == identity.Unavailable:
		return newProblem(http.StatusServiceUnavailable, "TOKENS_UNAVAILABLE", identity.UnavailableText, "").retry(5)
	case identity.KindOf(err) != "": // the session ended during the request
		return newProblem(http.StatusUnauthorized, "UNAUTHENTICATED", identity.PublicText, "log in again")
	}
	return problemFor(err, []errorResponse{
		{users.ErrCredentials, http.StatusUnprocessableEntity, "LOGIN_FAILED", ""},
		{users.ErrWeak, http.StatusUnprocessableEntity, "PASSWORD_WEAK", "use a phrase of several words"},
		{users.ErrLink, http.StatusUnprocessableEntity, "LINK_INVALID", "ask for a new link"},
		{users.ErrNameTaken, http.StatusConflict, "NAME_TAKEN", "choose another name, or enter the current password of this login"},
		{users.ErrRoleTaken, http.StatusConflict, "ROLE_TAKEN", "remove the role from that login first"},
		{users.ErrLastAdmin, http.StatusConflict, "LAST_ADMINISTRATOR", "invite another administrator first"},
		{users.ErrFull, http.StatusConflict, "USERS_FULL", "remove unused logins, or use an identity provider"},
		{identity.ErrFull, http.StatusConflict, "TOKENS_FULL", ""},
		{users.ErrNoRole, http.StatusConflict, "ROLE_MISSING", "log in again"},
		{users.ErrNoMember, http.StatusNotFound, "NOT_FOUND", ""},
		{users.ErrNoUser, http.StatusNotFound, "NOT_FOUND", ""},
		{users.ErrNoSession, http.StatusNotFound, "NOT_FOUND", ""},
	})
}

func membership(g users.Grant) types.Membership {
	return types.Membership{Role: string(g.Role), Merchant: g.Merchant, Account: g.Account}
}

func memberships(grants []users.Grant) []types.Membership {
	all := make([]types.Membership, len(grants))
	for i, g := range grants {
		all[i] = membership(g)
	}
	return all
}

// checkGrant validates a role for which a link or token is requested, and fills in an owner's ID.
func (s *Server) checkGrant(ctx context.Context, g *users.Grant) error {
	if g.Merchant == "" && (g.Role == domain.RoleOwner || g.Role == domain.RoleAgent) {
		return badRequest("body.role", "the role "+string(g.Role)+" needs a merchant")
	}
	var invalid *problem
	if g.Merchant != "" {
		if err := s.see(ctx, &call{merchant: g.Merchant}, func(m *domain.Merchant) {
			switch agent := m.Agents[g.Account]; {
			case g.Role == domain.RoleOwner && g.Account == "":
				g.Account = m.Owner.ID
			case g.Role == domain.RoleOwner && g.Account != m.Owner.ID:
				invalid = badRequest("body.account", "the merchant's owner is "+m.Owner.ID)
			case g.Role == domain.RoleAgent && (agent == nil || agent.Removed):
				invalid = badRequest("body.account", "the merchant has no such agent; add the agent first")
			}
		}); err != nil {
			return err
		}
	}
	if invalid != nil {
		return invalid
	}
	if g.Account == "" || g.Account == "." || g.Account == ".." || len(g.Account) > domain.MaxIDBytes || !printable(g.Account) {
		return badRequest("body.account", "must be an ID of 1 to 128 printable bytes")
	}
	return nil
}

// logAccess records who changed somebody's access. These changes are not in the event log.
func (s *Server) logAccess(ctx context.Context, c *call, message string, g users.Grant, attrs ...any) {
	attrs = append(attrs, "request_id", c.requestID, "role", g.Role, "merchant", g.Merchant, "account", g.Account)
	if c.principal.Role != "" {
		attrs = append(attrs, "by", c.principal.Actor().String())
	}
	s.o.Log.InfoContext(ctx, "api: "+message, attrs...)
}
