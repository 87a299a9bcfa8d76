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

// largePhoto cannot be compressed into a cookie.
func largePhoto() []byte {
	noise := make([]byte, 200<<10)
	_, _ = rand.Read(noise) // it never fails
	return append(pngFile(1), noise...)
}

// longBatch cannot be compressed into a cookie either. Only its row for o1 can be paid.
func longBatch() string {
	table := "order_no,amount,reason\no1,6.66,shipping\n"
	for range 300 {
		table += rand.Text() + ",1.00,shipping\n"
	}
	return table
}

func TestLargeAnswersAreSteps(t *testing.T) {
	t.Parallel()
	s := newCoveredShop(t)
	s.wang.wantStep(t, s.wang.chooseBatch(longBatch()), "¥6.66", `value="ask"`)

	mistyped := s.amy.wantStep(t, s.amy.payWithPhoto("8o", largePhoto()), `id="e-amount"`, "broken lid.png")
	asked := s.amy.wantStep(t, s.amy.pressOn(mistyped, "ask", "amount", "8"), "¥8.00", `name="confirmation"`)
	s.logIn("amy").get(asked.address()).lacks(t, `name="confirmation"`)
	s.amy.confirmed(asked).has(t, `data-kind="upload"`, "broken lid.png")
	s.amy.get(asked.address()).lacks(t, `name="confirmation"`)
	s.amy.confirmed(asked)
	if n := s.countPayouts("o1"); n != 1 {
		t.Errorf("confirming twice made %d payouts", n)
	}
}

func TestOversizedFormLeadsToAStep(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	page := s.amy.post(Root+"/pay?order=o1", "do", "ask", keptPhotoField, strings.Repeat("A", maxForm))
	s.amy.wantStep(t, page, english("problem.form.large", "size", megabytes(maxUpload)), `name="amount"`)
}

// losingSteps keeps nothing.
type losingSteps struct{ onPut, onGet error }

func (l losingSteps) Put(context.Context, string, []byte, time.Duration) error { return l.onPut }
func (l losingSteps) Get(context.Context, string) ([]byte, error)              { return nil, l.onGet }

func TestLostStepReturnsToItsForm(t *testing.T) {
	t.Parallel()
	s, down := newCoveredShop(t), errors.New("the database is down")
	for _, store := range []losingSteps{{}, {onPut: down}, {onGet: down}} {
		for _, c := range s.consoles {
			c.o.Steps = store
		}
		lost := english("problem.step_lost")
		s.amy.wantStep(t, s.amy.payWithPhoto("8", largePhoto()).hasStatus(t, http.StatusGone), lost, `name="amount"`, `value="o1"`)
		s.wang.wantStep(t, s.wang.chooseBatch(longBatch()), lost, `name="table"`)
	}
	if n := s.countPayouts("o1"); n != 0 {
		t.Errorf("the lost steps made %d payouts", n)
	}
}

func TestMemoryStepsAreLimited(t *testing.T) {
	t.Parallel()
	now := clocktest.Now()
	m, half := &memorySteps{now: func() time.Time { return now }}, make([]byte, StepStoreRoom/2)
	put := func(id string, content []byte, want string) {
		t.Helper()
		_ = m.Put(t.Context(), id, content, stepLife) // it never fails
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
	now = now.Add(stepLife)
	put("d", half[:1], "d")
}
