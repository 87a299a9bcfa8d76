//go:build long

package cluster

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/dev/test/postgres"
	"github.com/amends-ledger/amends/internal/dev/test/selfsigned"
	"github.com/amends-ledger/amends/internal/node"
)

// patience bounds the wait for what must happen, on a machine that is busy.
const patience = 60 * time.Second

// ledger is one that has a node on each host.
type ledger struct {
	*network
	store, views string
	dir          string
	trust        *tls.Config
	tokens       map[string]string // of each merchant's owner
}

func (l *ledger) home(i int) datadir.Home {
	return datadir.Home(filepath.Join(l.dir, fmt.Sprint("node", i)))
}

// newLedger starts servers and nodes, and opens some merchants.
func newLedger(t testing.TB, hosts int, merchants []string) *ledger {
	l := &ledger{network: newNetwork(t, hosts), dir: t.TempDir(), tokens: map[string]string{}}
	l.views = startPostgres(t)
	var ips []net.IP
	var servers []string
	for _, h := range l.hosts {
		ips, servers = append(ips, net.ParseIP(h.ip)), append(servers, h.ip+":4222")
		t.Cleanup(func() { kill(&h.amends); kill(&h.nats) })
	}
	l.store = "nats://" + natsUser + ":" + natsPassword + "@" + strings.Join(servers, ",")
	l.trust = &tls.Config{RootCAs: selfsigned.Write(t, l.cert(), l.key(), ips...)}
	for i := range l.hosts {
		l.startNATS(i)
	}
	l.current()
	l.begin(merchants)
	for i := range l.hosts {
		l.startNode(i)
	}
	l.ready()
	return l
}

func (l *ledger) cert() string { return filepath.Join(l.dir, "cert.pem") }
func (l *ledger) key() string  { return filepath.Join(l.dir, "key.pem") }

