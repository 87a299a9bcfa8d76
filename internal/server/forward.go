package server

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/cluster/members"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/workflow"
)

const (
	// forwardedBy says which node has passed a request on: it goes no further.
	forwardedBy = "Amends-Forwarded-By"
	// mostForwarded bounds the body of a request that is passed on. It is kept until the other node
	// answers, since this one may have to do the work itself.
	mostForwarded = 64 << 10
	// peerDial and peerPatience bound the wait for the other node. After that the request is worked on
	// here: its key sees to it that nothing is done twice.
	peerDial     = time.Second
	peerPatience = 2 * time.Second
	// bodyPatience bounds the wait for so small a body.
	bodyPatience = 5 * time.Second
	// peerRest is how long a node that did not answer is left alone.
	peerRest = 2 * time.Second
	// peerConns bounds idle connections to each node.
	peerConns = 256
)

// forwarder passes on what another node had better decide: all commands of a merchant at one
// node share its appends, and none has to be decided again. What it gets wrong costs time alone.
type forwarder struct {
	nodes  *members.Group
	tokens verifier
	peers  *http.Transport
	next   http.Handler

	mu   sync.Mutex
	away map[string]time.Time // nodes that did not answer, and until when they are left alone
}

// verifier tells whose a token is; see identity.Verifier.
type verifier interface {
	Verify(ctx context.Context, token string) (identity.Principal, error)
}

func forwarding(nodes *members.Group, tokens verifier, patience time.Duration, next http.Handler) http.Handler {
	if nodes == nil {
		return next
	}
	return &forwarder{nodes: nodes, tokens: tokens, next: next, away: map[string]time.Time{}, peers: &http.Transport{
		DialContext: (&net.Dialer{Timeout: peerDial}).DialContext, ResponseHeaderTimeout: patience, TLSHandshakeTimeout: peerDial,
		MaxIdleConnsPerHost: peerConns, IdleConnTimeout: idlePeer, TLSClientConfig: &tls.Config{MinVersion: tls.VersionTLS12}, DisableCompression: true,
	}}
}

// idlePeer is shorter than the other node keeps the connection.
const idlePeer = 30 * time.Second

// ServeHTTP implements http.Handler.
func (f *forwarder) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	to, ok := f.better(r)
	if !ok {
		f.next.ServeHTTP(w, r)
		return
	}
	control := http.NewResponseController(w)
	_ = control.SetReadDeadline(time.Now().Add(bodyPatience)) // else the server's own limits count
	body, err := io.ReadAll(r.Body)
	_ = control.SetReadDeadline(time.Time{})
	if err != nil { // whoever answers finds the same
		r.Body = readAgain{io.MultiReader(bytes.NewReader(body), r.Body), r.Body}
		f.next.ServeHTTP(w, r)
		return
	}
	answer, err := f.ask(r, to, body)
	if err != nil {
		r.Body = readAgain{bytes.NewReader(body), r.Body}
		if errors.Is(err, errPeerDeclined) {
			f.next.ServeHTTP(w, r)
		} else {
			serveSecondAttempt(f.next, w, r)
		}
		return
	}
	defer answer.Body.Close()
	for name, values := range answer.Header {
		w.Header()[name] = values
	}
	w.WriteHeader(answer.StatusCode)
	_, _ = io.Copy(w, answer.Body) // who is gone needs no answer
}

type readAgain struct {
	io.Reader
	io.Closer
}

// better is the node that should answer, if that is another one. Commands without a key stay, since
// nobody could repeat them, and so do those of callers whom nobody knows. The console's stay too: the other
// node would take them for a program's.
func (f *forwarder) better(r *http.Request) (to members.Member, ok bool) {
	if r.Header.Get(forwardedBy) != "" || r.ContentLength < 0 || r.ContentLength > mostForwarded || workflow.InConsole(r.Context()) {
		return to, false
	}
	about, ok := strings.CutPrefix(r.URL.Path, "/v1/merchants/")
	merchant, _, inside := strings.Cut(about, "/")
	if !ok || !inside {
		return to, false
	}
	if r.Method == http.MethodGet || r.Method == http.MethodHead || r.Header.Get("Idempotency-Key") == "" {
		return to, false
	}
	to = f.nodes.Of(node.ForMerchant(merchant))
	if to.Address == "" || to.ID == f.nodes.Me().ID || f.rests(to.ID) {
		return to, false
	}
	if to.Level < f.nodes.Me().Level { // it would call a newer request invalid, or store a refusal for it
		return to, false
	}
	scheme, token, _ := strings.Cut(r.Header.Get("Authorization"), " ")
	if !strings.EqualFold(scheme, "Bearer") {
		return to, false
	}
	_, err := f.tokens.Verify(r.Context(), strings.TrimSpace(token))
	return to, err == nil
}

func (f *forwarder) rests(id string) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return time.Now().Before(f.away[id])
}

// These are answers that another node might not have given.
var (
	errPeer         = errors.New("peer node is unavailable")
	errPeerDeclined = errors.New("peer node did not process the request")
)

// ask passes a request on. After an error it is to be worked on here.
func (f *forwarder) ask(r *http.Request, to members.Member, body []byte) (*http.Response, error) {
	ctx := r.Context()
	out, err := http.NewRequestWithContext(ctx, r.Method, to.Address+r.URL.RequestURI(), bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	for name, values := range r.Header {
		switch name {
		case "Connection", "Keep-Alive", "Te", "Trailer", "Transfer-Encoding", "Upgrade", "Proxy-Authorization": // of this connection
		default:
			out.Header[name] = values
		}
	}
	out.Header.Set(forwardedBy, f.nodes.Me().ID)
	answer, err := f.peers.RoundTrip(out)
	if err == nil {
		switch answer.StatusCode {
		case http.StatusUnauthorized, http.StatusBadGateway, http.StatusServiceUnavailable, http.StatusGatewayTimeout:
			defer answer.Body.Close()
			stalled := time.AfterFunc(peerPatience, func() { _ = answer.Body.Close() })
			defer stalled.Stop()
			if answer.StatusCode == http.StatusUnauthorized || unprocessed(answer.Body) {
				return nil, errPeerDeclined
			}
			return nil, errPeer
		}
		return answer, nil
	}
	if ctx.Err() == nil {
		slog.Debug("cluster: peer node is not responding; handling the request locally", "node", to.ID, "error", err)
		f.mu.Lock()
		f.away[to.ID] = time.Now().Add(peerRest)
		f.mu.Unlock()
	}
	return nil, err
}
