// Package provisional keeps what an import of past payouts makes up away from new payouts. An import
// needs a policy, a wallet, quotas, phones and an agreement, and history has none of them.
//
// Limit gives an import's merchants the default limits. Such a sandbox cannot go live, but earlier
// releases allowed that: see WithdrawRest.
package provisional

import (
	"context"
	"regexp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/derive/madeup"
	"github.com/amends-ledger/amends/internal/policy/defaults"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// The marks that every release's import leaves in the log.
const (
	KeyPrefix    = madeup.KeyPrefix // of its commands' idempotency keys
	PolicyPrefix = "backfill-"
	Agreement    = "backfill"
)

var policyName = regexp.MustCompile("^" + PolicyPrefix + "[0-9a-f]{12}$")

// IsPolicy reports whether an import published the policy of this name.
func IsPolicy(name string) bool { return policyName.MatchString(name) }

var platform = domain.Actor{Role: domain.RolePlatform, ID: "import"}

// Limit publishes the default limits as the next version of a finished import's policy, unless it has one.
// The version asks for no agreement, so that the sandbox can be tried at once.
func Limit(ctx context.Context, l *ledger.Ledger, policy string, c domain.Currency) error {
	if latest, _ := l.Policy(policy); latest.Version != 1 {
		return nil
	}
	limits := defaults.BuiltinPolicy(c)
	limits.AgreementVersion = ""
	_, err := workflow.Do(ctx, l, ledger.Request{
		Key: KeyPrefix + "limits/" + policy, Actor: platform, Command: domain.PublishPolicy{Name: policy, Policy: limits},
	})
	return err
}
