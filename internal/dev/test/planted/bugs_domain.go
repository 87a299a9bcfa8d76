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
		name: "who asks approves",
		dir:  "domain", test: "TestScripts/story_approval", says: inScript,
		edits: []edit{{"domain/approve_payout.go", "if same && !m.MayApproveOwn(p, meta.Actor, c.Administrator) {", "if false {"}},
	},
}
