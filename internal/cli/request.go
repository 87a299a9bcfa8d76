package cli

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
)

// ask is one request for a payout as people write it.
type ask struct {
	order, amount, reason, customer, payee, entry, earlier, external string
	buyerNote, railNote, internalNote                                string

	article      string
	replaces     string
	because      string
	newAccount   bool
	additionalTo []string
}

func (a *app) requestCommand() *cobra.Command {
	var q ask
	cmd := &cobra.Command{
		Use: "request", Short: "Request a payout", Args: cobra.NoArgs,
		Long: "Request a payout. Every rule is checked, and a refusal lists each failed rule with its limit and\n" +
			"usage. Refusals are stored too: a retry with the same --idempotency-key always returns the original\n" +
			"result. The order total comes from the imported orders, never from the requester.",
	}
	f := cmd.Flags()
	f.StringVar(&q.order, "order", "", "order `number`")
	f.StringVar(&q.amount, "amount", "", "`amount` in the merchant's currency, such as 12.30")
	f.StringVar(&q.reason, "reason", "", "`reason`, such as price_difference, shipping, quality or other")
	f.StringVar(&q.customer, "customer", "", "customer `account` (default from the order)")
	f.StringVar(&q.payee, "payee", "", "`account` to pay, such as wechat:OPENID or bank:NUMBER, NAME (default from the order)")
	f.StringVar(&q.article, "article", "", "`name` of the order's article that the payout is for (default all of them)")
	f.StringVar(&q.entry, "entry", "cli", "entry `point` of the request, such as order_detail")
	f.StringVar(&q.earlier, "earlier", "", "`number` of an earlier payout that this one intentionally repeats")
	f.StringVar(&q.replaces, "replaces", "", "`number` of the unpaid payout that this one replaces (default one with the same order, amount and reason)")
	f.StringVar(&q.because, "because", "", "`why` --replaces names a payout that is waiting or paid: mistake cancels it, lowered rejects it, not_received opens a case")
	f.BoolVar(&q.newAccount, "new-account", false, "confirm that a replacement goes to the order's account although the replaced payout had another one")
	f.StringSliceVar(&q.additionalTo, "additional-to", nil, "`numbers` of payouts that this one neither replaces nor duplicates")
	f.StringVar(&q.external, "external", "", "your external reference `number` for this request (default that of the payout that it replaces)")
	f.StringVar(&q.buyerNote, "note", "", "`text` for the buyer, at most 60 characters")
	f.StringVar(&q.railNote, "rail-note", "", "`text` shown on the transfer, at most 32 characters")
	f.StringVar(&q.internalNote, "internal-note", "", "`text` for staff, at most 200 characters")
	d := a.Action(cmd, domain.RoleOwner).Watched(cmd).InSession(cmd)
	f.BoolVar(&d.Check, "check", false, "dry run: evaluate the request without recording anything")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if err := call.Required(cmd, "amount", "reason"); err != nil {
			return err
		}
		return d.Give(cmd.Context(), call.OfMerchant(func(_ context.Context, s *call.Session) (call.Command, error) {
			asked, err := requestOf(s, q)
			return call.Command{Type: domain.RequestPayout{}, Send: func(ctx context.Context, o ...client.Option) (call.Result, error) {
				return call.PayoutReceipt(s.ThisMerchant.RequestPayout(ctx, asked, o...))
			}, Dry: func(ctx context.Context, o ...client.Option) (call.Result, error) {
				return call.DryRun(s.ThisMerchant.CheckPayout(ctx, asked, o...))
			}}, err
		}))
	}
	return cmd
}

// requestOf is what the API takes; the order's facts it knows itself.
func requestOf(s *call.Session, q ask) (types.PayoutRequest, error) {
	m, err := s.Amount(q.amount)
	return types.PayoutRequest{
		Money: m, Reason: q.reason, Entry: q.entry, OrderNo: q.order, Customer: q.customer, Payee: q.payee, Earlier: strings.ToUpper(q.earlier), External: q.external,
		BuyerNote: q.buyerNote, RailNote: q.railNote, InternalNote: q.internalNote, Article: q.article,
		Replaces: q.replaces, Because: q.because, NewAccount: q.newAccount, AdditionalTo: domain.Several(q.additionalTo),
	}, err
}

// payoutVerb is a verb about one payout that takes a reason, for the record.
func (a *app) payoutVerb(use, short string, command domain.Command, send func(ctx context.Context, m client.Merchant, no, why string, o ...client.Option) (call.Result, error)) *cobra.Command {
	var why string
	cmd := &cobra.Command{Use: use + " PAYOUT", Short: short, Args: cobra.ExactArgs(1)}
	cmd.Flags().StringVar(&why, "why", "", "`reason` to record in the log")
	d := a.Action(cmd, domain.RoleOwner).Watched(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return d.Give(cmd.Context(), nobodys(call.OfPayout(command, args[0], func(ctx context.Context, m client.Merchant, no string, o ...client.Option) (call.Result, error) {
			return send(ctx, m, no, why, o...)
		})))
	}
	return cmd
}

// describeRequesterDefault corrects the help of --as for commands that run as the payout's requester.
func describeRequesterDefault(cmd *cobra.Command) {
	as := cmd.Flag("as")
	usage, _, _ := strings.Cut(as.Usage, "(default")
	as.Usage = usage + "(default the payout's requester; on a remote server, the token's account)"
}

// nobodys is for verbs that whoever asked for the payout has no part in.
func nobodys(make call.Making) call.Making {
	return func(ctx context.Context, s *call.Session) (call.Command, error) {
		c, err := make(ctx, s)
		c.By = domain.Actor{}
		return c, err
	}
}

func (a *app) approveCommand() *cobra.Command {
	var figures string
	cmd := a.payoutVerb("approve", "Approve a payout that is awaiting approval", domain.ApprovePayout{}, func(ctx context.Context, m client.Merchant, no, why string, o ...client.Option) (call.Result, error) {
		return call.PayoutReceipt(m.ApproveFigures(ctx, no, figures, why, o...))
	})
	cmd.Flags().StringVar(&figures, "figures", "", "approve only if the figures still have this `digest`, from payouts show -o json")
	return cmd
}

func (a *app) payoutActs() []*cobra.Command {
	return []*cobra.Command{
		a.resendCommand(),
		a.approveCommand(),
		a.payoutVerb("reject", "Reject a payout that is awaiting approval", domain.RejectPayout{}, func(ctx context.Context, m client.Merchant, no, why string, o ...client.Option) (call.Result, error) {
			return call.PayoutReceipt(m.Reject(ctx, no, why, o...))
		}),
		a.cancelCommand(),
	}
}
