package policy

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/amends-ledger/amends/domain"
)

// A key of the built-in policy is a protection, unless it is listed here with a reason.
func TestOmittedKeysGetOnlyProtections(t *testing.T) {
	t.Parallel()
	want := domain.DefaultPolicy("CNY")
	// These would lock out honest shops.
	want.EligibleModes, want.EligibleTypes, want.IneligibleModes, want.IneligibleTypes = nil, nil, nil, nil
	want.SelfAfterSales, want.WalletRequired, want.AgreementVersion, want.ReasonsAllowed = false, false, "", nil
	// These would loosen a policy.
	want.SMSExemptMax, want.AllowanceReason, want.AllowanceAmount = nil, "", nil
	want.ApprovalRules = []domain.Rule{domain.RuleAmountAboveMax, domain.RuleCustomerLimitExceeded}
	// These are words, or have a value when absent.
	want.Label, want.ReasonLabels = "", nil
	for _, k := range Keys() {
		if k.BuiltIn > 0 {
			k.clear(&want)
		}
	}
	if diff := cmp.Diff(want, filled(t, "")); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestTheDefaultValueIsWhatAnOmissionGives(t *testing.T) {
	t.Parallel()
	p := filled(t, "")
	for _, k := range Keys() {
		comesWithALimit := k.Name == "approval_rules" || k.Name == "approval_floor"
		if got, want := k.written(&p), k.DefaultValue("CNY"); got != want && !comesWithALimit {
			t.Errorf("an omitted %s is %s, and its default %s", k.Name, got, want)
		}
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

func TestOnlyAFilledLimitBringsItsApproval(t *testing.T) {
	t.Parallel()
	const amount, customer = domain.RuleAmountAboveMax, domain.RuleCustomerLimitExceeded
	for lines, want := range map[string][]domain.Rule{
		`amount_max: "25.00"`:              {customer},
		`customer_daily_amount: "25.00"`:   {amount},
		"customer_count_max: none":         {amount, customer},
		"approval_rules: none":             nil,
		"approval_rules: [QUOTA_EXCEEDED]": {domain.RuleQuotaExceeded, amount, customer},
		"approval_rules: [AMOUNT_ABOVE_MAX]\ncustomer_count_max: none\ncustomer_daily_amount: none": {amount},
	} {
		if diff := cmp.Diff(want, filled(t, lines).ApprovalRules); diff != "" {
			t.Errorf("%s (-want +got):\n%s", lines, diff)
		}
	}
	for lines, want := range map[string]string{"": "20.00", `approval_floor: "5.00"`: "5.00", `approval_percent: "50"`: "", "approval_floor: none": ""} {
		got := ""
		if floor := filled(t, lines).ApprovalFloor; floor != nil {
			got = floor.Amount()
		}
		if got != want {
			t.Errorf("%q has the floor %q, want %q", lines, got, want)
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
		{`amount_max: "200.00"`, "", "approval_rules"},
		{`amount_max: "50.00"`, `amount_max: "50.00"`, ""},
		{"amount_max: none\napproval_percent: none", "", ""},
		{"order_states_denied: [shipped]", "", "order_states_denied"},
		{"ineligible_entity_types: [individual]", "", "ineligible_entity_types"},
		{"typed_orders: true", "", ""},
		{"typed_orders: true\norder_count_max: 1", "", "typed_orders order_count_max"},
		{"eligible_modes: [POP]", "", "eligible_modes"},
		{"eligible_modes: [POP]\neligible_entity_types: [company]", "eligible_modes: [POP]", ""},
		{"reasons_allowed: [shipping]", "", "reasons_allowed"},
		{`platform_approval_above: "5.00"`, "", "platform_approval_above"},
		{"sms_tries: 3", "", "sms_tries"},
		{`sms_exempt_max: "5.00"`, "", ""},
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

func TestFollowingARefusalKeepsThePreviousVersion(t *testing.T) {
	t.Parallel()
	previous := Marketplace("CNY")
	previous.OwnerSelfApproval, previous.TypedOrders, previous.ClaimLinksToStaff = domain.SelfApprovalSole, true, true
	previous.PayeeSource, previous.SMSCoverMax = domain.PayeeSourceOrder, previous.AmountMax
	lines := ""
	for range len(Keys()) {
		for _, m := range Omissions("p.yaml", []byte(head+lines), previous) {
			_, advice, _ := strings.Cut(m.What, "write ")
			line, _, _ := strings.Cut(advice, " to keep it")
			lines += line + "\n"
		}
	}
	if changes := Diff("en", previous, filled(t, lines)); changes != nil {
		t.Errorf("the corrected document changes %v", changes)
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

func TestCompleteJSONChoosesNoSourceOfPayees(t *testing.T) {
	t.Parallel()
	if text := string(CompleteJSON(domain.Policy{})); strings.Contains(text, `"payee_source"`) || !strings.Contains(text, `"amount_max":"none"`) {
		t.Errorf("an empty policy is written as %s", text)
	}
}
