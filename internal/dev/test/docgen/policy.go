package main

import (
	"fmt"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/policy"
)

// templateCurrency is the one that the defaults are meant in.
const templateCurrency domain.Currency = "CNY"

func writePolicy(_ *input, pages map[string][]byte) error {
	template, err := policy.Template(templateCurrency)
	if err != nil {
		return fmt.Errorf("write policy: %w", err)
	}
	pages["policy.yaml"] = template
	p := newPage("Policies",
		"A policy is a set of limits: the rules are code, and the limits are data. The platform publishes a policy under a name, with versions "+
			"numbered from 1. Before the first decision that uses a new version, the whole policy is copied into the merchant's stream "+
			"([PolicyAdopted](events.md#policyadopted)), so that the stream is self-contained.",
		"A policy is a YAML document. A key that is marked as a **protection** gets its default if it is omitted, and the value `none` lifts it. Any other omitted key is off. "+
			"The defaults are filled in at publishing, so a later release changes no published policy. A document whose omission would loosen the previous version is refused.",
		"A filled-in `amount_max` or customer limit brings its entry in `approval_rules`, so a larger payout waits instead of being refused. A filled-in `approval_percent` brings `approval_floor`.",
		"Quote amounts and percentages, and write amounts with all decimal places of the currency. Do not quote other numbers. Unknown and duplicate "+
			"keys are errors, reported with their line and column. [policy.yaml](policy.yaml) is the default policy, with every key explained.")
	p.line("")
	p.line("```yaml\n%s```", shortPolicy)
	p.table([]string{"key", "type", "default", "description"}, [][]string{
		{code("name"), "string", "required", "Name by which merchants are assigned the policy."},
		{code("currency"), "currency code", "required", "Currency of every amount in the policy, and of the wallets of its merchants."},
	})
	p.heading(2, "The built-in policy")
	p.paragraph("Until the platform has published a policy, a merchant can be registered without one. It then gets `builtin-CURRENCY`, such as `builtin-CNY`, " +
		"which has the defaults below, with `closed_wallet_stops` and the agreement as its only rules under Eligibility. Afterwards a registration must name a published policy, or the built-in one.")
	p.paragraph("The built-in policy is published at its first use, and also as `standard` if that name is unpublished when its first merchant opens the service. " +
		"To change it, edit the output of `amends policy show builtin-CNY` and publish that. `PUT /v1/policies/{policy}` accepts a policy file with `Content-Type: application/yaml`.")
	p.paragraph("All default maximums, and suggested quotas, are 10, 100 or 1,000 times as high in currencies with small units, such as JPY, KRW and VND. They are otherwise not converted: review them.")
	standard, section := policy.Default(templateCurrency), ""
	var rows [][]string
	flush := func() {
		p.table([]string{"key", "type", "default", "description"}, rows)
		rows = nil
	}
	for _, k := range policy.Keys() {
		if k.Section != section {
			flush()
			section = k.Section
			p.heading(2, section)
		}
		rows = append(rows, []string{code(k.Name), typeOfKey(k), defaultOfKey(k, standard), meaningOfKey(k)})
	}
	flush()
	pages["policy.md"] = p.Bytes()
	return nil
}

// shortPolicy shows how one is written.
const shortPolicy = `name: strict
currency: CNY
reasons_allowed: [price_difference, shipping]
amount_max: "50.00"
order_count_max: 2
`

func typeOfKey(k policy.Key) string {
	switch k.Kind() {
	case policy.Amount:
		return "amount"
	case policy.Percent:
		return "percentage"
	case policy.Count:
		least, most := k.Range()
		return fmt.Sprintf("%s, %d to %d", k.Unit, least, most)
	case policy.Flag:
		return "boolean"
	case policy.Codes:
		return "list of codes"
	case policy.Rules:
		return "list of [rules](refusals.md)"
	case policy.Labels:
		return "map of code to string"
	}
	return "string"
}

func defaultOfKey(k policy.Key, standard domain.Policy) string {
	if !k.Given(&standard) {
		return "omitted"
	}
	return k.Value(&standard)
}

func meaningOfKey(k policy.Key) string {
	text := k.Meaning
	if k.Protects {
		text = "**Protection.** " + text
	}
	if k.BuiltIn > 0 {
		text += fmt.Sprintf(" If omitted, the value is %d.", k.BuiltIn)
	}
	if k.Reason != "" {
		text += " *Why:* " + k.Reason + "."
	}
	return strings.TrimSpace(text)
}
