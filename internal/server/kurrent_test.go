package server

import (
	"slices"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/eventstore/kurrent/kurrenttest"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/kurrentreads"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/node"
)

func shoppingOnKurrent(t *testing.T) (*shopping, *kurrenttest.Fake) {
	fake := kurrenttest.NewWithoutTLS(t, 1)
	s := startShopping(t, node.Options{Store: datadir.Engine{Address: fake.URL()}})
	s.set("1", "completed")
	return s, fake
}

// The one read makes a permission that another node has revoked count at once. The platform has
// no permissions in the merchant's stream.
func TestCallsOfAStatusQuery(t *testing.T) {
	s, _ := shoppingOnKurrent(t)
	no := s.request(payoutOn("1"))
	fresh := client.MinPosition(valueOf(s.confirm(no)).Position)
	valueOf(s.m1.AwaitPayout(t.Context(), no))
	if reads := kurrentreads.Median(func(int) { valueOf(s.m1.Payout(t.Context(), no, fresh, asOwner)) }); reads != 1 {
		t.Errorf("%d reads for the owner, want 1", reads)
	}
	if reads := kurrentreads.Median(func(int) { valueOf(s.m1.Payout(t.Context(), no, fresh)) }); reads != 0 {
		t.Errorf("%d reads for the platform, want none", reads)
	}
}

func TestDeletedStreamIsReported(t *testing.T) {
	const stream = "amends-merchant-m1"
	s, fake := shoppingOnKurrent(t)
	fake.Delete(stream)
	poll.Until(t, "the condition, without a command", func() bool {
		return slices.ContainsFunc(valueOf(s.api.Health(t.Context())).Conditions, func(c types.Condition) bool { return c.Name == "stream_damaged" && c.Subject == stream })
	})
	s.refuses("LOG_CORRUPT", "was deleted")(s.m1.RequestPayout(t.Context(), payoutOn("1"), asOwner))
	valueOf(s.m2.Credit(t.Context(), types.Movement{Money: yuan("1.00"), Reference: "bank-2"}))
}

func TestReadyDuringAShortOutageButNotWithAnOlderLog(t *testing.T) {
	s, fake := shoppingOnKurrent(t)
	earlier := fake.Copy()
	valueOf(s.m2.Credit(t.Context(), types.Movement{Money: yuan("1.00"), Reference: "bank-2"}))
	poll.Until(t, "the node to be ready", func() bool { return valueOf(s.api.Ready(t.Context())).Ready })
	fake.Stop()
	if got := valueOf(s.api.Ready(t.Context())); !got.Ready {
		t.Errorf("without a leader: %+v", got.Checks)
	}
	fake.Restore(earlier)
	fake.Start()
	poll.Until(t, "the node to notice the older log", func() bool { return s.service.Load().HistoryErr() != nil })
	if valueOf(s.api.Ready(t.Context())).Ready {
		t.Error("the node is ready although its log is behind")
	}
}
