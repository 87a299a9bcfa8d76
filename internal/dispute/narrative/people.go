package narrative

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// actorOf is an actor in the role that a reader should take them for.
func (c *concluder) actorOf(by string) domain.Actor {
	actor := domain.ParseActor(by)
	switch {
	case c.Names && by == c.OwnerAlso:
		return domain.Actor{Role: domain.RoleOwner}
	case slices.Contains(c.story.FormerOwners, by):
		actor.Role = explain.FormerOwner
	}
	return actor
}

// actor names a role with its account, which explain.Actor has only for agents, and the person
// behind it.
func (c *concluder) actor(a *replay.Act) string {
	actor := c.actorOf(a.By)
	name, account := explain.Actor(c.Lang, actor), actor.ID
	if actor.Role == domain.RoleAgent || actor.OnSeenLink() || name == a.By || c.Names && account == string(actor.Role) {
		account = ""
	}
	return c.Say("replay.person", "who", name, "account", account, "via", cmp.Or(domain.ParseActor(a.Via).ID, a.Via), "person", c.person(&c.Options, a.Person))
}

// person puts a domain.Meta.Person into words.
func (w words) person(o *Options, id string) string {
	kind, rest, _ := strings.Cut(id, ":")
	if o.Names && o.Logins[id] != "" {
		return w.Say("replay.person.named", "name", o.Logins[id])
	}
	if o.Names && strings.HasPrefix(id, domain.PersonLogin) { // a former login, or one that they may not list
		return ""
	}
	if _, known := w.Text("replay.person." + kind); !known {
		return id
	}
	return w.Say("replay.person."+kind, "id", rest, "name", o.Logins[id])
}

// staff names who acted, except to a customer: once in full, and then by name.
func (c *concluder) staff(a *replay.Act) string {
	if c.ForCustomer {
		return ""
	}
	key, full := naming{a.By, a.Via, a.Person}, *a
	if key.isBackend() { // a backend's key is named wherever it changes
		maps.DeleteFunc(c.named, func(other naming, _ bool) bool {
			return other.isBackend() && other.account() == key.account() && other.person != key.person
		})
	}
	if c.named[key] && a.Person+a.Via != "" && c.isKnownByName(a) {
		return c.name(a.By, a.Person)
	}
	if c.isKnownKey(key) {
		full.Person = ""
	}
	if c.named != nil {
		c.named[key] = true
	}
	return c.actor(&full)
}

// naming is somebody who has been named in full.
type naming struct{ by, via, person string }

// account is the one that presented the credential.
func (n naming) account() string { return cmp.Or(n.via, n.by) }

func (n naming) isBackend() bool {
	return domain.ParseActor(n.account()).Role == domain.RolePlatform && strings.HasPrefix(n.person, domain.PersonToken)
}

// isKnownByName is false if only an ID tells apart the people who have used one account.
func (c *concluder) isKnownByName(a *replay.Act) bool {
	for other := range c.named {
		if other.by == a.By && other.person != a.Person && other.person != "" {
			return c.shortLogin(a.By, a.Person) != ""
		}
	}
	return true
}

// isKnownKey reports whether a backend's key has been named, and nothing else has used its account.
func (c *concluder) isKnownKey(n naming) (known bool) {
	for other := range c.named {
		if other.account() != n.account() || other.person == "" {
			continue
		}
		if other.person != n.person {
			return false
		}
		known = true
	}
	return known && n.isBackend()
}

// people states what weakens the separation of duties, and whose credentials somebody else has seen.
func (c *concluder) people() (all facts) {
	if c.Separation != "" {
		all.add(c.of("separation"), c.Say("replay.separation."+c.Separation, "person", c.person(&c.Options, c.Requested.Person)))
	}
	for _, a := range c.SelfApprovals {
		all.add(c.of("separation"), c.Say("replay.separation.refused", "who", c.staff(&a), "at", c.time(a.At)))
	}
	stated := map[naming]bool{}
	for _, a := range c.Granted {
		if n := (naming{a.By, a.Via, a.Person}); n.isBackend() { // the key is the backend's, whoever it acts for
			a.By, a.Via = n.account(), ""
			key := naming{by: a.By, person: a.Person}
			if stated[key] {
				continue
			}
			stated[key] = true
		}
		from, ok := domain.ParseCredential(a.Credential)
		key := "replay.access." + string(from.Kind)
		if _, known := c.Text(key); !ok || !known { // a later release's kind
			all.add(c.of("access"), c.staff(&a)+" · "+a.Credential)
			continue
		}
		all.add(c.of("access"), c.Say(key, "who", c.staff(&a), "by", c.staff(&replay.Act{By: from.By.String(), Person: from.Person})))
	}
	return all
}
