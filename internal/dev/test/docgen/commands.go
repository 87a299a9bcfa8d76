package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/internal/dev/domaindoc"
)

func writeCommands(in *input, pages map[string][]byte) error {
	p := newPage("Commands",
		"A domain command requests a change. It is decided against the current state of one stream, usually a merchant's. The result is one or "+
			"more [events](events.md), stored before the response is sent; no event, if there is nothing to do; or a [refusal](refusals.md), which is "+
			"also an event. A malformed command (a missing key, an unknown currency, a string that is too long) returns an error and is not recorded.",
		"Each command is stamped on arrival with an idempotency key scoped to its merchant, its actor (`role` or `role/account`) and its two "+
			"timestamps. A retry with the same key returns the original result; keys never expire.",
		"In JSON, an amount is `{\"amount\":\"12.30\",\"currency\":\"CNY\"}`: a string with all decimal places of the currency, never a number. "+
			"Times are RFC 3339 in UTC. Empty fields are omitted.")
	for _, group := range who {
		p.heading(2, group.group)
		var rows [][]string
		for _, a := range group.commands {
			t, ok := find(in.Commands, domain.CommandName(a.command))
			if !ok {
				return fmt.Errorf("write commands: unknown command %s", domain.CommandName(a.command))
			}
			rows = append(rows, []string{link("", t.Name), strings.Join(strings.Fields(a.roles), ", "), links("events.md", answers(t))})
		}
		p.table([]string{"command", "roles", "events"}, rows)
		for _, a := range group.commands {
			t, _ := find(in.Commands, domain.CommandName(a.command))
			p.command(t, a)
		}
	}
	pages["commands.md"] = p.Bytes()
	return nil
}

// answers are the events of a command other than its refusal.
func answers(t domaindoc.Type) []string {
	refusals := eventtypes.Of(domain.CommandRefused{}, domain.PayoutRefused{})
	return slices.DeleteFunc(slices.Clone(t.Events), func(e string) bool { return slices.Contains(refusals, e) })
}

func (p *page) command(t domaindoc.Type, a asked) {
	p.heading(3, t.Name)
	p.paragraph("%s", prose(t.Doc))
	given := "Roles: " + strings.Join(strings.Fields(a.roles), ", ") + "."
	if a.roles == everybody {
		given = ""
	}
	p.paragraph("%s", strings.TrimSpace(given+" "+a.note))
	p.fieldTable(t)
	p.paragraph("Produces %s. [JSON Schema](%s)", links("events.md", answers(t)), schemaOf(t))
	if len(t.Rules) > 0 {
		p.paragraph("Can be refused with %s.", links("refusals.md", t.Rules))
	}
}

// everybody are all roles: of a command that nobody gives from outside.
const everybody = "owner agent platform processor sender clock auditor viewer finance customer"
