package domain

// NewMerchant is the state of a stream without events.
func NewMerchant(id string) *Merchant {
	return &Merchant{ID: id, Rev: -1}
}

// Decide answers cmd in state m, which it does not change. No events and no
// error mean that the command is already done and there is nothing to add.
//
// policy is the platform's latest policy under the name that PolicyName tells, nil
// if there is none: where a decision uses a newer version than the merchant has
// adopted, PolicyAdopted comes first.
//
// meta.EffectiveAt earlier than the merchant's last event is raised to it, except for CorrectTime; the
// Meta that the events must be stored and applied with is returned.
//
// An error is an *Invalid (the command is malformed; nothing is recorded) or
// says that a record is missing. If records can leave memory, call Decide through
// [Merchant.WithRecords].
func Decide(m *Merchant, cmd Command, meta Meta, policy *PolicyPublished) ([]Event, Meta, error) {
	meta.EffectiveAt = meta.EffectiveAt.UTC().Round(0) // as it reads back from the store
	if meta.EffectiveAt.Before(m.At) {
		if _, corrects := cmd.(CorrectTime); !corrects || meta.Actor.Role != RolePlatform {
			meta.EffectiveAt = m.At
		}
	}
	if m.FormerOwners != nil && meta.Actor == (Actor{Role: RoleOwner}) { // see FirstOwner
		meta.Actor.ID = m.Owner.ID
	}
	cmd, err := withKnownProfile(cmd, m, policy)
	if err != nil {
		return nil, meta, err
	}
	if policy == nil || cmd.spec().kind != underPolicy || !m.Registered || m.hasAdopted(policy) {
		events, err := m.eventsOf(cmd, meta)
		if err != nil {
			return nil, meta, err
		}
		return nameUnknown(m, events), meta, nil
	}
	if c := policy.Policy.Currency(); c != "" && c != m.Profile.Currency {
		return nil, meta, &Invalid{"policy", "limits of " + policy.Name + " are in " + string(c) +
			", the merchant's wallet is in " + string(m.Profile.Currency)}
	}
	adopted := PolicyAdopted(*policy)
	under := *m // shallow: decide only reads
	under.Adopted = adopted
	events, err := under.eventsOf(cmd, meta)
	if err != nil || len(events) == 0 {
		return nil, meta, err
	}
	return append([]Event{adopted}, events...), meta, nil
}

// eventsOf returns the command's events, followed by their consequences for the promises that they touch.
func (m *Merchant) eventsOf(cmd Command, meta Meta) ([]Event, error) {
	events, err := cmd.decide(m, meta)
	if err != nil {
		return nil, err
	}
	m.addRemedy(events, cmd, meta)
	own := len(events)
	events = m.settle(events, meta)
	if n := len(events); n > own && n > maxStatementEvents { // only a statement comes close
		return nil, tooManyEvents(n)
	}
	m.noteAffected(events)
	return events, checkNames(events)
}

// hasAdopted tells whether p is what m decides under. A policy of another name
// replaces the adopted one (the platform moved the merchant); an older version
// of the same name does not. The same version is compared by content, because an
// older release adopts it without the keys that it does not know.
func (m *Merchant) hasAdopted(p *PolicyPublished) bool {
	if p.Name == m.Adopted.Name && p.Version == m.Adopted.Version {
		return p.Policy.equal(&m.Adopted.Policy)
	}
	return p.Name == m.Adopted.Name && p.Version < m.Adopted.Version
}

// Apply folds an event into m. rev is its revision in the stream.
func Apply(m *Merchant, e Event, meta Meta, rev int64) {
	if m.keeping != nil {
		m.keeping.before(m, e)
	}
	m.turn(&meta, rev)
	e.apply(m, meta)
}

// turn is what every event changes.
func (m *Merchant) turn(meta *Meta, rev int64) {
	m.Rev, m.At = rev, meta.EffectiveAt
	if m.Sealed.Since.IsZero() {
		m.Sealed.Since = meta.EffectiveAt
	}
}

// EventName is the stored type and version of an event.
func EventName(e Event) (name string, version int) {
	s := e.spec()
	return s.name, s.version
}

// TypeName is the stored type of an event, whatever its version.
func TypeName(e Event) string { return e.spec().name }
