package policy

import (
	"flag"
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/amends-ledger/amends/domain"
)

var update = flag.Bool("update", false, "write the golden files anew")

// TestTemplate: the documented defaults are the ones that hold, in any currency.
func TestTemplate(t *testing.T) {
	for _, c := range []domain.Currency{"CNY", "JPY", "KWD", "CLF"} {
		document, err := Template(c)
		if err != nil {
			t.Fatal(err)
		}
		name, p, mistakes := Parse("template", document)
		if name != TemplateName || len(mistakes) > 0 {
			t.Errorf("%s: name %q, mistakes %v", c, name, mistakes)
		}
		if diff := cmp.Diff(Marketplace(c), p); diff != "" {
			t.Errorf("%s (-default +template):\n%s", c, diff)
		}
		for _, k := range Keys() {
			if n := strings.Count("\n"+string(document), "\n"+k.Name+":") + strings.Count(string(document), "\n# "+k.Name+":"); n != 1 {
				t.Errorf("%s: key %s stands there %d times", c, k.Name, n)
			}
		}
	}
	if _, err := Template("RMB"); err == nil {
		t.Error("a template in RMB")
	}
}

// TestTemplateCommentsWork: what stands there as a comment can be let in.
func TestTemplateCommentsWork(t *testing.T) {
	document, err := Template("CNY")
	if err != nil {
		t.Fatal(err)
	}
	let := string(document)
	for _, k := range Keys() {
		let = strings.Replace(let, "\n# "+k.Name+":", "\n"+k.Name+":", 1)
	}
	_, p, mistakes := Parse("template", []byte(let))
	if len(mistakes) > 0 {
		t.Fatal(mistakes)
	}
	for _, k := range Keys() {
		if !k.Given(&p) {
			t.Errorf("%s is not in it:\n%s", k.Name, let)
		}
	}
}

func TestTemplateGolden(t *testing.T) {
	document, err := Template("CNY")
	if err != nil {
		t.Fatal(err)
	}
	golden(t, "testdata/template.yaml", document)
}

