// Package deciding tells views which rule decided a refused request. Releases up to 0.5.0 did not
// store that, so a view remembers what each merchant's policy let an approval lift.
package deciding

import (
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/projections"
)

// Types are the event types that Policies observes.
var Types = eventtypes.Of(domain.PolicyAdopted{})

// Schema is the schema of a view's table of policies.
func Schema(name string) *projections.Schema {
	return &projections.Schema{
		Name: name,
		Columns: []projections.Column{
			{Name: "merchant", Type: projections.Text},
			{Name: "approval_rules", Type: projections.Text},
			{Name: "payee_not_on_order", Type: projections.Text},
		},
		Key: []string{"merchant"},
	}
}

type policy struct{ merchant, approvalRules, payeeMode string }

func (p *policy) fields() []any { return []any{&p.merchant, &p.approvalRules, &p.payeeMode} }

func policyOf(merchant string, p *domain.Policy) policy {
	var rules []string
	for _, rule := range p.ApprovalRules {
		rules = append(rules, string(rule))
	}
	return policy{merchant, strings.Join(rules, " "), string(p.PayeeNotOnOrder)}
}

// Policies is a view's table of adopted policies.
type Policies struct {
	*projections.Table[string, policy]
}

// New returns the policies that are stored in a table with this schema.
func New(s *projections.Schema) Policies {
	return Policies{projections.NewTable(s, (*policy).fields, s.Key, func(k string) []any { return []any{k} })}
}

// LoadFor loads the rows that a batch of events needs.
func (t Policies) LoadFor(tx *projections.Tx, events []projections.Event) error {
	for i := range events {
		switch events[i].Body.(type) {
		case domain.PolicyAdopted, domain.PayoutRefused:
			t.Want(events[i].Merchant)
		}
	}
	return t.Load(tx)
}

// Observe remembers the policy that an event adopts, if it does.
func (t Policies) Observe(e *projections.Event) {
	if b, ok := e.Body.(domain.PolicyAdopted); ok {
		adopted := policyOf(e.Merchant, &b.Policy)
		*t.Ensure(e.Merchant, adopted) = adopted
	}
}

// Rule returns the rule that decided a refusal.
func (t Policies) Rule(merchant string, refused *domain.PayoutRefused) domain.Rule {
	var adopted domain.Policy
	if p := t.Get(merchant); p != nil {
		adopted.PayeeNotOnOrder = p.payeeMode
		for rule := range strings.FieldsSeq(p.approvalRules) {
			adopted.ApprovalRules = append(adopted.ApprovalRules, domain.Rule(rule))
		}
	}
	return refused.DecidingRule(&adopted)
}

// Simple is Policies for a view's simple evaluator: each merchant's whole policy.
type Simple map[string]domain.Policy

// Rule returns the rule that decided a refusal.
func (s Simple) Rule(merchant string, refused *domain.PayoutRefused) domain.Rule {
	return refused.DecidingRule(new(s[merchant]))
}

// AddRows adds the rows of the table with this schema.
func (s Simple) AddRows(out map[string][]projections.Row, schema *projections.Schema) {
	for merchant, adopted := range s {
		p := policyOf(merchant, &adopted)
		row := projections.Row{"merchant": merchant, "approval_rules": p.approvalRules, "payee_not_on_order": p.payeeMode}
		out[schema.Name] = append(out[schema.Name], row)
	}
}
