package policy

import (
	"bytes"
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/amends-ledger/amends/domain"
)

// TemplateName is the name that Template gives the policy.
const TemplateName = "standard"

// templateWidth is how many characters a line of comment has at most.
const templateWidth = 100

// Marketplace is the built-in policy with a marketplace's rules on who is eligible.
func Marketplace(c domain.Currency) domain.Policy {
	p := domain.DefaultPolicy(c)
	p.AgreementVersion = domain.DefaultAgreement
	return p
}

// Template is a document with the policy Marketplace, scaled to a currency, each key with
// what it means and why its default is what it is. What the default leaves out
// stands there as a comment. An *domain.Invalid error says that ISO 4217 does not
// list the currency.
func Template(c domain.Currency) ([]byte, error) {
	if _, ok := c.Scale(); !ok {
		return nil, &domain.Invalid{Field: "currency", Why: strconv.Quote(string(c)) + " is not an ISO 4217 code, such as CNY"}
	}
	p := Marketplace(c)
	var b bytes.Buffer
	for _, paragraph := range []string{
		"Platform policy: the rules and limits that apply to payouts.",
		"A key that is omitted or commented out gets its default, and the value none lifts it. Each value here is the default, " +
			"unless its comment names another. Limits are inclusive: a value equal to the limit passes.",
		"Quote amounts and percentages, but not other numbers. Write amounts with all the currency's decimal places.",
	} {
		comment(&b, paragraph)
		b.WriteString("#\n")
	}
	comment(&b, "Check it with   amends policy check FILE,   publish it with   amends policy publish FILE")
	if c != "CNY" {
		b.WriteString("#\n")
		comment(&b, "The default amounts were chosen for CNY and are "+conversion(c)+": review each one.")
	}
	b.WriteString("\n")
	comment(&b, "Merchants are assigned to a policy by its name. Versions are numbered from 1.")
	writeHead(&b, TemplateName, c)
	section := ""
	for _, k := range Keys() {
		if k.Section != section {
			section = k.Section
			fmt.Fprintf(&b, "\n# ---- %s ----\n", section)
		}
		b.WriteString("\n")
		k.explain(&b, &p)
		if k.Given(&p) {
			k.write(&b, &p)
		} else {
			fmt.Fprintf(&b, "# %s: %s\n", k.Name, k.example(c))
		}
	}
	return b.Bytes(), nil
}

func conversion(c domain.Currency) string {
	if factor := domain.DefaultFactor(c); factor > 1 {
		return fmt.Sprintf("multiplied by %d for %s, apart from the minimum", factor, c)
	}
	return "not converted to " + string(c)
}

// explain writes what stands above a key.
func (k Key) explain(b *bytes.Buffer, shown *domain.Policy) {
	comment(b, k.Meaning)
	if k.Kind() == Count {
		least, most := k.Range()
		comment(b, fmt.Sprintf("A number of %s, %d to %d.", k.Unit, least, most))
	}
	if standard := Default(shown.Currency()); !k.Given(shown) || !k.same(shown, &standard) {
		comment(b, "Default: "+k.written(&standard)+".")
	}
	if k.Reason != "" {
		comment(b, "Why: "+k.Reason+".")
	}
}

// example is a value for a key that the default leaves out. An example amount has
// two decimal digits; in the currency it has that currency's.
func (k Key) example(c domain.Currency) string {
	if k.Kind() != Amount {
		return k.Example
	}
	whole, _, _ := strings.Cut(strings.Trim(k.Example, `"`), ".")
	m, err := domain.ParseMoney(whole, c)
	if err != nil {
		panic("policy: the example of " + k.Name + " is no amount: " + err.Error())
	}
	m.Minor *= domain.DefaultFactor(c)
	return strconv.Quote(m.Amount())
}

// comment writes a paragraph as lines that start with #.
func comment(b *bytes.Buffer, paragraph string) {
	line := "#"
	for word := range strings.SplitSeq(paragraph, " ") {
		if utf8.RuneCountInString(line)+1+utf8.RuneCountInString(word) > templateWidth {
			b.WriteString(line + "\n")
			line = "#"
		}
		line += " " + word
	}
	b.WriteString(line + "\n")
}
