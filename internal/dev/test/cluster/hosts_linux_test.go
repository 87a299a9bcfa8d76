//go:build long

package cluster

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/url"
	"os"
	"os/exec"
	"runtime"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"golang.org/x/sys/unix"

	"github.com/amends-ledger/amends/internal/cli"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/dev/test/testenv"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
)

// role says what a process of this test program is, besides the tests: the program is started once
// more for each.
const role = "AMENDS_TEST_CLUSTER_ROLE"

const (
	roleTests        = "tests" // in a network of their own
	roleHost         = "host"  // has a host's network for as long as somebody holds its standard input
	roleNATS         = "nats"
	roleNATSFromFile = "nats-from-file" // its argument is the configuration
	roleAmends       = "amends"
)

func TestMain(m *testing.M) {
	natstest.Serve()
	switch os.Getenv(role) {
	case roleHost:
		_, _ = io.Copy(io.Discard, os.Stdin)
	case roleNATS:
		serveNATS()
	case roleNATSFromFile:
		serveNATSFromFile(os.Args[1])
	case roleAmends:
		os.Exit(cli.Main("test"))
	default:
		testenv.Clear()
		code := m.Run()
		projtest.StopPostgres()
		os.Exit(code)
	}
}

// inNetwork runs a test or benchmark in an empty network, as a process of its own. It returns
// false in that process.
func inNetwork(t testing.TB) bool {
	if os.Getenv(role) == roleTests {
		return false
	}
	if _, err := exec.LookPath("ip"); err != nil {
		skip(t, "there is no program ip (Debian's package is iproute2)")
	}
	name := "^" + t.Name() + "$"
	cmd := again(roleTests, "-test.run="+name, "-test.bench="+name, "-test.benchtime=1x", "-test.v", "-test.timeout=0")
	cmd.SysProcAttr = &syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWNET, Pdeathsig: syscall.SIGKILL}
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	runtime.LockOSThread() // the child ends with the thread that started it
	defer runtime.UnlockOSThread()
	if err := cmd.Start(); errors.Is(err, syscall.EPERM) {
		skip(t, "networks can't be made here: "+err.Error())
	} else if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Wait(); err != nil {
		t.Errorf("in its network: %v", err)
	}
	return true
}

func skip(t testing.TB, why string) {
	fmt.Fprintf(os.Stderr, "\n*** %s: SKIPPED: %s\n\n", t.Name(), why)
	t.Skip(why)
}

func again(as string, args ...string) *exec.Cmd {
	cmd := exec.Command("/proc/self/exe", args...)
	cmd.Env = append(os.Environ(), role+"="+as)
	return cmd
}

// network are hosts that reach each other, and the tests, through a switch.
type network struct {
	t     testing.TB
	own   *os.File // the tests' own
	hosts []*host
}

// host is a machine's network, and what runs there.
type host struct {
	n     *network
	ip    string
	cable string // its end at the switch
	space *os.File
	stays io.Closer

	nats, amends *exec.Cmd // nil: it does not run
}

const subnet = "10.77.0."

func newNetwork(t testing.TB, hosts int) *network {
	n := &network{t: t}
	var err error
	if n.own, err = os.Open("/proc/thread-self/ns/net"); err != nil {
		t.Fatal(err)
	}
	n.ip("link set lo up")
	n.ip("link add switch type bridge")
	n.ip("addr add " + subnet + "254/24 dev switch")
	n.ip("link set switch up")
	for i := range hosts {
		h := &host{n: n, ip: subnet + strconv.Itoa(i+1), cable: fmt.Sprint("cable", i)}
		holder := again(roleHost)
		holder.SysProcAttr = &syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWNET}
		if h.stays, err = holder.StdinPipe(); err != nil {
			t.Fatal(err)
		}
		if err := holder.Start(); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { h.stays.Close(); _ = holder.Wait() })
		if h.space, err = os.Open(fmt.Sprintf("/proc/%d/ns/net", holder.Process.Pid)); err != nil {
			t.Fatal(err)
		}
		plug := fmt.Sprint("plug", i)
		n.ip("link add " + h.cable + " type veth peer name " + plug)
		n.ip("link set " + h.cable + " master switch up")
		n.ip(fmt.Sprintf("link set %s netns %d", plug, holder.Process.Pid))
		h.within(func() {
			n.ip("link set lo up")
			n.ip("addr add " + h.ip + "/24 dev " + plug)
			n.ip("link set " + plug + " up")
		})
		n.hosts = append(n.hosts, h)
	}
	return n
}

// ip runs the program of that name.
func (n *network) ip(args string) {
	n.t.Helper()
	if out, err := exec.Command("ip", strings.Fields(args)...).CombinedOutput(); err != nil {
		n.t.Fatalf("ip %s: %v: %s", args, err, out)
	}
}

// within does something on the host: what it connects or starts has that host's network.
func (h *host) within(do func()) {
	runtime.LockOSThread()
	if err := unix.Setns(int(h.space.Fd()), unix.CLONE_NEWNET); err != nil {
		panic("cluster: a host's network is gone: " + err.Error())
	}
	do()
	if err := unix.Setns(int(h.n.own.Fd()), unix.CLONE_NEWNET); err != nil {
		panic("cluster: the tests' network is gone: " + err.Error())
	}
	runtime.UnlockOSThread()
}

// cut pulls the host's cable.
func (h *host) cut()  { h.n.ip("link set " + h.cable + " down") }
func (h *host) mend() { h.n.ip("link set " + h.cable + " up") }

// start starts a process on the host.
func (h *host) start(cmd *exec.Cmd) *exec.Cmd {
	h.n.t.Helper()
	cmd.Stderr = os.Stderr
	var err error
	h.within(func() { err = cmd.Start() })
	if err != nil {
		h.n.t.Fatal(err)
	}
	return cmd
}

// kill ends a process as kill -9 does.
func kill(cmd **exec.Cmd) {
	if *cmd != nil {
		_ = (*cmd).Process.Kill() // it may have ended
		_ = (*cmd).Wait()
		*cmd = nil
	}
}

// natsSpec is what a server is told.
type natsSpec struct {
	Name, IP, Dir string
	Peers         []string
}

const natsVariable = "AMENDS_TEST_CLUSTER_NATS"

const natsUser, natsPassword = "amends", "for-tests"

// serveNATS is a server, until somebody kills it.
func serveNATS() {
	var spec natsSpec
	err := json.Unmarshal([]byte(os.Getenv(natsVariable)), &spec)
	if err == nil {
		o := &server.Options{
			ServerName: spec.Name, Host: spec.IP, Port: 4222, JetStream: true, StoreDir: spec.Dir, SyncAlways: true, NoLog: true,
			Username: natsUser, Password: natsPassword,
			Cluster: server.ClusterOpts{Name: "ledger", Host: spec.IP, Port: 6222, PingInterval: time.Second, MaxPingsOut: 3},
		}
		for _, peer := range spec.Peers {
			o.Routes = append(o.Routes, &url.URL{Scheme: "nats", Host: net.JoinHostPort(peer, "6222")})
		}
		var s *server.Server
		if s, err = server.NewServer(o); err == nil {
			err = server.Run(s)
		}
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	select {}
}
