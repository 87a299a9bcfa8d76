//go:build long

package acceptance

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	_ "github.com/jackc/pgx/v5/stdlib"
	"github.com/shopspring/decimal"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/postgres"
	"github.com/amends-ledger/amends/internal/network/port"
)

// subscriber keeps the net paid and the standings from the feed, as docs/events.md says.
type subscriber interface {
	start(url, token string) (crash func())
	empty()
	figures() (string, error)
}

func figuresOf(net decimal.Decimal, unpaid int) string {
	return fmt.Sprintf("net paid %s, unpaid %d", net.StringFixed(2), unpaid)
}

// goSubscriber's fields stand for its database.
type goSubscriber struct {
	t         *testing.T
	mu        sync.Mutex
	net       decimal.Decimal
	standings map[string]string
	cursor    string
}

func (g *goSubscriber) start(url, token string) (crash func()) {
	c, err := client.New(url, client.Options{Tokens: client.Token(token), Patience: hangTimeout, Tries: 1000})
	if err != nil {
		g.t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(g.t.Context())
	ended := make(chan error)
	go func() { ended <- c.Subscribe(ctx, g.cursor, g.apply) }()
	return func() {
		cancel()
		if err := <-ended; !errors.Is(err, context.Canceled) {
			g.t.Errorf("Subscribe: %v", err)
		}
	}
}

func (g *goSubscriber) apply(batch client.EventBatch) error {
	g.mu.Lock()
	defer g.mu.Unlock()
	if batch.Reset {
		g.net, g.standings = decimal.Zero, map[string]string{}
	}
	for _, e := range batch.Events {
		if p := e.Payout; p != nil && p.NetAmount != "" {
			g.net = g.net.Add(decimal.RequireFromString(p.NetAmount))
		}
		if p := e.Payout; p != nil && p.Standing != "" {
			g.standings[p.PromiseNo] = p.Standing
		}
	}
	g.cursor = batch.Cursor
	return nil
}

func (g *goSubscriber) empty() { g.net, g.standings, g.cursor = decimal.Zero, nil, "" }

func (g *goSubscriber) figures() (string, error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	unpaid := 0
	for _, standing := range g.standings {
		if standing == "unpaid" {
			unpaid++
		}
	}
	return figuresOf(g.net, unpaid), nil
}

const python = "/usr/bin/python3" // Debian's, which has Debian's modules

// tableSubscriber is deploy/consumers/table.py.
type tableSubscriber struct {
	*installation
	database string
	db       *sql.DB
}

func newTableSubscriber(in *installation) *tableSubscriber {
	if exec.Command(python, "-c", "import psycopg2").Run() != nil {
		in.t.Skip("needs python3-psycopg2")
	}
	server, err := postgres.Start(in.t.Context(), in.t.TempDir())
	if err != nil {
		in.t.Skip(err)
	}
	in.t.Cleanup(func() { server.Close() })
	db, err := sql.Open("pgx", server.URL)
	in.must(err)
	in.t.Cleanup(func() { db.Close() })
	return &tableSubscriber{in, server.URL, db}
}

func (p *tableSubscriber) start(url, token string) (crash func()) {
	cmd := exec.CommandContext(p.t.Context(), python, "-B", "../../../../deploy/consumers/table.py", url, token, p.database)
	cmd.Stderr = os.Stderr
	p.must(cmd.Start())
	return func() {
		p.must(cmd.Process.Kill())
		if err := cmd.Wait(); !strings.Contains(fmt.Sprint(err), "killed") {
			p.t.Errorf("table.py: %v", err)
		}
	}
}

func (p *tableSubscriber) empty() {
	_, err := p.db.ExecContext(p.t.Context(), "DROP TABLE net_paid, promises")
	p.must(err)
}

func (p *tableSubscriber) figures() (string, error) {
	var net decimal.Decimal
	var unpaid int
	const query = "SELECT (SELECT coalesce(sum(amount), 0) FROM net_paid), (SELECT count(*) FROM promises WHERE standing = 'unpaid')"
	err := p.db.QueryRowContext(p.t.Context(), query).Scan(&net, &unpaid)
	return figuresOf(net, unpaid), err
}

func (p *tableSubscriber) expectTests(want int) {
	p.t.Helper()
	var got int
	p.must(p.db.QueryRowContext(p.t.Context(), "SELECT count(*) FROM net_paid WHERE is_test").Scan(&got))
	if got != want {
		p.t.Errorf("%d payments are marked as tests, want %d", got, want)
	}
}

type followedShop struct {
	*liveShop
	listen      string
	subscribers []subscriber
	crashes     []func()
	orders      int
}

func (s *followedShop) serve() {
	s.service = s.liveShop.serve("--nats", "off", "--listen", s.listen)
	s.token = (&shop{installation: s.installation}).token("platform", "desk")
	api, err := client.New(s.service.url, client.Options{Tokens: client.Token(s.token)})
	s.must(err)
	s.merchant = api.Merchant("shop")
}

func (s *followedShop) subscribe() {
	for _, one := range s.subscribers {
		s.crashes = append(s.crashes, one.start(s.service.url, s.token))
	}
}

func (s *followedShop) crashSubscribers() {
	for _, crash := range s.crashes {
		crash()
	}
	s.crashes = nil
}

// trade pays one customer an amount, and leaves another unpaid.
func (s *followedShop) trade(amount string) {
	ctx := s.t.Context()
	for _, pays := range []bool{true, false} {
		s.orders++
		order := fmt.Sprint("o", s.orders)
		s.must(s.merchant.PutOrder(ctx, order, types.OrderFacts{Customer: order, Total: inYuan("80.00"), Payee: fmt.Sprintf("bank:62220212000791%02d, Lin Yu", s.orders)}))
		agent := client.As("agent/" + order) // each has a phone of its own, for the SMS limits
		s.addAgent(order, fmt.Sprintf("139001390%02d", s.orders))
		receipt, err := s.merchant.RequestPayout(ctx, types.PayoutRequest{OrderNo: order, Money: inYuan(amount), Reason: "quality"}, agent)
		s.must(err)
		no := receipt.Value.PayoutNo
		if !pays {
			s.ok(s.merchant.CancelStillUnpaid(ctx, no, "later", agent))
			continue
		}
		s.ok(s.merchant.ConfirmSMS(ctx, no, s.codeOf(no, agent), agent))
		s.ok(s.merchant.AwaitPayout(ctx, no))
	}
}

func (s *followedShop) codeOf(no string, agent client.Option) string {
	if s.live {
		return s.code("", no)
	}
	sent, err := s.merchant.SandboxCode(s.t.Context(), no, agent)
	s.must(err)
	return sent.Code
}

// expect checks the ledger's own figures, and waits until each subscriber has the same.
func (s *followedShop) expect(after, want string) {
	s.t.Helper()
	ctx := s.t.Context()
	wallet, err := s.merchant.Wallet(ctx)
	s.must(err)
	unpaid, err := s.merchant.PayoutsPage(ctx, client.PayoutFilter{Unpaid: true}, client.Page{})
	s.must(err)
	if got := figuresOf(decimal.RequireFromString(wallet.Balances[0].Paid.Amount), len(unpaid.Payouts)); got != want {
		s.t.Fatalf("after %s, the ledger has %s, want %s", after, got, want)
	}
	for _, one := range s.subscribers {
		poll.For(s.t, func() error {
			if got, err := one.figures(); got != want {
				return fmt.Errorf("after %s, %T has %s (%v), want %s", after, one, got, err, want)
			}
			return nil
		})
	}
}

func TestSubscribersAgreeWithTheLedger(t *testing.T) {
	t.Parallel()
	s := &followedShop{liveShop: newLiveShop(t), listen: port.Of(t).Address()}
	table := newTableSubscriber(s.installation)
	s.subscribers, s.live = []subscriber{&goSubscriber{t: t}, table}, false
	topUp := func(reference string) {
		s.ok(s.merchant.Credit(t.Context(), types.Movement{Money: inYuan("900.00"), Reference: reference}))
	}
	s.serve()
	s.register()
	topUp("test")
	s.trade("1.00")
	s.subscribe()
	defer s.crashSubscribers()
	s.expect("the first run", "net paid 1.00, unpaid 1")

	s.crashSubscribers()
	s.trade("2.00")
	s.subscribe()
	s.expect("their crash", "net paid 3.00, unpaid 2")

	s.must(s.service.cmd.Process.Kill())
	<-s.service.ended
	s.serve()
	s.trade("4.00")
	s.expect("a killed server", "net paid 7.00, unpaid 3")

	s.crashSubscribers()
	for _, one := range s.subscribers {
		one.empty()
	}
	s.subscribe()
	s.expect("a rebuild", "net paid 7.00, unpaid 3")
	table.expectTests(3)

	s.invitedAdministrator().open("/console/platform/live").do("go_live", "password", password)
	s.live = true
	topUp("bank-1")
	s.trade("8.00")
	s.expect("going live", "net paid 8.00, unpaid 1")
	table.expectTests(0)

	s.run("backup", "sets")
	s.trade("16.00")
	s.expect("a backup", "net paid 24.00, unpaid 2")
	s.crashSubscribers() // the restore revokes their token
	s.service.stop()
	restored := filepath.Join(s.dir, "restored")
	s.run("restore", "sets", "--home", restored, "--secrets", filepath.Join(s.home, "secrets.json"))
	s.home = restored
	s.serve()
	s.subscribe()
	s.expect("a restore that loses payments", "net paid 8.00, unpaid 1")
}
