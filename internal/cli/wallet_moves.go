package cli

import (
	"cmp"
	"context"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/projections/wallet"
)

func (a *app) walletVerbs() []*cobra.Command {
	return []*cobra.Command{
		a.walletEntries(), a.walletHolds(), a.walletPeriod(), a.walletReverse(),
		a.walletMove("credit AMOUNT", "Credit a wallet with a top-up that the platform received", domain.CreditWallet{}, func(ctx context.Context, m client.Merchant, by types.Movement, o ...client.Option) (client.Answer[types.Changed], error) {
			return m.Credit(ctx, by, o...)
		}),
		a.walletMove("debit AMOUNT", "Debit a wallet outside of a payout", domain.DebitWallet{}, func(ctx context.Context, m client.Merchant, by types.Movement, o ...client.Option) (client.Answer[types.Changed], error) {
			return m.Debit(ctx, by, o...)
		}),
		a.arrearsCommand(),
	}
}

// noReference says that money has no number of its own: only who has the ledger's folder may.
const noReference = "-"

// walletMove is a verb of the platform that names an amount and where it is from.
func (a *app) walletMove(
	use, short string, command domain.Command, send func(context.Context, client.Merchant, types.Movement, ...client.Option) (client.Answer[types.Changed], error),
) *cobra.Command {
	var reference, currency string
	cmd := &cobra.Command{Use: use, Short: short, Args: cobra.ExactArgs(1)}
	cmd.Long = short + ".\n\n" +
		"Each --reference is booked only once: repeating it returns the original result, and repeating it with\n" +
		"a different amount is refused. --reference is required unless you pass --idempotency-key."
	cmd.Flags().StringVar(&reference, "reference", "", "unique reference `number`, such as a bank statement line")
	if _, credits := command.(domain.CreditWallet); credits {
		cmd.Flags().StringVar(&currency, "currency", "", "`code` of the amount's currency (default the merchant's, or CNY with a key that can only record top-ups)")
	}
	d := a.Action(cmd, domain.RolePlatform)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if reference == "" && d.Key == "" { // nothing would tell it from the same money, reported again
			return problem.Usage("%s", a.Words.Say("reference.missing"))
		}
		return d.Give(cmd.Context(), call.OfMerchant(func(_ context.Context, s *call.Session) (call.Command, error) {
			m, err := call.AmountIn(args[0], cmp.Or(domain.Currency(currency), s.Currency()))
			return call.Command{Type: command, Send: func(ctx context.Context, o ...client.Option) (call.Result, error) {
				return a.withWarnings(send(ctx, s.ThisMerchant, types.Movement{Money: m, Reference: cmp.Or(reference, noReference)}, o...))
			}}, err
		}))
	}
	return cmd
}

func (a *app) walletReverse() *cobra.Command {
	var reference, why string
	cmd := &cobra.Command{
		Use: "reverse AMOUNT", Short: "Reverse a top-up that was mistyped or taken back", Args: cobra.ExactArgs(1),
		Long: "Reverse the top-up of AMOUNT that is booked under --reference. You can then credit the correct amount\n" +
			"under the same reference. If the money is already spent, the wallet owes the shortfall and new payouts\n" +
			"are refused. A debit or arrears booked later under the same reference is not deducted twice.",
	}
	cmd.Flags().StringVar(&reference, "reference", "", "reference `number` of the top-up")
	cmd.Flags().StringVar(&why, "why", "", "`reason` for the reversal")
	d := a.Action(cmd, domain.RolePlatform)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if reference == "" {
			return problem.Usage("--reference is required: find the top-up's reference with amends wallet entries --category top_up")
		}
		return d.Give(cmd.Context(), call.OfMerchant(func(_ context.Context, s *call.Session) (call.Command, error) {
			m, err := s.Amount(args[0])
			return call.Command{Type: domain.ReverseTopUp{}, Send: func(ctx context.Context, o ...client.Option) (call.Result, error) {
				return call.Receipt(s.ThisMerchant.ReverseTopUp(ctx, types.Reversal{Money: m, Reference: reference, Why: why}, o...))
			}}, err
		}))
	}
	return cmd
}

// entry is a movement of a wallet as scripts read it.
type entry struct {
	Merchant    string `json:"merchant" col:"merchant"`
	EffectiveAt string `json:"effective_at" col:"when"`
	Kind        string `json:"kind"`
	Amount      string `json:"amount" col:"amount,right"`
	Currency    string `json:"currency" col:""`
	Available   string `json:"available" col:"available,right,main"` // after it
	Held        string `json:"held" col:"held,right,main"`
	Payout      string `json:"payout_no" col:"payout no."`
	Reference   string `json:"reference" col:"reference"`
	Position    int64  `json:"position" col:"position,right,wide"`
	Owed        string `json:"owed" col:"owed,right,wide"` // after it
	Day         string `json:"day" col:"day,wide"`
	Category    string `json:"category" col:"category,wide"`
	BankDate    string `json:"bank_date" col:"bank date,wide"`
}

