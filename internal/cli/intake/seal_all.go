package intake

import (
	"context"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/projections/wallet"
)

// closeAll seals a day for all merchants, and checks the bank reconciliation of each currency.
func (a *App) closeAll(ctx context.Context, d *call.Action, day types.DayClose) error {
	return a.Dial(ctx, call.Needs{Acts: true, Views: []string{wallet.Name}}, func(ctx context.Context, s *call.Session) error {
		_, options, err := d.By(s, domain.Actor{})
		if err != nil {
			return err
		}
		if d.Key != "" {
			options = append(options, client.WithKey(d.Key))
		}
		closed, err := s.AllMerchants().CloseDay(ctx, day, options...)
		if err != nil {
			return d.Failed(s, call.Command{Type: domain.SealStatement{}}, err)
		}
		currencies := map[string]bool{}
		for m, err := range s.Merchants(ctx, client.MinPosition(closed.Value.Position)) {
			if err != nil { // the day is closed, so a failed check does not change the exit code
				break
			}
			currencies[m.Available.Currency] = true
		}
		for _, currency := range slices.Sorted(maps.Keys(currencies)) {
			a.warnUnmatched(ctx, s, day.Day, currency)
		}
		if a.Format == print.AsJSON || a.Format == print.AsJSONL {
			return a.Object(closed.Value)
		}
		a.Note("%s", a.Words.Say("finance.closed_all", "day", day.Day))
		return nil
	})
}
