package notices_test

import (
	"sync"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/feed/notices"
)

func TestBurstKeepsTheProvidersRate(t *testing.T) {
	for senders := 1; senders <= 2; senders++ {
		inShop(t, func(s *shop) {
			var sending sync.WaitGroup
			for range senders {
				paced := notices.Pace(channel{s}, clock.Real{}, senders)
				for range 40 {
					sending.Go(func() { _ = paced.Send(s.t.Context(), notices.Message{}) })
				}
			}
			inSecond := len(s.take(time.Second))
			inMinute := inSecond + len(s.take(time.Minute))
			sending.Wait()
			if all := inMinute + len(s.take(0)); inSecond > 5 || inMinute > 20 || all != 40*senders {
				s.t.Errorf("%d senders: %d messages in a second, %d in a minute, %d in all", senders, inSecond, inMinute, all)
			}
		})
	}
}

func TestChannelFailsAfterThreeMessagesInARow(t *testing.T) {
	inShop(t, func(s *shop) {
		paced := notices.Pace(channel{s}, clock.Real{}, 1)
		for i, step := range []struct{ away, fails bool }{
			{true, false}, {true, false}, {false, false}, {true, false}, {true, false}, {true, true}, {false, false},
		} {
			s.set(func() { s.away = step.away })
			_ = paced.Send(s.t.Context(), notices.Message{})
			if (paced.Failure() != nil) != step.fails {
				s.t.Errorf("after message %d: %v", i, paced.Failure())
			}
		}
	})
}
