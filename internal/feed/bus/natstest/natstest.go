// Package natstest starts real NATS servers for tests, as processes that can be killed.
package natstest

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"strconv"
	"testing"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/network/port"
)

// settings has a spec: this process is a server that a test has started.
const settings = "AMENDS_NATSTEST"

// spec is what a server is started with.
type spec struct {
	Dir     string `json:"dir"`
	Port    int    `json:"port"`
	Durable bool   `json:"durable"` // sync_interval: always
	// Of a cluster: the server's name, where the others reach it, and the ports of all.
	Name   string `json:"name,omitempty"`
	Routes int    `json:"routes,omitempty"`
	Peers  []int  `json:"peers,omitempty"`
}

func (s spec) options() *server.Options {
	o := &server.Options{
		Host: "127.0.0.1", Port: s.Port, JetStream: true, StoreDir: s.Dir, NoLog: true, SyncAlways: s.Durable, ServerName: s.Name,
	}
	if s.Routes != 0 {
		o.Cluster = server.ClusterOpts{Name: "tests", Host: "127.0.0.1", Port: s.Routes}
		for _, port := range s.Peers {
			o.Routes = append(o.Routes, &url.URL{Scheme: "nats", Host: "127.0.0.1:" + strconv.Itoa(port)})
		}
	}
	return o
}

// Main runs the tests of a package that starts servers, and has no TestMain of its own.
func Main(m *testing.M) {
	Serve()
	os.Exit(m.Run())
}

// Serve has to be the first call of TestMain where tests start servers: those are the test
// program itself, started once more, and don't come back from it.
func Serve() {
	text := os.Getenv(settings)
	if text == "" {
		return
	}
	var what spec
	err := json.Unmarshal([]byte(text), &what)
	if err == nil {
		var s *server.Server
		if s, err = server.NewServer(what.options()); err == nil {
			err = server.Run(s)
		}
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	select {} // until somebody kills it
}

// Server is a server on a loopback address, with JetStream in a folder of the test's.
type Server struct {
	URL string

	t    testing.TB
	spec spec
	cmd  *exec.Cmd
}

// New starts a server, and ends it with the test.
func New(t testing.TB) *Server {
	t.Helper()
	return start(t, spec{Dir: t.TempDir(), Port: FreePorts(t, 1)[0]})
}

// NewDurable starts a server that syncs whatever it acknowledges.
func NewDurable(t testing.TB) *Server {
	t.Helper()
	return start(t, spec{Dir: t.TempDir(), Port: FreePorts(t, 1)[0], Durable: true})
}

func start(t testing.TB, what spec) *Server {
	t.Helper()
	s := &Server{t: t, spec: what, URL: "nats://127.0.0.1:" + strconv.Itoa(what.Port)}
	t.Cleanup(s.Kill)
	s.Start()
	return s
}

// FreePorts are ports of the loopback address on which nobody listens, and which the test
// keeps for its servers.
func FreePorts(t testing.TB, n int) (ports []int) {
	t.Helper()
	for range n {
		ports = append(ports, port.Of(t).Port)
	}
	return ports
}

// Dir is what the server has stored.
func (s *Server) Dir() string { return s.spec.Dir }

// Start starts the server again, on what it has stored.
func (s *Server) Start() {
	s.t.Helper()
	StartAll(s)
}

// StartAll starts servers again that need each other to answer.
func StartAll(servers ...*Server) {
	for _, s := range servers {
		s.launch()
	}
	for _, s := range servers {
		s.t.Helper()
		poll.For(s.t, func() error {
			conn, err := nats.Connect(s.URL)
			if err == nil {
				conn.Close()
			}
			return err
		})
	}
}

// launch starts the process, and does not wait for it.
func (s *Server) launch() {
	s.t.Helper()
	file, err := os.Executable()
	if err != nil {
		s.t.Fatal(err)
	}
	text, err := json.Marshal(s.spec)
	if err != nil {
		s.t.Fatal(err)
	}
	s.cmd = exec.Command(file)
	s.cmd.Env = append(os.Environ(), settings+"="+string(text))
	s.cmd.Stderr = os.Stderr
	if err := s.cmd.Start(); err != nil {
		s.t.Fatal(err)
	}
}

// Kill ends the server as kill -9 does.
func (s *Server) Kill() {
	if s.cmd == nil {
		return
	}
	_ = s.cmd.Process.Kill() // it may have ended
	var ended *exec.ExitError
	if err := s.cmd.Wait(); err != nil && !errors.As(err, &ended) {
		s.t.Log(err)
	}
	s.cmd = nil
}

// Dial connects to the server.
func (s *Server) Dial(context.Context) (*nats.Conn, error) {
	return nats.Connect(s.URL, nats.Timeout(poll.Timeout), nats.NoReconnect())
}
