package policy

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/amends-ledger/amends/domain"
)

// parsed is a policy with these lines, and no other limit.
func parsed(t *testing.T, lines string) domain.Policy {
	t.Helper()
	var absent []Key
	for _, k := range Keys() {
		switch {
		case strings.Contains("\n"+lines, "\n"+k.Name+":"):
		case k.BuiltIn > 0 || !k.isLiftable():
			absent = append(absent, k)
		default:
			lines += "\n" + k.Name + ": none"
		}
	}
	_, p, mistakes := Parse("p", []byte(head+lines))
	if len(mistakes) > 0 {
		t.Fatal(mistakes)
	}
	for _, k := range absent {
		k.clear(&p)
	}
	return p
}

// TestDiff checks the effect of each change; the golden file has the wording in every language.
func TestDiff(t *testing.T) {
	cases := map[string]struct {
		old, new string
		want     []Effect
	}{
		"the same":                {"amount_max: \"1.00\"", "amount_max: \"1.00\"", nil},
		"less":                    {"amount_max: \"200.00\"", "amount_max: \"150.00\"", []Effect{Tighter}},
		"more":                    {"amount_max: \"200.00\"", "amount_max: \"250.00\"", []Effect{Looser}},
		"more of a least":         {"amount_min: \"0.10\"", "amount_min: \"1.00\"", []Effect{Tighter}},
		"a new limit":             {"", "order_window_days: 1", []Effect{Tighter}},
		"no limit more":           {"amount_min: \"0.10\"", "", []Effect{Looser}},
		"an exemption":            {"", "sms_exempt_max: \"20.00\"", []Effect{Looser}},
		"no exemption":            {"sms_exempt_max: \"20.00\"", "", []Effect{Tighter}},
		"a share":                 {"order_percent_max: \"100\"", "order_percent_max: \"12.5\"", []Effect{Tighter}},
		"built in, the same":      {"", "sms_tries: 5", nil},
		"built in, fewer":         {"", "sms_tries: 1", []Effect{Tighter}},
		"payees are controlled":   {"", "payee_not_on_order: require_approval", []Effect{Tighter}},
		"payees are allowed":      {"payee_not_on_order: forbid", "payee_not_on_order: allow", []Effect{Looser}},
		"a longer window":         {"customer_count_max: 3\ncustomer_count_days: 30", "customer_count_max: 3\ncustomer_count_days: 60", []Effect{Tighter}},
		"on":                      {"", "rollout: true", []Effect{Tighter}},
		"off":                     {"rollout: true", "rollout: false", []Effect{Looser}},
		"another word":            {"agreement_version: \"1\"", "agreement_version: \"2\"", []Effect{Neutral}},
		"only what is listed":     {"", "reasons_allowed: [a, b]", []Effect{Tighter}},
		"no list":                 {"reasons_allowed: [a, b]", "", []Effect{Looser}},
		"one more may":            {"reasons_allowed: [a]", "reasons_allowed: [b, a]", []Effect{Looser}},
		"one may not":             {"reasons_allowed: [a, b]", "reasons_allowed: [a]", []Effect{Tighter}},
		"one for another":         {"reasons_allowed: [a, b]", "reasons_allowed: [a, c]", []Effect{Neutral}},
		"one more is denied":      {"order_states_denied: [a]", "order_states_denied: [a, b]", []Effect{Tighter}},
		"none is denied":          {"order_states_denied: [a]", "", []Effect{Looser}},
		"another order":           {"reasons_allowed: [a, b]", "reasons_allowed: [b, a]", nil},
		"eligible":                {"eligible_modes: [a]", "", []Effect{Neutral}},
		"approval":                {"", "approval_rules: [QUOTA_EXCEEDED]", []Effect{Looser}},
		"a label":                 {"reason_labels: {a: b, c: d}", "reason_labels: {a: e, c: d}", []Effect{Neutral}},
		"a name":                  {"label: 商家直賠", "label: 小額打款", []Effect{Neutral}},
		"floor of an approval":    {"approval_percent: \"30\"", "approval_percent: \"30\"\napproval_floor: \"20.00\"", []Effect{Looser}},
		"a time that things wait": {"return_days: 10", "", []Effect{Neutral}},
	}
	var b bytes.Buffer
	for _, name := range slices.Sorted(maps.Keys(cases)) {
		c := cases[name]
		fmt.Fprintln(&b, name)
		for _, lang := range []string{"en", "zh-Hans", "zh-Hant"} {
			var got []Effect
			for _, change := range Diff(lang, parsed(t, c.old), parsed(t, c.new)) {
				got = append(got, change.Effect)
				fmt.Fprintf(&b, "  %s\n", change.In(lang))
			}
			if !slices.Equal(got, c.want) {
				t.Errorf("%s in %s: effects %q, want %q", name, lang, got, c.want)
			}
		}
	}
	golden(t, "testdata/diff.txt", b.Bytes())
}

// TestDiffBack: the way back undoes every change, and is as loose as the way there
// is tight.
func TestDiffBack(t *testing.T) {
	opposite := map[Effect]Effect{Looser: Tighter, Tighter: Looser, Neutral: Neutral}
	rapid.Check(t, func(t *rapid.T) {
		_, a := drawPolicy(t)
		_, b := drawPolicy(t)
		there, back := Diff("en", a, b), Diff("zh-Hant", b, a)
		var want, got []Change
		for _, c := range there {
			want = append(want, Change{Key: c.Key, Effect: opposite[c.Effect]})
		}
		for _, c := range back {
			got = append(got, Change{Key: c.Key, Effect: c.Effect})
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Fatalf("(-want +got):\n%s", diff)
		}
	})
}

func TestDiffFallsBackToEnglish(t *testing.T) {
	old, is := parsed(t, ""), parsed(t, "rollout: true")
	if got, want := Diff("fr", old, is)[0].In("fr"), Diff("en", old, is)[0].String(); got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

func TestOnlyMoreApprovalRulesLoosen(t *testing.T) {
	t.Parallel()
	few := domain.Policy{ApprovalRules: []domain.Rule{domain.RuleAmountAboveMax}}
	many := domain.Policy{ApprovalRules: []domain.Rule{domain.RuleAmountAboveMax, "QUOTA_EXCEEDED"}}
	if more, fewer := Loosened("en", few, many), Loosened("en", many, few); len(more) != 1 || len(fewer) != 0 {
		t.Errorf("a further rule loosens %v, and one fewer %v", more, fewer)
	}
}

func TestLoosenedLists(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		old, new string
		loosens  bool
	}{
		{"reasons_allowed: [a]", "reasons_allowed: [a, b]", true},
		{"reasons_allowed: [a, b]", "reasons_allowed: [a]", false},
		{"reasons_allowed: [a]", "reasons_allowed: [b]", true},
		{"approval_rules: [AMOUNT_ABOVE_MAX]", "approval_rules: [ORDER_COUNT_EXCEEDED]", true},
		{"reasons_denied: [a, b]", "reasons_denied: [a]", true},
		{"reasons_denied: [a]", "reasons_denied: [a, b]", false},
		{"reasons_denied: [a]", "reasons_denied: [b]", true},
	} {
		if got := Loosened("en", parsed(t, c.old), parsed(t, c.new)); (len(got) > 0) != c.loosens {
			t.Errorf("from %q to %q: loosens %v, want %t", c.old, c.new, got, c.loosens)
		}
	}
}
