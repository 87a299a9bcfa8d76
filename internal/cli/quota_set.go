package cli

import (
	"context"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/problem"
)

// noLimit takes a limit away.
const noLimit = "none"

// countLimit is the value of a flag that takes a number or noLimit, which the API knows as 0.
type countLimit int

func (c *countLimit) String() string { return strconv.Itoa(int(*c)) }
func (*countLimit) Type() string     { return "int" }

func (c *countLimit) Set(text string) error {
	if text == noLimit {
		*c = 0
		return nil
	}
	n, err := strconv.Atoi(text)
	*c = countLimit(n)
	return err
}

func (a *app) quotaSet() *cobra.Command {
	var perPayout, daily, monthly string
	var count countLimit
	var suggested, keepDisabled bool
	cmd := &cobra.Command{
		Use: "set AGENT", Short: "Set the limits of an agent's quota", Args: cobra.ExactArgs(1),
		Long: "Set the limits of an agent's quota. Only those that you pass change, and \"none\" removes a limit.\n" +
			"A first quota is enabled; a disabled one stays so until amends quota enable.\n" +
			"Usage is not reset. An agent needs an enabled quota to pay; the owner does not.",
	}
	f := cmd.Flags()
	f.StringVar(&perPayout, "per-payout", "", "maximum `amount` per payout, or none")
	f.StringVar(&daily, "daily", "", "maximum `amount` per day, or none")
	f.Var(&count, "daily-count", "maximum number of `payouts` per day, or none")
	f.StringVar(&monthly, "monthly", "", "maximum `amount` per month, or none")
	f.BoolVar(&suggested, "suggested", false, "start from the suggested limits; other flags override them")
	f.BoolVar(&keepDisabled, "keep-disabled", true, "leave a disabled or deleted quota stopped")
	d := a.Action(cmd, domain.RoleOwner)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		counted := cmd.Flags().Changed("daily-count")
		if !suggested && perPayout == "" && daily == "" && !counted && monthly == "" {
			return problem.Usage("no limit given: pass --per-payout, --daily, --daily-count, --monthly or --suggested")
		}
		return d.Give(cmd.Context(), call.OfMerchant(func(_ context.Context, s *call.Session) (call.Command, error) {
			patch := types.QuotaPatch{Suggested: suggested}
			if cmd.Flags().Changed("keep-disabled") {
				patch.StayDisabled = &keepDisabled
			}
			if counted {
				patch.DailyCount = new(int(count))
			}
			for _, limit := range []struct {
				name, text string
				to         **types.Money
			}{{"per_payout", perPayout, &patch.PerPayout}, {"daily_amount", daily, &patch.DailyAmount}, {"monthly_amount", monthly, &patch.MonthlyAmount}} {
				if limit.text == noLimit {
					patch.Without = append(patch.Without, limit.name)
					continue
				}
				var err error
				if *limit.to, err = s.OptionalAmount(limit.text); err != nil {
					return call.Command{}, problem.Usage("%s: %s", limit.name, strings.TrimPrefix(err.Error(), "amount: "))
				}
			}
			return call.Command{Type: domain.SetQuota{}, Send: func(ctx context.Context, o ...client.Option) (call.Result, error) {
				return call.Receipt(s.ThisMerchant.ChangeQuota(ctx, args[0], patch, o...))
			}}, nil
		}))
	}
	return cmd
}

// quotaSwitch is one of the verbs that change a quota as a whole.
func (a *app) quotaSwitch(
	use, short string, command domain.Command, send func(ctx context.Context, m client.Merchant, agent string, o ...client.Option) (client.Answer[types.Changed], error),
) *cobra.Command {
	cmd := &cobra.Command{Use: use + " AGENT", Short: short, Args: cobra.ExactArgs(1)}
	d := a.Action(cmd, domain.RoleOwner)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return d.Give(cmd.Context(), call.Changes(command, func(ctx context.Context, m client.Merchant, o ...client.Option) (client.Answer[types.Changed], error) {
			return send(ctx, m, args[0], o...)
		}))
	}
	return cmd
}

func (a *app) quotaVerbs() []*cobra.Command {
	return []*cobra.Command{
		a.quotaSet(),
		a.quotaSwitch("enable", "Enable an agent's quota", domain.EnableQuota{}, func(ctx context.Context, m client.Merchant, agent string, o ...client.Option) (client.Answer[types.Changed], error) {
			return m.EnableQuota(ctx, agent, o...)
		}),
		a.quotaSwitch("disable", "Disable an agent's quota, blocking payouts but keeping the limits", domain.DisableQuota{}, func(ctx context.Context, m client.Merchant, agent string, o ...client.Option) (client.Answer[types.Changed], error) {
			return m.DisableQuota(ctx, agent, o...)
		}),
		a.quotaSwitch("rm", "Remove an agent's quota", domain.RemoveQuota{}, func(ctx context.Context, m client.Merchant, agent string, o ...client.Option) (client.Answer[types.Changed], error) {
			return m.RemoveQuota(ctx, agent, o...)
		}),
	}
}

func (a *app) exemptCommand() *cobra.Command {
	set := &cobra.Command{
		Use: "set AMOUNT", Short: "Exempt payouts up to AMOUNT from SMS confirmation", Args: cobra.ExactArgs(1),
		Long: "Exempt payouts up to AMOUNT from SMS confirmation (小額免密). The policy caps both AMOUNT and each\n" +
			"account's daily exempt total. SMS confirmation cannot be turned off entirely.",
	}
	typed := set.Flags().Bool("typed-accounts", false, "include typed accounts that need no approval; if omitted, the current choice stays")
	d := a.Action(set, domain.RoleOwner)
	set.RunE = func(cmd *cobra.Command, args []string) error {
		if !cmd.Flags().Changed("typed-accounts") {
			return d.Give(cmd.Context(), exempt(args[0], nil))
		}
		return d.Give(cmd.Context(), exempt(args[0], typed))
	}
	off := &cobra.Command{Use: "off", Short: "Require SMS confirmation for every payout", Args: cobra.NoArgs}
	switchOff := a.Action(off, domain.RoleOwner)
	off.RunE = func(cmd *cobra.Command, _ []string) error {
		return switchOff.Give(cmd.Context(), exempt("0", new(false)))
	}
	return call.Group("sms-exempt", "Manage the SMS exemption for small payouts", set, off)
}

// exempt lets payouts up to an amount go without an SMS. If typed is nil, the choice for typed accounts stays.
func exempt(upTo string, typed *bool) call.Making {
	return call.OfMerchant(func(ctx context.Context, s *call.Session) (call.Command, error) {
		m, err := s.Amount(upTo)
		if err == nil && typed == nil {
			var current types.Exemption
			current, err = s.ThisMerchant.SMSExemption(ctx)
			typed = &current.TypedAccounts
		}
		return call.Command{Type: domain.SetSMSExemption{}, Send: func(ctx context.Context, o ...client.Option) (call.Result, error) {
			return call.Receipt(s.ThisMerchant.PutSMSExemption(ctx, types.Exemption{Max: m, TypedAccounts: *typed}, o...))
		}}, err
	})
}
