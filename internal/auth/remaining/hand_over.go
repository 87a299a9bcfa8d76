package remaining

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// A hand-over, unlike a removal, leaves the person nothing to log in or pay with.

// Access is the roles and tokens that a hand-over ends.
type Access struct {
	Roles  []users.Grant
	Tokens []identity.Listed
}

// Notes has one note, if any token ends, with the accounts whose programs need new ones.
func (a Access) Notes(words *texts.Language) []string {
	if len(a.Tokens) == 0 {
		return nil
	}
	var holders []string
	for _, t := range a.Tokens {
		holders = append(holders, holderOf(t))
	}
	slices.Sort(holders)
	return []string{words.Say("remaining.revoked", "what", strings.Join(slices.Compact(holders), ", "))}
}

// AccessOfOwner returns what a former owner still has at their merchant: their login's other roles, the
// tokens that they issued, and the shop's keys unless the platform keeps them.
func (in *Inventory) AccessOfOwner(former users.Grant, keepKeys bool) Access {
	l := in.listing(Leaver{Role: former}, nil)
	issued := l.issuedTokens()
	stays := func(t identity.Listed) bool {
		kept := keepKeys && !issued[t.ID]
		return kept || l.merchantOf(t) != former.Merchant
	}
	return Access{
		Roles:  slices.DeleteFunc(l.otherRoles(), func(g users.Grant) bool { return g.Merchant != former.Merchant }),
		Tokens: slices.DeleteFunc(l.knownTokens(), stays),
	}
}

// AccessOfAdministrator returns what an administrator who leaves with a merchant has beside that role: their
// login's other roles, except at other merchants, and each token that they issued or that covers the merchant.
// Who issued those does not matter, since a founder also has the command line.
func (in *Inventory) AccessOfAdministrator(admin users.Grant, merchant string) Access {
	l := in.listing(Leaver{Role: admin}, nil)
	a := Access{Roles: slices.DeleteFunc(l.otherRoles(), func(g users.Grant) bool { return !covers(g.Merchant, merchant) })}
	issued := l.issuedTokens()
	for _, t := range in.Tokens {
		ends := issued[t.ID] || covers(t.Merchant, merchant)
		if ends && t.State == "live" {
			a.Tokens = append(a.Tokens, t)
		}
	}
	return a
}

func covers(limitedTo, merchant string) bool { return limitedTo == "" || limitedTo == merchant }

// AfterHandOver drops what AccessOfOwner ends from what remains of an owner.
func AfterHandOver(merchant string, owners []types.Remaining) []types.Remaining {
	return slices.DeleteFunc(owners, func(r types.Remaining) bool {
		grantsAccess := r.Kind == "role" || r.Kind == "token"
		return grantsAccess && r.Merchant == merchant
	})
}

// AfterLedgerHandOver joins what remains of an owner and of the administrator, without what the hand-over ends.
func AfterLedgerHandOver(merchant string, owners, administrators []types.Remaining) (left []types.Remaining) {
	for _, r := range slices.Concat(owners, administrators) {
		endedRole := r.Kind == "role" && covers(r.Merchant, merchant)
		listed := slices.ContainsFunc(left, func(o types.Remaining) bool { return o.Note == r.Note })
		if !endedRole && r.Kind != "token" && !listed {
			left = append(left, r)
		}
	}
	return left
}
