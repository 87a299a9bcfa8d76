package cli

import (
	"bufio"
	"context"
	"errors"
	"io"
	"slices"
	"strings"
	"unicode"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/projections"
)

// codeFor is which payouts a verb about a code is for.
type codeFor struct {
	payouts []string // as they were typed
	all     bool     // that wait for a code of one phone
}

func (f *codeFor) flag(cmd *cobra.Command) {
	cmd.Flags().BoolVar(&f.all, "all", false, "select all payouts awaiting an SMS code on the same phone (at most 200)")
}

// several tells whether the code is one that payouts share.
func (f *codeFor) several() bool { return f.all || len(f.payouts) > 1 }

// check refuses what can't be meant.
func (f *codeFor) check(d *call.Action) error {
	switch {
	case f.all && len(f.payouts) > 0:
		return problem.Usage("--all cannot be combined with payout numbers")
	case !f.all && len(f.payouts) == 0:
		return problem.Usage("give one or more payout numbers, or --all")
	case f.all && d.Key != "": // what waits now is not what waited then
		return problem.Usage("--all cannot be combined with --idempotency-key: list the payout numbers so that a retry is identical")
	case f.several() && d.Watch:
		return problem.Usage("--watch supports only one payout")
	case slices.ContainsFunc(f.payouts, mayBeCode):
		return problem.Usage("invalid payout number: give payout numbers (starting with P) first and the SMS code last")
	}
	return nil
}

// mayBeCode tells what can be a code, or the text message with it, and no payout's number. As a
// payout, a code that still counts would get into the log with the refusal, for everybody who
// follows events.
func mayBeCode(s string) bool {
	letters := strings.TrimFunc(s, func(c rune) bool { return unicode.IsDigit(c) || unicode.IsSpace(c) })
	return letters == "" || strings.ContainsFunc(letters, func(c rune) bool { return unicode.IsSpace(c) || c > unicode.MaxASCII })
}

// isPayoutNo tells a payout's number from a code.
func isPayoutNo(s string) bool {
	return len(s) == len(domain.PayoutNo([16]byte{})) && (s[0] == 'P' || s[0] == 'p')
}

func (a *app) confirmCommand() *cobra.Command {
	var f codeFor
	cmd := &cobra.Command{
		Use: "confirm PAYOUT [CODE]", Short: "Confirm one or more payouts with an SMS code", Args: cobra.ArbitraryArgs,
		Long: "Confirm a payout with its SMS code. Without CODE, the code is read from standard input, which keeps\n" +
			"it out of the process list. After a few wrong attempts the code is locked.\n\n" +
			"One code can confirm several payouts: list them all, or use --all. In that case, omit CODE to\n" +
			"request a shared code, or pass - to read it from standard input. A shared code is bound to each\n" +
			"payout, amount and customer. If one of the payouts is cancelled or expires, run amends resend to get\n" +
			"a new code for the rest.",
	}
	f.flag(cmd)
	d := a.Action(cmd, domain.RoleOwner).Watched(cmd).InSession(cmd)
	describeRequesterDefault(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		code := ""
		f.payouts = args
		if n := len(args) - 1; n >= 0 && (f.all || n > 0) && !isPayoutNo(args[n]) {
			f.payouts, code = args[:n], args[n]
		}
		if err := f.check(d); err != nil {
			return err
		}
		if code == "" && f.several() {
			return askCode(cmd.Context(), d, &f)
		}
		if code == "" || code == "-" {
			var err error
			if code, err = a.readCode(); err != nil {
				return err
			}
		}
		if !f.several() {
			return d.Give(cmd.Context(), call.OfPayout(domain.ConfirmSMS{}, f.payouts[0], func(ctx context.Context, m client.Merchant, no string, o ...client.Option) (call.Result, error) {
				return call.PayoutReceipt(m.Confirm(ctx, no, code, o...))
			}))
		}
		return d.Give(cmd.Context(), ofSeveral(d, &f, domain.ConfirmSMS{}, func(ctx context.Context, m client.Merchant, all []string, o ...client.Option) (call.Result, error) {
			if f.all { // the code says what it is for, and the SMS how many
				return call.PayoutReceipt(m.Confirm(ctx, all[0], code, o...))
			}
			return call.PayoutReceipt(m.ConfirmAll(ctx, all, code, o...))
		}))
	}
	return cmd
}

// readCode reads a code from the input.
func (a *app) readCode() (string, error) {
	if print.IsTerminal(a.In) {
		a.Note("%s", a.Words.Say("code.ask"))
	}
	line, err := bufio.NewReader(io.LimitReader(a.In, maxCodeLine)).ReadString('\n')
	if err != nil && !errors.Is(err, io.EOF) {
		return "", err
	}
	if line = strings.TrimSpace(line); line == "" {
		return "", problem.Usage("no code given: pass it as an argument or on standard input")
	}
	return line, nil
}

