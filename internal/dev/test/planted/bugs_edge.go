package main

import "github.com/amends-ledger/amends/domain"

// edgeBugs are mistakes of what stands between the log and the world: rails, texts,
// views, exports, checkpoints.
var edgeBugs = []bug{
	{
		name: "a hold is released when the rail does not answer",
		dir:  "internal/payout/raildispatch", test: "TestDeathAtEveryStep", says: domain.TypeName(domain.PayoutFailed{}),
		edits: []edit{{
			"internal/payout/raildispatch/settle.go", `return j.unknown(err.Error(), w), nil`,
			`return outcome{name: "failed", command: domain.RecordFailed{Payout: j.payout, Code: noCode, Why: oneline.Printable(err.Error(), maxWhyBytes)}}, nil`,
		}},
	},
	{
		name: "a payment is tried again under another reference",
		dir:  "internal/payout/raildispatch", test: "TestDeathAtEveryStep", says: domain.TypeName(domain.PayoutPaid{}),
		edits: []edit{{"internal/payout/raildispatch/exchange.go", "	if f, ok := rails.As[rails.Forgetful](rail)", "	p.Reference += fmt.Sprint(w.Attempt)\n	if f, ok := rails.As[rails.Forgetful](rail)"}},
	},
	{
		name: "a view's checkpoint is committed apart from its rows",
		dir:  "internal/dev/test/projtest", test: "TestKill", says: "is unexpected",
		edits: []edit{
			{"projections/track.go", "return s, tx.advance(t.generation, s.to, s.stopped)", "return s, nil"},
			{
				"projections/track.go", "\tr.claimed.Store(true)\n\treturn steps, nil",
				"\tr.claimed.Store(true)\n\tfor i, t := range at {\n" +
					"\t\tif err := r.db.write(ctx, func(tx *Tx) error {\n" +
					"\t\t\treturn tx.of(t.generation.number).advance(t.generation, steps[i].to, steps[i].stopped)\n" +
					"\t\t}); err != nil {\n\t\t\treturn nil, err\n\t\t}\n\t}\n\treturn steps, nil",
			},
		},
	},
	{
		name: "an export without the guard against formulas",
		dir:  "internal/report/export", test: "TestCSVCells", says: "got",
		edits: []edit{{"internal/report/export/csv.go", "if guarded(s) {", "if false {"}},
	},
	{
		name: "a provider's words reach the log with the code in them",
		dir:  "internal/payout/smsdispatch", test: "TestOutcomesOfSending", says: "was written down",
		edits: []edit{{"sms/redact.go", `return redact.Hide(text, redact.Code(m.Code, "[code]"))`, "return text"}},
	},
	{
		name: "an old copy of the log is taken for the log",
		dir:  "internal/audit", test: "TestOpenRefusesAnotherLog", says: "an old copy: <nil>",
		edits: []edit{{"internal/audit/keep.go", "if err := c.check(ctx); err != nil {\n\t\treturn nil, errors.Join", "if err := error(nil); err != nil {\n\t\treturn nil, errors.Join"}},
	},
	{
		name: "a pairing that has lost an item cancels the rest",
		dir:  "internal/books/reconcile", test: "TestPairingNeedsAllItsItems", says: "its row was replaced",
		edits: []edit{{"internal/books/reconcile/clearing.go", "case len(items) == len(d.items) && total(items) == 0:", "case len(items) > 0:"}},
	},
}
