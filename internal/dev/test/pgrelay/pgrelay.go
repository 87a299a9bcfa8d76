// Package pgrelay stands between a test and its PostgreSQL server, and breaks a connection at a commit.
package pgrelay

import (
	"bytes"
	"io"
	"net"
	"net/url"
	"sync/atomic"
	"testing"

	"github.com/jackc/pgx/v5/pgproto3"
)

// Fault is what happens to a commit. The connection is closed afterwards.
type Fault struct {
	Arrives bool   // the server commits
	Code    string // the SQLSTATE that the client receives; "": nothing
	Then    func() // optional: called before the client notices
}

// Relay passes everything on until FailNextCommit.
type Relay struct {
	// URL leads to the server through the relay.
	URL string

	next atomic.Pointer[Fault]
}

// New starts a relay to the server at a URL without TLS.
func New(t testing.TB, address string) *Relay {
	t.Helper()
	u, err := url.Parse(address)
	if err != nil {
		t.Fatal(err)
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { listener.Close() })
	server := u.Host
	u.Host = listener.Addr().String()
	r := &Relay{URL: u.String()}
	go func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			go r.serve(client, server)
		}
	}()
	return r
}

// FailNextCommit applies to one commit, on any connection.
func (r *Relay) FailNextCommit(f Fault) { r.next.Store(&f) }

func (r *Relay) serve(client net.Conn, address string) {
	defer client.Close()
	server, err := net.Dial("tcp", address)
	if err != nil {
		return
	}
	defer server.Close()
	var muted atomic.Bool
	answered := make(chan struct{})
	go func() {
		defer close(answered)
		pass(client, server, func([]byte) bool { return !muted.Load() })
		if !muted.Load() {
			client.Close()
		}
	}()
	pass(server, client, func(request []byte) bool {
		if !bytes.HasSuffix(request, []byte("commit\x00")) {
			return true
		}
		f := r.next.Swap(nil)
		if f == nil {
			return true
		}
		muted.Store(true)
		if f.Arrives {
			_, _ = server.Write(request) // the test checks what is stored
			<-answered
		}
		if f.Then != nil {
			f.Then()
		}
		if f.Code != "" {
			message, _ := (&pgproto3.ErrorResponse{Severity: "FATAL", Code: f.Code}).Encode(nil) // only a huge one fails
			_, _ = client.Write(message)                                                         // the client may have left
		}
		return false
	})
}

// pass copies until either side closes, or admit refuses what was read.
func pass(to io.Writer, from io.Reader, admit func([]byte) bool) {
	buffer := make([]byte, 32<<10)
	for {
		n, err := from.Read(buffer)
		if err != nil || !admit(buffer[:n]) {
			return
		}
		if _, err := to.Write(buffer[:n]); err != nil {
			return
		}
	}
}
