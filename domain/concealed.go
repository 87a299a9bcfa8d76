package domain

import (
	"cmp"
	"strconv"
	"strings"
)

// concealed is what the platform has stated of an order, although its stored details show a higher refund or a
// firmer stop. It comes in their Supersedes, as "confirmations.refunded.revision.stop". The revision changes when
// the refund or the stop is stated again.
type concealed struct {
	confirmations string // how often the platform has confirmed what staff gave; each time changes the stored details
	refunded      int64
	stop          string
}

func (o *OrderFacts) concealed() concealed {
	var fields [4]string
	copy(fields[:], strings.SplitN(o.Supersedes, ".", len(fields)))
	refunded, _ := strconv.ParseInt(fields[1], 10, 64) // 0 if there is none
	return concealed{fields[0], refunded, fields[3]}
}

// narrowedBy returns the request's details with the refund and the stop that the superseded ones conceal, or nil
// if those add nothing. The result keeps the note of them, so that a replay reads it in the same way.
func (b *Basis) narrowedBy(stored *OrderFacts) *OrderFacts {
	own, stated, currency := b.Order, stored.concealed(), stored.Total.Currency
	own.State, own.Refunded = cmp.Or(stated.stop, own.State), max(stated.refunded, own.Refunded)
	if own == b.Order {
		return nil
	}
	return &OrderFacts{
		ID: stored.ID, State: own.State, Customer: own.Customer, Payee: own.Payee, Parts: Several(own.parts()),
		Total: Money{own.Total, currency}, Refunded: Money{own.Refunded, currency}, Supersedes: stored.Supersedes,
	}
}
