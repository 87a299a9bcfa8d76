package cli

import (
	"bufio"
	"context"
	"errors"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
)

// contextStepUp proves an owner's second factor to the server. The token that says so
// lives for minutes and lies beside the other one, which counts again afterwards.
func (a *app) contextStepUp() *cobra.Command {
	return &cobra.Command{
		Use: "step-up [CODE]", Short: "Verify your second factor to unlock sensitive commands", Args: cobra.MaximumNArgs(1),
		Long: "Verify your second factor with the code from your authenticator app. For a few minutes you can then\n" +
			"run the commands that require it: quotas, agents, approvals and the SMS exemption. Without CODE, the\n" +
			"code is read from standard input, which keeps it out of the process list.",
		RunE: func(cmd *cobra.Command, args []string) error {
			ctx, cancel := a.Bounded(cmd.Context())
			defer cancel()
			name, _, err := a.ContextInForce()
			if err != nil {
				return err
			}
			if name == "" {
				return problem.Usage("no context selected: pass --context, or run amends context select")
			}
			all, err := a.LoadContexts()
			if err != nil {
				return err
			}
			s, err := all.Named(name)
			if err != nil {
				return err
			}
			s.Proved, s.ProvedUntil = "", time.Time{} // the token itself is asked to prove more
			to, err := a.RunAt(name, s)
			if err != nil {
				return err
			}
			merchant := s.Merchant
			if a.Given("merchant") {
				merchant = a.Merchant
			}
			if merchant == "" {
				return problem.Usage("--merchant is required: give the merchant that you own")
			}
			code, err := a.factorCode(args)
			if err != nil {
				return err
			}
			up, err := to.Merchant(merchant).StepUp(ctx, code)
			if err != nil {
				return err
			}
			return a.keepProved(ctx, name, up.Token, up.ExpiresAt)
		},
	}
}

// keepProved stores a token beside the one that it was made of.
func (a *app) keepProved(ctx context.Context, name, token string, until time.Time) error {
	if err := a.ChangeContexts(ctx, func(c *call.Contexts) error {
		s, err := c.Named(name)
		if err != nil {
			return err // it was removed meanwhile
		}
		s.Proved, s.ProvedUntil = token, until
		c.All[name] = s
		return nil
	}); err != nil {
		return err
	}
	return a.Done("%s", a.Words.Say("context.proved", "name", name, "time", until.Local().Format(time.RFC3339)))
}

// factorCode is a code from the command line, else from the input.
func (a *app) factorCode(args []string) (string, error) {
	if len(args) == 1 {
		return args[0], nil
	}
	if print.IsTerminal(a.In) {
		a.Note("%s", a.Words.Say("factor.ask"))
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
