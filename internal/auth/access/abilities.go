package access

import (
	"fmt"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
)

// The abilities that an API key can have.
const (
	WriteOrders    = "write-orders"
	RequestPayouts = "request-payouts"
	ReadRecords    = "read-records"
	ReadEvents     = "read-events"
	ReadEvidence   = "read-evidence"
	ReadMetrics    = "read-metrics"
	ManageWebhooks = "manage-webhooks"
	// ManageMerchants covers a merchant's life and its staff, from joining to leaving.
	ManageMerchants = "manage-merchants"
	// HandleTasks covers approvals, To do and disputes, always for an owner or agent.
	HandleTasks = "handle-tasks"
	// RecordTopUps excludes every other ability, so that no key both funds a wallet and spends it.
	RecordTopUps = "record-top-ups"
	// AutomatedAgent is the only ability of an automated agent's key, and no other key can have it.
	AutomatedAgent = "automated-agent"
)

// CodeAbilityMissing denies an API key what none of its abilities includes.
const CodeAbilityMissing = "ABILITY_MISSING"

// Ability is a set of operations. A key can use those that its role allows too.
type Ability struct {
	Name       string
	Operations []string // the main one first: a role that cannot use it cannot have the ability
	// ActsForOthers lets a platform's key name an owner or agent as the actor, also if the key is
	// restricted to one merchant.
	ActsForOthers bool
}

// automatedOperations are all that an automated agent can use, whatever its credential.
var automatedOperations = []string{"request-payout", "check-payout", "batch-payouts", "get-payout"}

var abilities = []Ability{
	{Name: WriteOrders, Operations: []string{
		putOrders, "put-order", "put-order-schedule", "compare-orders", "get-order", "observe-refund", "get-merchant",
		"record-paid-elsewhere", "withdraw-paid-elsewhere", "batch-paid-elsewhere",
	}},
	{Name: RequestPayouts, ActsForOthers: true, Operations: []string{
		"request-payout", "check-payout", "batch-payouts", "confirm-payout", "confirm-payouts", "resend-payout", "resend-payouts",
		"cancel-payout", "show-claim-link", "get-payout", "get-batch", "list-changes", "get-sandbox-code", "get-merchant", "get-merchant-policy",
		"create-panel-link", "get-payout-limits",
	}},
	{Name: ReadRecords, Operations: []string{
		"list-payouts", "get-payout", "get-batch", "list-payout-events", "list-changes", "get-statistics", "list-refusals",
		"list-merchants", "get-merchant", "get-merchant-policy", "get-service", "list-agents", "list-quotas", "get-quota", "list-quota-uses",
		"get-wallet", "list-wallet-entries", "get-wallet-period", "list-holds", "list-arrears", "get-order", "list-orders", "search-orders",
		"create-export", "list-exports", "get-export", "get-export-file",
	}},
	{Name: ReadEvents, Operations: []string{"list-merchant-events", "list-events", "list-payout-events", "list-changes"}},
	{Name: ReadEvidence, Operations: []string{
		"get-evidence", "replay-payout", "get-past", "ask-what-if", "draw-sample", "list-checkpoints", "prove-consistency", "get-merchant",
		"list-disputes", "get-dispute", "get-dispute-document", "list-breaks", "list-findings", "list-access-changes", "list-all-access-changes",
	}},
	{Name: ReadMetrics, Operations: []string{"get-health"}}, // which also admits to /metrics
	{Name: ManageWebhooks, Operations: []string{
		"add-webhook", "list-webhooks", "get-webhook", "change-webhook", "remove-webhook", "renew-webhook", "replay-webhook", "test-webhook", "list-webhook-deliveries",
	}},
	{Name: ManageMerchants, ActsForOthers: true, Operations: []string{
		"put-merchant", "change-merchant", "change-owner", "invite-merchant", "suspend-merchant", "reinstate-merchant",
		"list-merchants", "get-merchant", "get-merchant-policy", "get-merchant-sandbox", "get-agreement", "get-outstanding",
		"get-service", "open-service", "close-service", "suspend-service", "resume-service", "get-sms-exemption", "set-sms-exemption", "set-sms-cover",
		"list-agents", "add-agent", "grant-permissions", "remove-agent", "change-phone", "list-members", "invite-member", "remove-member",
		"list-quotas", "get-quota", "set-quota", "change-quota", "enable-quota", "disable-quota", "remove-quota",
	}},
	{Name: HandleTasks, ActsForOthers: true, Operations: []string{
		"list-tasks", "list-queue", "get-payout", "get-merchant", "approve-payout", "reject-payout", "review-payouts", "inform-customer", "close-unpaid-payouts",
		"list-disputes", "get-dispute", "open-dispute", "reply-to-dispute", "resolve-dispute", "attach-file", "list-attachments", "get-attachment",
	}},
	{Name: RecordTopUps, Operations: []string{"credit-wallet"}},
}

