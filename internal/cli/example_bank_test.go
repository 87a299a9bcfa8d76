package cli

import (
	"encoding/json"
	"fmt"
	"net"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/network/port"
)

// payAtExampleBank starts deploy/bank and a service on a new ledger with 500.00, and pays 12.30 as PAYOUT.
func (g *guideShell) payAtExampleBank(callbacks bool) {
	if _, err := exec.LookPath("curl"); err != nil {
		g.t.Skip("skipped: curl is not installed")
	}
	binary, address := filepath.Join(g.dir, "bank"), port.Of(g.t).Address()
	if out, err := exec.Command("go", "build", "-o", binary, "../../deploy/bank").CombinedOutput(); err != nil {
		g.t.Fatalf("build the bank: %v\n%s", err, out)
	}
	g.write("bank.token", "0123456789abcdef")
	g.write("bank.secret", "whsec_"+strings.Repeat("abcd", 8))
	bank := exec.Command(binary, "--listen", address)
	if bank.Dir = g.dir; callbacks {
		bank.Args = append(bank.Args, "--secret", "bank.secret", "--tell", g.url+"/v1/rails/http/callbacks")
	}
	begin(g.t, bank)
	poll.For(g.t, func() error {
		conn, err := net.Dial("tcp", address)
		if err == nil {
			conn.Close()
		}
		return err
	})
	g.replace("http://127.0.0.1:8790", "http://"+address)

	g.newLedger()
	g.write("orders.csv", "order_no,customer,total,currency,state,placed_at,payee\n"+
		"o1,bea,80.00,CNY,completed,"+time.Now().UTC().Format(time.RFC3339)+",\"bank:6222021200079197, Lin Yu\"\n")
	g.run(`amends merchant register m1 --phone 13800138000
		amends service open --agreement 1.1
		amends rails add http --set address=http://` + address + ` --set token=file:"$PWD/bank.token" --set secret=file:"$PWD/bank.secret"
		amends sms add webhook --set address=` + g.fakeProvider() + ` --set secret=file:"$PWD/bank.secret"`)
	g.start("amends serve --nats off", g.serving)
	g.run("amends wallet credit 500.00 --reference bank-1; amends orders import orders.csv; amends sms-exempt set 20")
	requested := g.output("amends request --order o1 --amount 12.30 --reason shipping -o json")
	g.env = append(g.env, "PAYOUT="+regexp.MustCompile(`P[0-9A-Z]{20}`).FindString(requested))
	g.awaitStatus("PAID")
}

func (g *guideShell) output(command string) string {
	g.t.Helper()
	cmd := g.command(command)
	cmd.Stderr = g.t.Output()
	out, err := cmd.Output()
	if err != nil {
		g.t.Fatalf("%s: %v\n%s", command, err, out)
	}
	return string(out)
}

func (g *guideShell) awaitStatus(want string) {
	g.t.Helper()
	poll.For(g.t, func() error {
		var payout struct{ Status string }
		check(g.t, json.Unmarshal([]byte(g.output("amends payouts ls -o jsonl")), &payout))
		if payout.Status != want {
			return fmt.Errorf("the payout is %s, want %s", payout.Status, want)
		}
		return nil
	})
}

func (g *guideShell) wantAvailable(amount string) {
	g.t.Helper()
	var wallet struct{ Available json.RawMessage }
	check(g.t, json.Unmarshal([]byte(g.output("amends wallet show -o jsonl")), &wallet))
	if !strings.Contains(string(wallet.Available), `"`+amount+`"`) {
		g.t.Errorf("the wallet has %s, want %s", wallet.Available, amount)
	}
}

// The guide's return is booked once, whether the callback or the statement reports it first.
func TestReturnAtTheExampleBank(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	sections := guideSections(t, filepath.Join(guidesRoot, "docs/operating/bank.md"))
	blocks := sections[slices.IndexFunc(sections, func(s guideSection) bool { return s.heading == "## Rehearse a return" })].blocks
	for name, callbacks := range map[string]bool{"callback": true, "statement": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g := newGuideShell(t)
			g.payAtExampleBank(callbacks)
			g.wantAvailable("487.70")
			day := time.Now().UTC().Format(time.DateOnly)
			for _, command := range blocks[0] {
				g.follow(command)
			}
			if callbacks {
				g.awaitStatus("RETURNED")
			}
			for _, command := range blocks[1] {
				g.follow(command)
			}
			if day != time.Now().UTC().Format(time.DateOnly) { // midnight has passed
				g.run("amends statement fetch --rail http --day " + day)
			}
			g.awaitStatus("RETURNED")
			g.wantAvailable("500.00")
			if breaks := g.output("amends breaks ls -o jsonl"); breaks != "" {
				t.Errorf("breaks are open:\n%s", breaks)
			}
			if statements := g.output("amends statement ls -o jsonl"); statements == "" {
				t.Error("no statement was reconciled")
			}
			g.run("amends fsck")
		})
	}
}
