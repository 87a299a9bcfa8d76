package audit

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
)

// KeyIndex is an index of the ids of commands, to be compared with the log: under
// which revision of its stream is the first event of a command?
type KeyIndex struct {
	// Position is how far it is complete: it may have keys of later events, and
	// need not have them all.
	Position eventstore.Position
	// Each calls visit with every key, once. It is called again if something
	// differs.
	Each func(visit func(id uuid.UUID, revision int64) error) error
}

// differ reads the index, and tells whether anything must be looked at.
func (c *commands) differ() (bool, error) {
	if c.index == nil {
		return false, nil
	}
	err := c.index.Each(func(id uuid.UUID, revision int64) error {
		key := c.sums.id(id)
		c.sums.take(key, said{key: key, n: revision})
		return nil
	})
	if err != nil {
		return false, fmt.Errorf("read key index: %w", err)
	}
	return c.sums.differ(), nil
}

// indexed are the keys of the index that have to be looked at.
type indexed struct {
	commands *commands
	keys     map[uuid.UUID]int64
}

func (x *indexed) load() error {
	return x.commands.index.Each(func(id uuid.UUID, revision int64) error {
		if x.commands.sums.looksAt(x.commands.sums.id(id)) {
			x.keys[id] = revision
		}
		return nil
	})
}

// add tells what is wrong with the key of the first event of a command.
func (x *indexed) add(e *eventstore.Recorded) (wrong string) {
	c := x.commands
	if c.index == nil || !c.sums.looksAt(c.sums.id(e.ID)) {
		return ""
	}
	revision, ok := x.keys[e.ID]
	delete(x.keys, e.ID)
	switch {
	case !ok && e.Position <= c.index.Position:
		return fmt.Sprintf("the key index, complete up to position %d, does not have command %s", c.index.Position, e.ID)
	case ok && revision != e.Revision:
		return fmt.Sprintf("the key index has command %s at revision %d", e.ID, revision)
	}
	return ""
}

// left are keys that no event of the log has.
func (x *indexed) left() (wrong []string) {
	for id, revision := range x.keys {
		wrong = append(wrong, fmt.Sprintf("the key index has command %s at revision %d, the log does not have it", id, revision))
	}
	slices.SortFunc(wrong, cmp.Compare[string])
	return wrong
}
