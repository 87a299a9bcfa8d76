package live

import (
	"context"
	"fmt"
	"iter"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/eventlog/logindex"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// scanned counts the events that reads of the whole log pass.
type scanned struct {
	eventstore.Store
	events int64
}

func (s *scanned) ReadAll(ctx context.Context, after eventstore.Position, f eventstore.Filter, limit int) iter.Seq2[eventstore.Recorded, error] {
	return func(yield func(eventstore.Recorded, error) bool) {
		s.events += must(eventstore.Count(ctx, s.Store, after, must(s.Tail(ctx))))
		s.Store.ReadAll(ctx, after, f, limit)(yield)
	}
}

func TestImportIsFoundWithoutReadingTheLog(t *testing.T) {
	t.Parallel()
	log := newWrittenLog("shop")
	store, views := &scanned{Store: log}, must(projections.OpenMemory(projections.Options{}))
	defer views.Close()
	short := Shortcuts{Index: logindex.New(store, &follow.Memory{}, eventtypes.Rare()), Views: views}
	catchUp := func() {
		projtest.Run(t, log.Log, views, []*projections.View{records.View()}, projections.RunnerOptions{})
		must(findImport(t.Context(), short.Index, 0, domain.MerchantRegistered{}))
	}
	expect := func(when string, want bool, atMost int64) {
		t.Helper()
		store.events = 0
		if got := must(hasImport(t.Context(), store, short)); got != want || store.events > atMost {
			t.Errorf("%s: %t after %d events, want %t after at most %d", when, got, store.events, want, atMost)
		}
	}
	const payouts = 50
	for i := range payouts {
		log.add("shop", requested(fmt.Sprint(i), "api"))
	}
	expect("without a view", false, 2*(payouts+1))
	catchUp()
	expect("no import", false, 0)
	log.add("shop", requested("past", domain.EntryBackfill))
	expect("the view is behind", true, 2)
	catchUp()
	expect("the view has it", true, 0)
}

func TestSetUpOfAnImportIsFound(t *testing.T) {
	t.Parallel()
	log := newWrittenLog()
	log.addWithKey("shop", "backfill/register", domain.MerchantRegistered{Merchant: "shop", Profile: domain.Profile{Zone: "UTC", Currency: "CNY"}})
	if !must(hasImport(t.Context(), log, Shortcuts{Index: logindex.New(log, &follow.Memory{}, eventtypes.Rare())})) {
		t.Error("the merchant of an import can go live")
	}
}
