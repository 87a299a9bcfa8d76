package cli

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func runPanelGuide(g *tutorialShell, commands []string) {
	if _, err := exec.LookPath("curl"); err != nil {
		g.t.Skip("skipped: there is no curl")
	}
	settings := filepath.Join(g.dir, "amends.yaml")
	if err := os.WriteFile(settings, []byte("panel:\n  origins: https://desk.shop.example\n"), 0o600); err != nil {
		g.t.Fatal(err)
	}
	g.serve("--config", settings)
	g.openPanel(g.run(commands...), "AS-1042")
	if headers := g.run(`curl -sSI "$LEDGER_URL/console/panel"`); !strings.Contains(headers, "frame-ancestors https://desk.shop.example\r") {
		g.t.Errorf("the listed origin may not frame the panel:\n%s", headers)
	}
}

func (s *running) openAfterSales(t *testing.T) {
	g := &tutorialShell{t: t, env: append(os.Environ(), "LEDGER_URL="+s.url)}
	g.openPanel(g.run(`curl -sSL "$LEDGER_URL/demo/after-sales"`), "AS-")
}

// openPanel opens the link in a response, and expects a pay form whose ticket has the prefix.
func (g *tutorialShell) openPanel(response, ticket string) {
	g.t.Helper()
	link := regexp.MustCompile(`/console/panel#([\w-]+)`).FindStringSubmatch(response)
	if link == nil {
		g.t.Fatalf("no link in %s", response)
	}
	page := g.run(fmt.Sprintf(`curl -sS "$LEDGER_URL/console/pay" -H 'Amends-Panel: %s.%032d'`, link[1], 1))
	if !strings.Contains(page, `name="external" value="`+ticket) {
		g.t.Errorf("the panel has no form for ticket %s:\n%s", ticket, page)
	}
}
