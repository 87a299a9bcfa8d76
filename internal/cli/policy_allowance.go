package cli

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/policy/defaults"
	"github.com/amends-ledger/amends/internal/problem"
)

func (a *app) policyAllowance() *cobra.Command {
	cmd := &cobra.Command{
		Use: "allowance NAME AMOUNT|off", Short: "Set how much return postage an order can get, even after a refund", Args: cobra.ExactArgs(2),
		Long: "Publish a version of a policy that differs only in allowance_amount. A policy without an allowance also\n" +
			"gets the reason return_shipping, for which it is meant.",
	}
	d := a.Action(cmd, domain.RolePlatform)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return d.Give(cmd.Context(), func(ctx context.Context, s *call.Session) (call.Command, error) {
			limits, err := withAllowance(ctx, s, args[0], args[1])
			if err != nil {
				return call.Command{}, err
			}
			return a.publication(ctx, s, args[0], policy.CompleteJSON(*limits), *limits)
		})
	}
	return cmd
}

// withAllowance is the latest version of a policy with another allowance.
func withAllowance(ctx context.Context, s *call.Session, name, amount string) (*domain.Policy, error) {
	if err := checkMerchantsPolicy(ctx, s, name); err != nil { // else it would get that policy's other limits too
		return nil, err
	}
	found, err := s.Policy(ctx, name)
	if err != nil {
		return nil, err
	}
	latest, err := published(&found)
	if err != nil {
		return nil, err
	}
	var allowance *domain.Money
	if amount != "off" {
		currency := latest.limits.Currency()
		if currency == "" {
			return nil, problem.Usage("policy %s has no amounts, so its currency is unknown: add currency, allowance_reason and allowance_amount to its file", name)
		}
		m, err := domain.ParseMoney(amount, currency)
		if err != nil || m.Minor <= 0 {
			return nil, problem.Usage("invalid allowance %q: enter a positive amount in %s, or off", amount, currency)
		}
		allowance = &m
	}
	defaults.SetAllowance(&latest.limits, allowance)
	return &latest.limits, nil
}
