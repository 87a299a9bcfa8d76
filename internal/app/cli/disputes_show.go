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
	"github.com/amends-ledger/amends/explain"
	"github.com/amends-ledger/amends/internal/app/cli/call"
	"github.com/amends-ledger/amends/internal/app/cli/print"
	"github.com/amends-ledger/amends/internal/app/problem"
	"github.com/amends-ledger/amends/projections/records"
)

// disputeFacts is a dispute as scripts read it.
type disputeFacts struct {
	Merchant   string `json:"merchant"`
	Dispute    string `json:"dispute"`
	Payout     string `json:"payout_no"`
	State      string `json:"state"` // open, upheld or dismissed
	Recovered  string `json:"recovered"`
	OpenedAt   string `json:"opened_at"`
	DueAt      string `json:"due_at"`
	ResolvedAt string `json:"resolved_at"`
	Why        string `json:"why"` // of the outcome, or else the complaint
	Kind       string `json:"dispute_kind"`
	Claimed    string `json:"claimed"`
	OpenedBy   string `json:"opened_by"`
	FollowUp   string `json:"follow_up"`
	Overdue    bool   `json:"overdue"`
	Unsettled  bool   `json:"unsettled"` // the follow-up came back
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

var disputeColumns = []print.Column{
	{Key: "merchant", Title: "merchant"},
	{Key: "dispute", Title: "dispute"},
	{Key: "payout_no", Title: "payout no.", Wide: true},
	{Key: "state", Title: "state", Kind: explain.Outcome},
	{Key: "recovered", Title: "recovered", Right: true},
	{Key: "opened_at", Title: "opened"},
	{Key: "resolved_at", Title: "resolved", Wide: true},
	{Key: "why", Title: "reason"},
	{Key: "due_at", Title: "due"},
	{Key: "dispute_kind", Title: "kind", Kind: explain.DisputeKind},
	{Key: "claimed", Title: "claimed", Right: true},
	{Key: "opened_by", Title: "opened by", Wide: true},
	{Key: "follow_up", Title: "follow-up", Wide: true},
	{Key: "overdue", Title: "overdue"},
	{Key: "unsettled", Title: "unsettled", Wide: true},
}

func (a *app) disputesList() *cobra.Command {
	var f client.DisputeFilter
	var p paging
	cmd := &cobra.Command{
		Use: "ls", Short: "List disputes", Args: cobra.NoArgs,
		Long: "List disputes, newest first. Open, overdue and unsettled ones are listed by deadline. A dispute is\n" +
			"unsettled if the follow-up payout that settled it came back.",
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
			return show(a, &p, print.Listing[disputeFacts]{
				Name: "disputes", Columns: disputeColumns, Empty: a.Words.Say("none.disputes"),
				Cells: func(d disputeFacts) []string {
					return []string{
						d.Merchant, d.Dispute, d.Payout, d.State, d.Recovered, d.OpenedAt, d.ResolvedAt, d.Why, d.DueAt,
						d.Kind, d.Claimed, d.OpenedBy, d.FollowUp, a.YesNo(d.Overdue), a.YesNo(d.Unsettled),
					}
				},
			}, factsOfDispute, func(of client.Page, o ...client.Option) ([]types.Dispute, types.Paging, error) {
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
		Name: "disputes",
		Columns: []print.Column{
			{Key: "merchant", Title: "merchant", Wide: true},
			{Key: "effective_at", Title: "time"},
			{Key: "type", Title: "event", Kind: explain.DisputeEntry},
			{Key: "actor", Title: "by"},
			{Key: "side", Title: "side", Kind: explain.DisputeSide},
			{Key: "internal", Title: "internal"},
			{Key: "amount", Title: "amount", Right: true},
			{Key: "text", Title: "text"},
		},
		Cells: func(e types.DisputeEntry) []string {
			text := e.Text
			if e.Type == "resolved" && c.Note != "" {
				text = a.Words.Say("dispute.with_note", "reason", text, "note", c.Note)
			}
			return []string{c.Merchant, e.At.Format(time.RFC3339), e.Type, e.By, e.Side, a.YesNo(e.Internal), call.AmountAt(e.Money), text}
		},
		Rows: print.Each(c.History),
	}.Show(&a.Printer)
}
