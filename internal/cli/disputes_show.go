package cli

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/projections/records"
)

// disputeFacts is a dispute as scripts read it.
type disputeFacts struct {
	Merchant   string `json:"merchant" col:"merchant"`
	Dispute    string `json:"dispute" col:"dispute,main"`
	Payout     string `json:"payout_no" col:"payout no.,wide"`
	State      string `json:"state" col:"state,kind=outcome"` // open, upheld or dismissed
	Recovered  string `json:"recovered" col:"recovered,right,main"`
	OpenedAt   string `json:"opened_at" col:"opened"`
	DueAt      string `json:"due_at" col:"due,after=why"`
	ResolvedAt string `json:"resolved_at" col:"resolved,wide"`
	Why        string `json:"why" col:"reason"` // of the outcome, or else the complaint
	Kind       string `json:"dispute_kind" col:"kind,kind=dispute_kind"`
	Claimed    string `json:"claimed" col:"claimed,right,main"`
	OpenedBy   string `json:"opened_by" col:"opened by,wide"`
	FollowUp   string `json:"follow_up" col:"follow-up,wide"`
	Overdue    bool   `json:"overdue" col:"overdue,yesno"`
	Unsettled  bool   `json:"unsettled" col:"unsettled,wide,yesno"` // the follow-up came back, or the rest is owed
}

func factsOfDispute(d types.Dispute) disputeFacts {
	f := disputeFacts{
		Merchant: d.Merchant, Dispute: d.Dispute, Payout: d.PayoutNo, State: cmp.Or(d.Outcome, d.State), Recovered: call.AmountAt(d.Recovered),
		OpenedAt: d.OpenedAt.Format(time.RFC3339), DueAt: d.AnswerBy.Format(time.RFC3339), Why: cmp.Or(d.Reason, d.Note, d.Why),
		Kind: d.Kind, Claimed: call.AmountAt(d.Claimed), OpenedBy: d.OpenedBy, FollowUp: d.FollowUp,
		Overdue: d.Overdue, Unsettled: d.State == records.DisputeUnsettled,
	}
	if d.ResolvedAt != nil {
		f.ResolvedAt = d.ResolvedAt.Format(time.RFC3339)
	}
	return f
}

func (a *app) disputesList() *cobra.Command {
	var f client.DisputeFilter
	var p paging
	cmd := &cobra.Command{
		Use: "ls", Short: "List disputes", Args: cobra.NoArgs,
		Long: "List disputes, newest first. Open, overdue and unsettled ones are listed by deadline. A dispute is\n" +
			"unsettled if the follow-up payout that settled it came back, or the rest of an underpayment is owed.",
	}
	flags := cmd.Flags()
	flags.StringVar(&f.State, "state", "", "filter by `state`: open, resolved or unsettled")
	flags.StringVar(&f.Kind, "kind", "", "filter by `kind`: not_received, underpaid, wrong_payee or other")
	flags.StringVar(&f.Payout, "payout", "", "filter by payout `number`")
	flags.BoolVar(&f.Overdue, "overdue", false, "only open disputes that are past their deadline")
	p.flags(cmd, "disputes", false)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if err := cmp.Or(checkDisputeKind(f.Kind), checkChoice("--state", f.State, records.DisputeOpen, records.DisputeResolved, records.DisputeUnsettled)); err != nil {
			return err
		}
		return a.list(cmd, &p, records.Name, func(ctx context.Context, _ *call.Session, m client.Merchant) error {
			return show(a, &p, print.Listing[disputeFacts]{Name: "disputes", Empty: a.Words.Say("none.disputes")}, factsOfDispute, func(of client.Page, o ...client.Option) ([]types.Dispute, types.Paging, error) {
				out, err := m.DisputesPage(ctx, f, of, o...)
				return out.Disputes, out.Paging, err
			})
		})
	}
	return cmd
}

