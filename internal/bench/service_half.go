package bench

import (
	"context"
	"fmt"
	"time"
)

// halfRecord is about what the log keeps of a request.
const halfRecord = 1_000 // bytes

// half asks for so many payouts a second, of the service and of L2 in turn. L2 has next to
// nothing to do: how long its callers wait is the machine's and the disk's part.
func (s *serviceAtWork) half(ctx context.Context, perSecond float64) (Row, error) {
	bare, err := startL2(s.e.Dir, httpConnections, halfRecord)
	if err != nil {
		return Row{}, err
	}
	defer bare.close()
	load, err := loadOf(bare.server.addr, s.Token, 1, httpConnections)
	if err != nil {
		return Row{}, err
	}
	defer load.close()
	var ours, theirs Latencies
	row, err := s.e.Row(ctx, Row{
		Name: "service_half_p99_ms", Unit: "ms", Goal: AtMost(goalServiceP99),
		What: "p99 request latency at 50% of the service_hot load", Against: "L2 of http_64 at the same request rate", Size: s.size,
	}, func(i int) (round Round, err error) {
		mine := func() error {
			r, err := s.ask(ctx, 1, perSecond)
			ours.merge(&r.Latencies)
			round.Ours, round.LongestMS, round.Stalls = milliseconds(r.Latencies.Quantile(0.99)), milliseconds(r.Latencies.Max()), r.Latencies.Stalls()
			return err
		}
		other := func() error {
			r, err := Paced(httpConnections, perSecond, serviceTime(s.e.Size), load.do)
			theirs.merge(&r.Latencies)
			round.Ceiling = milliseconds(r.Latencies.Quantile(0.99))
			return err
		}
		err = inTurn(i, mine, other)
		return round, err
	})
	row.Note = "ours: " + waits(&ours) + "; L2: " + waits(&theirs)
	return row, err
}

// waits tells of the longest calls.
func waits(l *Latencies) string {
	return fmt.Sprintf("%d of %d requests took more than %s, the longest %.0f ms", l.Stalls(), l.n, stalled, milliseconds(l.Max()))
}

func milliseconds(d time.Duration) float64 { return d.Seconds() * 1000 }
