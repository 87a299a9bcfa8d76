package raildispatch

import (
	"context"

	"github.com/amends-ledger/amends/rails"
)

// gone stands for a rail that has payouts and is no longer connected.
type gone string

func (g gone) Name() string { return string(g) }

func (g gone) Pay(context.Context, rails.Payment) (rails.Result, error) {
	return rails.Result{}, g.trouble()
}

func (g gone) Query(context.Context, string) (rails.Result, error) {
	return rails.Result{}, g.trouble()
}

func (g gone) trouble() error {
	return &rails.Trouble{Code: codeNotConnected, Do: "rail " + string(g) + " has payments that have not ended, and no settings any more: put them back, with closed: true if it is to get nothing new"}
}
