//go:build long

package mcp

import (
	"context"
	_ "embed"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
)

//go:embed testdata/pay.mjs
var payScript []byte

func TestTypeScriptClientPays(t *testing.T) {
	dir := install(t, "@modelcontextprotocol/sdk@1.32.3")
	world, bot := openShop(t)
	server := httptest.NewServer(world.Server)
	defer server.Close()
	must(t, os.WriteFile(filepath.Join(dir, "pay.mjs"), payScript, 0o600))
	run(t, dir, "node", "pay.mjs", server.URL+bot.MCPPath, bot.Key)

	var paid []int64
	for e, err := range world.Bank.Entries(t.Context()) {
		must(t, err)
		paid = append(paid, e.Money.Minor)
	}
	if len(paid) != 1 || paid[0] != 850 {
		t.Errorf("the rail paid %v, want 850 once", paid)
	}
}

// TestConformance runs the scenarios that need none of the suite's fixture tools, prompts or resources.
func TestConformance(t *testing.T) {
	for _, suite := range []struct {
		version          string
		flags, scenarios []string
	}{
		{"0.1.16", nil, []string{"server-initialize", "ping", "tools-list", "dns-rebinding-protection"}},
		{"0.2.0-alpha.12", []string{"--spec-version", "2026-07-28"}, []string{"tools-list", "dns-rebinding-protection", "http-header-validation", "caching"}},
	} {
		t.Run(suite.version, func(t *testing.T) {
			dir := install(t, "@modelcontextprotocol/conformance@"+suite.version)
			world, bot := openShop(t)
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				r.Header.Set("Authorization", "Bearer "+bot.Key) // the suite cannot send one
				world.Server.ServeHTTP(w, r)
			}))
			defer server.Close()
			for _, scenario := range suite.scenarios {
				t.Run(scenario, func(t *testing.T) {
					args := append([]string{"server", "--url", server.URL + bot.MCPPath, "--scenario", scenario}, suite.flags...)
					out := run(t, dir, filepath.Join(dir, "node_modules", ".bin", "conformance"), args...)
					summary := passed.Find(out)
					if summary == nil {
						t.Fatalf("the scenario did not pass:\n%s", out)
					}
					t.Logf("%s", summary)
				})
			}
		})
	}
}

var passed = regexp.MustCompile(`Passed: [1-9]\d*/\d+, 0 failed`)

// install returns a temporary directory with an npm package.
func install(t *testing.T, pinned string) string {
	if os.Getenv("AMENDS_TEST_INTEROP") != "1" {
		t.Skip("needs Node 26 and an npm registry: set AMENDS_TEST_INTEROP=1")
	}
	dir := t.TempDir()
	run(t, dir, "node", "-e", `if (parseInt(process.versions.node) < 26) throw "these tests need Node 26 or later on PATH"`)
	run(t, dir, "npm", "install", "--prefix", dir, "--ignore-scripts", "--no-package-lock", "--no-audit", "--no-fund", pinned)
	return dir
}

func run(t *testing.T, dir, program string, args ...string) []byte {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", program, err, out)
	}
	return out
}

func openShop(t *testing.T) (*apitest.World, types.AutomatedAgentKey) {
	world, err := apitest.OpenWithClock(t.Context(), clocktest.Clock{}, 1, nil, nil)
	must(t, err)
	t.Cleanup(func() { must(t, world.Close()) })
	must(t, world.Shop(t.Context()))
	owner := world.As(apitest.Owner).Merchant("m1")
	_, err = owner.SetSMSExemption(t.Context(), apitest.CNY("10.00"))
	must(t, err)
	bot, err := owner.AddAutomatedAgent(t.Context(), types.AutomatedAgent{ID: "bot", Quota: types.QuotaPut{DailyAmount: new(apitest.CNY("50.00"))}})
	must(t, err)
	return world, bot
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
