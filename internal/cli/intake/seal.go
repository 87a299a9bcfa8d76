package intake

import (
	"context"
	"slices"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/projections/wallet"
)

// sealFacts is a sealed day as scripts read it.
type sealFacts struct {
	Merchant  string        `json:"merchant" col:"merchant"`
	Day       string        `json:"day" col:"day,main"`
	Revision  int64         `json:"revision" col:"revision,right"` // the last event before the seal; Open and Counts are as of it
	Available string        `json:"available" col:"available,right,main"`
	Held      string        `json:"held" col:"held,right,main"`
	Credited  string        `json:"credited" col:"credited,right,wide"`
	Debited   string        `json:"debited" col:"debited,right,wide"`
	Paid      string        `json:"paid" col:"paid,right,main"`
	Returned  string        `json:"returned" col:"returned,right,main"`
	Arrears   string        `json:"arrears" col:"arrears,right"`
	Currency  string        `json:"currency" col:""`
	Open      int           `json:"open_payouts" col:"open,right,wide"`
	Counts    domain.Counts `json:"counts"`
	Head      string        `json:"head" col:"head,wide,after=position"` // Merkle root of the log up to position
	Position  int64         `json:"position" col:"position,right,wide"`
	SealedAt  string        `json:"sealed_at" col:"sealed"`
	Owed      string        `json:"owed" col:"owed,right,wide"` // by the wallet
}

func sealOf(merchant string, s domain.StatementSealed, at time.Time) sealFacts {
	return sealFacts{
		Merchant: merchant, Day: s.Day, Revision: s.Revision, Currency: string(s.Paid.Currency), Open: s.Open, Counts: s.Counts,
		Head: s.Head, Position: s.Position, SealedAt: at.Format(time.RFC3339),
	}
}

// addAmounts sets the amounts at the end of the day. Those in the event are of the moment of sealing.
func (f *sealFacts) addAmounts(ctx context.Context, s *call.Session) error {
	day, err := time.Parse(time.DateOnly, f.Day)
	if err != nil {
		return err
	}
	p, err := s.Client.Merchant(f.Merchant).WalletPeriod(ctx, client.Days{Through: day.Format(time.DateOnly)}, s.Fresh)
	f.Available, f.Held, f.Owed, f.Arrears = p.Closing.Available.Amount, p.Closing.Held.Amount, p.Closing.Owed.Amount, p.Arrears.Amount
	f.Credited, f.Debited, f.Paid, f.Returned = p.Credited.Amount, p.Debited.Amount, p.Paid.Amount, p.Returned.Amount
	return err
}

func (a *App) statementSeals() *cobra.Command {
	return &cobra.Command{
		Use: "seals", Short: "List sealed days, newest first", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return a.Dial(cmd.Context(), call.Needs{Views: []string{wallet.Name}}, func(ctx context.Context, s *call.Session) error {
				var all []sealFacts
				if err := s.Importer().EachEvent(ctx, func(merchant string, e domain.Event, of *types.Event) error {
					sealed, _ := e.(domain.StatementSealed)
					all = append(all, sealOf(merchant, sealed, call.TimeOf(of.EffectiveAt)))
					return nil
				}, domain.StatementSealed{}); err != nil {
					return err
				}
				slices.Reverse(all)
				return a.showSeals(ctx, s, all, a.Words.Say("none.sealed"))
			})
		},
	}
}

func (a *App) showSeals(ctx context.Context, s *call.Session, all []sealFacts, empty string) error {
	for i := range all {
		if err := all[i].addAmounts(ctx, s); err != nil {
			return err
		}
	}
	return print.Listing[sealFacts]{Name: "seals", Rows: print.Each(all), Empty: empty}.Show(&a.Printer)
}

