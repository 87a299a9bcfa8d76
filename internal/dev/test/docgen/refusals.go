package main

import (
	"fmt"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/domaindoc"
	"github.com/amends-ledger/amends/internal/text/explain"
)

func writeRefusals(in *input, pages map[string][]byte) error {
	zone, err := time.LoadLocation("Asia/Shanghai")
	if err != nil {
		return fmt.Errorf("write refusals: %w", err)
	}
	p := newPage("Refusals",
		"A refusal is the rejection of a command by a business rule. It is stored: the same idempotency key always returns it, so a new attempt "+
			"needs a new key. It lists every failed rule with its values, in the order of this page; the first is the outcome. The CLI exits with code 3.",
		"A limit that the current [policy](policy.md) omits is not enforced. Limits are inclusive: a request exactly at the limit passes. A window "+
			"of n days is n × 24 hours. A quota's day or month is a calendar day or month in the merchant's time zone.",
		"Values are strings. `limit` is the maximum allowed, `used` the usage before this request, `asked` the amount requested, and `unit` a "+
			"currency code, `payouts`, `days`, `tries` or `sends`. `name` identifies the limit or the disallowed value. `resets_at` is when "+
			"`used` resets or decreases; it is omitted if waiting does not help.",
		"The example messages are for a request by agent amy of merchant m_8, in the Asia/Shanghai time zone.")
	if err := p.ruleTable(in.Table); err != nil {
		return err
	}
	p.heading(2, "Payout request rules, in evaluation order")
	request := true
	for _, r := range in.Rules {
		if request && !r.Request {
			request = false
			p.heading(2, "Rules for other commands")
		}
		p.rule(r, zone)
	}
	p.heading(2, "Errors that are not recorded")
	p.heading(3, string(explain.KeyReused))
	text := explain.Failure(explain.English, domain.Failure{Rule: explain.KeyReused}, explain.Context{})
	p.paragraph("%s: %s. %s. The CLI exits with code 5.", capital(text.What), text.Why, capital(text.Try))
	pages["refusals.md"] = p.Bytes()
	return nil
}

func (p *page) rule(r domaindoc.Rule, zone *time.Location) {
	rule := domain.Rule(r.Code)
	p.heading(3, r.Code)
	var titles []string
	for _, l := range explain.Langs() {
		titles = append(titles, explain.Title(l, rule))
	}
	p.paragraph("**%s**", strings.Join(titles, " · "))
	when := r.Checks
	if len(when) == 0 && r.Doc != "" {
		when = []string{capital(r.Doc) + "."}
	}
	for _, text := range when {
		p.paragraph("%s", prose(text))
	}
	var rows [][]string
	plain := true // nothing but a name that says what or who it is
	for _, f := range r.Failures {
		rows = append(rows, []string{nameOf(f), figuresOf(f)})
		plain = plain && f.Name == "" && figuresOf(f) == none
	}
	if !plain {
		p.table([]string{"name", "values"}, rows)
	}
	for _, f := range r.Samples() {
		context := explain.Context{Merchant: "m_8", Agent: "amy", Payout: "P0BQ7ZK3M5N8R2T4V6X9A", Order: "O-1001", Zone: zone}
		p.paragraph("```")
		for i, l := range explain.Langs() {
			text := explain.Failure(l, f, context)
			if i > 0 {
				p.line("")
			}
			p.line("✗ %s  %s", text.Code, text.What)
			p.line("  %s:  %s", explain.Column(l, "", "why"), text.Why)
			p.line("  %s:  %s", explain.Column(l, "", "try"), text.Try)
		}
		p.line("```")
	}
	p.paragraph("Returned by %s.", links("commands.md", r.Commands))
}

// nameOf is which limit a failure is about.
func nameOf(f domaindoc.Failure) string {
	switch {
	case f.Name != "":
		return code(f.Name)
	case f.Varying:
		return "the disallowed value or account"
	}
	return "–"
}

// none is said of a refusal without figures.
const none = "none"

func figuresOf(f domaindoc.Failure) string {
	var all []string
	for _, figure := range []struct {
		name string
		has  bool
	}{{"limit", f.Limit}, {"used", f.Used}, {"asked", f.Asked}, {"unit", f.Unit != ""}, {"resets_at", f.Resets}, {"earlier", f.Earlier}} {
		switch {
		case !figure.has:
		case figure.name == "unit" && f.Unit == "currency":
			all = append(all, "`unit` (the currency)")
		case figure.name == "unit":
			all = append(all, "`unit` `"+f.Unit+"`")
		default:
			all = append(all, code(figure.name))
		}
	}
	if len(all) == 0 {
		return none
	}
	return strings.Join(all, ", ")
}
