package notices_test

import (
	"slices"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/eventlog/moves"
	"github.com/amends-ledger/amends/internal/eventlog/moves/movestest"
)

// After a move, what happened during the downtime is reported, and nothing is reported twice.
func TestAfterMove(t *testing.T) {
	for _, released := range []bool{false, true} {
		dir := t.TempDir()
		inShop(t, func(s *shop) {
			stop := s.run()
			for n := range 3 {
				s.fails("m1", n)
			}
			s.take(2 * time.Minute)
			stop()
			s.fails("m1", 3)
			moved := movestest.NewLog(3)
			movestest.Move(t, dir, s.store, moved)
			s.store, s.o.Store = moved, moved
			if released {
				s.o.Moves = moves.NewTable(dir, moved)
				if err := s.o.Keeper.Save([]byte(`{"position":3}`)); err != nil {
					t.Fatal(err)
				}
			}
			defer s.run()()
			if told := s.take(2 * time.Minute); len(told) != 1 || !slices.Equal(told[0].Lines, []string{"m1 · P3 · CNY 12.30 · agent amy · " + wrongName}) {
				t.Errorf("cursor of an earlier release: %v; got %+v", released, told)
			}
		})
	}
}