func (a *App) statementSeal() *cobra.Command {
	return &cobra.Command{
		Use: "seal", Short: "Seal each merchant's last completed day (end-of-day close)", Args: cobra.NoArgs,
		Long: "Seal each merchant's last completed day: close the books through it, and tie them to the Merkle root\n" +
			"of the log. A day that is already sealed or had no activity is skipped, so the command is safe to\n" +
			"rerun. The amounts shown are those at the end of the day.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			return a.Dial(cmd.Context(), call.Needs{Acts: true, Views: []string{wallet.Name}}, func(ctx context.Context, s *call.Session) error {
				m, err := s.Chosen(ctx)
				if err == nil && s.Node != nil { // what waited too long expires first
					err = s.SeeEach(ctx, func(context.Context, *call.Session) error { return nil })
				}
				if err != nil {
					return err
				}
				sealed, err := m.Seal(ctx)
				if err != nil {
					return err
				}
				var all []sealFacts
				for _, one := range sealed.Seals {
					merchant, _ := domain.MerchantOfStream(one.Stream)
					for _, e := range call.EventsOf([]types.Event{one}) {
						if e, ok := e.(domain.StatementSealed); ok {
							all = append(all, sealOf(merchant, e, call.TimeOf(one.EffectiveAt)))
						}
					}
				}
				checked := map[[2]string]bool{}
				for _, f := range all {
					if key := [2]string{f.Day, f.Currency}; !checked[key] {
						checked[key] = true
						a.warnUnmatched(ctx, s, f.Day, f.Currency)
					}
				}
				return a.showSeals(ctx, s, all, a.Words.Say("none.seals"))
			})
		},
	}
}

func (a *App) statementClose() *cobra.Command {
	var early, all bool
	cmd := &cobra.Command{
		Use: "close DAY", Short: "Seal a given day of a merchant, or a month by its last day", Args: cobra.ExactArgs(1),
		Long: "Seal a given day of a merchant, and with it all earlier days. DAY is a date such as 2026-11-30, in the\n" +
			"merchant's time zone. amends statement seals shows the balances at its end. With --all, a merchant\n" +
			"whose day is not over yet is refused, and the others are still sealed.",
	}
	cmd.Flags().BoolVar(&early, "early", false, "allow the current day; the next seal covers what is booked afterwards")
	cmd.Flags().BoolVar(&all, "all", false, "seal the day for all merchants")
	d := a.Action(cmd, domain.RolePlatform)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if all && cmd.Flags().Changed("merchant") {
			return problem.Usage("--all cannot be combined with --merchant")
		}
		if all {
			return a.closeAll(cmd.Context(), d, types.DayClose{Day: args[0], Early: early})
		}
		err := d.Give(cmd.Context(), call.Changes(domain.SealStatement{}, func(ctx context.Context, m client.Merchant, o ...client.Option) (client.Answer[types.Changed], error) {
			return m.CloseDay(ctx, types.DayClose{Day: args[0], Early: early}, o...)
		}))
		if err != nil {
			return err
		}
		// The day is closed, so a failed check does not change the exit code.
		_ = a.Dial(cmd.Context(), call.Needs{Views: []string{wallet.Name}}, func(ctx context.Context, s *call.Session) error {
			if err := s.AtNamed(ctx); err != nil {
				return err
			}
			period, err := s.ThisMerchant.WalletPeriod(ctx, client.Days{Day: args[0]})
			if err == nil {
				a.warnUnmatched(ctx, s, args[0], period.Paid.Currency)
			}
			return err
		})
		return nil
	}
	return cmd
}

// warnUnmatched says nothing to a caller who cannot read the bank reconciliation.
func (a *App) warnUnmatched(ctx context.Context, s *call.Session, day, currency string) {
	bank, err := s.Client.BankReconciliation(ctx, day, currency)
	switch {
	case err != nil:
	case bank.OpenItems > 0:
		a.Note("! %s", a.Words.Say("finance.bank.unmatched", "n", strconv.Itoa(bank.OpenItems)))
	case bank.StatementsEnd != "":
		a.Note("! %s", a.Words.Say("finance.bank.stale", "day", bank.StatementsEnd))
	}
}
