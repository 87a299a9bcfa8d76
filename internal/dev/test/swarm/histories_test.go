package swarm

import (
	"context"
	"errors"
	"flag"
	"net"
	"net/http"
	"os/exec"
	"path/filepath"
	"testing"

	policyfile "github.com/amends-ledger/amends/internal/policy"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/replaycheck"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

var ledgers = flag.String("ledgers", "../../../cli/testdata/released/*/home.tgz", "archives of data directories that releases wrote")

func TestReplaysOfReleasedLedgers(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts servers")
	}
	archives, err := filepath.Glob(*ledgers)
	if err != nil || len(archives) == 0 {
		t.Fatalf("no archives match %s: %v", *ledgers, err)
	}
	amends := program(t, *binary, clocked)
	for _, archive := range archives {
		t.Run(filepath.Base(filepath.Dir(archive)), func(t *testing.T) {
			t.Parallel()
			c := serveArchive(t, amends, archive)
			found, checked := map[string]int{}, 0
			report := func(kind, detail string) {
				found[kind]++
				if found[kind] == 1 {
					t.Errorf("%s: %s", kind, detail)
				}
			}
			for m, err := range c.Merchants(t.Context()) {
				failOn(t, err)
				n, err := replaycheck.Payouts(t.Context(), c, m.Merchant, replaycheck.Facts{}, report)
				failOn(t, err)
				checked += n
				checkLoweredLimit(t, c, c.Merchant(m.Merchant), report)
			}
			t.Logf("%d payouts; disagreements: %v", checked, found)
			if checked == 0 {
				t.Error("the ledger has no payouts")
			}
		})
	}
}

func failOn(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// checkLoweredLimit samples a moment before and after a policy that no command of the merchant has seen.
func checkLoweredLimit(t *testing.T, c *client.Client, m client.Merchant, report replaycheck.Report) {
	ctx := t.Context()
	inForce, err := m.Policy(ctx)
	failOn(t, err)
	lowered, err := policyfile.ReadJSON(inForce.Policy)
	failOn(t, err)
	if lowered.AmountMax == nil {
		return
	}
	lowered.AmountMax.Minor--
	lowered.SMSExemptMax, lowered.SMSExemptDailyAmount, lowered.SMSExemptDailyCount = nil, nil, 0
	failOn(t, m.PutOrder(ctx, "sampled", types.OrderFacts{Total: types.Money{Amount: "900", Currency: string(lowered.AmountMax.Currency)}, Customer: "c", State: "completed"}))
	before, err := replaycheck.Sample(ctx, c, m.ID(), "sampled")
	failOn(t, err)
	text := testpolicy.JSON(lowered)
	_, err = c.PublishPolicy(ctx, inForce.Name, text)
	failOn(t, err)
	after, err := replaycheck.Sample(ctx, c, m.ID(), "sampled")
	failOn(t, errors.Join(err, before.Check(ctx, c, report), after.Check(ctx, c, report)))
}

func serveArchive(t *testing.T, amends, archive string) *client.Client {
	dir := t.TempDir()
	if out, err := exec.Command("tar", "-xzf", archive, "-C", dir).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	home := dir
	if inner, _ := filepath.Glob(filepath.Join(dir, "*", "secrets.json")); len(inner) > 0 { // the pattern is valid
		home = filepath.Dir(inner[0])
	}
	serve := exec.CommandContext(t.Context(), amends, "serve", "--home", home, "--listen", "127.0.0.1:0", "--nats", "off")
	serve.Env = []string{"HOME=" + dir}
	if err := serve.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = serve.Wait() }) // the test's context has killed it
	socket := &http.Transport{DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "unix", filepath.Join(home, "serve.sock"))
	}}
	c, err := client.New("http://localhost", client.Options{Transport: socket, Patience: hangTimeout})
	if err != nil {
		t.Fatal(err)
	}
	poll.For(t, func() error { _, err := c.Checkpoints(t.Context()); return err })
	return c
}
