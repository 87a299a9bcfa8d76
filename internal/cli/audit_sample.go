package cli

import (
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
	"github.com/amends-ledger/amends/projections/records"
)

func (a *app) auditSample() *cobra.Command {
	var d client.SampleDraw
	var folder string
	cmd := &cobra.Command{
		Use: "sample", Short: "Select a verifiable random sample of payouts", Args: cobra.NoArgs,
		Long: "Select a verifiable random sample of one month's payouts. The sample depends only on the seed and\n" +
			"the signed head of the log: sign first and let the auditor choose the seed, and neither side can\n" +
			"influence it. To reproduce a sample at any later time, pass the --size that was printed with it.",
	}
	f := cmd.Flags()
	f.StringVar(&d.Month, "month", "", "sample payouts requested in this `month` (merchant's time zone), such as 2026-12")
	f.IntVar(&d.N, "n", 50, "`number` of payouts to select")
	f.StringVar(&d.Seed, "seed", "", "any `text`, chosen by someone other than the ledger's operator")
	f.Int64Var(&d.Size, "size", 0, "log size in `events` when the sample was first taken (default all signed events)")
	f.StringVar(&folder, "evidence", "", "write an evidence bundle for each payout to this `directory`")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if d.Month == "" || d.Seed == "" {
			return problem.Usage("--month and --seed are required")
		}
		return a.Dial(cmd.Context(), call.Needs{Acts: true, Views: []string{records.Name}}, func(ctx context.Context, s *call.Session) error {
			got, err := s.Sample(ctx, d)
			if err == nil && folder != "" {
				err = writeSample(ctx, s, folder, got.Payouts)
			}
			if err != nil {
				return err
			}
			if a.Format == print.AsJSON || a.Format == print.AsJSONL {
				return a.Object(got)
			}
			if a.Format == print.AsTable {
				fmt.Fprintf(a.Out, "%s  %s  --size %d  --seed %q\n%d / %d\n\n", got.Month, got.Head.Origin, got.Head.Size, got.Seed, len(got.Payouts), got.Population)
			}
			return print.Listing[types.SampledItem]{
				Rows: print.Each(got.Payouts),
				Columns: []print.Column[types.SampledItem]{
					{Key: "payout_no", Title: "payout no.", Value: func(p types.SampledItem) string { return p.PayoutNo }},
					{Key: "merchant", Title: "merchant", Value: func(p types.SampledItem) string { return p.Merchant }},
					{Key: "currency", Value: func(p types.SampledItem) string { return p.Money.Currency }},
					{Key: "amount", Title: "amount", Right: true, Value: func(p types.SampledItem) string { return p.Money.Amount }},
					{Key: "status", Title: "status", Value: func(p types.SampledItem) string { return p.Status }},
					{Key: "requested_at", Title: "requested", Value: func(p types.SampledItem) string { return call.TimeOf(p.RequestedAt).Format(time.RFC3339) }},
				},
			}.Show(&a.Printer)
		})
	}
	return cmd
}

func (a *app) auditDetect() *cobra.Command {
	var raise bool
	cmd := &cobra.Command{
		Use: "detect", Short: "Detect suspicious payout patterns", Args: cobra.NoArgs,
		Long: "Scan the whole log for suspicious patterns: amounts just below a limit, split payouts, an agent who\n" +
			"repeatedly pays one customer, customers paid by many merchants, payouts at night, and refunds of\n" +
			"compensated orders. A match is not proof. --raise records each match as a finding to investigate and\n" +
			"close; the same finding is never raised twice.",
	}
	cmd.Flags().BoolVar(&raise, "raise", false, "record each match as a finding")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		return a.Dial(cmd.Context(), call.Needs{Acts: raise}, func(ctx context.Context, s *call.Session) error {
			m, err := s.Chosen(ctx)
			if err != nil {
				return err
			}
			got, err := m.Detections(ctx, time.Time{})
			if err != nil {
				return err
			}
			if raise {
				if err := raiseAll(ctx, s, got.Hits); err != nil {
					return err
				}
			}
			return print.Listing[types.Detection]{
				Name: "findings", Rows: print.Each(got.Hits), Empty: a.Words.Say("none.findings"),
				Columns: []print.Column[types.Detection]{
					{Key: "merchant", Title: "merchant", Value: func(d types.Detection) string { return d.Merchant }},
					{Key: "at", Title: "at", Value: func(d types.Detection) string { return d.At.In(a.Zones.Of(d.Merchant)).Format(time.DateTime) }},
					{Key: "finding", Title: "finding", Value: func(d types.Detection) string { return d.Finding }},
					{Key: "why", Title: "description", Value: func(d types.Detection) string { return d.Why }},
				},
			}.Show(&a.Printer)
		})
	}
	return cmd
}

// raiseAll writes detections down. The key is the finding's own, so that one that somebody
// closed stays closed.
func raiseAll(ctx context.Context, s *call.Session, all []types.Detection) error {
	for _, d := range all {
		opts := []client.Option{client.WithKey("detect:" + d.Finding)}
		if s.Own {
			opts = append(opts, client.As(domain.Actor{Role: domain.RoleAuditor, ID: "detectors"}.String()))
		}
		if _, err := s.Merchant(d.Merchant).RaiseFinding(ctx, types.FindingRaise{Finding: d.Finding, About: d.Payouts[len(d.Payouts)-1], Why: d.Why}, opts...); err != nil {
			return err
		}
	}
	return nil
}
