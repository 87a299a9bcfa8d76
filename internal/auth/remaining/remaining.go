// Package remaining lists what outlasts a removed role or a revoked token, and how to end each item.
// It ends nothing, because a program may still need it. Fill an Inventory, and call its Of. AccessEnded tells when
// nobody is left behind a webhook, and AccessOfOwner and AccessOfAdministrator what a hand-over must end.
package remaining

import (
	"regexp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// maxItems is the limit of the lists in responses, less one for Access.Notes.
const maxItems = 199

// Leaver is a role, or else the IDs of tokens.
type Leaver struct {
	Role   users.Grant
	Tokens []string
}

// SetsUpPrograms reports whether more than other roles can remain.
func (l Leaver) SetsUpPrograms() bool {
	return l.Tokens != nil || l.isOwner() || l.Role.Role == domain.RolePlatform
}

func (l Leaver) isOwner() bool { return l.Role.Role == domain.RoleOwner && l.Role.Merchant != "" }

func (l Leaver) isAdministrator() bool {
	return l.Role.Role == domain.RolePlatform && l.Role.Merchant == ""
}

// Endpoint is a webhook, with who last chose its address.
type Endpoint struct {
	ID, Merchant, Host string
	Actor, Person      string // empty if the log does not say
	EndsWithOwner      bool
}

// Inventory is everything that could remain.
type Inventory struct {
	Members     []users.Member
	Tokens      []identity.Listed
	Changes     []types.AccessChange // newest first
	Endpoints   []Endpoint           // of merchants; those for all merchants are in Changes
	Connections types.Connections

	// Of a leaving owner's merchant.
	Owner           string
	AutomatedAgents []string
	SingleShop      bool // the ledger has no other merchant

	OnlyMerchant string // if set, the reader may learn nothing about another
	Incomplete   bool
}

type listing struct {
	*Inventory
	who     Leaver
	persons []string // the leaver's IDs in events
	words   *texts.Language
	items   []types.Remaining
}

func (in *Inventory) listing(who Leaver, words *texts.Language) *listing {
	l := &listing{Inventory: in, who: who, words: words}
	for _, id := range who.Tokens {
		l.persons = append(l.persons, domain.PersonToken+id)
	}
	if login := in.lastHolder(who.Role); login != "" {
		l.persons = append(l.persons, login)
	}
	return l
}

// Of returns what remains of a leaver, before or after the removal.
func (in *Inventory) Of(who Leaver, words *texts.Language) []types.Remaining {
	l := in.listing(who, words)
	l.addRoles()
	if who.SetsUpPrograms() {
		l.addShop()
		l.addTokens()
		l.addConnections()
		l.addWebhooks()
	}
	if in.Incomplete || len(l.items) > maxItems {
		return append(l.items[:min(len(l.items), maxItems-1)], types.Remaining{Kind: "unknown", Note: words.Say("remaining.unknown")})
	}
	return l.items
}

// AfterOwnerChange drops what a change of owner ends.
func AfterOwnerChange(items []types.Remaining) []types.Remaining {
	return slices.DeleteFunc(items, func(r types.Remaining) bool { return r.EndsWithOwner })
}

// Notes returns the items in words.
func Notes(items []types.Remaining) (notes []string) {
	for _, r := range items {
		notes = append(notes, r.Note)
	}
	return notes
}

func (in *Inventory) lastHolder(g users.Grant) string {
	for _, m := range in.Members {
		if m.Grant == g && m.Person != "" {
			return m.Person
		}
	}
	for _, c := range in.Changes {
		if c.Login != "" && g == (users.Grant{Role: domain.Role(c.Role), Merchant: c.Merchant, Account: c.Account}) {
			return c.Login
		}
	}
	return ""
}

// did reports whether the leaver is behind an event. An administrator may also have used a token of the role.
func (l *listing) did(actor, person string) bool {
	inRole := l.who.isAdministrator() && actor == nameOf(l.who.Role)
	return inRole || slices.Contains(l.persons, person)
}

func (l *listing) owns(merchant string) bool {
	return l.who.isOwner() && merchant == l.who.Role.Merchant
}

// ownsOnlyShop reports whether the leaver may know the keys for all merchants, and the reader may learn of them.
func (l *listing) ownsOnlyShop() bool { return l.who.isOwner() && l.SingleShop && l.OnlyMerchant == "" }

// merchantOf returns the merchant whose token it is, or "" for the platform.
func (l *listing) merchantOf(t identity.Listed) string {
	if t.Merchant == "" && l.ownsOnlyShop() && access.IsShopsOwn(t.Abilities()) {
		return l.who.Role.Merchant
	}
	return t.Merchant
}

func holderOf(t identity.Listed) string { return nameOf(users.Grant{Role: t.Role, Account: t.Subject}) }

func nameOf(g users.Grant) string { return domain.Actor{Role: g.Role, ID: g.Account}.String() }

var plainWord = regexp.MustCompile(`^[\w.@/-]+$`)

// add takes the arguments of the command that ends the item.
func (l *listing) add(r types.Remaining, what string, args ...string) {
	if l.OnlyMerchant != "" && r.Merchant != l.OnlyMerchant {
		return
	}
	if r.Merchant != "" {
		args = append(args, "--merchant", r.Merchant)
	}
	command := []string{"amends"}
	for _, arg := range args {
		if !plainWord.MatchString(arg) {
			arg = "'" + strings.ReplaceAll(arg, "'", `'\''`) + "'"
		}
		command = append(command, arg)
	}
	r.Note = l.words.Say("remaining."+r.Kind, "what", what, "command", strings.Join(command, " "))
	l.items = append(l.items, r)
}

func (l *listing) addRoles() {
	for _, g := range l.otherRoles() {
		l.add(types.Remaining{Kind: "role", ID: nameOf(g), Merchant: g.Merchant}, nameOf(g), "user", "rm", string(g.Role), g.Account)
	}
}

func (l *listing) otherRoles() (all []users.Grant) {
	for _, m := range l.Members {
		if m.Grant != l.who.Role && slices.Contains(l.persons, m.Person) {
			all = append(all, m.Grant)
		}
	}
	return all
}

func (l *listing) addShop() {
	g := l.who.Role
	if !l.who.isOwner() || g.Account != l.Owner {
		return
	}
	l.add(types.Remaining{Kind: "phone", ID: g.Account, Merchant: g.Merchant, EndsWithOwner: true}, g.Account, "merchant", "owner", "--owner", "NEW_ID", "--phone", "PHONE")
	for _, id := range l.AutomatedAgents {
		l.add(types.Remaining{Kind: "automated_agent", ID: id, Merchant: g.Merchant, EndsWithOwner: true}, id, "agent", "rm", id)
	}
}

func (l *listing) addTokens() {
	for _, t := range l.knownTokens() {
		l.add(types.Remaining{Kind: "token", ID: t.ID, Merchant: l.merchantOf(t)}, holderOf(t), "token", "revoke", t.ID)
	}
}

// issuedTokens returns the IDs of the tokens that the leaver issued.
func (l *listing) issuedTokens() map[string]bool {
	issued := map[string]bool{}
	for _, c := range l.Changes {
		if c.Action == string(domain.AccessTokenIssued) && l.did(c.Actor, c.Person) {
			issued[c.ID] = true
		}
	}
	return issued
}

// knownTokens returns the live tokens that the leaver may know, and that do not end with them.
func (l *listing) knownTokens() (all []identity.Listed) {
	issued := l.issuedTokens()
	for _, t := range l.Tokens {
		g := users.Grant{Role: t.Role, Merchant: t.Merchant, Account: t.Subject}
		ends := t.State != "live" || g == l.who.Role || slices.Contains(l.who.Tokens, t.ID)
		listedAsAgent := l.owns(t.Merchant) && t.Role == domain.RoleAgent && slices.Contains(l.AutomatedAgents, t.Subject)
		if ends || listedAsAgent {
			continue
		}
		ofProgram := t.Abilities() != "" || t.Role == domain.RolePlatform
		forOnlyShop := t.Merchant == "" && l.ownsOnlyShop()
		reachesShop := l.owns(t.Merchant) || forOnlyShop
		ofShop := ofProgram && reachesShop
		if ofShop || issued[t.ID] {
			all = append(all, t)
		}
	}
	return all
}

// addWebhooks lists all of an owner's shop, since they may have used its key, or asked the platform for one.
func (l *listing) addWebhooks() {
	for _, e := range l.Endpoints {
		if l.owns(e.Merchant) || l.did(e.Actor, e.Person) {
			l.add(types.Remaining{Kind: "webhook", ID: e.ID, Merchant: e.Merchant, EndsWithOwner: e.EndsWithOwner}, e.Host, "webhooks", "rm", e.ID)
		}
	}
	seen := map[string]bool{}
	for _, c := range l.Changes {
		endpoint, forAll := strings.CutPrefix(c.ID, "events/")
		id, host, _ := strings.Cut(endpoint, "@")
		if !forAll || seen[id] {
			continue
		}
		seen[id] = true
		if c.Action == string(domain.AccessConnectionSaved) && l.did(c.Actor, c.Person) {
			l.add(types.Remaining{Kind: "webhook", ID: id}, host, "webhooks", "rm", id, "--merchant", "-")
		}
	}
}

func (l *listing) addConnections() {
	for _, c := range l.Connections.Connections {
		id, name := c.Kind, l.words.Say("connect.kind."+c.Kind)
		if c.Name != "" && c.Name != c.Kind {
			id, name = id+"/"+c.Name, name+" · "+c.Name
		}
		switch {
		case slices.ContainsFunc(c.Merchants, l.owns):
			l.add(types.Remaining{Kind: "connection", ID: id, Merchant: l.who.Role.Merchant}, name)
		case l.who.isAdministrator(), l.SingleShop:
			l.add(types.Remaining{Kind: "connection", ID: id}, name)
		}
	}
	shown := slices.ContainsFunc(l.Changes, func(c types.AccessChange) bool { return c.Action == string(domain.AccessRecoveryKeyShown) })
	if shown && l.who.isAdministrator() {
		l.add(types.Remaining{Kind: "recovery_key"}, "")
	}
}
