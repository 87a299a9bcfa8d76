package report

import (
	"cmp"
	"strings"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/explain"
)

// actor names a role with its account, which explain.Actor has only for agents, and the person
// behind it.
func (w words) actor(o *Options, a *replay.Act) string {
	actor := domain.ParseActor(a.By)
	if o.Names && a.By == o.OwnerAlso {
		actor = domain.Actor{Role: domain.RoleOwner}
	}
	name, account := explain.Actor(o.Lang, actor), actor.ID
	if actor.Role == domain.RoleAgent || actor.OnSeenLink() || name == a.By || o.Names && account == string(actor.Role) {
		account = ""
	}
	return w.Say("replay.person", "who", name, "account", account, "via", cmp.Or(domain.ParseActor(a.Via).ID, a.Via), "person", w.person(o, a.Person))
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
	key := [2]string{a.By, a.Person}
	if c.named[key] && a.Via == "" && a.Person != "" && c.isKnownByName(a) {
		return c.name(a.By, a.Person)
	}
	if c.named != nil {
		c.named[key] = true
	}
	return c.actor(&c.Options, a)
}

// isKnownByName is false if only an ID tells apart the people who have used one account.
func (c *concluder) isKnownByName(a *replay.Act) bool {
	for other := range c.named {
		if other[0] == a.By && other[1] != a.Person && other[1] != "" {
			return c.Logins[a.Person] != ""
		}
	}
	return true
}

// people states what weakens the separation of duties, and whose credentials somebody else has seen.
func (c *concluder) people() (all facts) {
	if c.Separation != "" {
		all.add(c.of("separation"), c.Say("replay.separation."+c.Separation, "person", c.person(&c.Options, c.Requested.Person)))
	}
	for _, a := range c.SelfApprovals {
		all.add(c.of("separation"), c.Say("replay.separation.refused", "who", c.staff(&a), "at", c.time(a.At)))
	}
	for _, a := range c.Granted {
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
