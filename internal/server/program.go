package server

import (
	"context"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/orders/shop"
	"github.com/amends-ledger/amends/rails"
)

// program describes what an embedding program supplies.
func (o *Options) program() datadir.Program {
	p := datadir.Program{Orders: o.OrderSource != nil}
	if o.Open.Rail != nil {
		p.Rail = o.Open.Rail.Name()
		if own, ok := rails.As[interface{ Accounts() []string }](o.Open.Rail); ok {
			p.Accounts = own.Accounts()
		}
	}
	if o.Open.SMS != nil {
		p.SMS = o.Open.SMS.Name()
	}
	return p
}

// stoppedOrderSource stands in for the order source of a program that is not running. The stored
// orders would not show a refund since then.
func stoppedOrderSource(context.Context, string, string) (*types.OrderFacts, error) {
	return nil, &shop.Error{Cause: "the program that supplies the orders is not running; start it and try again"}
}
