package swarm

import (
	"strings"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/replaycheck"
)

// sampled is a moment of the log that a restore or going live may replace.
type sampled struct {
	replaycheck.Moment
	live     bool
	restored bool
}

func (w *world) client() *client.Client {
	c, err := client.New("http://localhost", client.Options{Transport: w.server.socket.Transport, Patience: hangTimeout})
	w.check(err)
	return c
}

func (w *world) reportReplay(kind, detail string) { w.broke(replaysAreTrue, nil, kind, "%s", detail) }

// sampleLimits remembers what a dry run uses now. A shop that cannot answer has nothing to compare.
func (w *world) sampleLimits(s *shop) {
	if len(s.orders) == 0 || w.onRelease() {
		return
	}
	m, err := replaycheck.Sample(w.t.Context(), w.client(), s.id, s.orders[0].no)
	if err == nil {
		w.moments = append(w.moments, sampled{m, w.live, w.replaced != nil})
	}
}

func (w *world) checkReplays() {
	c := w.client()
	for _, m := range w.moments {
		sameLog := m.live && m.restored == (w.replaced != nil)
		if sameLog {
			w.check(m.Check(w.t.Context(), c, w.reportReplay))
		}
	}
	for _, s := range w.shops {
		if _, err := replaycheck.Payouts(w.t.Context(), c, s.id, replaycheck.Facts{Book: w.paidByBank}, w.reportReplay); err != nil {
			w.reportReplay("a replay or its evidence fails", err.Error()+w.server.logTail())
		}
	}
}

// paidByBank is a replaycheck.Book. A return is left out: the ledger may not have been told of it.
func (w *world) paidByBank(payout string) (minor int64, known bool) {
	for _, b := range w.banks {
		b.update(func() {
			for _, p := range b.book {
				if !strings.HasPrefix(p.Reference, payout) {
					continue
				}
				known = true
				if p.State == statePaid {
					minor = int64(p.Amount)
				}
			}
		})
	}
	return minor, known
}
