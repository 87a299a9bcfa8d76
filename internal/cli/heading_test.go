package cli

import (
	"testing"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print/printtest"
	"github.com/amends-ledger/amends/internal/text/explain"
)

func TestColumnsHaveHeadings(t *testing.T) {
	printtest.Headings(t, map[string][]any{
		"wallet": {balance{}}, "entries": {entry{}}, "quota": {standing{}, use{}}, "holds": {held{}}, "events": {event{}}, "agents": {agentFacts{}},
		"disputes": {disputeFacts{}}, "arrears": {debt{}}, "inbox": {message{}}, "breaks": {breakFacts{}}, "findings": {findingFacts{}},
		"rails": {railFacts{}}, "sandbox": {trouble{}}, "webhooks": {webhookFacts{}}, "deliveries": {deliveryFacts{}}, "orders": {exposed{}},
		"refusals": {refusalCount{}, ruleTotal{}}, "policies": {publishedPolicy{}},
		"facts": {disputeFacts{}, merchantFacts{}, serviceFacts{}, orderFacts{}, phoneFacts{}, revealed{}, call.Build{}, webhookFacts{}, deliveryFacts{}},
	})
}

// What became of requests has columns that no member is named after, and members
// whose parts are the columns.
func TestOutcomesHaveHeadings(t *testing.T) {
	for _, c := range outcomeColumns("day", true) {
		for _, l := range explain.Langs() {
			if explain.Column(l, "stats", c.Key) == c.Key && l != explain.English {
				t.Errorf("%s: %q has no heading", l, c.Key)
			}
		}
	}
}
