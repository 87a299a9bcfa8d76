package console

import (
	"context"
	"crypto/rand"
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/clock/clocktest"
)

// LargePhoto cannot be compressed into a cookie.
func LargePhoto() []byte {
	noise := make([]byte, 200<<10)
	_, _ = rand.Read(noise) // it never fails
	return append(PngFile(1), noise...)
}

// LongBatch cannot be compressed into a cookie either. Only its row for o1 can be paid.
func LongBatch() string {
	table := "order_no,amount,reason\no1,6.66,shipping\n"
	for range 300 {
		table += rand.Text() + ",1.00,shipping\n"
	}
	return table
}

func TestLargeAnswersAreSteps(t *testing.T) {
	t.Parallel()
	s := newCoveredShop(t)
	s.Wang.WantStep(t, s.Wang.ChooseBatch(LongBatch()), "¥6.66", `value="ask"`)

	mistyped := s.Amy.WantStep(t, s.Amy.PayWithPhoto("8o", LargePhoto()), `id="e-amount"`, "broken lid.png")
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
	s := NewClearingSite(t)
	page := s.Amy.Post(Root+"/pay?order=o1", "do", "ask", "kept_photo", strings.Repeat("A", MaxForm))
	s.Amy.WantStep(t, page, English("problem.form.large", "size", Megabytes(MaxUpload)), `name="amount"`)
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
		lost := English("problem.step_lost")
		s.Amy.WantStep(t, s.Amy.PayWithPhoto("8", LargePhoto()).HasStatus(t, http.StatusGone), lost, `name="amount"`, `value="o1"`)
		s.Wang.WantStep(t, s.Wang.ChooseBatch(LongBatch()), lost, `name="table"`)
	}
	if n := s.CountPayouts("o1"); n != 0 {
		t.Errorf("the lost steps made %d payouts", n)
	}
}

func TestMemoryStepsAreLimited(t *testing.T) {
	t.Parallel()
	now := clocktest.Now()
	m, half := &memorySteps{now: func() time.Time { return now }}, make([]byte, StepStoreRoom/2)
	put := func(id string, content []byte, want string) {
		t.Helper()
		_ = m.Put(t.Context(), id, content, StepLife) // it never fails
		var got []string
		for _, s := range m.steps {
			got = append(got, s.id)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("after %s the store has %v, want %s", id, got, want)
		}
	}
	put("a", half, "a")
	put("b", half, "a b")
	put("c", half[:1], "b c")
	now = now.Add(StepLife)
	put("d", half[:1], "d")
}
