package call

import (
	"context"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// happening is one event of a watched payout.
type happening struct {
	Position    int64  `json:"position"`
	Payout      string `json:"payout_no"`
	Type        string `json:"type"`
	EffectiveAt string `json:"effective_at"`
	Actor       string `json:"actor"`
	Words       string `json:"words"`
}

// Watch tells a payout's events from the first one on, and goes on until none can
// come by itself. With no --timeout it waits as long as a verb does.
func (s *Session) Watch(ctx context.Context, no string) error {
	patience, cancel := s.Patience(ctx)
	defer cancel()
	now, err := s.Caller(patience) // records are a moment behind
	if err != nil {
		return err
	}
	var told int64
	p, _, err := s.Follow(patience, no, now.Position, func(events []types.Event) error {
		for _, e := range events {
			if e.Position <= told {
				continue
			}
			told = e.Position
			if err := s.Call.tellHappening(s.happening(&e, no)); err != nil {
				return err
			}
		}
		return nil
	})
	switch {
	case client.IsNotFound(err):
		return noPayout(no)
	case p != nil && errors.Is(err, context.DeadlineExceeded):
		s.Call.Note("… %s", s.Call.Words.Say("watch.late", "payout", no, "status", explain.Label(s.Call.Lang(), explain.State, string(p.state))))
	case err != nil:
		return err
	}
	if p.state == domain.Unknown {
		return &problem.Problem{
			Exit: problem.ExitUnknown, Code: "OUTCOME_UNKNOWN", Message: "the rail has not reported the outcome of payout " + no,
			Why: "the payout keeps its hold and its rail reference until the outcome is known", Try: s.Call.Hint("payouts watch", no),
		}
	}
	return nil
}

func (s *Session) happening(e *types.Event, no string) happening {
	h := happening{Position: e.Position, Payout: no, Type: e.Type, Actor: e.Actor}
	if e.EffectiveAt != nil {
		h.EffectiveAt = s.Local(*e.EffectiveAt)
	}
	for _, decoded := range EventsOf([]types.Event{*e}) {
		h.Words = explain.Step(s.Call.Lang(), explain.FactsOf(decoded, domain.ParseActor(e.Actor)), s.Zone)
	}
	return h
}

// tellHappening tells one event of a watched payout, as it comes.
func (c *Call) tellHappening(h happening) error {
	if c.Format == print.AsTable || c.Format == print.AsCSV {
		_, err := fmt.Fprintf(c.Out, "%s  %-18s  %s\n", h.EffectiveAt, h.Type, problem.OneLine(h.Words))
		return err
	}
	return c.Object(h)
}
