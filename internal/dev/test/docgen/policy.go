package main

import (
	"fmt"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/defaults"
	"github.com/amends-ledger/amends/policy"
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
		"A policy is a YAML document and must be complete: an omitted limit is not enforced, regardless of the default shown here. "+
			"Quote amounts and percentages, and write amounts with all decimal places of the currency. Do not quote other numbers. Unknown and duplicate "+
			"keys are errors, reported with their line and column. [policy.yaml](policy.yaml) is the default policy, with every key explained.")
	p.line("")
	p.line("```yaml\n%s```", policy.Format("standard", short()))
	p.table([]string{"key", "type", "default", "description"}, [][]string{
		{code("name"), "string", "required", "Name by which merchants are assigned the policy."},
		{code("currency"), "currency code", "required if any amount is set", "Currency of every amount in the policy, and of the wallets of its merchants."},
	})
	p.heading(2, "The built-in policy")
	p.paragraph("A merchant that is registered without a policy gets `builtin-CURRENCY`, such as `builtin-CNY`. It has the defaults below, " +
		"with agreement 1.1, without `name_unsettled`, and with `closed_wallet_stops` as its only rule under Eligibility. Here, in the template, in the console's set-up and in suggested quotas, maximums are 10, 100 or 1,000 times " +
		"as high in currencies with small units, such as JPY, KRW and VND, and otherwise not converted: review them. " +
		"If an earlier release has published `builtin-CNY` and nobody has changed it, its merchants keep it and new ones get the next free name: `builtin-CNY-2`, then `builtin-CNY-3`. It is published at its first use, and also as `standard` " +
		"if that name is unpublished when its first merchant opens the service. To change it, edit the output of `amends policy show builtin-CNY` and publish all of it, " +
		"because a new version replaces every rule. " +
		"`PUT /v1/policies/{policy}` accepts a policy file with `Content-Type: application/yaml`.")
	standard, section := defaults.Policy(templateCurrency), ""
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

// short is a policy that shows how one is written.
func short() domain.Policy {
	percent := domain.Percent(1_000_000)
	return domain.Policy{
		ReasonsAllowed:  []string{domain.ReasonPriceDifference, domain.ReasonShipping},
		AmountMax:       &domain.Money{Minor: 20_000, Currency: templateCurrency},
		OrderCountMax:   3,
		OrderPercentMax: &percent,
	}
}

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
	if k.BuiltIn > 0 {
		text += fmt.Sprintf(" If omitted, the value is %d.", k.BuiltIn)
	}
	if k.Reason != "" {
		text += " *Why:* " + k.Reason + "."
	}
	return strings.TrimSpace(text)
}
