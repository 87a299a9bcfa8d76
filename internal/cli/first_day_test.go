package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/fakealipay"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

func TestAlipaySandboxRecipe(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts a process for each command")
	}
	t.Parallel()
	roots, err := os.ReadFile(filepath.Join(guidesRoot, "rails/alipay/testdata/alipayRootCert.crt"))
	if err != nil {
		t.Fatal(err)
	}
	alipay, dir := fakealipay.New(t, string(roots)), t.TempDir()
	for name, content := range map[string]string{
		"alipay.key": alipay.Key, "appCertPublicKey.crt": alipay.AppChain, "alipayCertPublicKey_RSA2.crt": alipay.Chain, "alipayRootCert.crt": alipay.Roots,
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	const buyer = "2088000000000077"
	g := &tutorialShell{t: t, dir: dir, env: append(os.Environ(), "HOME="+dir, "XDG_CONFIG_HOME="+dir, "LC_ALL=C", "LANG=",
		"GATEWAY="+alipay.URL+"/gateway.do", "APP_ID="+fakealipay.App, "BUYER="+buyer)}
	t.Log(g.run(guideCommands(t, "docs/operating/first-day.md")...))

	g.home = datadir.Home(filepath.Join(dir, "trial"))
	g.env = append(g.env, "AMENDS_HOME="+string(g.home))
	g.serve()
	poll.Until(t, "the payout is paid", func() bool { return strings.Contains(g.run("amends payouts ls -o csv"), ",PAID,") })
	alipay.Mu.Lock()
	defer alipay.Mu.Unlock()
	if len(alipay.Book) != 1 {
		t.Fatalf("Alipay has %d transfers, want 1", len(alipay.Book))
	}
	for _, transfer := range alipay.Book {
		if transfer.Amount != "1.00" || !strings.Contains(transfer.Payee, buyer) {
			t.Errorf("Alipay paid %+v", transfer)
		}
	}
}
