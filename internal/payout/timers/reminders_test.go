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

// An open case has one reminder, whether the dispatcher restarts with its checkpoint or without.
func TestReminderAcrossRestarts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		open := func(key string) (no string) {
			no = w.request(key)
			w.do("cancel "+key, "m", domain.RoleOwner, domain.CancelPayout{Payout: no})
			w.do("dispute "+key, "m", domain.RoleOwner, domain.OpenDispute{Payout: no})
			return no
		}
		waiting, resolved, urgent := open("a"), open("b"), open("c")
		w.do("resolve", "m", domain.RoleOwner, domain.ResolveDispute{Dispute: domain.DisputeID(resolved, 1), Payout: resolved, Outcome: domain.DisputeDismissed})
		w.do("join", "m", domain.RolePlatform, domain.OpenDispute{Payout: urgent, AnswerBy: noon.Add(48 * time.Hour)})
		w.do("join again", "m", domain.RoleAuditor, domain.OpenDispute{Payout: waiting, Why: "no new deadline", Side: domain.SideCustomer})

		checkpoint := &follow.Memory{}
		for _, step := range []struct {
			days   time.Duration
			keeper follow.Keeper
			want   []string
		}{
			{0, checkpoint, nil},
			{1, checkpoint, []string{urgent}},
			{11, checkpoint, []string{urgent, waiting}},
			{30, &follow.Memory{}, []string{urgent, waiting}},
		} {
			d := New(Options{Ledger: w.Ledger, Store: w.store, Keeper: step.keeper, Clock: w.clock})
			ctx, stop := context.WithCancel(t.Context())
			go d.Run(ctx)
			time.Sleep(time.Hour)
			w.clock.Advance(step.days * 24 * time.Hour)
			time.Sleep(2 * maxSleep)
			if active := d.Stats().Active; active != 0 {
				t.Errorf("%d disputes count as open payouts", active)
			}
			stop()
			synctest.Wait()
			if got := w.reminded(); !slices.Equal(got, step.want) {
				t.Fatalf("at %s the reminders are about %v, want %v", w.clock.Now(), got, step.want)
			}
		}
	})
}

func (w *world) reminded() (payouts []string) {
	for e, err := range w.store.ReadStream(w.t.Context(), domain.MerchantStream("m"), 0, eventstore.ReadOptions{}) {
		if err != nil {
			w.t.Fatal(err)
		}
		if e.Type == domain.TypeName(domain.DisputeReminded{}) {
			no, _ := domain.PayoutOf(e.Data)
			payouts = append(payouts, no)
		}
	}
	return payouts
}
