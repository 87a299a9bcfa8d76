package domain

import (
	"maps"
	"slices"
)

// preview returns a state in which events can be tried without changing m. It copies a record when
// that is first read.
func (m *Merchant) preview() *Merchant {
	c := *m
	c.original, c.missed = m, nil
	c.startEmpty()
	c.Agents = map[string]*Account{}
	c.Breaks, c.Orderless, c.Strangers = maps.Clone(m.Breaks), maps.Clone(m.Orderless), maps.Clone(m.Strangers)
	c.Explained = slices.Clip(m.Explained)
	c.closed, c.timers, c.keeping = retirees{}, nil, nil
	return &c
}

// try applies an event to a preview. It must be one for which promisePayout names a payout.
func (m *Merchant) try(e Event, meta Meta) {
	m.copyAccount(meta.Actor)
	if p := m.findPayout(e.spec().payout); p != nil {
		m.copyAccount(p.By)
	}
	Apply(m, e, meta, m.Rev+1)
}

// copyAccount gives a preview an agent's account, whose usage events change.
func (m *Merchant) copyAccount(a Actor) {
	source := m.original.Agents[a.ID]
	if source != nil && m.Agents[a.ID] == nil {
		m.Agents[a.ID] = new(*source)
	}
}

// copyRecord gives a preview a record of its original, if that has it in memory.
func (m *Merchant) copyRecord(k ColdKey) {
	source := m.original.find(k)
	if source == nil {
		m.original.noteMiss(k.Kind, k.ID)
		return
	}
	if err := m.Recall(Cold{k.Kind, k.ID, packRecord(nil, k.Kind, source)}); err != nil {
		panic("domain: a record does not read back: " + err.Error())
	}
}
