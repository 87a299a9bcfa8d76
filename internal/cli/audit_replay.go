package cli

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/dispute/narrative"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

// replayFlags say what is replayed.
type replayFlags struct {
	payout, at, diff, policy string
	html, json, checks       bool
	mayBeOrder               bool // payout was given as the argument
	when                     call.TimeFlags
}

func (a *app) auditReplay() *cobra.Command {
	var f replayFlags
	cmd := &cobra.Command{
		Use: "replay [NUMBER]", Short: "Replay past decisions from the event log", Args: cobra.MaximumNArgs(1),
		Long: "Replay past decisions from the event log. Nothing is written.\n\n" +
			"  NUMBER             of a payout, a case or an order: show what the customer got on the order,\n" +
			"                     what is owed and what is lost, then the history. --checks adds the details\n" +
			"  --at TIME          show the merchant's state at that time\n" +
			"  --diff TIME TIME   show what changed between two times; a date means its start\n" +
			"  --policy FILE      show what another policy would have decided for one --payout, for one\n" +
			"                     --month, or for all of the merchant's requests",
	}
	fl := cmd.Flags()
	fl.StringVar(&f.payout, "payout", "", "`number` of the payout, or of a case about it")
	fl.StringVar(&f.at, "at", "", "show the merchant as of this `time`: 2011-03-27, 2011-03-27T09:41 or 2011-03-27T09:41:00Z")
	fl.StringVar(&f.diff, "diff", "", "show changes between this `time` and a second time, given as an argument")
	fl.StringVar(&f.policy, "policy", "", "evaluate requests against the policy in this `file`")
	fl.BoolVar(&f.html, "html", false, "write a printable HTML report (requires a number)")
	fl.BoolVar(&f.checks, "checks", false, "also show the payout's people, proof, checks and balances (requires a number)")
	fl.BoolVar(&f.json, "json", false, "same as -o json")
	f.when.Flags(cmd, "with --policy, only requests made ")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if f.json {
			a.Format = print.AsJSON
		}
		if len(args) == 1 && f.diff+f.payout+f.policy == "" {
			f.payout, f.mayBeOrder, args = args[0], true, nil
		}
		if err := f.check(args); err != nil {
			return err
		}
		return a.Dial(cmd.Context(), call.Needs{Views: []string{records.Name, wallet.Name}, Items: true}, func(ctx context.Context, s *call.Session) error {
			switch {
			case f.policy != "":
				return whatIf(ctx, s, &f)
			case f.payout != "":
				return replayPayout(ctx, s, &f)
			case f.diff != "":
				return pastChanges(ctx, s, f.diff, args[0])
			}
			return past(ctx, s, f.at)
		})
	}
	return cmd
}

func (f *replayFlags) check(args []string) error {
	asked := 0
	for _, text := range []string{f.at, f.diff, f.payout} {
		if text != "" {
			asked++
		}
	}
	switch {
	case f.diff != "" && len(args) == 0:
		return problem.Usage("--diff requires two times, such as --diff 2011-03-01 2011-04-01")
	case f.diff == "" && len(args) > 0:
		return problem.Usage("unexpected argument %s: use --payout to select a payout", args[0])
	case asked > 1 || f.policy != "" && (f.at != "" || f.diff != ""):
		return problem.Usage("use only one of --payout, --at and --diff; --policy can only be combined with --payout")
	case asked == 0 && f.policy == "":
		return problem.Usage("a number, or one of --payout, --at, --diff or --policy is required")
	case f.html && (f.payout == "" || f.policy != ""):
		return problem.Usage("--html requires --payout and cannot be combined with --policy")
	case f.checks && (f.payout == "" || f.policy != ""):
		return problem.Usage("--checks requires --payout and cannot be combined with --policy")
	case f.policy == "" && f.when != call.TimeFlags{}:
		return problem.Usage("--from, --through, --before, --to, --month and --day require --policy")
	}
	_, err := f.when.Span()
	return err
}

// replaySummary returns what a replay says of the order and its cases, and whether the rules decide the same again.
func replaySummary(ctx context.Context, s *call.Session, merchant, payout string) (lines []string, err error) {
	got, err := s.Merchant(merchant).Replay(ctx, payout, s.Fresh)
	if err != nil {
		return nil, err
	}
	story, o, err := readReplay(s.Call, &got)
	if err != nil {
		return nil, err
	}
	v := narrative.Of(story, o)
	for _, line := range v.Overview.Brief(func(string) bool { return true }) {
		if line != "" {
			lines = append(lines, problem.OneLine(line))
		}
	}
	return append(lines, v.Decided), nil
}

// readReplay returns a replay's story, and the options that word it for the caller.
func readReplay(a *call.Call, got *types.PayoutReplay) (*replay.Story, narrative.Options, error) {
	var story replay.Story
	if err := json.Unmarshal(got.Story, &story); err != nil {
		return nil, narrative.Options{}, err
	}
	return &story, narrative.Options{
		Lang: a.Lang(), Zone: a.Zones.Of(story.Merchant), Customer: got.Customer, Phones: got.Phones, Logins: got.Logins, Compensation: got.Compensation,
	}, nil
}

