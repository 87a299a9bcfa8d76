package cli

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
)

// revealed is a personal value as scripts read it.
type revealed struct {
	Merchant  string `json:"merchant"`
	Pseudonym string `json:"pseudonym"`
	Value     string `json:"value"`
	Salt      string `json:"salt"` // with the value it proves the commitment; hexadecimal
	Key       string `json:"idempotency_key"`
	Position  uint64 `json:"position"` // of the event that says who saw it, and why
}

// whose is how a verb about personal data names a person.
type whose struct{ payout, why string }

func (w *whose) flags(cmd *cobra.Command) {
	f := cmd.Flags()
	f.StringVar(&w.payout, "payout", "", "select the customer of this payout `number` instead of PSEUDONYM")
	f.StringVar(&w.why, "why", "", "`reason` to record in the log")
}

// check wants one person and a reason.
func (w *whose) check(args []string) error {
	if (w.payout == "") == (len(args) == 0) {
		return problem.Usage("give either a PSEUDONYM or --payout")
	}
	if w.why == "" {
		return problem.Usage("--why is required: the reason is recorded in the log")
	}
	return nil
}

// pseudonym is that of the person, with the session at their merchant.
func (w *whose) pseudonym(ctx context.Context, s *call.Session, args []string) (string, error) {
	if w.payout == "" {
		return strings.TrimSpace(args[0]), s.AtNamed(ctx)
	}
	no, _, err := s.AtPayout(ctx, w.payout)
	if err != nil {
		return "", err
	}
	events, err := s.ThisMerchant.PayoutEvents(ctx, no, s.Fresh)
	if client.IsNotFound(err) {
		return "", problem.NotFound("merchant "+s.ThisMerchant.ID()+" has no payout "+no, s.Call.Hint("payouts ls"))
	}
	for _, e := range call.EventsOf(events.Events) {
		var terms domain.PayoutTerms
		switch e := e.(type) {
		case domain.PayoutRequested:
			terms = e.PayoutTerms
		case domain.PayoutRefused:
			terms = e.PayoutTerms
		}
		if terms.Customer != nil {
			return terms.Customer.Pseudonym, nil
		}
	}
	return "", cmp.Or(err, problem.NotFound("payout "+no+" has no customer", ""))
}

// onPerson makes the command of a verb about a person.
func (w *whose) onPerson(command domain.Command, args []string, send func(ctx context.Context, s *call.Session, pseudonym string, o ...client.Option) (call.Result, error)) call.Making {
	return func(ctx context.Context, s *call.Session) (call.Command, error) {
		pseudonym, err := w.pseudonym(ctx, s, args)
		return call.Command{Type: command, Tells: call.Is[domain.RevealPersonalData](command), Send: func(ctx context.Context, o ...client.Option) (call.Result, error) {
			return send(ctx, s, pseudonym, o...)
		}}, err
	}
}

func (a *app) revealCommand() *cobra.Command {
	var w whose
	cmd := &cobra.Command{
		Use: "reveal [PSEUDONYM]", Short: "Reveal the personal data behind a pseudonym", Args: cobra.MaximumNArgs(1),
		Long: "Reveal the personal data behind a pseudonym: a customer's account or a staff member's phone number.\n" +
			"Who asked, when and why is recorded in the log before anything is shown. A reused idempotency key\n" +
			"reveals nothing, so that every access is recorded.",
	}
	w.flags(cmd)
	d := a.Action(cmd, domain.RoleAuditor)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := w.check(args); err != nil {
			return err
		}
		return d.Give(cmd.Context(), w.onPerson(domain.RevealPersonalData{}, args, func(ctx context.Context, s *call.Session, pseudonym string, o ...client.Option) (call.Result, error) {
			found, err := s.ThisMerchant.Reveal(ctx, pseudonym, w.why, o...)
			if err != nil {
				return call.Result{}, err
			}
			if a.Format == print.AsTable {
				_, err = fmt.Fprintln(a.Out, problem.OneLine(found.Value.Value))
				return call.Result{}, err
			}
			return call.Result{}, a.Facts(revealed{s.ThisMerchant.ID(), pseudonym, found.Value.Value, found.Value.Salt, d.Key, uint64(found.Value.Position)})
		}))
	}
	return cmd
}

func (a *app) eraseCommand() *cobra.Command {
	var w whose
	var e erasureFlags
	cmd := &cobra.Command{
		Use: "erase [PSEUDONYM]", Short: "Erase the personal data behind a pseudonym permanently", Args: cobra.MaximumNArgs(1),
		Long: "Erase the personal data behind a pseudonym permanently, as amends people erase does by account. Events\n" +
			"and records keep the pseudonym, and limits and duplicate checks go on if the person returns. If the\n" +
			"command is interrupted, rerun it with the same idempotency key.",
	}
	w.flags(cmd)
	e.add(cmd)
	d := a.Action(cmd, domain.RoleAuditor)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := w.check(args); err != nil {
			return err
		}
		if err := e.check(); err != nil {
			return err
		}
		return d.Give(cmd.Context(), w.onPerson(domain.ErasePersonalData{}, args, func(ctx context.Context, s *call.Session, pseudonym string, o ...client.Option) (call.Result, error) {
			out, err := call.Receipt(s.ThisMerchant.Erase(ctx, pseudonym, w.why, e.options(o)...))
			out.Also = a.Words.Say("erased", "pseudonym", pseudonym)
			return out, err
		}))
	}
	return cmd
}
