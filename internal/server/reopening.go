package server

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"sync/atomic"

	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/network/limit"
)

// errReopen ends one opening of the ledger, and not the service.
var errReopen = errors.New("the ledger is being reopened")

// Reopen closes the ledger and opens it again behind the same listeners, which is how a running
// service takes new settings. It returns at once, so a request handler may call it: accepted
// requests finish, and later ones wait for the new opening.
//
// between, unless nil, runs while nothing is open. The ledger is opened whatever it returns, and
// the channel then receives its result. It receives nothing if the service ends first.
func (s *Service) Reopen(between func(context.Context) error) <-chan error {
	return s.host.request(between)
}

func (h *host) request(between func(context.Context) error) <-chan error {
	r := &reopening{between: between, done: make(chan error, 1)}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.requested = append(h.requested, r)
	h.hold()
	select {
	case h.reopen <- struct{}{}:
	default:
	}
	return r.done
}

// reopening is one call of Reopen.
type reopening struct {
	between func(context.Context) error
	result  error
	done    chan error
}

// host is what outlives an opening of the ledger: the listeners and their servers.
type host struct {
	listener            net.Listener
	conns               *limit.Connections
	main, claims, owner entrance       // claims is for claims.listen, and owner for the data directory's socket
	public              []*http.Server // of serve.domain, in front of main
	issued              *issuedCert    // nil without serve.domain
	ownCert             *renewedCert   // nil without serve.tls_cert
	ended               chan error
	reopen              chan struct{}
	opened              bool // the ledger has been served
	servesClaims        bool
	applied             *settings.Snapshot     // by the last opening
	backupHolder        string                 // see node.Options
	finished            []*reopening           // wait for the next opening
	liveFailure         atomic.Pointer[string] // why going live failed

	mu        sync.Mutex
	requested []*reopening
}

// entrance is an HTTP server with its door.
type entrance struct {
	*door
	server *http.Server
}

func (o *Options) newHost(listener net.Listener) *host {
	h := &host{
		listener: listener, conns: limit.NewConnections(mostConnections(openFiles())),
		ended: make(chan error, 4), reopen: make(chan struct{}, 1),
	}
	for _, e := range []*entrance{&h.main, &h.claims} {
		e.door = newDoor()
		e.server = o.httpServer(o.fromOutside(e.door))
		e.server.ConnState = func(conn net.Conn, state http.ConnState) {
			h.conns.State(conn, state)
			e.unread.track(conn, state)
		}
	}
	if o.Cert != "" {
		h.ownCert = &renewedCert{cert: o.Cert, key: o.Key}
	}
	h.owner.door = newDoor()
	h.owner.server = &http.Server{Handler: h.owner.door, ReadHeaderTimeout: o.Config.Duration("serve.header_timeout"), ErrorLog: errorLog()}
	return h
}

func (h *host) entrances() []entrance { return []entrance{h.claims, h.main, h.owner} }

// open lets requests through. The caller holds the ledger's lock, which the socket needs.
func (h *host) open(home datadir.Home, main, owned http.Handler) error {
	h.owner.open(owned)
	if !h.opened {
		socket, err := home.ListenSocket()
		if err != nil {
			return err
		}
		go func() { _ = h.owner.server.Serve(socket) }() // it ends with the socket
	}
	h.main.open(main)
	for _, r := range h.finished {
		r.done <- r.result
	}
	h.opened, h.finished = true, nil
	return nil
}

func (h *host) hold() {
	for _, e := range h.entrances() {
		e.hold()
	}
}

// pause makes new requests wait, and waits for the accepted ones. stop ends event streams.
func (h *host) pause(ctx context.Context, stop func()) {
	slog.Info("reopening the ledger")
	h.hold()
	stop()
	for _, e := range h.entrances() {
		if e.drain(ctx) != nil {
			slog.Warn("reopening the ledger: some requests did not finish in time")
			return
		}
	}
}

// runBetween does what the callers of Reopen wanted done while the ledger is closed.
func (h *host) runBetween(ctx context.Context) {
	h.mu.Lock()
	h.finished, h.requested = h.requested, nil
	select {
	case <-h.reopen: // of a call that this reopening serves as well
	default:
	}
	h.mu.Unlock()
	for _, r := range h.finished {
		if r.between == nil {
			continue
		}
		if r.result = r.between(context.WithoutCancel(ctx)); r.result != nil {
			slog.Error("reopening the ledger: a change failed", "error", r.result)
		} else {
			h.applied = nil // going live applies every provider
		}
	}
}

// shutDown stops listening, and waits for the accepted requests. stop ends event streams.
func (h *host) shutDown(ctx context.Context, stop func()) (err error) {
	h.main.leave()
	stop()
	for _, server := range h.public {
		err = errors.Join(err, server.Shutdown(ctx))
	}
	for _, e := range h.entrances() {
		failed := e.server.Shutdown(ctx)
		if !errors.Is(failed, net.ErrClosed) { // leaveBalancer may have closed the listener
			err = errors.Join(err, failed)
		}
	}
	h.main.hold() // an embedding program's requests come through no server of ours
	err = errors.Join(err, h.main.drain(ctx))
	return err
}

func (h *host) close() {
	for _, server := range h.public {
		_ = server.Close() // the service ends either way
	}
	for _, e := range h.entrances() {
		_ = e.server.Close() // the service ends either way
	}
}
