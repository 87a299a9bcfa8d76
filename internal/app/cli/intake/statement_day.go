package intake

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/app/cli/call"
)

// railDay is what the ledger knows about one day of a rail, whatever the provider says.
type railDay struct {
	// unmatched counts payouts paid that day that no statement lists and no break covers. A payout
	// recorded just after midnight can be in the previous day's statement, and is matched.
	unmatched int
	// covered is true if a statement whose period includes the day was imported after it ended.
	covered bool
}

// reconciled reports whether importing the day's statement is unnecessary.
func (d railDay) reconciled() bool { return d.covered && d.unmatched == 0 }

func (a *App) readRailDay(ctx context.Context, rail string, begin, end time.Time) (day railDay, err error) {
	err = a.Dial(ctx, call.Needs{}, func(ctx context.Context, s *call.Session) error {
		paid := map[string]bool{}
		err := s.Importer().EachEvent(ctx, func(_ string, e domain.Event, of *types.Event) error {
			at := call.TimeOf(of.EffectiveAt)
			// A lost payout is booked later than the day on which it was paid.
			if p, ok := e.(domain.PayoutPaid); ok && p.Rail == rail && p.After != domain.Requested && !at.Before(begin) && at.Before(end) {
				paid[p.Payout] = true
			}
			return nil
		}, domain.PayoutPaid{})
		if err != nil {
			return err
		}
		// A second pass, because a statement can list a payout before it is paid.
		err = s.Importer().EachEvent(ctx, func(_ string, e domain.Event, of *types.Event) error {
			switch e := e.(type) {
			case domain.StatementImported:
				for _, no := range e.Payouts {
					delete(paid, no)
				}
				if e.Rail == rail && !e.From.After(begin) && !e.To.Before(end) && !call.TimeOf(of.EffectiveAt).Before(end) {
					day.covered = true
				}
			case domain.BreakOpened:
				if e.Statement != "" {
					delete(paid, e.Payout)
				}
			}
			return nil
		}, domain.StatementImported{}, domain.BreakOpened{})
		day.unmatched = len(paid)
		return err
	})
	return day, err
}
