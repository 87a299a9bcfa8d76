package domain

import (
	"maps"
	"slices"
)

// ChangeOwner gives the merchant another owner. It cancels the former owner's unconfirmed payouts,
// replaces the claim links that they have seen, and removes the automated agents, whose keys they hold.
// An agent who becomes the owner is removed as an agent. If the service is closed, all agents are: they
// have left, and must not spend what is kept for unpaid customers once it is reopened.
type ChangeOwner struct {
	Owner Operator `json:"owner"`
}

// OwnerChanged records a merchant's new owner. PhoneChanged follows it.
type OwnerChanged struct {
	Owner  string `json:"owner"`  // account ID of the new owner
	Former string `json:"former"` // account ID of the owner until now
}

const whyOwnerChanged = "owner changed"

func (ChangeOwner) spec() spec                     { return spec{name: "ChangeOwner", kind: ordinary} }
func (c ChangeOwner) person() Subject              { return c.Owner.Phone }
func (c ChangeOwner) withLookup(s Subject) Command { c.Owner.Phone = s; return c }

func (c ChangeOwner) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := c.Owner.check("owner"); err != nil {
		return nil, err
	}
	if failures := m.only(meta, RolePlatform); failures != nil {
		return refuse(c, "", failures...), nil
	}
	switch isOwner := c.Owner.ID == m.Owner.ID; {
	case isOwner && c.Owner.Phone.Is(m.Owner.Phone.Pseudonym):
		return nil, nil
	case isOwner: // accepting it would suggest that somebody's access has ended
		return nil, &Invalid{"owner.id", "is the owner already; give another person another ID, or change this owner's phone"}
	case m.Agents[c.Owner.ID].Automated():
		return nil, &Invalid{"owner.id", "is an automated agent"}
	}
	leaving := []*Account{&m.Owner}
	var removals []Event
	for _, id := range slices.Sorted(maps.Keys(m.Agents)) {
		a := m.Agents[id]
		if leaves := a.Automated() || id == c.Owner.ID || m.Service == ServiceIsClosed; leaves && !a.Removed {
			leaving, removals = append(leaving, a), append(removals, AgentRemoved{Agent: id})
		}
	}
	room := maxCloseCancels - len(removals)
	if room < 0 {
		return nil, &Invalid{"owner", "cannot be changed while a closed service has more than " + itoa(maxCloseCancels) + " agents; remove some first"}
	}
	events := m.replaceSeenLinks(whyOwnerChanged, Actor{Role: RoleOwner}, Actor{RoleOwner, m.Owner.ID})
	events = append(events, m.cancelUnconfirmed(whyOwnerChanged, leaving...)...)
	events = append(events[:min(len(events), room)], removals...) // the rest cannot be confirmed, and expires
	return append(events, OwnerChanged{Owner: c.Owner.ID, Former: m.Owner.ID}, PhoneChanged{Account: c.Owner.ID, Phone: c.Owner.Phone}), nil
}

func (OwnerChanged) spec() eventSpec { return eventSpec{"OwnerChanged", 1, "", none} }

// Each person keeps their account, with what it has used. The former owner's is that of a removed agent.
func (e OwnerChanged) apply(m *Merchant, _ Meta) {
	former := m.Owner
	former.Removed = true
	former.endCovers()
	m.Owner = Account{ID: e.Owner}
	if promoted := m.Agents[e.Owner]; promoted != nil {
		m.Owner = *promoted
		m.Owner.Removed = false
		delete(m.Agents, e.Owner)
	}
	if m.Agents == nil {
		m.Agents = map[string]*Account{}
	}
	m.Agents[e.Former], m.FormerOwners = &former, append(slices.Clip(m.FormerOwners), e.Former)
}

// FirstOwner returns the ID of the owner whom the merchant was registered with. An event that names the
// owner by role alone is theirs, because Decide adds the ID once the owner has changed.
func (m *Merchant) FirstOwner() string {
	if len(m.FormerOwners) > 0 {
		return m.FormerOwners[0]
	}
	return m.Owner.ID
}

// FormerOwnerActors returns the actors under which events name those who no longer own the merchant.
func (m *Merchant) FormerOwnerActors() (actors []string) {
	if m.FirstOwner() != m.Owner.ID {
		actors = append(actors, string(RoleOwner))
	}
	for _, id := range m.FormerOwners {
		if id != m.Owner.ID {
			actors = append(actors, Actor{RoleOwner, id}.String())
		}
	}
	return actors
}

// isFormerOwner reports whether the actor still claims the role that they have lost. An identity provider
// or a platform may go on vouching for them.
func (m *Merchant) isFormerOwner(a Actor) bool {
	return a.Role == RoleOwner && a.ID != m.Owner.ID && slices.Contains(m.FormerOwners, a.ID)
}
