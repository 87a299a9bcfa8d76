package callout

import (
	"context"
	"encoding/binary"
	"errors"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

func guard(t *testing.T, networks string) *Guard {
	t.Helper()
	g, err := NewGuard(networks)
	if err != nil {
		t.Fatal(err)
	}
	return g
}

// What the guard decides of an address; nobody is called.
func TestGuardCheck(t *testing.T) {
	none, some := guard(t, ""), guard(t, "10.1.0.0/16, 127.0.0.1 fd00:1::/32")
	for _, tt := range []struct {
		address        string
		public, within bool
	}{
		{"8.8.8.8", true, true},
		{"2606:4700:4700::1111", true, true},
		{"::ffff:8.8.8.8", true, true},
		{"64:ff9b::808:808", true, true}, // 8.8.8.8 in a network of IPv6 alone
		{"0.0.0.0", false, false},
		{"10.0.0.1", false, false},
		{"10.1.2.3", false, true},
		{"::ffff:10.1.2.3", false, true},
		{"64:ff9b::a01:203", false, true},
		{"100.64.0.1", false, false},
		{"100.100.100.200", false, false},
		{"127.0.0.1", false, true},
		{"127.0.0.2", false, false},
		{"::ffff:127.0.0.2", false, false},
		{"169.254.169.254", false, false},
		{"::ffff:169.254.169.254", false, false},
		{"64:ff9b::a9fe:a9fe", false, false},
		{"64:ff9b:1::a9fe:a9fe", false, false},
		{"168.63.129.16", false, false},
		{"172.16.0.1", false, false},
		{"172.32.0.1", true, true},
		{"192.168.1.1", false, false},
		{"198.19.0.1", false, false},
		{"224.0.0.1", false, false},
		{"255.255.255.255", false, false},
		{"::", false, false},
		{"::1", false, false},
		{"::127.0.0.1", false, false}, // the old form of IPv4 in IPv6
		{"fc00::1", false, false},
		{"fd00:1::1", false, true},
		{"fd00:ec2::254", false, false},
		{"fe80::1", false, false},
		{"fe80::1%eth0", false, false},
		{"fec0::1", false, false},
		{"ff02::1", false, false},
		{"2001::1", false, false},       // Teredo
		{"2002:a00:1::1", false, false}, // 6to4 of 10.0.0.1
		{"2001:db8::1", false, false},   // documentation
		{"2001:4860:4860::8888", true, true},
	} {
		address := netip.MustParseAddr(tt.address)
		if got := none.Check(address) == nil; got != tt.public {
			t.Errorf("%s is public: %v", tt.address, got)
		}
		if got := some.Check(address) == nil; got != tt.within {
			t.Errorf("%s is allowed: %v", tt.address, got)
		}
	}
	for _, wrong := range []string{"10.0.0.0/33", "intranet", "fe80::1%eth0", "::ffff:10.0.0.0/104"} {
		if _, err := NewGuard(wrong); err == nil {
			t.Errorf("%s is taken for a network", wrong)
		}
	}
}

func TestGuardAddress(t *testing.T) {
	none, some := guard(t, ""), guard(t, "127.0.0.1")
	for _, tt := range []struct {
		text, want string // "" where none is allowed
		some       bool
	}{
		{" https://shop.example/hooks?k=1 ", "https://shop.example/hooks?k=1", true},
		{"http://shop.example/hooks", "", true}, // its name may mean an allowed network
		{"http://127.0.0.1:8080/", "", true},
		{"https://localhost/", "", true},
		{"https://[::1]/", "", false},
		{"https://10.0.0.1/", "", false},
		{"https://a:b@shop.example/", "", false},
		{"https://shop.example/#a", "", false},
		{"https:///hooks", "", false},
		{"shop.example", "", false},
		{"ftp://shop.example/", "", false},
		{"https://shop.example/" + strings.Repeat("a", 3_000), "", false},
	} {
		if got, err := none.Address(tt.text); got != tt.want || (err == nil) != (tt.want != "") {
			t.Errorf("%.60s: %q, %v", tt.text, got, err)
		}
		if _, err := some.Address(tt.text); (err == nil) != tt.some {
			t.Errorf("%.60s with loopback allowed: %v", tt.text, err)
		}
	}
}

// names is a resolver that answers every question with the next address of a list. It talks
// to nobody: its questions go into a pipe.
type names struct {
	mu  sync.Mutex
	all []string
}

func (n *names) dial(context.Context, string, string) (net.Conn, error) {
	ours, theirs := net.Pipe()
	go n.answer(theirs)
	return ours, nil
}

// answer speaks DNS over a stream (RFC 1035, 4.2.2): a length, then the message.
func (n *names) answer(c net.Conn) {
	defer c.Close()
	for {
		var size [2]byte
		if _, err := readFull(c, size[:]); err != nil {
			return
		}
		question := make([]byte, binary.BigEndian.Uint16(size[:]))
		if _, err := readFull(c, question); err != nil {
			return
		}
		end := 12
		for question[end] != 0 {
			end += int(question[end]) + 1
		}
		end += 5
		answer := append([]byte(nil), question[:end]...)
		answer[2], answer[3] = 0x81, 0x80
		copy(answer[6:12], make([]byte, 6))
		if question[end-3] == 1 { // A
			n.mu.Lock()
			address := netip.MustParseAddr(n.all[0]).As4()
			if len(n.all) > 1 {
				n.all = n.all[1:]
			}
			n.mu.Unlock()
			answer[7] = 1
			answer = append(answer, 0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 0, 0, 4)
			answer = append(answer, address[:]...)
		}
		if _, err := c.Write(append(binary.BigEndian.AppendUint16(nil, uint16(len(answer))), answer...)); err != nil {
			return
		}
	}
}

func readFull(c net.Conn, b []byte) (n int, err error) {
	for n < len(b) && err == nil {
		var m int
		m, err = c.Read(b[n:])
		n += m
	}
	return n, err
}

// A name that meant a public address when it was looked at, and means a private one when it
// is called, is refused. The dialer of this test connects to nobody, whatever the guard says.
func TestGuardAtDialing(t *testing.T) {
	nobody := errors.New("this test calls nobody")
	g := guard(t, "")
	resolver := &names{all: []string{"93.184.215.14", "10.0.0.7"}}
	var asked []string
	dialer := net.Dialer{
		Resolver: &net.Resolver{PreferGo: true, Dial: resolver.dial},
		Control: func(network, address string, c syscall.RawConn) error {
			asked = append(asked, address)
			if err := g.Control(network, address, c); err != nil {
				return err
			}
			return nobody
		},
	}
	for _, want := range []error{nobody, ErrPrivate} {
		_, err := dialer.DialContext(t.Context(), "tcp4", "rebinding.example:443")
		if !errors.Is(err, want) {
			t.Errorf("%v, want %v; asked about %v", err, want, asked)
		}
	}
	if len(asked) != 2 || asked[1] != "10.0.0.7:443" {
		t.Errorf("asked about %v", asked)
	}
	if err := g.Control("udp4", "8.8.8.8:53", nil); !errors.Is(err, ErrPrivate) {
		t.Errorf("UDP: %v", err)
	}
}

// The client asks the guard, over TLS and without. Its dialer connects to nobody here,
// whatever the guard says.
func TestGuardClient(t *testing.T) {
	nobody := errors.New("this test calls nobody")
	g := guard(t, "10.1.0.0/16")
	then := func(ask control) control {
		return func(network, address string, c syscall.RawConn) error {
			if err := ask(network, address, c); err != nil {
				return err
			}
			return nobody
		}
	}
	c := client(poll.Timeout, then(g.Control), then(g.controlPlain))
	for _, tt := range []struct {
		address string
		want    error
	}{
		{"https://10.0.0.7/", ErrPrivate},
		{"http://10.0.0.7/", errPlain},
		{"http://8.8.8.8/", errPlain},
		{"https://8.8.8.8/", nobody},
		{"http://10.1.0.7/", nobody},
		{"https://10.1.0.7/", nobody},
	} {
		answer, err := c.Get(tt.address)
		if err == nil {
			answer.Body.Close()
		}
		if !errors.Is(err, tt.want) {
			t.Errorf("%s: %v, want %v", tt.address, err, tt.want)
		}
	}
}

// A server of this machine is reached where loopback is allowed, and no redirect is followed.
func TestGuardAllows(t *testing.T) {
	calls := 0
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		calls++
		http.Redirect(w, r, "/elsewhere", http.StatusTemporaryRedirect)
	}))
	defer s.Close()
	answer, err := guard(t, "127.0.0.0/8").Client(poll.Timeout).Get(s.URL)
	if err != nil {
		t.Fatal(err)
	}
	answer.Body.Close()
	if answer.StatusCode != http.StatusTemporaryRedirect || calls != 1 {
		t.Errorf("%s after %d calls", answer.Status, calls)
	}
}
