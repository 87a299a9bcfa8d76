package ledger_test

import (
	"context"
	"iter"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/ledger"
)

// scanCounter counts the scans of a log from its start.
type scanCounter struct {
	eventstore.Store
	scans int
}

func (s *scanCounter) ReadAll(ctx context.Context, after eventstore.Position, f eventstore.Filter, limit int) iter.Seq2[eventstore.Recorded, error] {
	if after == 0 && limit == 0 {
		s.scans++
	}
	return s.Store.ReadAll(ctx, after, f, limit)
}

func TestDirKeepsTheKeysOfItsOwnLog(t *testing.T) {
	t.Parallel()
	ctx, dir := t.Context(), t.TempDir()
	newLog := func() *scanCounter {
		store, err := segment.Open(ctx, segment.Options{Dir: t.TempDir()})
		check(err)
		t.Cleanup(func() { check(store.Close()) })
		return &scanCounter{Store: store}
	}
	isRepeated := func(log *scanCounter, dir, key string) bool {
		log.scans = 0
		l, err := ledger.Open(ctx, ledger.Options{Store: log, Dir: dir})
		check(err)
		defer func() { check(l.Close()) }()
		receipt, err := l.Do(ctx, ledger.Request{
			Key: key, Actor: domain.Actor{Role: domain.RolePlatform},
			Command: domain.PublishPolicy{Name: key, Policy: domain.DefaultPolicy("CNY")},
		})
		check(err)
		return receipt.Repeated
	}
	first, second := newLog(), newLog()
	if isRepeated(first, dir, "a") || !isRepeated(first, dir, "a") || first.scans != 0 {
		t.Errorf("after a restart with Dir, the key was lost, or the log scanned (%d times)", first.scans)
	}
	if !isRepeated(first, "", "a") || first.scans == 0 {
		t.Errorf("without Dir, the key was lost, or the log not scanned (%d times)", first.scans)
	}
	if isRepeated(second, "", "b") || !isRepeated(second, dir, "b") || isRepeated(second, dir, "a") {
		t.Error("the index of another log was trusted")
	}
}
