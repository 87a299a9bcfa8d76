package notices

import (
	"context"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
)

const (
	// unknownFor is how long an outcome stays unknown before people hear of it. Most resolve in
	// seconds, and the dispatcher queries the rail at least every five minutes.
	unknownFor = 10 * time.Minute
	// maxWatched limits the size of the checkpoint. More unknown outcomes than this within
	// unknownFor are an outage, and the rest are reported without waiting.
	maxWatched = 1_000
)

// watched is a payout whose outcome became unknown less than unknownFor ago.
type watched struct {
	Of   about     `json:"of"`
	Line string    `json:"line"`
	Due  time.Time `json:"due"`
}

// watch starts or restarts the wait for a payout. It needs the lock.
func (t *Teller) watch(of about, line string) {
	t.state.Unknown = slices.DeleteFunc(t.state.Unknown, func(w watched) bool { return w.Of == of })
	if len(t.state.Unknown) >= maxWatched {
		t.add(Unknown, of, line)
		return
	}
	t.state.Unknown = append(t.state.Unknown, watched{of, line, t.o.Clock.Now().Add(unknownFor)})
}

// checkUnknown queues the watched payouts that are due and still unknown.
func (t *Teller) checkUnknown(ctx context.Context) {
	for ctx.Err() == nil {
		t.mu.Lock()
		if len(t.state.Unknown) == 0 || t.o.Clock.Now().Before(t.state.Unknown[0].Due) { // they are in order of Due
			t.mu.Unlock()
			return
		}
		w := t.state.Unknown[0]
		t.mu.Unlock()

		resolved := false // if the ledger does not respond, it is checked again before sending
		_ = t.o.View(ctx, w.Of.Merchant, []string{w.Of.Payout}, func(m *domain.Merchant) { resolved = w.Of.over(Unknown, m, t.o.Clock.Now()) })

		t.mu.Lock()
		if t.state.Unknown[0] == w { // otherwise its wait was restarted meanwhile
			t.state.Unknown, t.dirty = t.state.Unknown[1:], true
			if g := t.state.Groups[Unknown]; !resolved && (g == nil || !slices.Contains(g.Of, w.Of)) {
				t.add(Unknown, w.Of, w.Line)
			}
		}
		t.mu.Unlock()
	}
}