func replayPayout(ctx context.Context, s *call.Session, f *replayFlags) error {
	m, err := s.Chosen(ctx)
	if err != nil {
		return err
	}
	if f.mayBeOrder {
		if f.payout, err = payoutMeant(ctx, s, m, f.payout); err != nil {
			return err
		}
	}
	got, err := m.Replay(ctx, f.payout, s.Fresh)
	if err != nil {
		return err
	}
	a := s.Call
	if a.Format == print.AsJSON || a.Format == print.AsJSONL {
		return a.Object(got)
	}
	story, o, err := readReplay(a, &got)
	if err != nil {
		return err
	}
	o.AllChecks = f.checks
	if f.html {
		return narrative.HTML(a.Out, story, o)
	}
	v := narrative.Of(story, o)
	steps := print.Listing[narrative.Step]{
		Name: "events", Rows: print.Each(v.Steps),
		Columns: []print.Column[narrative.Step]{
			{Key: "effective_at", Title: "effective", Value: func(e narrative.Step) string { return e.At.Format(time.DateTime) }},
			{Key: "actor", Title: "by", Value: func(e narrative.Step) string { return e.By }},
			{Key: "words", Title: "description", Value: func(e narrative.Step) string { return e.What }},
			{Key: "state", Title: "state", Value: func(e narrative.Step) string { return e.State }},
			{Key: "details", Title: "changes", Value: func(e narrative.Step) string { return strings.Join(movesOf(e), ", ") }},
			{Key: "revision", Title: "revision", Right: true, Value: func(e narrative.Step) string { return print.Number(e.Revision) }},
		},
	}
	if a.Format == print.AsCSV {
		return steps.Show(&a.Printer)
	}
	if f.checks {
		return printDetails(a, v)
	}
	printBrief(a, v)
	return nil
}

// payoutMeant returns a payout's or a case's number as it is. For an order, it returns the newest request that
// was accepted, or else the newest.
func payoutMeant(ctx context.Context, s *call.Session, m client.Merchant, number string) (string, error) {
	upper := strings.ToUpper(number)
	if domain.IsPayoutNo(cmp.Or(domain.PayoutOfDispute(upper), upper)) {
		return number, nil
	}
	no, err := newestRequest(ctx, s, m, client.PayoutFilter{OrderNo: number}) // before an order that only lists the number
	if err != nil || no != "" {
		return no, err
	}
	if only, err := s.Named(ctx); err == nil { // short numbers are found only within a merchant
		m = s.Merchant(only)
	}
	no, err = newestRequest(ctx, s, m, client.PayoutFilter{OrderNo: number, WholePurchase: true})
	if err == nil && no == "" {
		err = problem.Usage("%s is not the number of a payout, a case or an order with a request: find it with amends payouts ls", number)
	}
	return no, err
}

func newestRequest(ctx context.Context, s *call.Session, m client.Merchant, filter client.PayoutFilter) (string, error) {
	var merchant, newest, accepted string
	for p, err := range m.Payouts(ctx, filter, s.Fresh) {
		if err != nil {
			return "", err
		}
		merchant, newest = cmp.Or(merchant, p.Merchant), cmp.Or(newest, p.PayoutNo)
		if p.Merchant != merchant {
			return "", problem.Usage("several merchants have an order %s: choose one with --merchant", filter.OrderNo)
		}
		if p.Status != string(domain.Refused) {
			accepted = cmp.Or(accepted, p.PayoutNo)
		}
	}
	return cmp.Or(accepted, newest), nil
}

func past(ctx context.Context, s *call.Session, at string) error {
	if err := s.AtNamed(ctx); err != nil {
		return err
	}
	got, err := s.ThisMerchant.Past(ctx, at, "")
	if err != nil {
		return err
	}
	if s.Call.Format == print.AsJSON || s.Call.Format == print.AsJSONL {
		return s.Call.Object(got.Moment)
	}
	var m replay.Moment
	if err := json.Unmarshal(got.Moment, &m); err != nil {
		return err
	}
	s.Call.Note("%s", s.Call.Words.Say("past.moment", "time", s.Local(m.At)))
	var none replay.Moment
	rows, err := replay.Changes(&none, &m)
	if err != nil {
		return err
	}
	slices.SortStableFunc(rows, func(a, b replay.Change) int { return cmp.Compare(authorityRank(a.What), authorityRank(b.What)) })
	return print.Listing[replay.Change]{
		Rows: print.Each(rows),
		Columns: []print.Column[replay.Change]{
			{Key: "what", Title: "what", Value: func(c replay.Change) string { return c.What }},
			{Key: "value", Title: "value", Value: func(c replay.Change) string { return c.After }},
		},
	}.Show(&s.Call.Printer)
}

// authorityRank puts first what says who could pay how much.
func authorityRank(what string) int {
	isAccount := strings.HasPrefix(what, "accounts.") && !strings.Contains(what, ".used.")
	switch {
	case isAccount:
		return 0
	case what == "sms_exemption", what == "policy", strings.HasPrefix(what, "sms_cover."):
		return 1
	case strings.HasPrefix(what, "limits.reason_labels"):
		return 4
	case strings.HasPrefix(what, "limits."):
		return 2
	}
	return 3
}

func pastChanges(ctx context.Context, s *call.Session, from, to string) error {
	if err := s.AtNamed(ctx); err != nil {
		return err
	}
	got, err := s.ThisMerchant.Past(ctx, to, from)
	if err != nil {
		return err
	}
	var until replay.Moment
	if err := json.Unmarshal(got.Moment, &until); err != nil {
		return err
	}
	if got.Since != nil && s.Call.Format == print.AsTable {
		s.Call.Note("%s", s.Call.Words.Say("past.moments", "from", s.Local(*got.Since), "to", s.Local(until.At)))
	}
	return print.Listing[types.PastChange]{
		Rows: print.Each(got.Changes), Empty: s.Call.Words.Say("none.changes"),
		Columns: []print.Column[types.PastChange]{
			{Key: "what", Title: "what", Value: func(c types.PastChange) string { return c.What }},
			{Key: "before", Title: "before", Value: func(c types.PastChange) string { return c.Before }},
			{Key: "after", Title: "after", Value: func(c types.PastChange) string { return c.After }},
		},
	}.Show(&s.Call.Printer)
}
