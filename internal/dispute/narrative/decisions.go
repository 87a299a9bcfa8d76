package narrative

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
)

// earlierApprovals names the approvers whom the line of the latest approval leaves out.
func (c *concluder) earlierApprovals() (all facts) {
	approvals := slices.DeleteFunc(slices.Clone(c.Decisions), func(d replay.Ruling) bool { return d.Outcome != "approved" })
	if c.Approved != nil && c.Rejected == nil {
		approvals = approvals[:len(approvals)-1]
	}
	for _, d := range approvals {
		all.add(c.of("approved_by"), c.act(&d.Act))
	}
	return all
}

// foundAt is the time of the first decision that has a failure.
func (c *concluder) foundAt(f domain.Failure) time.Time {
	for _, d := range c.Decisions {
		if slices.Contains(d.Rules, f) {
			return d.At
		}
	}
	return c.Requested.At
}

// decisions lists each decision with its person, facts and rules, after the changes that preceded it.
func (c *concluder) decisions() (all facts) {
	found := map[domain.Failure]time.Time{}
	for _, d := range c.Decisions {
		for _, change := range d.Changes {
			all.add(c.of("change"), c.of("change."+change.What)+" "+cmp.Or(change.Before, "–")+" → "+cmp.Or(change.After, "–"))
		}
		parts := []string{c.of("ruling." + d.Outcome), c.act(&d.Act)}
		if d.Facts != "" {
			parts = append(parts, c.Say("replay.facts."+d.Facts, "host", d.Host))
		}
		for i, f := range c.explained(d.Rules) {
			if f.Code != "" {
				f.What += " (" + f.Code + ")"
			}
			// An approval repeats the figures that were found before, whatever the limits are by then.
			if at, seen := found[d.Rules[i]]; seen && d.Outcome != "refused" && d.Rules[i].Limit != "" {
				f.What = c.Say("replay.ruling.found", "at", c.time(at), "what", f.What)
				if d.Outcome == "approved" {
					f.What, _ = c.withQuotaChange(f.What, d.Rules[i])
				}
			} else {
				found[d.Rules[i]] = d.At
			}
			parts = append(parts, f.What)
		}
		all.add(c.of("at."+d.Step), strings.Join(parts, " · "))
	}
	return all
}
