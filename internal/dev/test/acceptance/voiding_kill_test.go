//go:build long

package acceptance

import (
	"bytes"
	"io"
	"net"
	"strings"
)

// tripwire is a writer that passes on what comes before a word, and then calls trip.
type tripwire struct {
	to   io.Writer
	word []byte
	seen []byte
	trip func()
}

func (w *tripwire) Write(p []byte) (int, error) {
	w.seen = append(w.seen, p...)
	if bytes.Contains(w.seen, w.word) {
		w.trip()
		return 0, io.ErrClosedPipe
	}
	return w.to.Write(p)
}

// killHalfway starts the service through a relay to its NATS server, and kills it when it has voided the
// tests and is about to record the rail.
func (s *practisingShop) killHalfway() {
	relay, err := net.Listen("tcp", "127.0.0.1:0")
	s.must(err)
	defer relay.Close()
	cmd := s.command(s.waiting(), "serve", "--listen", "127.0.0.1:0", "--nats", "off", "--store", "nats://"+relay.Addr().String())
	s.must(cmd.Start())
	forward := func(node net.Conn) {
		defer node.Close()
		server, err := net.Dial("tcp", strings.TrimPrefix(s.store, "nats://"))
		if err != nil {
			return
		}
		defer server.Close()
		go func() { _, _ = io.Copy(node, server) }()
		_, _ = io.Copy(&tripwire{to: server, word: []byte("ends_sandbox"), trip: func() { _ = cmd.Process.Kill() }}, node)
	}
	go func() {
		for {
			node, err := relay.Accept()
			if err != nil {
				return
			}
			go forward(node)
		}
	}()
	if err := cmd.Wait(); err == nil || cmd.ProcessState.Exited() {
		s.t.Fatalf("the service was not killed: %v", err)
	}
	log := string(s.run("events", "ls", "--limit", "1000", "-o", "jsonl"))
	if !strings.Contains(log, "PayoutVoided") || strings.Contains(log, "RailWentLive") {
		s.t.Fatalf("the service was not killed halfway:\n%s", log)
	}
}
