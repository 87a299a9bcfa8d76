package console

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestLargeAnswersAreSteps(t *testing.T) {
	t.Parallel()
	s := newCoveredShop(t)
	s.Wang.WantStep(t, s.Wang.ChooseBatch(consoletest.LongBatch()), "¥6.66", `value="ask"`)

	mistyped := s.Amy.WantStep(t, s.Amy.PayWithPhoto("8o", consoletest.LargePhoto()), `id="e-amount"`, "broken lid.png")
	asked := s.Amy.WantStep(t, s.Amy.PressOn(mistyped, "ask", "amount", "8"), "¥8.00", `name="confirmation"`)
	s.LogIn("amy").Get(asked.Address()).Lacks(t, `name="confirmation"`)
	s.Amy.Confirmed(asked).Has(t, `data-kind="upload"`, "broken lid.png")
	s.Amy.Get(asked.Address()).Lacks(t, `name="confirmation"`)
	s.Amy.Confirmed(asked)
	if n := s.CountPayouts("o1"); n != 1 {
		t.Errorf("confirming twice made %d payouts", n)
	}
}

func TestOversizedFormLeadsToAStep(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	page := s.Amy.Post(shell.Root+"/pay?order=o1", "do", "ask", "kept_photo", strings.Repeat("A", shell.MaxForm))
	s.Amy.WantStep(t, page, consoletest.English("problem.form.large", "size", display.Megabytes(shell.MaxUpload)), `name="amount"`)
}

// losingSteps keeps nothing.
type losingSteps struct{ onPut, onGet error }

func (l losingSteps) Put(context.Context, string, []byte, time.Duration) error { return l.onPut }
func (l losingSteps) Get(context.Context, string) ([]byte, error)              { return nil, l.onGet }

func TestLostStepReturnsToItsForm(t *testing.T) {
	t.Parallel()
	s, down := newCoveredShop(t), errors.New("the database is down")
	for _, store := range []losingSteps{{}, {onPut: down}, {onGet: down}} {
		for _, c := range s.Consoles {
			c.Options.Steps = store
		}
		lost := consoletest.English("problem.step_lost")
		s.Amy.WantStep(t, s.Amy.PayWithPhoto("8", consoletest.LargePhoto()).HasStatus(t, http.StatusGone), lost, `name="amount"`, `value="o1"`)
		s.Wang.WantStep(t, s.Wang.ChooseBatch(consoletest.LongBatch()), lost, `name="table"`)
	}
	if n := s.CountPayouts("o1"); n != 0 {
		t.Errorf("the lost steps made %d payouts", n)
	}
}
