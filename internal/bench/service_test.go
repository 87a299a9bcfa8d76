package bench

import (
	"context"
	"io"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/server"
)

// benchmarkTime is long enough for a profile to have all that goes on.
const benchmarkTime = 3 * time.Second

// BenchmarkService is for profiles of what service_hot measures, its client included. make
// profile takes the one that the program is compiled with.
func BenchmarkService(b *testing.B) { benchmarkService(b, 1) }

// BenchmarkServiceMany is for profiles of what service_many measures.
func BenchmarkServiceMany(b *testing.B) { benchmarkService(b, serviceWallets) }

func benchmarkService(b *testing.B, merchants int) {
	s, stop := serveInProcess(b, merchants)
	defer stop()
	for b.Loop() {
		r, err := s.Run(b.Context(), Load{For: benchmarkTime, Merchants: merchants})
		if err != nil {
			b.Fatal(err)
		}
		b.ReportMetric(r.PerSecond(), "payouts/s")
		b.ReportMetric(microseconds(r.CPUPerAck()), "cpu-µs/payout")
		b.ReportMetric(milliseconds(r.Lag), "lag-ms")
	}
}

// serveInProcess serves a new ledger until the function is called.
func serveInProcess(b *testing.B, merchants int) (*Service, func()) {
	s := &Service{Home: filepath.Join(b.TempDir(), "home")}
	if err := s.prepare(b.Context(), merchants); err != nil {
		b.Fatal(err)
	}
	cfg := map[string]string{
		"AMENDS_LIMITS_PERSON": "none", "AMENDS_LIMITS_MERCHANT": "none", "AMENDS_LIMITS_SYSTEM": "none", "AMENDS_NATS_LISTEN": "127.0.0.1:0",
	}
	conf, err := settings.New(settings.File{}, func(name string) string { return cfg[name] }, func(string) (string, bool) { return "", false })
	if err != nil {
		b.Fatal(err)
	}
	ctx, stop := context.WithCancel(b.Context())
	b.Cleanup(stop)
	listens, ended := make(chan string, 1), make(chan error, 1)
	go func() {
		ended <- server.Run(ctx, server.Options{
			Home: datadir.Home(s.Home), Config: conf, Listen: "127.0.0.1:0", Out: io.Discard, Log: io.Discard,
			Tell: func(_ context.Context, s *server.Service) error {
				listens <- s.Address
				return nil
			},
		})
	}()
	select {
	case address := <-listens:
		s.Addr = strings.TrimPrefix(address, "http://")
	case err := <-ended:
		b.Fatal(err)
	}
	return s, func() {
		stop()
		if err := <-ended; err != nil {
			b.Error(err)
		}
	}
}