func (a *app) disputesShow() *cobra.Command {
	return &cobra.Command{
		Use: "show DISPUTE", Short: "Show a dispute with its history", Args: cobra.ExactArgs(1),
		Long: "Show a dispute with its history. For a payout number, show the payout's latest dispute.",
		RunE: func(cmd *cobra.Command, args []string) error {
			return a.Dial(cmd.Context(), call.Needs{Views: []string{records.Name}}, func(ctx context.Context, s *call.Session) error {
				c, err := findDispute(ctx, s, args[0], false)
				switch {
				case err != nil:
					return err
				case a.Format == print.AsJSON || a.Format == print.AsJSONL:
					return a.Object(c)
				case a.Format == print.AsTable:
					facts := factsOfDispute(c.Dispute)
					facts.State, facts.Kind = a.Label(explain.Outcome, facts.State), a.Label(explain.DisputeKind, facts.Kind)
					if err := a.Facts(facts); err != nil {
						return err
					}
					fmt.Fprintln(a.Out)
				}
				return a.showDisputeHistory(&c)
			})
		},
	}
}

func findDispute(ctx context.Context, s *call.Session, arg string, forCustomer bool) (types.DisputeCase, error) {
	payout, id := splitDispute(arg)
	no, _, err := s.AtPayout(ctx, payout)
	if err == nil && id == client.TheOpenDispute {
		id, err = latestDispute(ctx, s, no, forCustomer)
	}
	if err != nil {
		return types.DisputeCase{}, err
	}
	return s.ThisMerchant.Dispute(ctx, id, s.Fresh)
}

// latestDispute is the ID of a payout's latest dispute. For the customer it is never the merchant's
// own, which the merchant could open and dismiss to hide an upheld one.
func latestDispute(ctx context.Context, s *call.Session, no string, forCustomer bool) (string, error) {
	outside, missing := "", "payout "+no+" has no dispute"
	for d, err := range s.ThisMerchant.Disputes(ctx, client.DisputeFilter{Payout: no}, s.Fresh) {
		switch {
		case err != nil || !forCustomer || d.CustomerIsParty:
			return d.Dispute, err
		case d.Side != domain.SideMerchant:
			outside = cmp.Or(outside, d.Dispute)
		default:
			missing = "only the merchant has complained about payout " + no + ": give the dispute's ID"
		}
	}
	if outside == "" {
		return "", problem.NotFound(missing, "amends disputes ls")
	}
	return outside, nil
}

func (a *app) showDisputeHistory(c *types.DisputeCase) error {
	return print.Listing[types.DisputeEntry]{
		Name: "disputes", Rows: print.Each(c.History),
		Columns: []print.Column[types.DisputeEntry]{
			{Key: "merchant", Title: "merchant", Wide: true, Value: func(types.DisputeEntry) string { return c.Merchant }},
			{Key: "effective_at", Title: "time", Value: func(e types.DisputeEntry) string { return e.At.Format(time.RFC3339) }},
			{Key: "type", Title: "event", Kind: explain.DisputeEntry, Value: func(e types.DisputeEntry) string { return e.Type }},
			{Key: "actor", Title: "by", Value: func(e types.DisputeEntry) string { return e.By }},
			{Key: "side", Title: "side", Kind: explain.DisputeSide, Value: func(e types.DisputeEntry) string { return e.Side }},
			{Key: "internal", Title: "internal", Value: func(e types.DisputeEntry) string { return a.YesNo(e.Internal) }},
			{Key: "amount", Title: "amount", Right: true, Value: func(e types.DisputeEntry) string { return call.AmountAt(e.Money) }},
			{Key: "text", Title: "text", Value: func(e types.DisputeEntry) string {
				if e.Type == "resolved" && c.Note != "" {
					return a.Words.Say("dispute.with_note", "reason", e.Text, "note", c.Note)
				}
				return e.Text
			}},
		},
	}.Show(&a.Printer)
}