func golden(t *testing.T, name string, got []byte) {
	t.Helper()
	if *update {
		if err := os.WriteFile(name, got, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(string(want), string(got)); diff != "" {
		t.Errorf("%s is not what is written now; look, then go test ./internal/policy -update (-file +now):\n%s", name, diff)
	}
}

func TestFormat(t *testing.T) {
	p := Marketplace("CNY")
	for _, k := range Keys() {
		if k.Kind() == Codes || k.Kind() == Rules || k.Section == sectionSMS {
			k.clear(&p)
		}
	}
	p.ReasonLabels = map[string]string{"yes": "no", "a: b": "[c]", "b": "打款"}
	golden(t, "testdata/format.yaml", Format("10", p))
}

// drawPolicy draws any policy that can be published.
func drawPolicy(t *rapid.T) (string, domain.Policy) {
	var p domain.Policy
	currency := rapid.SampledFrom([]domain.Currency{"CNY", "JPY", "KWD", "CLF"}).Draw(t, "currency")
	code := rapid.StringMatching(`[a-zA-Z0-9 :#'"\[\]{}*&!|>%@~\\,_.-]{1,12}|true|null|打款|1e3|0x1F|2011-03-27|é`)
	for _, k := range Keys() {
		if !rapid.Bool().Draw(t, k.Name+" is given") {
			continue
		}
		switch f := k.field(&p).(type) {
		case **domain.Money:
			*f = &domain.Money{Minor: rapid.Int64Range(1, domain.MaxMinor).Draw(t, k.Name), Currency: currency}
		case **domain.Percent:
			percent := domain.Percent(rapid.Int64Range(1, int64(domain.MaxPercent)).Draw(t, k.Name))
			*f = &percent
		case *int:
			least, most := k.Range()
			*f = rapid.IntRange(least, most).Draw(t, k.Name)
		case *bool:
			*f = true
		case *[]string:
			*f = rapid.SliceOfNDistinct(code, 1, 4, rapid.ID).Draw(t, k.Name)
		case *[]domain.Rule:
			*f = rapid.SliceOfNDistinct(rapid.SampledFrom(domain.Overridable), 1, 4, rapid.ID).Draw(t, k.Name)
		case *string:
			if k.choices != nil {
				*f = rapid.SampledFrom(k.choices()).Draw(t, k.Name)
				continue
			}
			*f = code.Draw(t, k.Name)
		case *map[string]string:
			*f = rapid.MapOfN(code, code, 1, 4).Draw(t, k.Name)
			if k.Name == "order_states" {
				*f = drawStates(t, code)
			}
		}
	}
	if p.AmountMin != nil && p.AmountMax != nil && p.AmountMin.Minor > p.AmountMax.Minor {
		p.AmountMin, p.AmountMax = p.AmountMax, p.AmountMin
	}
	if p.CustomerCountMax == 0 || p.CustomerCountDays == 0 {
		p.CustomerCountMax, p.CustomerCountDays = 0, 0
	}
	if p.PayeeCustomersMax == 0 {
		p.PayeeReviewMax = nil
	}
	if p.AllowanceReason == "" || p.AllowanceAmount == nil {
		p.AllowanceReason, p.AllowanceAmount = "", nil
	}
	if p.ApprovalPercent == nil {
		p.ApprovalFloor = nil
	}
	if p.SMSPhoneHourMax > p.SMSPhoneDayMax && p.SMSPhoneDayMax > 0 {
		p.SMSPhoneHourMax = p.SMSPhoneDayMax
	}
	if err := p.Validate(); err != nil {
		t.Fatalf("drew a policy that can't be: %v", err)
	}
	return code.Draw(t, "name"), p
}

// drawStates draws words that a source may have for states of an order.
func drawStates(t *rapid.T, code *rapid.Generator[string]) map[string]string {
	words := rapid.SliceOfNDistinct(code.Filter(func(w string) bool { return domain.FoldWord(w) != "" }), 1, 4, domain.FoldWord).Draw(t, "words")
	states := map[string]string{}
	for _, w := range words {
		states[w] = rapid.SampledFrom(domain.OrderStates()).Draw(t, "state")
	}
	return states
}

func TestFormatReadsBack(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		name, p := drawPolicy(t)
		document := Format(name, p)
		again, q, mistakes := Parse("p", document)
		if again != name || len(mistakes) > 0 {
			t.Fatalf("%q reads back as %q, %v:\n%s", name, again, mistakes, document)
		}
		for _, k := range Keys() { // a count that the policy lacks may come back as the value that holds without it
			if k.BuiltIn > 0 && !k.Given(&p) && *k.field(&q).(*int) == k.BuiltIn {
				k.clear(&q)
			}
		}
		if diff := cmp.Diff(p, q); diff != "" {
			t.Fatalf("(-before +after):\n%s\n%s", diff, document)
		}
		if changes := Diff("en", p, q); len(changes) > 0 {
			t.Fatalf("the same policy differs in %v", changes)
		}
	})
}

// Words that YAML reads as something else in one place or another read back as they
// are in each: as a name, in a list, as a key and as what it stands for.
func TestFormatAwkwardWords(t *testing.T) {
	for _, word := range []string{"-", "--", "---", "...", "?", "? a", "- a", "=", "<<", "~", "null", "Off", "1", "1_000", "0o7", "+1", ".5", "1e3", ".inf", "a ", " a", "2026-01-02", "\\", "%", "é"} {
		p := Default("CNY")
		p.AgreementVersion, p.ReasonsAllowed, p.ReasonLabels = word, []string{word}, map[string]string{word: word}
		document := Format(word, p)
		name, q, mistakes := Parse("p", document)
		if name != word || len(mistakes) > 0 {
			t.Errorf("%q reads back as %q, %v:\n%s", word, name, mistakes, document)
		}
		if diff := cmp.Diff(p, q); diff != "" {
			t.Errorf("%q (-before +after):\n%s\n%s", word, diff, document)
		}
	}
}
