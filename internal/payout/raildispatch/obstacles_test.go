package raildispatch_test

import (
	"fmt"
	"slices"
	"sync"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/rails/railtest"
)

func isStop(o raildispatch.Obstacle) bool { return o.Payout == "" }

func TestObstacles(t *testing.T) {
	const unlisted, other, noFunds, paid = "CHECK_RECEIVER_CERT_NOT_ALLOW", "JUDICIAL_FREEZE", "PAYER_BALANCE_NOT_ENOUGH", ""
	for name, c := range map[string]struct {
		answers  []string // to one payee each
		stuck    []int    // indexes of answers
		stopped  bool
		restarts bool
	}{
		"one unknown refusal":    {answers: []string{unlisted}, stuck: []int{0}},
		"two payees in a row":    {answers: []string{unlisted, unlisted}, stopped: true},
		"and a restart":          {answers: []string{unlisted, unlisted}, stopped: true, restarts: true},
		"a payment in between":   {answers: []string{unlisted, paid, unlisted}, stuck: []int{0, 2}},
		"different codes":        {answers: []string{unlisted, other}, stuck: []int{0, 1}},
		"a payment after a stop": {answers: []string{unlisted, unlisted, paid}, stuck: []int{0, 1}},
		"payouts that failed":    {answers: []string{"SECURITY_CHECK_FAILED", paid, "SECURITY_CHECK_FAILED"}},
		"bad accounts":           {answers: []string{"PAYEE_NOT_EXIST", "PAYEE_NOT_EXIST", "PAYEE_NOT_EXIST"}},
		"payees at their limit":  {answers: []string{"EXCEED_LIMIT_DC_RECEIVED", "EXCEED_LIMIT_DC_RECEIVED"}},
		"the payer has no funds": {answers: []string{noFunds}, stopped: true},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.merchant("m1")
			var mu sync.Mutex
			answerTo := map[string]string{}
			provider := fakeProviders["Alipay"](t, func(no string) refusal {
				mu.Lock()
				defer mu.Unlock()
				if _, known := answerTo[no]; !known {
					answerTo[no] = c.answers[len(answerTo)]
				}
				return refusal{code: answerTo[no]}
			})
			o := w.optionsFor(provider, railtest.Client(t, provider.url), true)
			d, stop := w.dispatch(o)
			var want []string
			for i := range c.answers {
				no := w.requestNow(fmt.Sprint(i))
				poll.Until(t, "an answer", func() bool {
					p := w.State("m1").Payouts[no]
					return p.State == domain.Paid || p.State == domain.Failed || p.Attempts != nil
				})
				if slices.Contains(c.stuck, i) {
					want = append(want, no)
				}
			}
			if c.restarts {
				stop()
				d, _ = w.dispatch(o)
				poll.Until(t, "the rail to stop", func() bool { return slices.ContainsFunc(d.Obstacles(), isStop) })
			}
			if c.stopped {
				want = []string{""}
			}
			var got []string
			for _, obstacle := range d.Obstacles() {
				got = append(got, obstacle.Payout)
			}
			slices.Sort(want)
			if !slices.Equal(got, want) {
				t.Errorf("obstacles: %+v, want those of %q", d.Obstacles(), want)
			}
		})
	}
}
