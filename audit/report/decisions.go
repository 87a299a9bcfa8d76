package report

import (
	"cmp"
	"strings"
)

// earlierApprovals names the approvers whom the line of the latest approval leaves out.
func (c *concluder) earlierApprovals() (all facts) {
	for _, d := range c.Decisions {
		if d.Outcome == "approved" {
			all.add(c.of("approved_by"), c.act(&d.Act))
		}
	}
	if c.Approved != nil && c.Rejected == nil {
		return all[:len(all)-1]
	}
	return all
}

// decisions lists each decision with its person, facts and rules, after the changes that preceded it.
func (c *concluder) decisions() (all facts) {
	for _, d := range c.Decisions {
		for _, change := range d.Changes {
			all.add(c.of("change"), c.of("change."+change.What)+" "+cmp.Or(change.Before, "–")+" → "+cmp.Or(change.After, "–"))
		}
		parts := []string{c.of("ruling." + d.Outcome), c.act(&d.Act)}
		if d.Facts != "" {
			parts = append(parts, c.Say("replay.facts."+d.Facts, "host", d.Host))
		}
		for _, f := range c.explained(d.Rules) {
			if f.Code != "" {
				f.What += " (" + f.Code + ")"
			}
			parts = append(parts, f.What)
		}
		all.add(c.of("at."+d.Step), strings.Join(parts, " · "))
	}
	return all
}
