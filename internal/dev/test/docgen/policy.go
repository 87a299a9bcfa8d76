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
		"A policy is a YAML document. A key that it omits gets the default below, and the value `none` lifts a key. A default that depends on a lifted key is lifted with it, "+
			"as `approval_floor` is with `approval_percent`.",
		"The defaults are filled in at publishing, so a later release changes no published policy. A new version is refused if an omission would loosen the previous one, or change `reasons_allowed`.",
		"Quote amounts and percentages, and write amounts with all decimal places of the currency. Do not quote other numbers. Unknown and duplicate "+
			"keys are errors, reported with their line and column. [policy.yaml](policy.yaml) explains every key, and has a marketplace's rules on eligibility beside the defaults.")
	p.line("")
	p.line("```yaml\n%s```", shortPolicy)
	p.table([]string{"key", "type", "default", "description"}, [][]string{
		{code("name"), "string", "required", "Name by which merchants are assigned the policy."},
		{code("currency"), "currency code", "required", "Currency of every amount in the policy, and of the wallets of its merchants."},
	})
	p.heading(2, "The built-in policy")
	p.paragraph("A merchant that is registered without a policy gets `standard`. If nobody has published that when its first merchant opens the service, Amends publishes the built-in policy under that name: " +
		"the defaults below, with agreement " + domain.DefaultAgreement + ". To change it, edit the output of `amends policy show standard` and publish that. " +
		"`PUT /v1/policies/{policy}` accepts a policy file with `Content-Type: application/yaml`.")
	p.paragraph("The built-in policy of each currency also has a name of its own, such as `builtin-USD`. A merchant gets that instead if `standard` is in another currency, or if the platform has changed that policy and not `standard`. " +
		"Once the platform has published policies, and no `standard` in the merchant's currency is among them, a registration must name its policy.")
	p.paragraph("All default maximums, and suggested quotas, are 10, 100 or 1,000 times as high in currencies with small units, such as JPY, KRW and VND. They are otherwise not converted: review them. Only CNY has default labels.")
	section := ""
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
		rows = append(rows, []string{code(k.Name), typeOfKey(k), k.DefaultValue(templateCurrency), meaningOfKey(k)})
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

func meaningOfKey(k policy.Key) string {
	text := k.Meaning
	if k.Reason != "" {
		text += " *Why:* " + k.Reason + "."
	}
	return strings.TrimSpace(text)
}
