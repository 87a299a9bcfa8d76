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
		"A policy is a YAML document. A key that it omits gets the default below, and the value `none` lifts a key. The defaults protect, and grant nothing: "+
			"no SMS exemption, no return postage, and no approval above a quota or above a limit that the document gives. "+
			"An omitted `amount_max` or customer limit brings its entry in `approval_rules`, and an omitted `approval_percent` brings `approval_floor`.",
		"The defaults are filled in at publishing, so a later release changes no published policy. A new version is refused if an omission would loosen the previous one.",
		"Quote amounts and percentages, and write amounts with all decimal places of the currency. Do not quote other numbers. Unknown and duplicate "+
			"keys are errors, reported with their line and column. [policy.yaml](policy.yaml) is the built-in policy with a marketplace's rules on eligibility, and explains every key.")
	p.line("")
	p.line("```yaml\n%s```", shortPolicy)
	p.table([]string{"key", "type", "default", "description"}, [][]string{
		{code("name"), "string", "required", "Name by which merchants are assigned the policy."},
		{code("currency"), "currency code", "required", "Currency of every amount in the policy, and of the wallets of its merchants."},
	})
	p.heading(2, "The built-in policy")
	p.paragraph("The built-in policy has the values of [policy.yaml](policy.yaml), with `closed_wallet_stops` and the agreement as its only rules under Eligibility. " +
		"It is published at its first use as `builtin-CURRENCY`, such as `builtin-CNY`, and as `standard` if that name is unpublished when its first merchant opens the service. " +
		"To change it, edit the output of `amends policy show --merchant ID` and publish that. `PUT /v1/policies/{policy}` accepts a policy file with `Content-Type: application/yaml`.")
	p.paragraph("The console and the CLI register a merchant under `standard`. Over HTTP, one without a policy gets `standard` if that is published in its currency, unless only the built-in policy has been changed. " +
		"Otherwise it gets the built-in policy, or is refused if the platform has published its own. A first `standard` is refused if no merchant has it, and some have the unchanged built-in policy.")
	p.paragraph("All default maximums, and suggested quotas, are 10, 100 or 1,000 times as high in currencies with small units, such as JPY, KRW and VND. They are otherwise not converted: review them. Only CNY has built-in labels.")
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
