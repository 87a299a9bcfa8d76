package notices

import (
	"context"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// about is what a notice is about, to look again before it is told.
type about struct {
	Merchant string `json:"merchant,omitempty"`
	Payout   string `json:"payout,omitempty"`
	Break    string `json:"break,omitempty"`
	Dispute  string `json:"dispute,omitempty"`

	Wait domain.ReminderKind `json:"wait,omitempty"` // that ends soon
}

// known is what each line is about, also where an earlier release wrote some of them.
func (g *group) known() []about {
	for len(g.Of) < len(g.Lines) {
		g.Of = append(g.Of, about{})
	}
	return g.Of
}

// still leaves out what is over by now: an approval that was given, a payout that was paid after
// all, a break that is closed.
func (t *Teller) still(ctx context.Context, kind string, g *group) {
	var lines []string
	var of []about
	for i, one := range g.known() {
		over := false
		switch {
		case one.Merchant == "":
		case kind == Balance:
			line, low, err := t.balance(ctx, one.Merchant)
			if err == nil {
				g.Lines[i], over = line, !low
			}
			over = over || slices.Contains(of, one) // a message that failed has been joined with a later one
		default:
			var payouts []string
			if one.Payout != "" {
				payouts = []string{one.Payout}
			}
			// Without an answer it is told as it was.
			_ = t.o.View(ctx, one.Merchant, payouts, func(m *domain.Merchant) { over = one.over(kind, m, t.o.Clock.Now()) })
		}
		if over {
			g.Count--
			continue
		}
		lines, of = append(lines, g.Lines[i]), append(of, one)
	}
	g.Lines, g.Of = lines, of
	if g.Count == 1 && len(of) == 1 && of[0].Merchant != "" {
		g.Merchant, g.Payout = of[0].Merchant, of[0].Payout
	}
}

func (a about) over(kind string, m *domain.Merchant, now time.Time) bool {
	p := m.Payouts[a.Payout]
	switch kind {
	case Approval:
		return p != nil && p.State != domain.AwaitingApproval
	case Failed:
		return p != nil && !m.IsUnpaid(p, now)
	case Expiring:
		return p != nil && !stillWaits(p, a.Wait)
	case Retrying:
		return p == nil || !p.WaitsAfterRefusal()
	case resumed:
		return p == nil || !p.Confirming
	case Unknown:
		return p == nil || p.State != domain.Unknown
	case Dispute, DisputeDue:
		d := m.Disputes[a.Payout] // unknown if it has left memory
		return d != nil && (d.Open == nil || d.Open.ID != a.Dispute)
	case Break:
		_, open := m.Breaks[a.Break]
		return !open
	}
	return false
}
