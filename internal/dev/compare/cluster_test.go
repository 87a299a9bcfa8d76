package compare

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/amends-ledger/amends/internal/bench"
	"github.com/amends-ledger/amends/internal/dev/test/postgres"
	"github.com/amends-ledger/amends/internal/network/port"
)

const clusterMerchants = 100

// cluster measures the same loads on the embedded ledger, and on one node with JetStream and PostgreSQL.
func (s *side) cluster(ctx context.Context) ([]figure, error) {
	embedded, err := s.clusterLoads(ctx, "embedded", s.home())
	if err != nil {
		return nil, err
	}
	dir, err := os.MkdirTemp(s.dir, "cluster")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	database, err := postgres.Start(ctx, dir)
	if err != nil {
		return nil, err
	}
	defer database.Close()
	databasePID, err := database.PID()
	if err != nil {
		return nil, err
	}
	store, url, err := startJetStream(ctx, dir)
	if err != nil {
		return nil, fmt.Errorf("start nats-server: %w", err)
	}
	defer func() { _, _ = store.Process.Kill(), store.Wait() }()
	node, home := *s, filepath.Join(dir, "home")
	node.env = []string{"AMENDS_STORE=" + url, "AMENDS_VIEWS=" + database.URL}
	if err := node.createLedger(ctx, home, clusterMerchants); err != nil {
		return nil, err
	}
	clustered, err := node.clusterLoads(ctx, "cluster", home, databasePID, store.Process.Pid)
	return append(embedded, clustered...), err
}

// clusterLoads counts the CPU time of the service and of its servers.
func (s *side) clusterLoads(ctx context.Context, name, home string, servers ...int) (figures []figure, err error) {
	service := &bench.Service{Home: home, Token: s.token, Env: append([]string{"AMENDS_NATS=off"}, s.env...)}
	defer func() { err = errors.Join(err, service.Stop()) }()
	if err := service.Start(ctx, s.binary); err != nil {
		return nil, err
	}
	if _, err := service.Run(ctx, bench.Load{For: min(warmUp, s.load), Merchants: clusterMerchants}); err != nil {
		return nil, err
	}
	for _, l := range []struct {
		name string
		bench.Load
	}{
		{"hot", bench.Load{For: s.load, Merchants: 1}},
		{"many", bench.Load{For: s.load, Merchants: clusterMerchants}},
		{"batch", bench.Load{For: s.load, Merchants: 1, Batch: 100, Callers: 2}},
	} {
		before := cpuOf(servers...)
		r, err := service.Run(ctx, l.Load)
		if err != nil {
			return nil, err
		}
		r.CPU += cpuOf(servers...) - before
		figures = append(figures, figure{name + "_" + l.name + "_cpu", r.CPUPerAck().Seconds() * 1e6, "µs"})
	}
	return figures, nil
}

func startJetStream(ctx context.Context, dir string) (_ *exec.Cmd, url string, _ error) {
	held, err := port.Hold()
	if err != nil {
		return nil, "", err
	}
	defer held.Close()
	settings, url := filepath.Join(dir, "nats.conf"), "nats://"+held.Address()
	text := fmt.Sprintf("listen: %s\njetstream { store_dir: %q, sync_interval: always }\n", held.Address(), dir)
	if err := os.WriteFile(settings, []byte(text), 0o600); err != nil {
		return nil, "", err
	}
	server := exec.CommandContext(ctx, "nats-server", "-c", settings)
	if err := server.Start(); err != nil {
		return nil, "", err
	}
	conn, err := nats.Connect(url, nats.RetryOnFailedConnect(true), nats.ReconnectWait(idlePause))
	if err == nil {
		defer conn.Close()
		err = conn.FlushTimeout(time.Minute)
	}
	if err != nil {
		return nil, "", errors.Join(err, server.Process.Kill())
	}
	return server, url, nil
}

// cpuOf is the CPU time of processes and their descendants, by Linux's /proc.
func cpuOf(pids ...int) (total time.Duration) {
	const tick = 10 * time.Millisecond
	for _, pid := range pids {
		stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
		if err != nil { // it has ended, and counts for its parent
			continue
		}
		_, afterName, _ := strings.Cut(string(stat), ") ")
		for _, ticks := range numbers(afterName)[11:15] { // user and system time, of itself and of ended children
			total += time.Duration(ticks) * tick
		}
		children, _ := os.ReadFile(fmt.Sprintf("/proc/%d/task/%[1]d/children", pid))
		total += cpuOf(numbers(string(children))...)
	}
	return total
}

// numbers has 0 for a word that is none.
func numbers(text string) (all []int) {
	for word := range strings.FieldsSeq(text) {
		n, _ := strconv.Atoi(word)
		all = append(all, n)
	}
	return all
}
