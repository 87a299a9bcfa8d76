package fraud

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/eventlog/moves"
	"github.com/amends-ledger/amends/internal/eventlog/moves/movestest"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// What is complete while the service is away is raised when it is back, what it raised before
// is not raised again, and the first run leaves history alone.
func TestLive(t *testing.T) {
	own, err := segment.Open(t.Context(), segment.Options{Dir: "/log", FS: vfs.NewMem()})
	if err != nil {
		t.Fatal(err)
	}
	defer own.Close()
	var store eventstore.Store = own
	night, n := time.Date(2026, 12, 1, 23, 0, 0, 0, time.UTC), 0
	threeAtNight := func(agent string) {
		for range 3 {
			n++
			h := payout("shop", agent, night.Add(time.Duration(n)*time.Minute), fmt.Sprint(agent, n), "", "", int64(1000+n), 0, 0, "")
			meta := domain.Meta{ID: uuid.New(), Key: "k", Fingerprint: "0123456789abcdef", Actor: h.by, EffectiveAt: h.at, RecordedAt: h.at}
			s, err := domain.Encode(h.e, meta, 0, 1)
			if err != nil {
				t.Fatal(err)
			}
			if _, err := store.Append(t.Context(), eventstore.Write{Stream: domain.MerchantStream("shop"), Expect: eventstore.Expect{Kind: eventstore.Any}, Events: []eventstore.Event{
				{ID: meta.EventID(0), Type: s.Type, Version: s.Version, RecordedAt: h.at, Data: s.Data, Meta: s.Meta},
			}}); err != nil {
				t.Fatal(err)
			}
		}
	}
	keeper, raised, busy := &follow.Memory{}, make(chan string, 10), true
	snapshot := &follow.Memory{}
	run := func() (stop func()) {
		ctx, cancel := context.WithCancel(t.Context())
		ended := make(chan error)
		l := &Live{Store: store, Keeper: keeper, Snapshot: snapshot, Log: slog.New(slog.DiscardHandler), Raise: func(_ context.Context, h *Hit) error {
			if busy = !busy; !busy { // each second try is taken
				return errors.New("busy")
			}
			raised <- h.Finding()
			return nil
		}}
		go func() { ended <- l.Run(ctx) }()
		return func() {
			cancel()
			if err := <-ended; !errors.Is(err, context.Canceled) {
				t.Errorf("it ends with %v", err)
			}
		}
	}
	next := func(want string) {
		t.Helper()
		select {
		case got := <-raised:
			if got != want {
				t.Errorf("raised %s, want %s", got, want)
			}
		case <-time.After(time.Minute):
			t.Fatalf("%s is not raised", want)
		}
	}
	threeAtNight("amy")
	stop := run()
	poll.Until(t, "a checkpoint", func() bool {
		text, _ := keeper.Load()
		return text != nil
	})
	threeAtNight("bob")
	next("after-hours/Pbob6")
	stop()
	threeAtNight("cat")
	store = movestest.NewLog(2) // the log moves to other positions
	movestest.Copy(t, own, store)
	stop = run()
	next("after-hours/Pcat9")
	threeAtNight("dan")
	next("after-hours/Pdan12")
	stop()
	if len(raised) > 0 {
		t.Errorf("%s is raised as well", <-raised)
	}
}

// A Watch that is restored before every event finds what an uninterrupted one does.
func TestSnapshotKeepsEverything(t *testing.T) {
	log, random := projtest.NewLog(), rand.New(rand.NewPCG(1, 2))
	at := time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)
	l := &Live{Store: log, Snapshot: &follow.Memory{}, Log: slog.Default()}
	whole, detectors := New(Defaults(), nil), map[string]bool{}
	for n := range 200 {
		at = at.Add(time.Duration(random.IntN(8*60)) * time.Minute)
		shop := fmt.Sprint("shop", n%3)
		h := payout(shop, "amy", at, fmt.Sprint(n), "", "", 999, 0, 0, "")
		switch limit := (domain.Money{Minor: 1000, Currency: "CNY"}); n / 3 {
		case 0:
			h.e = domain.MerchantRegistered{Profile: domain.Profile{Zone: "Asia/Shanghai", Currency: "CNY"}}
		case 1:
			quota := domain.QuotaSet{Agent: "amy"}
			quota.PerPayout = &limit
			h.e = quota
		}
		s, err := domain.Encode(h.e, domain.Meta{Key: "k", Fingerprint: "0123456789abcdef", Actor: h.by, EffectiveAt: at}, 0, 1)
		_, appendErr := log.Append(t.Context(), eventstore.Write{Stream: domain.MerchantStream(shop), Expect: eventstore.At(int64(n/3 - 1)), Events: []eventstore.Event{
			{ID: uuid.New(), Type: s.Type, Version: s.Version, RecordedAt: at, Data: s.Data, Meta: s.Meta},
		}})
		e, readErr := eventstore.Last(t.Context(), log)
		restored, _ := l.loadSnapshot(t.Context())
		got, gotErr := restored.See(&e)
		want, wantErr := whole.See(&e)
		if err := errors.Join(err, appendErr, readErr, gotErr, wantErr); err != nil || fmt.Sprint(got) != fmt.Sprint(want) {
			t.Fatalf("event %d: %v, want %v: %v", n, got, want, err)
		}
		for _, hit := range want {
			detectors[hit.Detector] = true
		}
		l.saveSnapshot(restored, moves.Mark(&e))
	}
	if !detectors[AfterHours] || !detectors[NearLimit] {
		t.Errorf("only %v had hits", detectors)
	}
	l.Store = projtest.NewLog()
	if w, seen := l.loadSnapshot(t.Context()); seen.Position != 0 || len(w.merchants) > 0 {
		t.Error("the snapshot of another log was used")
	}
}
