package policy

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
)

const head = "name: standard\ncurrency: CNY\n" // mistakes behind it start in line 3

func TestParse(t *testing.T) {
	const document = `# limits
name: spring sale
currency: JPY
rollout: true
self_after_sales_required: false
amount_min: "1"
order_percent_max: "12.5"
order_count_max: 2
agreement_version: "2"
reasons_allowed: [shipping, quality]
approval_rules:
  - AMOUNT_ABOVE_MAX
label: 小額打款
reason_labels: {quality: 商品質量}
`
	name, p, mistakes := Parse("p.yaml", []byte(document))
	percent := domain.Percent(125_000)
	want := domain.Policy{
		Rollout: true, AmountMin: &domain.Money{Minor: 1, Currency: "JPY"}, OrderPercentMax: &percent, OrderCountMax: 2,
		AgreementVersion: "2", ReasonsAllowed: []string{"shipping", "quality"}, ApprovalRules: []domain.Rule{domain.RuleAmountAboveMax},
		Label: "小額打款", ReasonLabels: map[string]string{"quality": "商品質量"},
	}
	for _, k := range Keys() {
		want = WithDefault(want, "JPY", k.Name)
	}
	want.ApprovalFloor, want.ApprovalRules = domain.DefaultPolicy("JPY").ApprovalFloor, append(want.ApprovalRules, domain.RuleCustomerLimitExceeded)
	if name != "spring sale" || len(mistakes) > 0 {
		t.Errorf("name %q, mistakes %v", name, mistakes)
	}
	if diff := cmp.Diff(want, p); diff != "" {
		t.Errorf("policy (-want +got):\n%s", diff)
	}
}

