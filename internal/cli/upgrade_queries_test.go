package cli

import (
	"os/exec"
	"strings"
)

// checkUpgradeQueries runs the upgrade's searches for customers who are unpaid or were paid twice.
// The ledger starts with one paid payout on the order o1.
func checkUpgradeQueries(g *tutorialShell, commands []string) {
	if _, err := exec.LookPath("jq"); err != nil {
		g.t.Skip("skipped: there is no jq")
	}
	if len(commands) != 2 {
		g.t.Fatalf("the page has the commands %q, want the two searches", commands)
	}
	expect := func(when string, unpaid, twice int) {
		g.t.Helper()
		for i, want := range []int{unpaid, twice} {
			out := g.run(commands[i])
			if strings.Count(out, "m1\to1\tP") != want {
				g.t.Errorf("%s, %s lists:\n%swant %d payouts", when, commands[i], out, want)
			}
		}
	}
	expect("after one payment", 0, 0)

	g.run(
		`amends request --order o1 --amount 3.00 --reason other`,
		`amends confirm $(amends inbox -o csv | grep -v "$PAYOUT" | tail -n 1 | cut -d, -f2,7 | tr , ' ')`,
	)
	expect("after a second payment", 0, 2)

	g.run(`amends payouts resolve "$PAYOUT" returned --evidence "the bank's letter"`)
	expect("after the first came back", 1, 0)
}
