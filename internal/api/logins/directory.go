package logins

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/auth/users"
)

// lazyUsers opens the directory on first use, since most commands of the CLI never need it.
type lazyUsers struct {
	mu      sync.Mutex
	opened  atomic.Pointer[users.Directory]
	factors *totp.Guard // set before opened
}

func (s *Handlers) users(ctx context.Context) (*users.Directory, error) {
	if s.Users == nil {
		return nil, route.NewProblem(http.StatusNotImplemented, "NOT_CONFIGURED", "this server stores no users and issues no tokens", "")
	}
	if d := s.directory.opened.Load(); d != nil {
		return d, nil
	}
	s.directory.mu.Lock()
	defer s.directory.mu.Unlock()
	if s.directory.opened.Load() == nil {
		stores, err := s.Users(ctx)
		if err != nil {
			return nil, err
		}
		s.directory.factors = cmp.Or(stores.Factors, s.Factors)
		s.directory.opened.Store(users.New(stores.Ring, stores.Users, stores.Attempts, s.Clock))
	}
	return s.directory.opened.Load(), nil
}

// configured removes the operations that manage users from a list, if the server stores none.
func (s *Handlers) configured(operations []string) []string {
	if s.Users != nil {
		return operations
	}
	return slices.DeleteFunc(operations, func(op string) bool { return slices.Contains(userManagement, op) })
}

var userManagement = []string{
	"list-members", "invite-member", "remove-member", "assume-ownership", "list-all-members", "invite-platform-member", "remove-platform-member",
	"reset-password", "list-tokens", "issue-token", "revoke-token", "create-panel-link", "add-automated-agent",
}

// withUsers makes the handler of an operation on the directory.
func withUsers[I, O any](s *Handlers, handle func(context.Context, *route.Call, *users.Directory, *I) (*O, error)) func(context.Context, *route.Call, *I) (*O, error) {
	return func(ctx context.Context, c *route.Call, in *I) (*O, error) {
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
func (s *Handlers) userProblem(err error) error {
	if locked, ok := errors.AsType[*users.LockedError](err); ok {
		p := route.NewProblem(http.StatusUnprocessableEntity, "LOGIN_LOCKED", locked.Error(), "wait for the lock to expire, or ask for a new invitation link")
		p.RetryAfter = int((locked.Until.Sub(s.Clock.Now()) + time.Second - 1) / time.Second)
		return p
	}
	switch {
	case err == nil:
		return nil
	case errors.Is(err, users.ErrName):
		return route.BadRequest("body.name", users.ErrName.Error())
	case errors.Is(err, users.ErrBusy):
		return route.Overloaded()
	case identity.KindOf(err) == identity.Unavailable:
		return route.NewProblem(http.StatusServiceUnavailable, "TOKENS_UNAVAILABLE", identity.UnavailableText, "").Retry(5)
	case identity.KindOf(err) != "": // the session ended during the request
		return route.NewProblem(http.StatusUnauthorized, "UNAUTHENTICATED", identity.PublicText, "log in again")
	}
	return route.ProblemFor(err, []route.ErrorResponse{
		route.On(users.ErrCredentials, http.StatusUnprocessableEntity, "LOGIN_FAILED", ""),
		route.On(users.ErrWeak, http.StatusUnprocessableEntity, "PASSWORD_WEAK", "use a phrase of several words"),
		route.On(users.ErrLink, http.StatusUnprocessableEntity, "LINK_INVALID", "ask for a new link"),
		route.On(users.ErrNameTaken, http.StatusConflict, "NAME_TAKEN", "choose another name, or enter the current password of this login"),
		route.On(users.ErrRoleTaken, http.StatusConflict, "ROLE_TAKEN", "remove the role from that login first"),
		route.On(users.ErrHandOverPending, http.StatusConflict, "HAND_OVER_PENDING", "for a new link, use Change the owner in the console again, or invite with hand_over: ledger, or shop to stay the administrator"),
		route.On(users.ErrNotAdmin, http.StatusConflict, "SESSION_NEEDED", "log in with a name and password"),
		route.On(users.ErrLastAdmin, http.StatusConflict, "LAST_ADMINISTRATOR", "invite another administrator first"),
		route.On(users.ErrFull, http.StatusConflict, "USERS_FULL", "remove unused logins, or use an identity provider"),
		route.On(identity.ErrFull, http.StatusConflict, "TOKENS_FULL", ""),
		route.On(users.ErrNoRole, http.StatusConflict, "ROLE_MISSING", "log in again"),
		route.On(users.ErrNoMember, http.StatusNotFound, "NOT_FOUND", ""),
		route.On(users.ErrNoUser, http.StatusNotFound, "NOT_FOUND", ""),
		route.On(users.ErrNoSession, http.StatusNotFound, "NOT_FOUND", ""),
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
func (s *Handlers) checkGrant(ctx context.Context, g *users.Grant) error {
	if g.Merchant == "" && (g.Role == domain.RoleOwner || g.Role == domain.RoleAgent) {
		return route.BadRequest("body.role", "the role "+string(g.Role)+" needs a merchant")
	}
	var invalid *route.Problem
	if g.Merchant != "" {
		if err := s.View(ctx, &route.Call{Merchant: g.Merchant}, func(m *domain.Merchant) {
			switch agent := m.Agents[g.Account]; {
			case g.Role == domain.RoleOwner && g.Account == "":
				g.Account = m.Owner.ID
			case g.Role == domain.RoleOwner && g.Account != m.Owner.ID:
				invalid = route.BadRequest("body.account", "the merchant's owner is "+m.Owner.ID)
			case g.Role == domain.RoleAgent && (agent == nil || agent.Removed):
				invalid = route.BadRequest("body.account", "the merchant has no such agent; add the agent first")
			case g.Role == domain.RoleAgent && agent.Automated():
				invalid = route.BadRequest("body.account", "an automated agent has only the key that it got when it was added")
			}
		}); err != nil {
			return err
		}
	}
	if invalid != nil {
		return invalid
	}
	if g.Account == "" || g.Account == "." || g.Account == ".." || len(g.Account) > domain.MaxIDBytes || !route.Printable(g.Account) {
		return route.BadRequest("body.account", "must be an ID of 1 to 128 printable bytes")
	}
	return nil
}