func (a *app) walletEntries() *cobra.Command {
	var p paging
	var when call.TimeFlags
	var payout string
	var kinds, categories []string
	cmd := &cobra.Command{Use: "entries", Short: "List wallet entries, newest first", Args: cobra.NoArgs}
	f := cmd.Flags()
	when.Flags(cmd, "")
	f.StringVar(&payout, "payout", "", "filter by payout `number`")
	f.StringSliceVar(&kinds, "kind", nil, "filter by entry `kind`: credit, debit, hold, release, pay, retake or return")
	f.StringSliceVar(&categories, "category", nil, "filter by `category`: top_up, reversal, withdrawal, paid, returned, recovered, recovery_reversal, fee, fee_refund, overpayment, repayment, loss, surplus, hold or release")
	p.flags(cmd, "entries", true)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if _, err := when.Span(); err != nil {
			return err
		}
		return a.list(cmd, &p, wallet.Name, func(ctx context.Context, s *call.Session, m client.Merchant) error {
			filter := client.EntryFilter{Kinds: kinds, Categories: categories, PayoutNo: payout, On: when.On()}
			return show(a, &p, a.entryListing(), func(e types.Entry) entry {
				return entry{
					cmp.Or(e.Merchant, m.ID()), a.MomentOn(cmp.Or(e.Merchant, m.ID()), e.EffectiveAt, e.Day),
					e.Kind, e.Money.Amount, e.Money.Currency, e.Available.Amount, e.Held.Amount,
					e.PayoutNo, e.Reference, e.Position, owedAt(e.Owed, e.Money.Currency), e.Day, e.Category, e.BankDate,
				}
			}, func(of client.Page, o ...client.Option) ([]types.Entry, types.Paging, error) {
				out, err := m.WalletEntriesPage(ctx, filter, of, o...)
				return out.Entries, out.Paging, err
			})
		})
	}
	return cmd
}

func (a *app) entryListing() print.Listing[entry] {
	return print.Listing[entry]{
		Name: "entries", Empty: a.Words.Say("none.wallets"),
		Columns: []print.Column[entry]{
			{Key: "kind", Title: "kind", After: "effective_at", Value: func(e entry) string {
				if e.Category != "" && e.Kind != wallet.Retake && a.Format == print.AsTable { // the more specific of the two
					return a.TableLabel(explain.WalletCategory, e.Category)
				}
				return a.TableLabel(explain.WalletEntry, e.Kind)
			}},
		},
	}
}

// debt is what a merchant owes, as scripts read it.
type debt struct {
	Merchant  string `json:"merchant" col:"merchant"`
	Amount    string `json:"amount" col:"owes,right"` // 0: nothing any more
	Currency  string `json:"currency" col:""`
	Reference string `json:"reference" col:"reference"`
	ChangedAt string `json:"changed_at" col:"changed"`
}

func (a *app) arrearsCommand() *cobra.Command {
	show := func(cmd *cobra.Command, _ []string) error {
		return a.arrearsList(cmd.Context())
	}
	record := a.walletMove("record AMOUNT", "Record arrears, which block the merchant's payouts", domain.RecordArrears{}, func(ctx context.Context, m client.Merchant, by types.Movement, o ...client.Option) (client.Answer[types.Changed], error) {
		return m.RecordArrears(ctx, by, o...)
	})
	var reference string
	clearing := &cobra.Command{Use: "clear", Short: "Clear a merchant's arrears and release held payouts", Args: cobra.NoArgs}
	clearing.Flags().StringVar(&reference, "reference", "", "reference `number` of the repayment")
	d := a.Action(clearing, domain.RolePlatform)
	clearing.RunE = func(cmd *cobra.Command, _ []string) error {
		return d.Give(cmd.Context(), call.Changes(domain.ClearArrears{}, func(ctx context.Context, m client.Merchant, o ...client.Option) (client.Answer[types.Changed], error) {
			return m.ClearArrears(ctx, cmp.Or(reference, noReference), o...)
		}))
	}
	return call.WithVerbs(
		&cobra.Command{Use: "arrears", Short: "Manage what merchants owe the platform (欠款)", Args: cobra.NoArgs, RunE: show},
		&cobra.Command{Use: "show", Short: "List merchants' arrears", Args: cobra.NoArgs, RunE: show}, record, clearing,
	)
}

func (a *app) arrearsList(ctx context.Context) error {
	return a.Dial(ctx, call.Needs{Views: []string{wallet.Name}}, func(ctx context.Context, s *call.Session) error {
		m, err := s.Chosen(ctx)
		if err != nil {
			return err
		}
		return show(a, &paging{options: []client.Option{s.Fresh}}, print.Listing[debt]{Name: "arrears", Empty: a.Words.Say("none.arrears")}, func(d types.Debt) debt {
			return debt{d.Merchant, d.Money.Amount, d.Money.Currency, d.Reference, print.MomentAt(d.ChangedAt)}
		}, func(of client.Page, o ...client.Option) ([]types.Debt, types.Paging, error) {
			out, err := m.ArrearsPage(ctx, of, o...)
			return out.Arrears, out.Paging, err
		})
	})
}