// TestMistakes checks where each error is reported; the golden file has the wording.
func TestMistakes(t *testing.T) {
	cases := map[string]struct{ document, places string }{
		"empty":                         {"", "1:1"},
		"a list":                        {"- name\n", "1:1"},
		"too long":                      {"#" + strings.Repeat(" ", MaxBytes), "1:1"},
		"no name":                       {"currency: CNY\n", "1:1"},
		"name is a number":              {"name: 7\n", "1:7"},
		"name too long":                 {"name: " + strings.Repeat("n", domain.MaxIDBytes+1) + "\ncurrency: CNY\n", "1:7"},
		"currency":                      {"name: a\ncurrency: RMB\namount_max: \"1.00\"\n", "2:11"},
		"no currency":                   {"name: a\namount_max: \"1.00\"\n", "2:13"},
		"unknown key":                   {head + "amount_maximum: \"1.00\"\n", "3:1"},
		"twice":                         {head + "rollout: true\nrollout: false\n", "4:1"},
		"amount without quotes":         {head + "amount_max: 200.00\n", "3:13"},
		"amount without scale":          {head + "amount_max: \"200\"\n", "3:13"},
		"amount, scale 0":               {"name: a\ncurrency: JPY\namount_max: \"200.00\"\n", "3:13"},
		"amount, scale 3":               {"name: a\ncurrency: KWD\namount_max: \"2.00\"\n", "3:13"},
		"amount, words":                 {head + "amount_max: \"lots\"\n", "3:13"},
		"amount, minus":                 {head + "amount_max: \"-1.00\"\n", "3:13"},
		"amount, zero":                  {head + "amount_max: \"0.00\"\n", "3:13"},
		"amount, nothing":               {head + "amount_max:\n", "3:12"},
		"amount, a mapping":             {head + "amount_max: {amount: \"1.00\"}\n", "3:13"},
		"percent, no quotes":            {head + "order_percent_max: 30\n", "3:20"},
		"percent, its sign":             {head + "order_percent_max: \"30%\"\n", "3:20"},
		"percent, too much":             {head + "order_percent_max: \"1000.1\"\n", "3:20"},
		"count in quotes":               {head + "order_count_max: \"3\"\n", "3:18"},
		"count, half":                   {head + "order_count_max: 2.5\n", "3:18"},
		"count, octal":                  {head + "order_count_max: 010\n", "3:18"},
		"count, minus":                  {head + "order_count_max: -1\n", "3:18"},
		"count, zero":                   {head + "order_count_max: 0\n", "3:18"},
		"count, zero, built in":         {head + "sms_tries: 0\n", "3:12"},
		"count, huge":                   {head + "order_count_max: 99999999999999999999\n", "3:18"},
		"count, out of range":           {head + "sms_digits: 3\n", "3:13"},
		"flag":                          {head + "rollout: yes\n", "3:10"},
		"flag in quotes":                {head + "rollout: \"true\"\n", "3:10"},
		"codes, one":                    {head + "reasons_allowed: shipping\n", "3:18"},
		"codes, none":                   {head + "reasons_allowed: []\n", "3:18"},
		"codes, twice":                  {head + "reasons_allowed: [a, b, a]\n", "3:25"},
		"codes, truth":                  {head + "reasons_allowed: [a, true]\n", "3:22"},
		"rules, not overridable":        {head + "approval_rules: [INSUFFICIENT_BALANCE]\n", "3:18"},
		"version without quotes":        {head + "agreement_version: 1.0\n", "3:20"},
		"label too long":                {head + "label: " + strings.Repeat("打", domain.MaxLabelChars+1) + "\n", "3:8"},
		"labels, a list":                {head + "reason_labels: [a]\n", "3:16"},
		"states, none":                  {head + "order_states: {}\n", "3:1"},
		"states, no state":              {head + "order_states: {S3: gone}\n", "3:15"},
		"labels, none":                  {head + "reason_labels: {}\n", "3:1"},
		"labels, number":                {head + "reason_labels: {quality: 1}\n", "3:26"},
		"labels, number as key":         {head + "reason_labels: {1: a}\n", "3:17"},
		"least over most":               {head + "amount_max: \"1.00\"\namount_min: \"2.00\"\n", "4:13"},
		"alone":                         {head + "customer_count_max: 3\ncustomer_count_days: none\n", "4:22"},
		"in order of reading":           {head + "order_count_max: many\namount_max: 1\namount: 1\n", "5:1 3:18 4:13"},
		"several that the domain finds": {head + "sms_digits: 3\nsms_tries: 99\namount_max: \"0.00\"\ncustomer_count_days: 1\ncustomer_count_max: none\n", "5:13 3:13 4:12 6:22"},
	}
	var b bytes.Buffer
	for _, name := range slices.Sorted(maps.Keys(cases)) {
		_, _, mistakes := Parse("p.yaml", []byte(cases[name].document))
		var places []string
		for _, m := range mistakes {
			places = append(places, fmt.Sprintf("%d:%d", m.Line, m.Col))
			fmt.Fprintf(&b, "%s: %s\n", name, m)
		}
		if got := strings.Join(places, " "); got != cases[name].places {
			t.Errorf("%s: errors at %s, want %s: %v", name, got, cases[name].places, mistakes)
		}
	}
	golden(t, "testdata/mistakes.txt", b.Bytes())
}

func FuzzParse(f *testing.F) {
	template, err := Template("CNY")
	if err != nil {
		f.Fatal(err)
	}
	f.Add(template)
	f.Add([]byte(head + "amount_max: \"1.00\"\nreason_labels: {a: b}\n"))
	f.Add([]byte("name: &a *a\n"))
	f.Fuzz(func(t *testing.T, data []byte) {
		name, p, mistakes := Parse("f", data)
		if len(mistakes) > 0 {
			return
		}
		if err := p.Validate(); err != nil {
			t.Fatalf("no mistake, but the policy is not valid: %v", err)
		}
		again, q, mistakes := Parse("f", Format(name, p))
		if again != name || len(mistakes) > 0 {
			t.Fatalf("%q reads back as %q, %v:\n%s", name, again, mistakes, Format(name, p))
		}
		if diff := cmp.Diff(p, q); diff != "" {
			t.Fatalf("(-before +after):\n%s", diff)
		}
	})
}
