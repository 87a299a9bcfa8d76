package cli

import (
	"context"
	"slices"
	"strconv"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/cli/story"
	"github.com/amends-ledger/amends/internal/problem"
)

// maxStories bounds how many payouts of one order are told at once: more than a screen.
const maxStories = 20

func showPayouts(ctx context.Context, s *call.Session, name string) error {
	a := s.Call
	all, more, err := stories(ctx, s, name)
	if err != nil {
		return err
	}
	if more {
		a.Note("%s", a.Words.Say("story.more", "name", problem.Quoted(name)))
	}
	return story.Show(a, all)
}

// stories finds payouts and refused requests by their number, their order's or the
// caller's own, the latest first. more says that there are others behind them.
func stories(ctx context.Context, s *call.Session, name string) (all []story.Story, more bool, err error) {
	m, err := s.Chosen(ctx)
	if err != nil {
		return nil, false, err
	}
	page, err := m.PayoutsPage(ctx, client.PayoutFilter{Search: name}, client.Page{Limit: maxStories}, s.Fresh)
	if err != nil {
		return nil, false, err
	}
	if len(page.Payouts) == 0 {
		return nil, false, problem.NotFound("no payout, order or external reference matches "+strconv.Quote(name), "amends payouts ls")
	}
	for i := range page.Payouts {
		one, err := story.Of(ctx, s, &page.Payouts[i])
		if err != nil {
			return nil, false, err
		}
		all = append(all, one)
	}
	noteBackupWait(ctx, s, page.Payouts)
	return all, page.Next != "", nil
}

// noteBackupWait tells a person why an authorized payout is not sent.
func noteBackupWait(ctx context.Context, s *call.Session, payouts []types.Payout) {
	unsent := slices.ContainsFunc(payouts, func(p types.Payout) bool { return p.Status == string(domain.Authorized) })
	if !unsent || s.Call.Format != print.AsTable {
		return
	}
	health, _ := s.Health(ctx) // only a service has it, and not every role may read it
	if slices.ContainsFunc(health.Conditions, func(c types.Condition) bool { return c.Name == "backup_waiting" }) {
		s.Call.Note("! %s", s.Call.Words.Say("condition.backup_waiting"))
	}
}
