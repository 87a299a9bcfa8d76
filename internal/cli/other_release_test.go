//go:build long

package cli

import (
	"io"
	"net"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/problem"
)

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
