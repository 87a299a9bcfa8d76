package main

// ledgerBugs are mistakes of who decides and remembers answers.
var ledgerBugs = []bug{
	{
		name: "a key is looked up, but not beside what is being stored",
		dir:  "ledger", test: "TestRepeatOfWhatIsBeingStored", says: "credited",
		edits: []edit{{"ledger/decide.go", "if (!t.dry || t.recall) && lp.storing(r, t) {", "if false {"}},
	},
	{
		name: "a key is good for another request as well",
		dir:  "ledger", test: "TestKeyReusedForAnotherRequest", says: "want ErrKeyReused",
		edits: []edit{{"ledger/repeat.go", "if t.command != nil && fingerprint != t.meta.Fingerprint {", "if false && fingerprint != t.meta.Fingerprint {"}},
	},
	{
		name: "a code is compared before the try is counted",
		dir:  "ledger", test: "TestConfirmSMS", says: "0 tries",
		edits: []edit{
			{
				"ledger/do.go", "func (l *Ledger) Do(ctx context.Context, r Request) (Receipt, error) {\n",
				"func (l *Ledger) Do(ctx context.Context, r Request) (Receipt, error) {\n" +
					"\tif c, ok := r.Command.(domain.ConfirmSMS); ok && l.wrong(ctx, r.Merchant, c) {\n" +
					"\t\treturn Receipt{Merchant: r.Merchant, Last: -1, Events: []domain.Event{domain.CommandRefused{\n" +
					"\t\t\tCommand: \"ConfirmSMS\", Payout: c.Payout, Failures: []domain.Failure{{Rule: domain.RuleSMSWrong}},\n" +
					"\t\t}}}, nil\n\t}\n",
			},
			{
				"ledger/confirm.go", "// join makes one receipt",
				"func (l *Ledger) wrong(ctx context.Context, merchant string, c domain.ConfirmSMS) bool {\n" +
					"\tvar challenge string\n" +
					"\tif err := l.View(ctx, merchant, func(m *domain.Merchant) {\n" +
					"\t\tif p := m.Payouts[c.Payout]; p != nil && p.Challenge != nil {\n\t\t\tchallenge = p.Challenge.ID\n\t\t}\n\t}); err != nil {\n\t\treturn false\n\t}\n" +
					"\tin, err := l.codeInput(ctx, merchant, domain.SMSAttempted{Payout: c.Payout, Challenge: challenge})\n" +
					"\treturn err == nil && l.o.Codes.Code(in) != c.Code\n}\n\n// join makes one receipt",
			},
		},
	},
	{
		name: "what an append without an answer left is forgotten",
		dir:  "ledger", test: "TestNothingIsDecidedInDoubt", says: "want that nothing was done",
		edits: []edit{{"ledger/commit.go", "\tif r.unknown {\n\t\tlp.suspect(r)\n\t}\n", ""}},
	},
	{
		name: "a snapshot of what the log does not have is believed",
		dir:  "ledger", test: "TestForeignSnapshotsAreNotUsed", says: "from snapshot and tail it differs from the whole fold",
		edits: []edit{{"ledger/fold.go", "\tif !checked {\n\t\treturn fmt.Errorf(", "\tif false {\n\t\treturn fmt.Errorf("}},
	},
	{
		name: "a state is shown that other ledgers have moved on",
		dir:  "ledger", test: "TestOthersWrite", says: "the ledgers see",
		edits: []edit{{"ledger/several.go", "if lp.l.several == nil || st.looked == lp.looks {", "if true {"}},
	},
	{
		name: "keys are not learned from what other ledgers stored",
		dir:  "ledger", test: "TestOthersWrite", says: "the same payout elsewhere",
		edits: []edit{{"ledger/several.go", "|| !domain.FirstOfCommand(rec.Meta) {", "|| true {"}},
	},
	{
		name: "a command is stored on top of another ledger's, in place of the one it was decided upon",
		dir:  "internal/dev/test/sim", test: "TestLinearizableNodes", says: "Illegal",
		edits: []edit{{"ledger/round.go", "Follows: d.st.round == r.number,", ""}},
	},
	{
		name: "a clock that jumped is believed",
		dir:  "ledger", test: "TestGuardStopsDeciding", says: "a command: <nil>",
		edits: []edit{{"ledger/stamp.go", "if l.o.Guard != nil {", "if false {"}},
	},
	{
		name: "the key index calls itself complete behind what is still being stored",
		dir:  "internal/eventlog/keyindex", test: "TestPositionWaitsForOpenAppends", says: "position 9, want 0",
		edits: []edit{{"internal/eventlog/keyindex/watermark.go", "safe = min(safe, floor)", "_ = floor"}},
	},
}
