package bench

import (
	"context"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"io"
	"net"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// httpServer is a server on a loopback port.
type httpServer struct {
	srv  *http.Server
	addr string
	done chan struct{}
}

func serveHTTP(srv *http.Server) (*httpServer, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, fmt.Errorf("start the benchmark server: %w", err)
	}
	s := &httpServer{srv, l.Addr().String(), make(chan struct{})}
	go func() {
		defer close(s.done)
		_ = srv.Serve(l) // ErrServerClosed
	}()
	return s, nil
}

func (s *httpServer) close() {
	ctx, cancel := context.WithTimeout(context.Background(), httpPatience)
	defer cancel()
	if s.srv.Shutdown(ctx) != nil {
		s.srv.Close()
	}
	<-s.done
}

// ceilingEvent is what L2 stores of a request.
type ceilingEvent struct {
	ID       string              `json:"id"`
	Key      string              `json:"key"`
	At       time.Time           `json:"at"`
	Merchant string              `json:"merchant"`
	Payout   types.PayoutRequest `json:"payout"`
}

// ceilingAnswer is what L2 answers.
type ceilingAnswer struct {
	PayoutNo string `json:"payout_no"`
	Status   string `json:"status"`
	Position int64  `json:"position"`
}

// l2 is the ceiling of HTTP: JSON in, a JSON event, a checksum, a group commit that
// is synced, JSON out. It knows nobody, checks nothing and keeps no state; the
// records have the bytes that ours have, and net/http and encoding/json are used as
// anybody would.
type l2 struct {
	group   *group
	ring    *ring
	server  *httpServer
	bytes   int
	records atomic.Int64
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// startL2 serves the ceiling for so many callers, with records of so many bytes.
func startL2(dir string, callers, bytes int) (*l2, error) {
	f, err := openRing(dir, "http")
	if err != nil {
		return nil, fmt.Errorf("measure the HTTP baseline: %w", err)
	}
	l := &l2{group: newGroup(f, callers), ring: f, bytes: bytes}
	mux := http.NewServeMux()
	mux.HandleFunc("POST /v1/merchants/{merchant}/payouts", l.handle)
	if l.server, err = serveHTTP(&http.Server{Handler: mux, ReadHeaderTimeout: headerTimeout}); err != nil {
		l.group.close()
		f.close()
		return nil, err
	}
	return l, nil
}

func (l *l2) close() {
	l.server.close()
	l.group.close()
	l.ring.close()
}

func (l *l2) handle(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	var event ceilingEvent
	if err := json.Unmarshal(body, &event.Payout); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	n := l.records.Add(1)
	event.Key, event.Merchant, event.At = r.Header.Get("Idempotency-Key"), r.PathValue("merchant"), time.Now().UTC()
	event.ID = fmt.Sprint(n)
	record, err := json.Marshal(&event)
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	for len(record) < l.bytes {
		record = append(record, ' ')
	}
	sum := crc32.Checksum(record, castagnoli)
	record = append(record, byte(sum), byte(sum>>8), byte(sum>>16), byte(sum>>24))
	if err := l.group.commit(&groupRequest{record, make(chan error, 1)}); err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	answer, err := json.Marshal(ceilingAnswer{event.ID, string(domain.Authorized), n})
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(http.StatusCreated)
	_, _ = w.Write(answer) // who is gone needs no answer
}
