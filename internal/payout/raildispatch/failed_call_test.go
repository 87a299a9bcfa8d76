package raildispatch_test

import (
	"context"
	"errors"
	"testing"

	"github.com/amends-ledger/amends/internal/network/failedcall"
	"github.com/amends-ledger/amends/rails"
)

// failingQueries names the payee in the record of each query.
type failingQueries struct {
	*payer
	records chan rails.FailedCall
}

func (r failingQueries) Query(ctx context.Context, reference string) (rails.Result, error) {
	ctx, failed := failedcall.Collect(ctx)
	rails.FailedCall{Status: 500, Message: "李四的账户正在审核"}.Log(ctx)
	select {
	case r.records <- failed.Records()[0]:
	default:
	}
	return r.payer.Query(ctx, reference)
}

// A rail is given no payee with a query, so only the dispatcher can remove the name.
func TestRecordOfAQueryNamesNobody(t *testing.T) {
	w := newWorld(t)
	w.merchant("m")
	lost := []answer{{rails.Result{}, errors.New("no response")}}
	rail := failingQueries{&payer{name: "own", pays: lost, asks: lost}, make(chan rails.FailedCall, 1)}
	o := w.options()
	o.Rail, o.Payees = rail, accounts{"cu_a": {Kind: rails.KindBank, ID: "6222021234567894", Name: "李四"}}
	w.dispatch(o)
	w.Request("m", "a", 500)
	w.Eventually(func() string { return "a query" }, func() bool { return len(rail.records) > 0 })
	if got := (<-rail.records).Message; got != "****的账户正在审核" {
		t.Errorf("the record has %q", got)
	}
}
