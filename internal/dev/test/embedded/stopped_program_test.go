package embedded_test

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/cli"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/rails"
)

// asCommand, in the environment, makes the test binary run as amends.
const asCommand = "RUN_AS_AMENDS"

func TestMain(m *testing.M) {
	if os.Getenv(asCommand) != "" {
		os.Exit(cli.Main("test"))
	}
	m.Run()
}

// stoppedShop leaves a payout that awaits its code in the directory of a program that has stopped.
func stoppedShop(t *testing.T, o amends.Options) (dir, no, code string) {
	dir = t.TempDir()
	own := newPlainRail()
	o.Rail, o.SMS = own, own
	ledger := must(amends.Open(t.Context(), dir, o))
	shop := openShop(t, ledger.Client(), 1, types.MerchantProfile{})
	request := types.PayoutRequest{OrderNo: "o1", Money: cny("12.30"), Reason: "shipping"}
	if o.Orders == nil {
		must(0, shop.PutOrder(t.Context(), "o1", *beasOrder("completed")))
	}
	no = must(shop.RequestPayout(t.Context(), request, asOwner)).Value.PayoutNo
	code = <-own.codes
	must(0, ledger.Close())
	return dir, no, code
}

func beasOrder(state string) *types.OrderFacts {
	return &types.OrderFacts{State: state, Customer: "bea", Payee: "alipay:bea@example.com, Bea Li", Total: cny("80.00")}
}

func expectOutput(t *testing.T, dir, want string, args ...string) string {
	t.Helper()
	command := exec.CommandContext(t.Context(), must(os.Executable()), append([]string{"--home", dir}, args...)...)
	command.Env = []string{asCommand + "=1", "HOME=" + t.TempDir()}
	got, _ := command.CombinedOutput() // some are refused
	if !strings.Contains(string(got), want) {
		t.Errorf("amends %s: want %q in\n%s", args[0], want, got)
	}
	return string(got)
}

func TestCommandsNeedTheProgramsOrders(t *testing.T) {
	dir, no, code := stoppedShop(t, amends.Options{Orders: func(context.Context, string, string) (*types.OrderFacts, error) {
		return beasOrder("completed"), nil
	}})
	expectOutput(t, dir, "the program that supplies the orders is not running", "confirm", no, code, "--as", "owner")
	expectOutput(t, dir, "rail own is part of a program that is not running", "doctor")
	expectOutput(t, dir, "it is part of a program", "rails", "test")
	expectOutput(t, dir, "only that can fetch its statements", "statement", "fetch", "--rail", "own")
}

func TestOrderIsCheckedAfterARestart(t *testing.T) {
	dir, no, code := stoppedShop(t, amends.Options{})
	expectOutput(t, dir, "authorized", "confirm", no, code, "--as", "owner")

	own := newPlainRail()
	ledger := must(amends.Open(t.Context(), dir, amends.Options{Rail: own, SMS: own, Orders: func(context.Context, string, string) (*types.OrderFacts, error) {
		return beasOrder("refunded"), nil
	}}))
	defer ledger.Close()
	if p := must(ledger.Client().Merchant("m1").AwaitPayout(t.Context(), no)); p.Status != "REJECTED" {
		t.Errorf("the payout on a refunded order is %s", p.Status)
	}
}

func TestFilesHaveTheProgramsAccounts(t *testing.T) {
	for _, running := range []bool{true, false} {
		dir, own := t.TempDir(), newPlainRail()
		ledger := must(amends.Open(t.Context(), dir, amends.Options{Rail: emailRail{own}, SMS: own}))
		shop := openShop(t, ledger.Client(), 1, types.MerchantProfile{})
		// Batches read accounts with these, and the merchant has no order yet.
		if kinds := importer.PayeeKinds(t.Context(), shop); !slices.Equal(kinds, []string{"email", "member"}) {
			t.Errorf("kinds: %q", kinds)
		}
		if running {
			defer ledger.Close()
		} else {
			must(0, ledger.Close())
		}
		file := filepath.Join(t.TempDir(), "orders.csv")
		for _, step := range [][2]string{{"pigeon:bea", "payee"}, {"email:bea@example.com", "orders stored: 1"}} {
			must(0, os.WriteFile(file, []byte("order_no,total,customer,payee,state\no1,80.00,bea,"+step[0]+",completed\n"), 0o600))
			got := expectOutput(t, dir, step[1], "orders", "import", file, "--merchant", "m1")
			if refused := strings.Contains(got, "✗"); refused != (step[0] == "pigeon:bea") {
				t.Errorf("running %v, %s:\n%s", running, step[0], got)
			}
		}
	}
}

// slowRail leaves every payment pending.
type slowRail struct{ plainRail }

func (r slowRail) Pay(_ context.Context, p rails.Payment) (rails.Result, error) {
	r.payments <- p
	return rails.Result{State: rails.Pending}, nil
}

func TestPendingPayoutAwaitsItsProgram(t *testing.T) {
	dir, no, code := stoppedShop(t, amends.Options{})
	own := newPlainRail()
	ledger := must(amends.Open(t.Context(), dir, amends.Options{Rail: slowRail{own}, SMS: own}))
	must(ledger.Client().Merchant("m1").Confirm(t.Context(), no, code, asOwner))
	<-own.payments
	must(0, ledger.Close())

	got := expectOutput(t, dir, "rail own is part of a program that is not running", "recover")
	if strings.Contains(got, "closed: true") {
		t.Errorf("advice for a rail with a settings file:\n%s", got)
	}
	expectOutput(t, dir, "can't be paid: rail own is part of a program that is not running",
		"request", "--check", "--order", "o1", "--amount", "1", "--reason", "quality", "--as", "owner")
}
