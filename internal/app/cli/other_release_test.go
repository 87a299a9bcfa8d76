//go:build long

package cli

import (
	"bytes"
	"encoding/binary"
	"io"
	"net"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/app/problem"
)

// A program of the first release sends a service its command line, in frames: a letter, four
// bytes of length, the text. It hears in frames that nobody runs it.
func TestFirstReleaseBesideService(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	s := serveHome(t, shopHome(t))
	conn, err := s.home.DialSocket(t.Context())
	if err != nil || conn == nil {
		t.Fatal(conn, err)
	}
	defer conn.Close()
	call := []byte(`{"args":["wallet","show"]}`)
	if _, err := conn.Write(append(binary.BigEndian.AppendUint32([]byte{'c'}, uint32(len(call))), call...)); err != nil {
		t.Fatal(err)
	}
	said, err := io.ReadAll(conn)
	if err != nil || len(said) < 11 {
		t.Fatalf("%q, %v", said, err)
	}
	text := said[5 : 5+binary.BigEndian.Uint32(said[1:5])]
	if said[0] != 'e' || !bytes.HasPrefix(text, []byte("✗ OTHER_RELEASE  ")) || !bytes.Equal(said[5+len(text):], []byte{'x', 0, 0, 0, 1, problem.ExitUnavailable}) {
		t.Errorf("it says %q", said)
	}
}

// A service of the first release reads frames alone, and hangs up on anything else.
func TestBesideServiceOfFirstRelease(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	h := shopHome(t)
	l, err := h.ListenSocket()
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	go func() {
		for {
			conn, err := l.Accept()
			if err != nil {
				return
			}
			go func(conn net.Conn) {
				_, _ = io.ReadFull(conn, make([]byte, 5)) // a frame that is too long
				_ = conn.Close()
			}(conn)
		}
	}()
	for _, verb := range []string{"wallet show", "doctor", "projections ls", "fsck"} {
		_, errs, exit := runAmends(t, nil, append(strings.Fields(verb), "--home", string(h))...)
		if exit != problem.ExitUnavailable || !strings.Contains(errs, "different version") {
			t.Errorf("%s: exit %d, %s", verb, exit, errs)
		}
	}
}
