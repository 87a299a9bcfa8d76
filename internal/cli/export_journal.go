package cli

import (
	"context"
	"io"
	"os"
	"strings"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

// hledgerFormat is the text format of journals.
const hledgerFormat = "hledger"

const chartHelp = "\n" +
	"Accounts come from --chart, else from " + datadir.ChartFile + " in the ledger's data directory, else from the\n" +
	"default chart in the language of --lang. A manifest, FILE.manifest.json, records the filter, total,\n" +
	"SHA-256 and log position."

func (a *app) exportJournal() *cobra.Command {
	return a.exportBooks(&exportFlags{hledger: true}, &cobra.Command{
		Use: "journal", Short: "Export a double-entry journal for hledger or as vouchers",
		Long: "Export a double-entry journal of top-ups, withdrawals, payouts, corrections, fees and arrears.\n" +
			"The hledger format has opening balances, and asserts each wallet's balance at the end of every month.\n" +
			"The other formats have voucher rows (记账凭证): a debit and a credit row per transaction.\n" + chartHelp,
	})
}

func (a *app) exportTrialBalance() *cobra.Command {
	return a.exportBooks(&exportFlags{}, &cobra.Command{
		Use: "trial-balance", Short: "Export the trial balance of the journal",
		Long: "Export the trial balance (试算平衡表) of the journal: each account's opening balance, debits, credits\n" +
			"and closing balance, and a total row per currency.\n" + chartHelp,
	})
}

func (a *app) exportBooks(x *exportFlags, cmd *cobra.Command) *cobra.Command {
	q := types.ExportRequest{What: cmd.Use}
	var when call.TimeFlags
	var chart string
	flags := cmd.Flags()
	flags.StringVar(&when.From, "from", "", "on or after this `day` (merchant's time zone), such as 2011-03-01")
	call.EndFlags(cmd, &when.To, "")
	when.CalendarFlags(cmd, "")
	flags.StringVar(&q.Currency, "currency", "", "filter by `currency`")
	flags.StringVar(&chart, "chart", "", "chart of accounts, a YAML `file`")
	if x.hledger {
		flags.BoolVar(&q.ByDay, "by-day", false, "sum the vouchers by day, merchant and category")
	}
	x.joins = []string{records.Name}
	x.fileFlags(cmd)
	cmd.Args = cobra.NoArgs
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		span, err := when.Span()
		if err != nil {
			return err
		}
		if chart != "" {
			if q.Chart, err = readChart(chart); err != nil {
				return err
			}
		}
		q.Currency = strings.ToUpper(q.Currency)
		return a.export(cmd, wallet.Name, "", x, func(context.Context, *call.Session, client.Merchant) (types.ExportRequest, error) {
			return during(q, span), nil
		})
	}
	return cmd
}

// maxChartBytes is the API's limit.
const maxChartBytes = 16 << 10

func readChart(name string) (string, error) {
	f, err := os.Open(name)
	if err != nil {
		return "", problem.Usage("--chart: %v", err)
	}
	defer f.Close()
	data, err := io.ReadAll(io.LimitReader(f, maxChartBytes+1))
	switch {
	case err != nil:
		return "", problem.Usage("--chart: %v", err)
	case len(data) == 0 || len(data) > maxChartBytes:
		return "", problem.Usage("--chart %s: the file is empty or larger than %d KiB", name, maxChartBytes>>10)
	case !utf8.Valid(data): // JSON would replace the invalid bytes
		return "", problem.Usage("--chart %s: the file is not UTF-8 (it may be GBK or UTF-16): save it as UTF-8", name)
	}
	return string(data), nil
}