// startPostgres starts a server that the hosts reach by the file system.
func startPostgres(t testing.TB) string {
	dir, err := os.MkdirTemp("", "amends-cluster-")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(dir) })
	if err := os.Chmod(dir, 0o777); err != nil { // it runs as another user
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	s, err := postgres.Start(ctx, "", "fsync=off", "full_page_writes=off", "shared_buffers=64MB", "unix_socket_directories="+dir)
	if errors.Is(err, postgres.ErrNone) {
		skip(t, err.Error())
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	u, err := url.Parse(s.URL)
	if err != nil {
		t.Fatal(err)
	}
	return "postgres://amends@/postgres?" + url.Values{"host": {dir}, "port": {u.Port()}}.Encode()
}

// begin makes the ledger, and gives each node what it begins with.
func (l *ledger) begin(merchants []string) {
	t := l.t
	m, err := node.Open(t.Context(), l.home(0), node.Options{Store: datadir.Engine{Address: l.store}, Views: l.views})
	if err != nil {
		t.Fatal(err)
	}
	w := &ledgertest.World{T: t, Ledger: m.Ledger, Store: m.Store}
	limit := ledgertest.CNY(1_000_00)
	policy := domain.Policy{SMSExemptMax: &limit, AgreementVersion: "v1"}
	w.Give("", "policy", ledgertest.Platform, time.Time{}, domain.PublishPolicy{Name: "test", Policy: policy})
	ring, err := m.OpenRing(t.Context(), l.home(0), clock.Real{})
	if err != nil {
		t.Fatal(err)
	}
	for _, merchant := range merchants {
		for key, c := range []domain.Command{
			domain.RegisterMerchant{
				Profile: domain.Profile{Zone: "Asia/Shanghai", Currency: "CNY", Policy: "test", WalletOpen: true, SelfAfterSales: true},
				Owner:   domain.Operator{ID: ledgertest.Owner.ID, Phone: domain.Subject{Pseudonym: "ph_1"}},
			},
			domain.CreditWallet{Money: ledgertest.CNY(1_000_000_000_00), Reference: "bank-1"},
			domain.OpenService{Agreement: "v1"},
			domain.SetSMSExemption{Max: limit},
		} {
			by := ledgertest.Owner
			if key < 2 {
				by = ledgertest.Platform
			}
			w.Give(merchant, fmt.Sprint("begin ", key), by, time.Time{}, c)
		}
		l.tokens[merchant], _, err = ring.Issue(t.Context(), identity.Grant{Subject: ledgertest.Owner.ID, Role: domain.RoleOwner, Merchant: merchant})
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := m.Close(); err != nil {
		t.Fatal(err)
	}
	for i := range l.hosts[1:] {
		if err := l.home(i + 1).UseSecrets(l.home(0).SecretsFile()); err != nil {
			t.Fatal(err)
		}
	}
}

func (l *ledger) startNATS(i int) {
	h, spec := l.hosts[i], natsSpec{Name: fmt.Sprint("n", i), IP: l.hosts[i].ip, Dir: filepath.Join(l.dir, fmt.Sprint("nats", i))}
	for _, peer := range l.hosts {
		spec.Peers = append(spec.Peers, peer.ip)
	}
	text, err := json.Marshal(spec)
	if err != nil {
		l.t.Fatal(err)
	}
	cmd := again(roleNATS)
	cmd.Env = append(cmd.Env, natsVariable+"="+string(text))
	h.nats = h.start(cmd)
}

func (l *ledger) address(i int) string { return "https://" + l.hosts[i].ip + ":8787" }

func (l *ledger) startNode(i int) {
	h := l.hosts[i]
	cmd := again(roleAmends, "serve", "--home", string(l.home(i)), "--store", l.store, "--views", l.views, "--listen", h.ip+":8787",
		"--tls-cert", l.cert(), "--tls-key", l.key(), "--nats", "off", "--log-level", "error")
	cmd.Env = append(cmd.Env, "AMENDS_SERVE_PEER="+l.address(i), "SSL_CERT_FILE="+l.cert(),
		"AMENDS_LIMITS_PERSON=none", "AMENDS_LIMITS_MERCHANT=none", "AMENDS_LIMITS_SYSTEM=none")
	h.amends = h.start(cmd)
}

// client is one of a node that tries once.
func (l *ledger) client(i int, merchant string) client.Merchant {
	c, err := client.New(l.address(i), client.Options{
		Tokens: client.Token(l.tokens[merchant]), TLS: l.trust, Patience: tryTime, TryTimeout: tryTime, Tries: 1,
	})
	if err != nil {
		l.t.Fatal(err)
	}
	return c.Merchant(merchant)
}

// tryTime is how long a caller waits for a node before it asks another.
const tryTime = 3 * time.Second

// ready waits until all nodes say that they are.
func (l *ledger) ready() {
	l.t.Helper()
	for i := range l.hosts {
		l.await(fmt.Sprintf("node %d to be ready", i), func() error { return l.isReady(i) })
	}
}

func (l *ledger) isReady(i int) error {
	c, err := client.New(l.address(i), client.Options{TLS: l.trust, Patience: tryTime, TryTimeout: tryTime, Tries: 1})
	if err != nil {
		return err
	}
	defer c.Close()
	r, err := c.Ready(context.Background())
	if err == nil && !r.Ready {
		err = fmt.Errorf("%+v", r.Checks)
	}
	return err
}

// await waits until something is so.
func (l *ledger) await(what string, ok func() error) {
	l.t.Helper()
	for end := time.Now().Add(patience); ; time.Sleep(50 * time.Millisecond) {
		err := ok()
		if err == nil {
			return
		}
		if time.Now().After(end) {
			l.t.Fatalf("waited for %s: %v", what, err)
		}
	}
}

// answers waits until a server does.
func (l *ledger) answers() {
	l.t.Helper()
	l.await("a server to answer", func() error {
		conn, err := nats.Connect(l.store, nats.Timeout(time.Second), nats.UserInfo(natsUser, natsPassword))
		if err == nil {
			conn.Close()
		}
		return err
	})
}

// current waits until every server has all of the log, and tells who leads: a cluster survives the
// loss of one server, not of one while another is late.
func (l *ledger) current() (leader int) {
	l.t.Helper()
	l.await("all servers to have the log", func() error {
		conn, err := nats.Connect(l.store, nats.Timeout(time.Second), nats.UserInfo(natsUser, natsPassword))
		if err != nil {
			return err
		}
		defer conn.Close()
		js, err := jetstream.New(conn)
		if err != nil {
			return err
		}
		ctx, cancel := context.WithTimeout(l.t.Context(), 5*time.Second)
		defer cancel()
		s, err := js.Stream(ctx, "AMENDS")
		if errors.Is(err, jetstream.ErrStreamNotFound) { // nobody has begun
			if _, err = js.CreateOrUpdateStream(ctx, jetstream.StreamConfig{Name: "READY", Subjects: []string{"ready"}, Replicas: len(l.hosts)}); err == nil {
				err = js.DeleteStream(ctx, "READY")
			}
			return err
		}
		if err != nil {
			return err
		}
		about := s.CachedInfo().Cluster
		if about == nil || about.Leader == "" || len(about.Replicas) != len(l.hosts)-1 {
			return fmt.Errorf("the cluster is %+v", about)
		}
		for _, r := range about.Replicas {
			if !r.Current || r.Offline {
				return fmt.Errorf("%s is %d behind, offline: %v", r.Name, r.Lag, r.Offline)
			}
		}
		_, err = fmt.Sscanf(about.Leader, "n%d", &leader)
		return err
	})
	return leader
}
