package webhooks_test

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
)

func TestOnlyAWebhookWhoseCreatorLeftIsStopped(t *testing.T) {
	t.Parallel()
	store, ctx := newStore(t), t.Context()
	var left atomic.Bool
	s := open(t, store, ":memory:", func(o *webhooks.Options) {
		o.AccessEnded = func(_ context.Context, creator, _ string) (bool, error) {
			return left.Load() && creator != "staff", nil
		}
	})
	receivers, ids := map[string]*receiver{}, map[string]string{}
	for _, creator := range []string{"", "staff", "vendor"} { // an earlier release stored none
		receivers[creator] = newReceiver(t)
		w, _, err := s.Add(ctx, "m1", webhooks.Wanted{Address: receivers[creator].URL, Creator: creator})
		if err != nil {
			t.Fatal(err)
		}
		ids[creator] = w.ID
	}
	vendor := receivers["vendor"]
	resume := func() {
		if err := s.Adopt(ctx, "m1", ids["vendor"], "staff"); err != nil {
			t.Fatal(err)
		}
		if _, err := s.Replay(ctx, "m1", ids["vendor"], nil); err != nil {
			t.Fatal(err)
		}
	}
	// Neither of these makes it the staff's while the vendor has access.
	resume()
	if _, err := s.Change(ctx, "m1", ids["vendor"], webhooks.Wanted{Address: vendor.URL, Creator: "staff"}); err != nil {
		t.Fatal(err)
	}
	left.Store(true)
	write(t, store, "m1", "PayoutPaid", 2)
	run(t, s)
	receivers[""].wait(t, 2)
	receivers["staff"].wait(t, 2)
	poll.Until(t, "the vendor's webhook is stopped", func() bool {
		w, err := s.Get("m1", ids["vendor"])
		return err == nil && w.State == webhooks.Stopped
	})
	if got := vendor.wait(t, 0); len(got) > 0 {
		t.Fatalf("the vendor got %v", revisions(got))
	}
	resume()
	if got := revisions(vendor.wait(t, 2)); !slices.Equal(got, []int64{0, 1}) {
		t.Errorf("after the replay, the vendor got %v", got)
	}
}
