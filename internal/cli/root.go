package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/intake"
	"github.com/amends-ledger/amends/internal/cli/operate"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/problem"
)

// app is an invocation with the verbs.
type app struct {
	*call.Call
	config  string // --config: the settings file; "" is that of the ledger, if there is one
	running bool   // a verb's own code has begun: its errors are not about usage
}

// execute runs one command line and returns its exit code.
func (a *app) execute(ctx context.Context, args []string) int {
	root := a.root()
	if len(args) == 0 {
		fmt.Fprint(a.Out, shortHelp(root))
		return problem.ExitOK
	}
	setHelp(root)
	root.SetArgs(args)
	root.SetIn(a.In)
	root.SetOut(a.Out)
	root.SetErr(a.Err)
	verb, err := root.ExecuteContextC(ctx)
	if err == nil {
		return problem.ExitOK
	}
	err = suggestForGuess(verb, err)
	var known *problem.Problem
	parsed := a.running || errors.As(err, &known)
	if !parsed { // cobra's own: an unknown verb or flag, a missing argument
		err = misread(verb, err)
	}
	p := a.Located(advised(problemOf(err, verb), verb, parsed)).AtEndOf(topVerb(verb))
	lang := "en"
	if slices.Contains([]string{"restore", "recover", "doctor"}, topVerb(verb)) {
		lang = a.ReportLanguage()
		p = p.In(lang)
	}
	print.Problem(a.Err, p, lang, a.Format == print.AsJSON || a.Format == print.AsJSONL, a.Painter(a.Err))
	return p.Exit
}

// root is the command line: every verb is in this list.
func (a *app) root() *cobra.Command {
	root := &cobra.Command{
		Use:   "amends",
		Short: "Manage a ledger of goodwill payouts",
		Long: "Manage a ledger of small goodwill payouts (小额打款) from merchants to their customers. Each payout is\n" +
			"checked against a policy, confirmed by SMS, paid through a payment rail and recorded in an auditable\n" +
			"event log. A new ledger uses the sandbox rail, so no real money moves.",
		Example:       firstPayout,
		SilenceErrors: true, SilenceUsage: true, Version: a.Build().Version,
		PersistentPreRunE: func(cmd *cobra.Command, _ []string) error { return a.begin(cmd) },
	}
	root.SetVersionTemplate("amends {{.Version}}\n")
	root.SetFlagErrorFunc(func(_ *cobra.Command, err error) error { return flagError{err} })
	f := root.PersistentFlags()
	f.StringVar(&a.Home, "home", "", "data `directory` (default $AMENDS_HOME, else "+call.ShortHome(a.Env)+")")
	f.StringVar(&a.Context, "context", "", "run against the remote server with this context `name` (default the selected context)")
	f.StringVar(&a.config, "config", "", "configuration `file` (default "+settings.NodeFile+" in the data directory)")
	f.StringVarP(&a.Format, "output", "o", print.AsTable, "output `format`: table, json, jsonl or csv")
	f.StringVar(&a.Merchant, "merchant", "", "merchant `id` (default all merchants in lists, otherwise the only merchant)")
	f.StringVar(&a.Language, "lang", "", "output `language`: en, zh-Hans or zh-Hant (default from the locale)")
	f.StringVar(&a.Color, "color", "auto", "color `mode`: auto, always or never")
	f.StringVar(&a.Views, "views", "", "PostgreSQL `URL` for the views (default SQLite in the data directory)")
	f.String("store", "", "event `store`: nats://…, esdb://… or folder (default the last one used)")
	f.DurationVar(&a.Timeout, "timeout", 0, "time out after this `duration`, such as 30s (default no timeout)")
	run, take := operate.App{Call: a.Call}, intake.App{Call: a.Call}
	addGroup(root, "Payouts", append(a.payoutActs(),
		a.requestCommand(), a.confirmCommand(), a.inboxCommand(),
		call.WithVerbs(a.payoutsCommand(), a.payoutsWatch(), take.PayoutsImport(), a.payoutsResolve()),
		call.WithVerbs(a.ordersCommand(), take.OrdersImport(), call.WithVerbs(a.paidElsewhereCommand(), take.ElsewhereImport())),
		a.refusalsCommand(), a.statsCommand(),
	)...)
	addGroup(root, "Merchants and staff",
		a.policyCommand(), a.merchantCommand(), a.serviceCommand(), a.agentCommand(), a.userCommand(), a.phoneCommand(), a.exemptCommand(), a.customersCommand(),
		call.WithVerbs(a.quotaCommand(), a.quotaVerbs()...), run.TOTPCommand(),
	)
	addGroup(root, "Money and reconciliation",
		call.WithVerbs(a.walletCommand(), a.walletVerbs()...), a.refundCommand(), a.disputesCommand(), a.attachmentsCommand(),
		take.StatementCommand(), a.breaksCommand(), a.fundsCommand(), a.exportCommand(),
	)
	addGroup(root, "Audit",
		call.WithVerbs(a.auditCommand(), run.AuditWitness()), a.verifyCommand(), a.findingsCommand(), a.eventsCommand(),
		a.revealCommand(), a.eraseCommand(), a.peopleCommand(),
	)
	addGroup(root, "Integrations",
		call.WithVerbs(a.railsCommand(), run.RailsAdd(), run.RailsTest()), run.SMSCommand(), run.NoticesCommand(), a.webhooksCommand(),
		take.MappingsCommand(), run.TokenCommand(),
	)
	addGroup(root, "Operations",
		run.ServeCommand(), run.WorkerCommand(), run.ConfigCommand(), a.contextCommand(), run.DoctorCommand(), run.FsckCommand(),
		run.BackupCommand(), run.RestoreCommand(take.GuideRecovery), take.RecoverCommand(), run.HistoryCommand(), run.AnewCommand(), run.StoreCommand(), run.ProjectionsCommand(),
		run.ClockCommand(), run.BenchCommand(),
	)
	addGroup(root, "Demo and historical data", run.DemoCommand(replaySummary), run.BackfillCommand(), run.SimulateCommand())
	root.AddCommand(a.manCommand(), a.versionCommand())
	addAliasesAndExamples(root)
	return root
}

// begin checks the global flags before a verb runs.
func (a *app) begin(cmd *cobra.Command) error {
	if err := a.configure(cmd); err != nil {
		return err
	}
	if !slices.Contains([]string{print.AsTable, print.AsJSON, print.AsJSONL, print.AsCSV}, a.Format) {
		return problem.Usage("invalid -o %s: use table, json, jsonl or csv", a.Format)
	}
	if !slices.Contains([]string{"auto", "always", "never"}, a.Color) {
		return problem.Usage("invalid --color %s: use auto, always or never", a.Color)
	}
	if a.NamesOne() && call.ScopeOf(verbPath(cmd)) == call.AcrossShops {
		return problem.Usage("%s is about the whole ledger, and takes no --merchant: remove the flag", cmd.CommandPath())
	}
	if a.Given("merchant") && a.Merchant == "" && call.ScopeOf(verbPath(cmd)) == call.OfShops { // an unset variable in a script must not mean all
		return problem.Usage("--merchant is empty: give a merchant's ID, or %s for all", call.AllMerchants)
	}
	if a.Timeout < 0 {
		return problem.Usage("invalid --timeout %v: must not be negative", a.Timeout)
	}
	if err := settings.CheckViewsAddress(a.Views); err != nil {
		return problem.Usage("--views: %v", err)
	}
	a.running, a.Reads = true, reads(cmd)
	return a.chooseContext(cmd)
}
