// Package access says who may use which operation of the API.
//
// It is one table (Entries): operation, roles, scope. What is not in it is denied,
// and a route without an entry can't be made, since Of panics for it.
//
// The table knows the token's role and merchant, and nothing that changes while a
// token lives. The rest is decided where it changes, in the merchant's stream:
//
//	who                 by                                what
//	signature, times    identity.Verifier                 401
//	role, merchant      Entry.Decide, this package        403, or 404 for another's merchant
//	abilities of a key  Entry.Decide, this package        403
//	second factor       Entry.SecondFactorDue             403
//	standing of reads   Entry.Standing, on folded state   403: agent removed, permission taken away
//	commands            domain.Decide, in the stream      422: PERMISSION_MISSING, QUOTA_EXCEEDED, OWNER_ONLY …
//
// So a valid token alone never suffices for an agent: a permission or a quota that
// is taken away denies the next command. Commands are not checked here for
// permissions, because the domain's refusal is recorded and lists every failing
// rule; for reads nothing is recorded, and Standing is all there is.
//
// Whose merchant it is comes before the role: that another's merchant exists is
// nobody's business, so the answer is that of one that does not.
package access

import (
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// Scope says what an operation is about.
type Scope string

// The scopes.
const (
	// Open needs no token.
	Open Scope = "open"
	// Merchant is about the merchant in the path. A principal that is bound to one
	// may name no other.
	Merchant Scope = "merchant"
	// Whole is about all merchants together. A principal that is bound to one has
	// no business there.
	Whole Scope = "whole"
	// Shared is about none, such as the policies: whoever has the role may see it.
	Shared Scope = "shared"
)

// Entry is a row of the table.
type Entry struct {
	Operation string // operationId in the OpenAPI document
	Scope     Scope
	Roles     []domain.Role
	// PlatformWide are those of Roles that need a token for all merchants.
	PlatformWide []domain.Role
	// Permission is what an agent must hold in the merchant's stream, for reads and approvals.
	Permission string
	// Command is what the domain decides, for writes that give the ledger a
	// command. Its own rules come on top of this table.
	Command string
	// SecondFactor: an owner who has a second factor must have proved it lately.
	// These are the operations by which somebody who has the owner's token, and not
	// the owner's phone, could make money go out.
	SecondFactor bool
}

// byOperation is Entries, by name.
var byOperation = func() map[string]Entry {
	all := make(map[string]Entry, len(entries))
	for _, e := range entries {
		if _, twice := all[e.Operation]; twice {
			panic("access: duplicate table entry for operation " + e.Operation)
		}
		all[e.Operation] = e
	}
	return all
}()

// Of is the operation's entry. It panics if there is none: call it when routes are
// made, so that one without an entry is never served.
func Of(operation string) Entry {
	e, ok := byOperation[operation]
	if !ok {
		panic(fmt.Sprintf("access: operation %q has no entry in the access table; add one", operation))
	}
	return e
}

// Entries is the table, in the order in which it is written.
func Entries() []Entry { return slices.Clone(entries) }
