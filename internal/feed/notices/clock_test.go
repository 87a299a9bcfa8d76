package notices_test

import (
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
)

func TestJumpSendsCollectedNotifications(t *testing.T) {
	inShop(t, func(s *shop) {
		wall := clock.NewManual(time.Now())
		s.o.Clock = clock.Movable(wall.Now)
		defer s.run()()
		s.fails("m1", 1)
		if sent := s.take(200 * time.Millisecond); len(sent) != 0 {
			s.t.Errorf("before the jump: %v", sent)
		}
		wall.Advance(time.Minute)
		if sent := s.take(200 * time.Millisecond); len(sent) != 1 {
			s.t.Errorf("after the jump: %v", sent)
		}
	})
}
