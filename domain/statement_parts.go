package domain

// StatementPart is what one ImportStatement takes of a statement: lines, by their place, and
// payouts that must have one.
type StatementPart struct {
	Lines    []int
	Expected []string
}

// StatementParts cuts a statement into parts that are not too long, each with all lines of a
// payout, and the payouts that have none.
func StatementParts(lines []StatementLine, expected []string) []StatementPart {
	byReference := map[string]*StatementPart{}
	var references []string
	of := func(reference string) *StatementPart {
		p := byReference[reference]
		if p == nil {
			p = &StatementPart{}
			byReference[reference] = p
			references = append(references, reference)
		}
		return p
	}
	for i := range lines {
		p := of(payoutOfReference(lines[i].Reference))
		p.Lines = append(p.Lines, i)
	}
	for _, no := range expected {
		p := of(no)
		p.Expected = append(p.Expected, no)
	}
	all := []StatementPart{{}} // a statement without lines says something too
	for _, reference := range references {
		p, last := byReference[reference], &all[len(all)-1]
		if len(last.Lines)+len(p.Lines) > MaxStatementLines || len(last.Expected)+len(p.Expected) > MaxStatementLines {
			all = append(all, StatementPart{})
			last = &all[len(all)-1]
		}
		last.Lines, last.Expected = append(last.Lines, p.Lines...), append(last.Expected, p.Expected...)
	}
	return all
}
