//go:build long

package cli

import (
	"bytes"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/demo"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// A service whose machine's clock is behind the log says so to whoever watches it, and
// decides again once somebody has said beside it that the clock is right.
func TestServeClock(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	h := shopHome(t)
	later := exec.Command("amends", "wallet", "credit", "1.00", "--reference", "later", "--merchant", demo.Shop, "--home", string(h))
	later.Env = append(os.Environ(), testClock+"="+time.Now().Add(2*time.Hour).UTC().Format(time.RFC3339))
	if out, err := later.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	s := serveHome(t, h)
	jumped := func() bool {
		_, b := s.ask("", "GET", "/metrics", "", "")
		return bytes.Contains(b, []byte("\namends_clock_jumped 1\n"))
	}
	if status, b := s.ask("", "GET", "/readyz", "", ""); status != http.StatusServiceUnavailable || !bytes.Contains(b, []byte("amends clock confirm")) || !jumped() {
		t.Errorf("it does not tell: %d: %s", status, b)
	}
	if status, b := s.ask("agent", "POST", shopPayouts, "early", payoutBody(1, "12.30")); status != http.StatusServiceUnavailable || !bytes.Contains(b, []byte("CLOCK_JUMPED")) {
		t.Errorf("it decides: %d: %s", status, b)
	}
	if out := s.verb(problem.ExitFault, "doctor"); !strings.Contains(out, "try: "+texts.In("en").Say("doctor.clock.fix")) || strings.Contains(out, "projections ls") {
		t.Errorf("doctor says\n%s", out)
	}
	s.verb(problem.ExitOK, "clock", "confirm")
	s.until("it is ready again", func() bool {
		status, _ := s.ask("", "GET", "/readyz", "", "")
		return status == http.StatusOK && !jumped()
	})
	if no := s.request(1); !strings.HasPrefix(no, "P") {
		t.Errorf("the payout is %q", no)
	}
}