// maxCodeLine bounds the line that a code is read from.
const maxCodeLine = 1_024

func (a *app) resendCommand() *cobra.Command {
	var f codeFor
	cmd := &cobra.Command{
		Use: "resend PAYOUT...", Short: "Send a new SMS code and invalidate the previous one", Args: cobra.ArbitraryArgs,
		Long: "Send a new SMS code and invalidate the previous one. If the payout shares its code with others, the\n" +
			"new code covers all that are still waiting. List several payouts, or use --all, to get one shared\n" +
			"code: each phone has a daily SMS limit.",
	}
	f.flag(cmd)
	d := a.Action(cmd, domain.RoleOwner).Watched(cmd)
	describeRequesterDefault(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		f.payouts = args
		if err := f.check(d); err != nil {
			return err
		}
		if f.several() {
			return askCode(cmd.Context(), d, &f)
		}
		return d.Give(cmd.Context(), call.OfPayout(domain.ResendSMS{}, args[0], func(ctx context.Context, m client.Merchant, no string, o ...client.Option) (call.Result, error) {
			return call.PayoutReceipt(m.Resend(ctx, no, o...))
		}))
	}
	return cmd
}

// askCode asks for one code for several payouts.
func askCode(ctx context.Context, d *call.Action, f *codeFor) error {
	return d.Give(ctx, ofSeveral(d, f, domain.ResendSMS{}, func(ctx context.Context, m client.Merchant, all []string, o ...client.Option) (call.Result, error) {
		return call.PayoutReceipt(m.ResendAll(ctx, all, o...))
	}))
}

// ofSeveral is for a verb about a code that payouts share. Where the code is there, --all is
// what it is for.
func ofSeveral(d *call.Action, f *codeFor, command domain.Command, send func(ctx context.Context, m client.Merchant, all []string, o ...client.Option) (call.Result, error)) call.Making {
	return func(ctx context.Context, s *call.Session) (c call.Command, err error) {
		var all []string
		if f.all {
			if err = s.AtNamed(ctx); err == nil {
				all, c.By, err = waitingPayouts(ctx, s, d.As, call.Is[domain.ConfirmSMS](command))
			}
		} else {
			if _, c.By, err = s.AtPayout(ctx, f.payouts[0]); err == nil {
				for _, no := range f.payouts {
					all = append(all, strings.ToUpper(strings.TrimSpace(no)))
				}
			}
		}
		if err != nil {
			return c, err
		}
		c.Type, c.Payout = command, all[0]
		c.Send = func(ctx context.Context, o ...client.Option) (call.Result, error) {
			return send(ctx, s.ThisMerchant, all, o...)
		}
		return c, nil
	}
}

// waitingPayouts are the payouts that wait for a code from one phone, the first one first, and who
// asked for them. shared leaves one of those that share the latest code: any of them names it.
func waitingPayouts(ctx context.Context, s *call.Session, as string, shared bool) (all []string, by domain.Actor, err error) {
	page, err := s.ThisMerchant.PayoutsPage(ctx, client.PayoutFilter{Statuses: []string{string(domain.AwaitingSMS), string(domain.Requested)}},
		client.Page{Limit: projections.MaxPage}, s.Fresh)
	if err != nil {
		return nil, by, err
	}
	var confirmed []string // by the code of those that were found
	for _, p := range slices.Backward(page.Payouts) {
		if as != "" && s.Own && as != call.DefaultActor(&p).String() || slices.Contains(confirmed, p.PayoutNo) {
			continue
		}
		if shared {
			one, err := s.ThisMerchant.Payout(ctx, p.PayoutNo)
			if err != nil {
				return nil, by, err
			}
			if one.Waiting == nil || len(one.Waiting.Payouts) == 0 {
				continue
			}
			if len(all) > 0 {
				return nil, by, problem.Usage("several SMS codes are pending: give one payout number from the SMS or from amends inbox")
			}
			confirmed = one.Waiting.Payouts
		}
		who := call.DefaultActor(&p)
		if len(all) > 0 && who != by && s.Own {
			return nil, by, problem.Usage("%s and %s each have payouts awaiting a code: select one with --as", by, who)
		}
		if by = who; len(all) < domain.MaxCodePayouts {
			all = append(all, p.PayoutNo)
		}
	}
	if len(all) == 0 {
		err = &problem.Problem{Exit: problem.ExitNotFound, Code: "NOT_FOUND", Message: s.Call.Words.Say("none.waiting"), Try: "amends payouts ls --status AWAITING_SMS"}
	}
	return all, by, err
}
