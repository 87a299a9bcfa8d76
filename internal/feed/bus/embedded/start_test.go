package embedded

import (
	"errors"
	"net"
	"syscall"
	"testing"

	"github.com/nats-io/nats-server/v2/server"
)

// Another process can take the port after Start found it free. The caller must recognize the
// error to try the next port.
func TestPortTakenDuringStart(t *testing.T) {
	other, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer other.Close()
	s := &Server{said: &logger{}}
	err = s.start(&server.Options{Host: "127.0.0.1", Port: other.Addr().(*net.TCPAddr).Port, NoSigs: true}, Options{})
	if !errors.Is(err, syscall.EADDRINUSE) {
		t.Errorf("start returned %v, want EADDRINUSE", err)
	}
}
