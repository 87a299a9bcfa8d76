package bench

import (
	"context"
	"fmt"
)

// measureMemory says what payouts and streams take of memory, as the garbage collector
// counts it. A merge of snapshots that happens to be under way is counted too: hence
// rounds, each in a folder of its own.
func measureMemory(ctx context.Context, e *Env) (rows []Row, err error) {
	payouts, streams := e.Size.Of(5_000, 20_000, 100_000, 400_000), e.Size.Of(5_000, 50_000, 100_000, 400_000)
	for _, m := range []struct {
		row     Row
		n       int
		measure func(ctx context.Context, dir string, n int) (float64, error)
	}{
		{Row{
			Name: "memory_bytes_per_open_payout", Goal: AtMost(goalPayoutMemory),
			What: "memory of the ledger and the timers per open payout", Size: fmt.Sprintf("%d payouts", payouts),
		}, payouts, MemoryPerOpenPayout},
		{Row{
			Name: "memory_bytes_per_stream", Goal: AtMost(goalStreamMemory),
			What: "memory of the log and the ledger per idle merchant", Size: fmt.Sprintf("%d streams", streams),
			Note: "varies from 135 to 160 as the streams double, because the load factor of their map varies from half to full",
		}, streams, MemoryPerStream},
	} {
		if !e.Wants(m.row.Name) {
			continue
		}
		m.row.Unit = "bytes"
		row, err := e.Row(ctx, m.row, func(i int) (Round, error) {
			dir, err := e.Sub(fmt.Sprint(m.row.Name, "-", i))
			if err != nil {
				return Round{}, err
			}
			bytes, err := m.measure(ctx, dir, m.n)
			return Round{Ours: bytes}, err
		})
		if err != nil {
			return nil, err
		}
		rows = append(rows, row)
	}
	return rows, nil
}
