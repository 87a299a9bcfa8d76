package access

import (
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
)

// Codes of denials, beside those that are rules of the domain.
const (
	CodeNotFound           = "NOT_FOUND"
	CodeActorForbidden     = "ACTOR_FORBIDDEN"
	CodeSecondFactorNeeded = "SECOND_FACTOR_NEEDED"
)

// Denial is why something is not allowed. It is not a fault.
type Denial struct {
	// Status is 403; or 404, whose answer must be the very one for a merchant
	// that does not exist.
	Status int
	Code   string
	Why    string // for the caller, empty for 404
}

func (d *Denial) Error() string {
	if d.Why == "" {
		return d.Code
	}
	return d.Code + ": " + d.Why
}

var notFound = &Denial{Status: http.StatusNotFound, Code: CodeNotFound}

func forbidden(code, why string) *Denial {
	return &Denial{Status: http.StatusForbidden, Code: code, Why: why}
}

// Decide tells whether the principal may use the operation on a merchant: the one in
// the path, "" if there is none. nil is yes.
//
// as is whom a platform acts for, an owner or an agent whom it has identified
// itself; zero is the principal's own name. If the principal may (see CheckActing),
// the table is asked for that role.
func (e Entry) Decide(p identity.Principal, as domain.Actor, merchant string) *Denial {
	if e.Scope == Open {
		return nil
	}
	if (e.Scope == Merchant) != (merchant != "") {
		return notFound // a path that the entry was not made for
	}
	if e.Scope == Merchant && p.Merchant != "" && p.Merchant != merchant {
		return notFound
	}
	if denial := e.CheckAbilities(p); denial != nil {
		return denial
	}
	role := p.Role
	if as != (domain.Actor{}) {
		if denial := CheckActing(p); denial != nil {
			return denial
		}
		if as.Role != domain.RoleOwner && (as.Role != domain.RoleAgent || as.ID == "") {
			return forbidden(CodeActorForbidden, "a platform can act only on behalf of owners and agents")
		}
		if e.Scope != Merchant {
			return forbidden(CodeActorForbidden, "acting on behalf of others requires an operation on a specific merchant")
		}
		role = as.Role
	}
	if !slices.Contains(e.Roles, role) {
		return forbidden(string(domain.RuleRoleForbidden), "role "+string(role)+" is not allowed to use this operation"+e.allowedRoles())
	}
	if denial := e.checkDecider(p, role); denial != nil {
		return denial
	}
	if e.Scope == Whole && p.Merchant != "" {
		return forbidden(string(domain.RuleRoleForbidden), "this operation covers all merchants, but the token is restricted to one")
	}
	if p.Merchant != "" && slices.Contains(e.PlatformWide, role) {
		return forbidden(string(domain.RuleRoleForbidden), "role "+string(role)+" needs a token for all merchants to use this operation")
	}
	if e.Operation == reinstateMerchant && p.Merchant != "" && p.Abilities != "" {
		return forbidden(string(domain.RuleRoleForbidden), "an API key for one merchant cannot lift the platform's suspension; use a key for all merchants")
	}
	return nil
}

// allowedRoles ends the denial of a role.
func (e Entry) allowedRoles() string {
	if len(e.Roles) == 0 {
		return "; it is available only on the command line, with access to the data directory"
	}
	names := make([]string, len(e.Roles))
	for i, role := range e.Roles {
		names[i] = string(role)
	}
	return "; it needs the role " + strings.Join(names, " or ")
}

// CheckActing denies a principal that may not act on behalf of owners and agents.
func CheckActing(p identity.Principal) *Denial {
	switch {
	case p.Role != domain.RolePlatform:
		return forbidden(CodeActorForbidden, "only the platform role can act on behalf of others")
	case p.Abilities != "":
		return needsAbility(p, "acting on behalf of others", abilitiesWith(func(a Ability) bool { return a.ActsForOthers }))
	case p.Merchant != "":
		return forbidden(CodeActorForbidden, "a token for one merchant cannot act on behalf of others; use an API key with the ability "+RequestPayouts)
	}
	return nil
}

// SecondFactorDue tells whether an owner who has a second factor must prove it before
// the operation goes on. Whether the owner has one, package totp knows. A platform
// that acts for an owner has identified the owner itself.
func (e Entry) SecondFactorDue(p identity.Principal, now time.Time) bool {
	if !e.SecondFactor || p.Role != domain.RoleOwner {
		return false
	}
	age := now.Sub(p.SecondFactorAt)
	return p.SecondFactorAt.IsZero() || age > identity.StepUpTTL+identity.Leeway || age < -identity.Leeway
}

// SecondFactorNeeded is the denial when it is due.
func SecondFactorNeeded() *Denial {
	return forbidden(CodeSecondFactorNeeded, "this operation requires second factor verification")
}

// Standing tells whether the account behind an actor may read, now: on the folded
// state of its merchant, for entries without a command. nil is yes. Call it within
// Ledger.View.
func (e Entry) Standing(m *domain.Merchant, actor domain.Actor) *Denial {
	if !m.Registered {
		return notFound
	}
	switch actor.Role {
	case domain.RoleOwner:
		if actor.ID != "" && actor.ID != m.Owner.ID {
			return forbidden(string(domain.RuleOwnerOnly), "this account is not the merchant's owner")
		}
		if e.Operation == putOrders && !m.OrderUploads {
			return forbidden(string(domain.RuleRoleForbidden), "the platform has not allowed this merchant's owner to store orders")
		}
	case domain.RoleAgent:
		a := m.Agents[actor.ID]
		if e.Permission == domain.PermissionApprove && (a == nil || !slices.Contains(a.Permissions, e.Permission)) { // the code that agents always got
			return forbidden(string(domain.RuleRoleForbidden), "role agent needs the approve permission to use this operation")
		}
		if a == nil || a.Removed {
			return forbidden(string(domain.RulePermissionMissing), "this account is not an agent of the merchant")
		}
		if a.Automated() {
			return e.checkAutomated()
		}
		if e.Permission != "" && !slices.Contains(a.Permissions, e.Permission) {
			return forbidden(string(domain.RulePermissionMissing), "the agent does not have the "+e.Permission+" permission")
		}
	}
	return nil
}
