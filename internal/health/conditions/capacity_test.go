package conditions

import (
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/rails/workers"
)

func TestEachLimitIsNamed(t *testing.T) {
	t.Parallel()
	dispatcher := func(kind follow.LimitKind) []Finding {
		return dispatcherLimit("rails", "payouts", follow.Limit{Kind: kind, Size: 77})
	}
	for subject, c := range map[string]struct {
		found []Finding
		fails bool
	}{
		"at_once":           {railLimit("bank", workers.Limits{AtOnce: 77}), false},
		"per_second":        {railLimit("bank", workers.Limits{PerSecond: 77}), false},
		"rails concurrency": {dispatcher(follow.WorkersLimit), false},
		"rails in_flight":   {dispatcher(follow.OpenLimit), true},
		"rails at_provider": {dispatcher(follow.PolledLimit), true},
	} {
		if len(c.found) != 1 || c.found[0].Subject != subject || c.found[0].Fails != c.fails || !strings.Contains(c.found[0].Detail, "77") {
			t.Errorf("%s: %+v", subject, c.found)
		}
	}
	if found := append(railLimit("bank", workers.Limits{}), dispatcher(follow.NoLimit)...); len(found) > 0 {
		t.Errorf("without a limit: %+v", found)
	}
}

func TestBurstIsNoCondition(t *testing.T) {
	t.Parallel()
	var waits lastingWaits
	met := []Finding{{Subject: "at_once"}}
	now := time.Unix(1, 0)
	for i, round := range []struct {
		found []Finding
		want  int
	}{{met, 0}, {nil, 0}, {met, 0}, {met, 1}, {met, 1}, {nil, 0}} {
		now = now.Add(checkEvery)
		if got := waits.filter(round.found, now); len(got) != round.want {
			t.Errorf("round %d: %+v", i, got)
		}
	}
}
