package cli

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
)

func (a *app) peopleCommand() *cobra.Command {
	return call.Group("people", "Manage a person's data by account", a.peopleFind(), a.peopleExport(), a.peopleErase())
}

const accountHelp = "\nWith - as the ACCOUNT it is read from standard input, which keeps it out of the shell's history."

// personAction runs a subcommand about one person. send prints the result.
type personAction struct {
	command domain.Command
	why     bool         // the subcommand needs --why
	check   func() error // confirms a change; nil for a read
	send    func(ctx context.Context, m client.Merchant, r types.PersonRequest, o ...client.Option) error
}

func (a *app) onAccount(cmd *cobra.Command, p personAction) *cobra.Command {
	var r types.PersonRequest
	var everywhere bool
	f := cmd.Flags()
	f.StringVar(&r.Kind, "kind", types.PersonCustomer, "`kind` of account: customer, payee (an account that was paid) or phone (of staff)")
	f.BoolVar(&everywhere, "all-merchants", false, "act on every merchant that has the person")
	if p.why {
		f.StringVar(&r.Why, "why", "", "`reason` to record in the log")
	}
	d := a.Action(cmd, domain.RoleAuditor)
	cmd.Args, cmd.Long = cobra.ExactArgs(1), cmd.Long+accountHelp
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if r.Account = args[0]; r.Account == "-" {
			r.Account, _ = bufio.NewReader(a.In).ReadString('\n') // the last line may lack its end
		}
		switch r.Account = strings.TrimSpace(r.Account); {
		case r.Account == "":
			return problem.Usage("the ACCOUNT is empty")
		case everywhere && a.Given("merchant"):
			return problem.Usage("--all-merchants conflicts with --merchant: give only one")
		case p.why && r.Why == "":
			return problem.Usage("--why is required: the reason is recorded in the log")
		case p.check != nil && p.check() != nil:
			return p.check()
		}
		if p.check == nil && d.Key == "" { // a read has no key worth printing
			d.Key = domain.CommandName(p.command)
		}
		return d.Give(cmd.Context(), func(ctx context.Context, s *call.Session) (call.Command, error) {
			var err error
			if s.ThisMerchant = s.AllMerchants(); !everywhere {
				err = s.AtNamed(ctx)
			}
			return call.Command{Type: p.command, Tells: true, Send: func(ctx context.Context, o ...client.Option) (call.Result, error) {
				return call.Result{}, p.send(ctx, s.ThisMerchant, r, o...)
			}}, err
		})
	}
	return cmd
}

func (a *app) peopleFind() *cobra.Command {
	return a.onAccount(&cobra.Command{
		Use: "find ACCOUNT", Short: "Show what is stored about a person",
		Long: "Show what is stored about a person, and what would prevent an erasure. Nothing is recorded.",
	}, personAction{command: domain.RevealPersonalData{}, send: func(ctx context.Context, m client.Merchant, r types.PersonRequest, o ...client.Option) error {
		found, err := m.FindPerson(ctx, r.PersonQuery, o...)
		if err != nil {
			return err
		}
		if a.Format != print.AsTable {
			return a.Facts(found)
		}
		if found.ErasedAt != nil {
			fmt.Fprintln(a.Out, a.Words.Say("person.was_erased", "at", print.Moment(*found.ErasedAt)))
		}
		if !found.Found {
			fmt.Fprintln(a.Out, a.Words.Say("person.none"))
			return nil
		}
		fmt.Fprintln(a.Out, a.sayRecords("person.found", found.PersonRecords))
		for _, h := range found.Holds {
			fmt.Fprintln(a.Out, a.Words.Say("person.held", "merchant", h.Merchant, "no", h.ID))
		}
		a.warnOfUnpaid(found.PersonRecords)
		return nil
	}})
}

func (a *app) warnOfUnpaid(r types.PersonRecords) {
	if len(r.Unpaid) > 0 {
		a.Note("%s", a.Words.Say("privacy.unpaid", "payouts", strings.Join(r.Unpaid, ", ")))
	}
}

func (a *app) sayRecords(key string, r types.PersonRecords) string {
	return a.Words.Say(key, "pseudonym", strings.Join(r.Pseudonyms, ", "), "orders", r.Orders, "payouts", r.Payouts, "files", r.Attachments)
}

func (a *app) peopleExport() *cobra.Command {
	var to string
	cmd := &cobra.Command{
		Use: "export ACCOUNT", Short: "Export a person's data as JSON",
		Long: "Export a person's accounts, orders, payouts, cases and attachments as JSON, without internal notes.\nWho asked and why is recorded in the log.",
	}
	cmd.Flags().StringVarP(&to, "file", "f", "-", "output `file`, which must not exist, or - for standard output")
	return a.onAccount(cmd, personAction{command: domain.RecordExport{}, why: true, send: func(ctx context.Context, m client.Merchant, r types.PersonRequest, o ...client.Option) error {
		data, err := m.ExportPerson(ctx, r, o...)
		if err != nil {
			return err
		}
		write := func(w io.Writer) error {
			out := json.NewEncoder(w)
			out.SetIndent("", "  ")
			return out.Encode(data)
		}
		if to == "-" {
			return write(a.Out)
		}
		return call.WriteNewFile(to, write)
	}})
}

func (a *app) peopleErase() *cobra.Command {
	var e erasureFlags
	cmd := &cobra.Command{
		Use: "erase ACCOUNT", Short: "Erase a person's data permanently",
		Long: "Erase a person's accounts and attachments at one merchant, permanently. Other merchants are not affected.\n" +
			"An open case or payout prevents it, and so does money that the customer is still owed.\n" +
			"Limits still apply if the person returns with a new order.",
	}
	e.add(cmd)
	return a.onAccount(cmd, personAction{
		command: domain.ErasePersonalData{}, why: true, check: e.check,
		send: func(ctx context.Context, m client.Merchant, r types.PersonRequest, o ...client.Option) error {
			done, err := m.ErasePerson(ctx, r, e.options(o)...)
			if err != nil {
				return err
			}
			a.warnOfUnpaid(done.Value.PersonRecords)
			if done.Value.SharedOrders > 0 && m.ID() != "-" {
				a.Note("%s", a.Words.Say("person.shared", "n", done.Value.SharedOrders))
			}
			if a.Format != print.AsTable {
				return a.Facts(done.Value)
			}
			fmt.Fprintln(a.Out, a.sayRecords("person.erased", done.Value.PersonRecords))
			return nil
		},
	})
}

// erasureFlags are the explicit words that an erasure takes.
type erasureFlags struct{ sure, evenIfUnpaid bool }

func (e *erasureFlags) add(cmd *cobra.Command) {
	cmd.Flags().BoolVar(&e.sure, "confirm", false, "confirm that the erasure is permanent")
	cmd.Flags().BoolVar(&e.evenIfUnpaid, "even-if-unpaid", false, "erase a customer who is still owed money, and can then never be paid")
}

func (e *erasureFlags) check() error {
	if !e.sure {
		return problem.Usage("erasure cannot be undone: add --confirm to proceed")
	}
	return nil
}

func (e *erasureFlags) options(o []client.Option) []client.Option {
	if e.evenIfUnpaid {
		return append(o, client.EvenIfUnpaid())
	}
	return o
}
