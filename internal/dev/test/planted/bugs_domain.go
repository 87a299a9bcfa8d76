package main

// domainBugs are rules that money slips through.
var domainBugs = []bug{
	{
		name: "a code is good twice",
		dir:  "domain", test: "TestScripts/story_sms", says: inScript,
		edits: []edit{
			{"domain/confirm_sms.go", "\tcase p.State != AwaitingSMS:\n\t\treturn p.wrongState(), false\n", ""},
			{"domain/confirm_sms.go", "if p.State != AwaitingSMS {\n\t\treturn c.refuse(p.wrongState()), nil", "if false {\n\t\treturn c.refuse(p.wrongState()), nil"},
		},
	},
	{
		name: "one more try than a code has",
		dir:  "domain", test: "TestScripts/story_sms", says: inScript,
		edits: []edit{{"domain/confirm_sms.go", "if tries >= limit {", "if tries > limit {"}},
	},
	{
		name: "a quota's day is counted in UTC",
		dir:  "domain", test: "TestScripts/rules_calendar", says: inScript,
		edits: []edit{{"domain/calendar.go", "t.In(zone).AppendFormat", "t.UTC().AppendFormat"}},
	},
	{
		name: "a refund is ignored",
		dir:  "domain", test: "TestScripts/rules_amount", says: inScript,
		edits: []edit{{"domain/observe_refund.go", "\to.Refunded += e.Money.Minor\n", ""}},
	},
	{
		name: "effective time goes back",
		dir:  "domain", test: "TestEffectiveTime", says: "became",
		edits: []edit{{"domain/decide.go", "if meta.EffectiveAt.Before(m.At) {", "if false {"}},
	},
	{
		name: "a payout of a real rail is voided",
		dir:  "domain", test: "TestScripts/void_payout", says: inScript,
		edits: []edit{{"domain/void_payout.go", "case p.wasAtRealRail(), ", "case "}},
	},
	{
		name: "who asks approves",
		dir:  "domain", test: "TestScripts/story_approval", says: inScript,
		edits: []edit{{"domain/approve_payout.go", "if same && !m.MayApproveOwn(p, meta.Actor, c.Administrator) {", "if false {"}},
	},
	{
		name: "an order's later payouts are not counted after a refund",
		dir:  "domain", test: "TestScripts/later_steps_order", says: inScript,
		edits: []edit{{"domain/later_steps.go", "\t\tr.shared = sharing\n", ""}},
	},
	{
		name: "a held-back payout is not evaluated again",
		dir:  "domain", test: "TestScripts/later_steps_order", says: inScript,
		edits: []edit{{"domain/submit_payout.go", "c.Late || p.HeldBack", "c.Late"}},
	},
	{
		name: "a replacement is accepted beside one that is waiting",
		dir:  "internal/dispute/evidence", test: "TestRandomChains", says: "of its chain is waiting",
		edits: []edit{{"domain/promise_rules.go", "\t\t\tr.fail(forbidden(\"waiting\", other.No))\n", ""}},
	},
	{
		name: "a program's key holder approves under another role",
		dir:  "domain", test: "TestOnePersonInTwoRoles", says: "login:kim approves for bot",
		edits: []edit{{"domain/separation.go", "meta.Person == keyHolder", "false && meta.Person == keyHolder"}},
	},
	{
		name: "an SMS cover from the future survives",
		dir:  "domain", test: "TestCorrectionEndsFutureCovers", says: "cover from the future",
		edits: []edit{{"domain/correct_time.go", "\t\ta.Cover = nil\n", ""}},
	},
}
