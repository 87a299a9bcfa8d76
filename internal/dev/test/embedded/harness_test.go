package embedded_test

import (
	"context"

	"github.com/amends-ledger/amends/rails"
)

type slowBank struct{ accepted chan rails.Payment }

func (slowBank) Name() string { return "slow-bank" }

func (b slowBank) Pay(_ context.Context, p rails.Payment) (rails.Result, error) {
	b.accepted <- p
	return rails.Result{State: rails.Pending}, nil
}

func (slowBank) Query(context.Context, string) (rails.Result, error) {
	return rails.Result{State: rails.Pending}, nil
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
