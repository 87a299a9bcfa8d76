package domain

import (
	"cmp"
	"strconv"
	"strings"
)

// concealed is what the platform has stated of an order, although its stored details show a higher refund or a
// firmer stop. It comes in their Supersedes, as "changes.refunded.revision.stop".
type concealed struct {
	changes  string // counts updates that change the stored details, although those may look the same
	refunded int64
	revision string // changes when a refund or a stop is stated, even the same again
	stop     string
}

func (o *OrderFacts) concealed() concealed {
	var fields [4]string
	copy(fields[:], strings.SplitN(o.Supersedes, ".", len(fields)))
	refunded, _ := strconv.ParseInt(fields[1], 10, 64) // 0 if there is none
	return concealed{fields[0], refunded, fields[2], fields[3]}
}

func (c concealed) mark() string { return markOf(c.revision) }

// narrowedBy returns the request's details with the refund and the stop that the superseded ones conceal, or nil
// if those add nothing. The result keeps the note of them, so that a replay reads it in the same way.
func (b *Basis) narrowedBy(stored *OrderFacts) *OrderFacts {
	hidden := stored.concealed()
	state, refunded := cmp.Or(hidden.stop, b.Order.State), max(hidden.refunded, b.Order.Refunded)
	if state == b.Order.State && refunded == b.Order.Refunded {
		return nil
	}
	if b.Stated == nil {
		return stored
	}
	own := *b.Stated
	own.State, own.Refunded, own.Supersedes = state, Money{refunded, own.Total.Currency}, stored.Supersedes
	return &own
}