// AbilityNames lists the abilities that can be chosen for a key.
func AbilityNames() []string { return abilitiesWith(func(Ability) bool { return true }) }

func abilitiesWith(has func(Ability) bool) (names []string) {
	for _, a := range abilities {
		if has(a) {
			names = append(names, a.Name)
		}
	}
	return names
}

// Abilities lists the abilities that include the operation.
func (e Entry) Abilities() []string {
	return abilitiesWith(func(a Ability) bool { return slices.Contains(a.Operations, e.Operation) })
}

// CheckAbilities denies an API key an operation that none of its abilities includes. Every key can
// ask who it is.
func (e Entry) CheckAbilities(p identity.Principal) *Denial {
	if p.Abilities == "" || e.Operation == "get-caller" {
		return nil
	}
	if p.Abilities == AutomatedAgent {
		return e.checkAutomated()
	}
	return needsAbility(p, "this operation", e.Abilities())
}

// checkDecider keeps a key from deciding as the platform or an auditor. They can approve the owner's own
// payouts and book recovered money into a wallet, which needs a person.
func (e Entry) checkDecider(p identity.Principal, role domain.Role) *Denial {
	decides := e.Command != "" && slices.Contains(e.Abilities(), HandleTasks)
	if p.Abilities == "" || !decides || role == domain.RoleOwner || role == domain.RoleAgent {
		return nil
	}
	return forbidden(CodeActorForbidden, "an API key can use this operation only on behalf of an owner or agent")
}

func (e Entry) checkAutomated() *Denial {
	if slices.Contains(automatedOperations, e.Operation) {
		return nil
	}
	return forbidden(CodeAbilityMissing, "an automated agent can only check and request payouts, and retrieve its own")
}

// needsAbility denies a key that has none of the abilities.
func needsAbility(p identity.Principal, what string, anyOf []string) *Denial {
	switch {
	case slices.ContainsFunc(anyOf, p.Abilities.Has):
		return nil
	case len(anyOf) == 0:
		return forbidden(CodeAbilityMissing, "no ability includes "+what+"; use a token that is not limited to abilities")
	}
	return forbidden(CodeAbilityMissing, what+" needs the ability "+strings.Join(anyOf, " or ")+", but the key has only "+string(p.Abilities))
}

// NeedsAbility denies an API key without the ability. It is for the part of a request, named by
// what, that needs more than its operation does.
func NeedsAbility(p identity.Principal, what, ability string) *Denial {
	return needsAbility(p, what, []string{ability})
}

// IsShopsOwn reports whether a key can send or steer money, and is not the platform's by managing merchants. On a ledger
// with one merchant such a key is that merchant's, even if it covers all, so that it ends with a change of owner.
func IsShopsOwn(key identity.Abilities) bool {
	names := key.Names()
	pays := slices.Contains(names, RequestPayouts) || slices.Contains(names, WriteOrders) || slices.Contains(names, HandleTasks)
	return pays && !slices.Contains(names, ManageMerchants)
}

// ParseAbilities checks the comma-separated abilities of a new key, and puts them in order.
func ParseAbilities(role domain.Role, list string) (identity.Abilities, error) {
	if list == "" {
		return "", nil
	}
	names := strings.Split(strings.ReplaceAll(list, " ", ""), ",")
	for _, name := range names {
		i := slices.IndexFunc(abilities, func(a Ability) bool { return a.Name == name })
		if i < 0 {
			return "", fmt.Errorf("unknown ability %q; the abilities are %s", name, strings.Join(AbilityNames(), ", "))
		}
		if !abilities[i].suits(role) {
			return "", fmt.Errorf("the role %s cannot have the ability %s", role, name)
		}
		if name != RecordTopUps && slices.Contains(names, RecordTopUps) {
			return "", fmt.Errorf("the ability %s cannot be combined with %s; issue a separate key", RecordTopUps, name)
		}
	}
	return identity.Abilities(strings.Join(abilitiesWith(func(a Ability) bool { return slices.Contains(names, a.Name) }), ",")), nil
}

func (a Ability) suits(role domain.Role) bool {
	return a.ActsForOthers && role == domain.RolePlatform || slices.Contains(Of(a.Operations[0]).Roles, role)
}
