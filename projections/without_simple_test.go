package projections_test

import (
	"context"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/wallet"
)

func TestViewWithoutSimple(t *testing.T) {
	ctx, view := t.Context(), wallet.View()
	view.Simple = nil
	store := must(segment.Open(ctx, segment.Options{Dir: "/log", FS: vfs.NewMem()}))
	defer store.Close()
	l := must(ledger.Open(ctx, ledger.Options{Store: store}))
	defer l.Close()
	policy := domain.PublishPolicy{Name: "standard", Policy: testpolicy.Plain("CNY")}
	published := must(l.Do(ctx, ledger.Request{Actor: domain.Actor{Role: domain.RolePlatform}, Key: "policy", Command: policy}))
	db := must(projections.OpenMemory(projections.Options{}))
	defer db.Close()
	runner := must(projections.NewRunner(store, db, []*projections.View{view}, projections.RunnerOptions{}))
	running, stop := context.WithCancel(ctx)
	ended := make(chan error)
	go func() { ended <- runner.Run(running) }()
	must(0, runner.WaitFor(ctx, published.Position))
	if verdict, err := projections.Verify(ctx, store, db, view); err != nil || verdict.Replay != nil || verdict.Evaluator != nil {
		t.Errorf("Verify returns %+v, %v", verdict, err)
	}
	must(0, runner.Rebuild(ctx, view.Name))
	if _, err := projections.Evaluate(ctx, store, view, 0); err == nil {
		t.Error("Evaluate returns no error")
	}
	stop()
	<-ended
}
