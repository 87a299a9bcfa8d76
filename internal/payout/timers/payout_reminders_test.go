package timers

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
)

func (w *world) submitted(key string) (payout string) {
	w.t.Helper()
	payout = w.request(key)
	w.do("confirm "+key, "m", domain.RoleOwner, domain.ConfirmSMS{Payout: payout, Code: "123456"})
	w.do("submit "+key, "m", domain.RoleProcessor, domain.SubmitPayout{Payout: payout, Rail: "wechat"})
	return payout
}

// reminders lists each reminder as its payout and kind, sorted.
func (w *world) reminders() (all []string) {
	for e, err := range w.store.ReadStream(w.t.Context(), domain.MerchantStream("m"), 0, eventstore.ReadOptions{}) {
		if err != nil {
			w.t.Fatal(err)
		}
		event, _ := domain.Decode(e.Type, e.Version, e.Data)
		if reminded, ok := event.(domain.PayoutReminded); ok {
			all = append(all, reminded.Payout+" "+string(reminded.For))
		}
	}
	slices.Sort(all)
	return all
}

// A waiting payout is reminded of once, even if two nodes are running or restart, with or without a checkpoint.
func TestPayoutReminders(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		pending, asked, paid := w.submitted("a"), w.submitted("b"), w.submitted("c")
		w.do("ask", "m", domain.RoleProcessor, domain.RecordPayeeAsked{Payout: asked, Link: "package"})
		w.do("pay", "m", domain.RoleProcessor, domain.RecordPaid{Payout: paid, RailID: "r1"})
		// Replacing a payout that is at its provider waits for an approver, for 24 hours.
		approval := w.do("replace", "m", domain.RoleOwner, domain.RequestPayout{PayoutTerms: domain.PayoutTerms{
			Money: domain.Money{Minor: 10_00, Currency: "CNY"}, Reason: "shipping", Entry: "cli", Replaces: pending,
		}}).Payout()

		early := []string{approval + " approval", asked + " confirmation"}
		late := append([]string{pending + " provider", asked + " provider"}, early...)
		slices.Sort(early)
		slices.Sort(late)
		checkpoint := &follow.Memory{}
		for _, step := range []struct {
			at     time.Duration
			keeper follow.Keeper
			want   []string
			active int
		}{
			{12*time.Hour - time.Second, checkpoint, nil, 1},
			{12 * time.Hour, checkpoint, early, 1},
			{24*time.Hour - time.Second, &follow.Memory{}, early, 1},
			{24 * time.Hour, checkpoint, late, 0},
			{400 * 24 * time.Hour, &follow.Memory{}, late, 0},
		} {
			d := New(Options{Ledger: w.Ledger, Store: w.store, Keeper: step.keeper, Clock: w.clock})
			other := New(Options{Ledger: w.Ledger, Store: w.store, Keeper: &follow.Memory{}, Clock: w.clock})
			ctx, stop := context.WithCancel(t.Context())
			go d.Run(ctx)
			go other.Run(ctx)
			time.Sleep(time.Minute)
			w.clock.Set(noon.Add(step.at))
			time.Sleep(maxSleep + time.Minute)
			active := d.Stats().Active
			stop()
			synctest.Wait()
			if got := w.reminders(); !slices.Equal(got, step.want) || active != step.active {
				t.Fatalf("after %v: reminders %v and %d active, want %v and %d", step.at, got, active, step.want, step.active)
			}
		}
	})
}

// A clock that jumps past a deadline skips the reminder of that deadline.
func TestNoReminderAfterTheDeadline(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		asked := w.submitted("a")
		w.do("ask", "m", domain.RoleProcessor, domain.RecordPayeeAsked{Payout: asked, Link: "package"})
		go New(Options{Ledger: w.Ledger, Store: w.store, Keeper: &follow.Memory{}, Clock: w.clock}).Run(t.Context())
		time.Sleep(time.Minute)
		w.clock.Advance(72 * time.Hour)
		time.Sleep(2 * maxSleep)
		if got, want := w.reminders(), []string{asked + " provider"}; !slices.Equal(got, want) {
			t.Errorf("reminders %v, want %v", got, want)
		}
	})
}

// A payout that is paid within seconds costs no look at the state, and leaves nothing behind.
func TestQuickPayoutIsNeverLookedAt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		looked := &looks{Ledger: w.Ledger}
		d := New(Options{Ledger: looked, Store: w.store, Keeper: &follow.Memory{}, Clock: w.clock})
		go d.Run(t.Context())
		synctest.Wait()
		payout := w.submitted("a")
		time.Sleep(5 * time.Second)
		if active := d.Stats().Active; active != 0 {
			t.Errorf("%d payouts can expire, but the only one is at its provider", active)
		}
		w.do("pay", "m", domain.RoleProcessor, domain.RecordPaid{Payout: payout, RailID: "r1"})
		time.Sleep(2 * maxSleep)
		if _, kept := d.others.Load(payout); looked.n != 0 || kept || d.follower.Has(payout) {
			t.Errorf("%d looks; kept for statistics: %v; watched: %v", looked.n, kept, d.follower.Has(payout))
		}
	})
}
