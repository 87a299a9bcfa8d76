package node_test

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/claims"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/node"
)

const (
	killedHomeEnv = "AMENDS_TEST_KILLED_HOME"
	killedStepEnv = "AMENDS_TEST_KILLED_STEP"
	goodAccount   = "62221234"
)

// TestClaimsSurviveKills kills a process with SIGKILL at each step from the request to the payment
// of a corrected account. The next process finishes with one payment and nothing reserved.
func TestClaimsSurviveKills(t *testing.T) {
	if home := os.Getenv(killedHomeEnv); home != "" {
		step := os.Getenv(killedStepEnv)
		// Without a dispatcher, the process is sure to die between the claim and the submission.
		s := open(t, datadir.Home(home), node.Options{Serves: true, ClaimURL: claimURL, NoRail: step == "claimed "+closedAccount})
		s.claimUntilPaid(func(reached string) {
			if reached == step {
				fmt.Println(reached)
				_, _ = io.Copy(io.Discard, os.Stdin) // until it is killed
			}
		})
		return
	}
	if testing.Short() {
		t.Skip("long: kills processes")
	}
	for _, step := range []string{
		"requested", "claimed " + closedAccount, "ordered " + closedAccount, "booked " + closedAccount, "rejected",
		"claimed " + goodAccount, "ordered " + goodAccount, "booked " + goodAccount, "paid",
	} {
		t.Run(step, func(t *testing.T) {
			h := datadir.Home(t.TempDir())
			bank := connectClaimBank(t, h, "http", "")
			killAt(t, h, bank, step)
			s := serveClaims(t, h)
			no := s.claimUntilPaid(func(string) {})
			if diff := cmp.Diff(map[string]string{no + "R2": goodAccount}, bank.paid()); diff != "" {
				t.Errorf("the bank's book differs: %s", diff)
			}
			s.settled(1)
		})
	}
}

// killAt runs the customer's story in another process, and kills it when it or the bank reaches a step.
func killAt(t *testing.T, h datadir.Home, bank *claimBank, step string) {
	cmd := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestClaimsSurviveKills$")
	cmd.Env = append(os.Environ(), killedHomeEnv+"="+string(h), killedStepEnv+"="+step)
	_, err := cmd.StdinPipe()
	check(t, err)
	out, err := cmd.StdoutPipe()
	check(t, err)
	var once sync.Once
	kill := func(reached string) (survives bool) {
		survives = true
		if reached == step {
			once.Do(func() { survives = cmd.Process.Kill() != nil })
		}
		return survives
	}
	bank.mu.Lock() // until cmd.Process is set
	bank.at, err = kill, cmd.Start()
	bank.mu.Unlock()
	check(t, err)
	said := ""
	for lines := bufio.NewScanner(out); lines.Scan(); kill(lines.Text()) {
		said += lines.Text() + "\n"
	}
	if err := cmd.Wait(); cmd.ProcessState.Exited() {
		t.Fatalf("the process ended by itself (%v):\n%s", err, said)
	}
}

// claimUntilPaid is a customer who first gives a closed account. It continues from any state.
func (s *served) claimUntilPaid(reached func(step string)) (no string) {
	t := s.World.T.(*testing.T)
	s.openShop()
	no, token := s.offer("bea")
	reached("requested")
	poll.For(t, func() error {
		view, err := s.Claims.Lookup(t.Context(), token)
		if check(t, err); view.Status == claims.Paid {
			return nil
		}
		if account := closedAccount; view.Status == claims.Open {
			if view.Rejected {
				reached("rejected")
				account = goodAccount
			}
			_, err := s.Claims.Claim(t.Context(), token, "http", card(account))
			check(t, err)
			reached("claimed " + account)
		}
		return fmt.Errorf("the link is %s", view.Status)
	})
	reached("paid")
	return no
}
