package policy

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/amends-ledger/amends/domain"
)

func TestOmittedKeysGetTheirDefaults(t *testing.T) {
	t.Parallel()
	want := domain.DefaultPolicy("CNY")
	// These would lock out honest shops.
	want.EligibleModes, want.EligibleTypes, want.IneligibleModes, want.IneligibleTypes = nil, nil, nil, nil
	want.SelfAfterSales, want.WalletRequired = false, false
	if diff := cmp.Diff(want, filled(t, "")); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	for _, k := range Keys() {
		if changes := Diff("en", want, filled(t, k.Name+": "+defaultLine(k))); changes != nil {
			t.Errorf("writing the default of %s changes %v", k.Name, changes)
		}
	}
}

func defaultLine(k Key) string {
	if value := k.DefaultValue("CNY"); k.Kind() != Labels || value == None {
		return value
	}
	return "{" + k.DefaultValue("CNY") + "}"
}

func TestAFileChangesOnlyWhatItNames(t *testing.T) {
	t.Parallel()
	var changed []string
	for _, c := range Diff("en", Default("CNY"), filled(t, "amount_max: \"50.00\"\norder_window_days: none\n")) {
		changed = append(changed, c.Key)
	}
	if got := strings.Join(changed, " "); got != "order_window_days amount_max" {
		t.Errorf("the manual's example changes %s", got)
	}
}

func TestNoneLiftsAKey(t *testing.T) {
	t.Parallel()
	for _, k := range Keys() {
		if k.BuiltIn > 0 || !k.isLiftable() || k.Name == "customer_count_days" { // that belongs to its limit
			continue
		}
		if p := filled(t, k.Name+": none\n"); k.Given(&p) {
			t.Errorf("none leaves %s at %s", k.Name, k.yaml(&p))
		}
	}
	if p := filled(t, "name_unsettled: false\n"); p.NameUnsettled {
		t.Error("false leaves name_unsettled on")
	}
	for _, document := range []string{head + "sms_tries: none\n", "name: p\norder_count_max: 1\n"} {
		if _, _, mistakes := Parse("p.yaml", []byte(document)); len(mistakes) != 1 {
			t.Errorf("%q has the mistakes %v, want one", document, mistakes)
		}
	}
}

func TestADefaultIsLiftedWithWhatItNeeds(t *testing.T) {
	t.Parallel()
	for lines, want := range map[string]string{
		"approval_percent: none":   "approval_percent approval_floor",
		`approval_percent: "50"`:   "approval_percent",
		"customer_count_max: none": "customer_count_max customer_count_days",
		"allowance_amount: none":   "allowance_reason allowance_amount",
		"allowance_reason: none":   "allowance_reason allowance_amount",
		"allowance_reason: other":  "allowance_reason",
	} {
		var changed []string
		for _, c := range Diff("en", Default("CNY"), filled(t, lines)) {
			changed = append(changed, c.Key)
		}
		if got := strings.Join(changed, " "); got != want {
			t.Errorf("%q changes %q, want %q", lines, got, want)
		}
	}
}

func TestOmissions(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ previous, next, refused string }{
		{"order_count_max: 1", "", "order_count_max"},
		{"order_count_max: 1", "order_count_max: 3", ""},
		{"order_count_max: 1", "order_count_max: none", ""},
		{"order_count_max: 5", "", ""},
		{"order_count_max: none", "", ""},
		{`amount_max: "200.00"`, "", ""},
		{"approval_rules: none\nallowance_amount: none\nsms_exempt_max: none", "", "allowance_amount approval_rules sms_exempt_max"},
		{"approval_floor: none", "", "approval_floor"},
		{"reasons_allowed: none", "", "reasons_allowed"},
		{"reasons_allowed: none", "reasons_allowed: none", ""},
		{`agreement_version: "1"`, "", ""},
		{"amount_max: none\napproval_percent: none", "", ""},
		{"order_states_denied: [shipped]", "", "order_states_denied"},
		{"ineligible_entity_types: [individual]", "", "ineligible_entity_types"},
		{"eligible_modes: [POP]", "", "eligible_modes"},
		{"eligible_modes: [POP]\neligible_entity_types: [company]", "eligible_modes: [POP]", ""},
		{"reasons_allowed: [shipping]", "", "reasons_allowed"},
		{`platform_approval_above: "5.00"`, "", "platform_approval_above"},
		{"sms_tries: 3", "", "sms_tries"},
		{`sms_exempt_max: "5.00"`, "", "sms_exempt_max"},
		{`sms_exempt_max: "50.00"`, "", ""},
		{"label: goodwill", "", ""},
	} {
		var refused []string
		for _, m := range Omissions("p.yaml", []byte(head+c.next), filled(t, c.previous)) {
			refused = append(refused, strings.Fields(m.What)[0])
		}
		if got := strings.Join(refused, " "); got != c.refused {
			t.Errorf("from %q to %q: refuses %q, want %q", c.previous, c.next, got, c.refused)
		}
	}
}

// What the API returns can be read, and published again, without a change.
func TestJSONRoundTrip(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		name, p := drawPolicy(t)
		for _, text := range []json.RawMessage{JSON(p), CompleteJSON(p)} {
			read, err := ReadJSON(text)
			if changes := Diff("en", p, read); err != nil || changes != nil {
				t.Fatalf("read %s: %v, %v", text, changes, err)
			}
			var values map[string]json.RawMessage
			if err := json.Unmarshal(text, &values); err != nil {
				t.Fatal(err)
			}
			document, err := DocumentOf(name, values)
			if err != nil {
				t.Fatal(err)
			}
			_, again, mistakes := Parse("p.json", document)
			if changes := Diff("en", p, again); mistakes != nil || changes != nil {
				t.Fatalf("publish %s: %v, %v", document, changes, mistakes)
			}
		}
	})
}

func TestDocumentHasOneCurrency(t *testing.T) {
	t.Parallel()
	_, err := DocumentOf("p", map[string]json.RawMessage{
		"amount_min": []byte(`{"amount":"1.00","currency":"CNY"}`), "amount_max": []byte(`{"amount":"9.00","currency":"USD"}`),
	})
	if err == nil {
		t.Error("a policy mixes two currencies")
	}
}

func filled(t *testing.T, lines string) domain.Policy {
	t.Helper()
	_, p, mistakes := Parse("p.yaml", []byte(head+lines))
	if len(mistakes) > 0 {
		t.Fatalf("%q: %v", lines, mistakes)
	}
	return p
}

func TestWithDefaultKeepsAGivenValue(t *testing.T) {
	t.Parallel()
	for given, want := range map[int]int{0: Default("CNY").DuplicateMinutes, 5: 5} {
		if got := WithDefault(domain.Policy{DuplicateMinutes: given}, "CNY", "duplicate_minutes").DuplicateMinutes; got != want {
			t.Errorf("%d minutes became %d, want %d", given, got, want)
		}
	}
}

func TestOnlyYuanGetsChineseLabels(t *testing.T) {
	t.Parallel()
	for c, want := range map[domain.Currency]bool{"CNY": true, "USD": false} {
		if p := Default(c); (p.Label != "") != want || (p.ReasonLabels != nil) != want {
			t.Errorf("%s has the labels %q and %v", c, p.Label, p.ReasonLabels)
		}
	}
}

func TestCompleteJSONChoosesNoSourceOfPayees(t *testing.T) {
	t.Parallel()
	if text := string(CompleteJSON(domain.Policy{})); strings.Contains(text, `"payee_source"`) || !strings.Contains(text, `"amount_max":"none"`) {
		t.Errorf("an empty policy is written as %s", text)
	}
}
