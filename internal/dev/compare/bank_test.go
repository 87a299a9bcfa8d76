package compare

import (
	"context"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/internal/bench"
)

const (
	bankBatches, bankBatch = 20, 100
	bankLatency            = 50 * time.Millisecond
)

// fakeBank pays every order, over TLS and HTTP/1.1.
type fakeBank struct {
	*httptest.Server
	paid, connections atomic.Int64
}

func newFakeBank() *fakeBank {
	b := &fakeBank{}
	routes := http.NewServeMux()
	routes.HandleFunc("POST /payments", b.pay)
	b.Server = httptest.NewUnstartedServer(routes)
	b.Config.ConnState = func(_ net.Conn, state http.ConnState) {
		if state == http.StateNew {
			b.connections.Add(1)
		}
	}
	b.StartTLS()
	return b
}

func (b *fakeBank) pay(w http.ResponseWriter, r *http.Request) {
	var payment map[string]any
	if err := json.NewDecoder(r.Body).Decode(&payment); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	time.Sleep(bankLatency)
	payment["state"], payment["id"] = "paid", fmt.Sprint("B", b.paid.Add(1))
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(http.StatusCreated)
	_ = json.NewEncoder(w).Encode(payment) // the ledger asks again
}

// bank measures bursts on the HTTP rail: each batch is paid before the next is requested.
func (s *side) bank(ctx context.Context) ([]figure, error) {
	bank := newFakeBank()
	defer bank.Close()
	roots, token := filepath.Join(s.dir, "bank.pem"), filepath.Join(s.dir, "bank.token")
	err := errors.Join(
		os.WriteFile(roots, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: bank.Certificate().Raw}), 0o600),
		os.WriteFile(token, []byte("the-token-of-a-fake-bank"), 0o600),
		os.RemoveAll(s.home()), // the template is a sandbox ledger
	)
	if err != nil {
		return nil, err
	}
	live := *s
	live.bankRail, live.env = true, []string{"SSL_CERT_FILE=" + roots}
	add := []string{"rails", "add", "http", "--set", "address=" + bank.URL, "--set", "token=file:" + token, "--set", "per_second=10000"}
	if err := live.createLedger(ctx, s.home(), 1, add); err != nil {
		return nil, err
	}
	service := &bench.Service{Home: s.home(), Token: live.token, Env: live.env}
	s.meet()
	if err := errors.Join(live.sendBursts(ctx, service, bank), service.Stop()); err != nil {
		return nil, err
	}
	return []figure{
		{"bank_cpu", 1e6 * finished{process: service.Process()}.cpuSeconds() / (bankBatches * bankBatch), "µs"},
		{"bank_connections", float64(bank.connections.Load()), "connections"},
	}, nil
}

func (s *side) sendBursts(ctx context.Context, service *bench.Service, bank *fakeBank) error {
	c, err := s.start(ctx, service)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, idleTimeout)
	defer cancel()
	for n := range bankBatches {
		rows := batchRows(n, bankBatch)
		for i := range rows {
			rows[i].Order.Payee = "bank:" + rows[i].OrderNo + ", 张三"
		}
		if err := requestBatch(ctx, c, 0, rows); err != nil {
			return err
		}
		for bank.paid.Load() < int64((n+1)*bankBatch) && ctx.Err() == nil {
			time.Sleep(bankLatency)
		}
	}
	return service.CatchUp(ctx)
}
