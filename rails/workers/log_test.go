package workers_test

import (
	"context"
	"log/slog"
	"strings"
	"sync"
	"testing"

	"github.com/amends-ledger/amends/rails/workers"
)

func TestWorkerLogsEachCall(t *testing.T) {
	server, provider := startNATS(t), bank(t)
	shared, _, _ := busy(t, server, provider)
	bench, _ := line(t, server)
	ctx, stop := context.WithCancel(t.Context())
	var log strings.Builder
	var running sync.WaitGroup
	running.Go(func() {
		workers.Work(ctx, bench, provider, workers.Limits{AtOnce: 1}, slog.New(slog.NewTextHandler(&log, nil)))
	})
	p := payment("P2")
	_, err := shared.Pay(t.Context(), p)
	stop()
	running.Wait()
	if err != nil {
		t.Fatal(err)
	}
	if got := log.String(); !strings.Contains(got, "payout=P2 state=paid") || strings.Contains(got, p.Account.ID) {
		t.Errorf("want the payout and its state, without the account:\n%s", got)
	}
}
