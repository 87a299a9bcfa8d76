package notices_test

import (
	"slices"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/eventlog/moves/movestest"
)

// With a checkpoint in the format of release 5d570760, a queued notification is sent together
// with what happened during the upgrade.
func TestReleasedCheckpointLoads(t *testing.T) {
	const stored = `{"position":2,"last":{"position":2,"stream":"merchant-m1","revision":1,"id":"00000000-0000-4000-8000-000000000001"},` +
		`"groups":{"failed":{"count":1,"lines":["queued"],"of":[{"merchant":"m1","payout":"P0"}],"merchant":"m1","payout":"P0","due":"2000-01-01T00:01:00Z"}}}`
	inShop(t, func(s *shop) {
		movestest.Fill(s.t, s.store, 2)
		s.fails("m1", 1)
		if err := s.o.Keeper.Save([]byte(stored)); err != nil {
			s.t.Fatal(err)
		}
		defer s.run()()
		if sent := s.take(2 * time.Minute); len(sent) != 1 || !slices.Equal(sent[0].Lines, []string{"queued", "m1 · P1 · CNY 12.30 · agent amy · " + wrongName}) {
			s.t.Errorf("sent %+v", sent)
		}
	})
}
