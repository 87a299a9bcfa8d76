package swarm

import "testing"

// Each way in which a promise can be broken is reported, and what is allowed is not.
func TestCheckCustomer(t *testing.T) {
	pay := func(all ...*request) {
		for _, r := range all {
			r.Status, r.transfer.State = "PAID", statePaid
		}
	}
	unpaid, named := []task{{Payout: "B", Kind: "failed", Unpaid: true}}, []openBreak{{"A", "B"}}
	for name, c := range map[string]struct {
		shown inbox
		do    func(a, b *request)
		want  string
	}{
		"paid once":                {inbox{}, func(_, b *request) { pay(b) }, ""},
		"paid and still listed":    {inbox{Tasks: unpaid}, func(a, _ *request) { pay(a) }, "a paid customer is listed as unpaid"},
		"listed":                   {inbox{Tasks: unpaid}, func(_, _ *request) {}, ""},
		"closed":                   {inbox{}, func(_, b *request) { b.closed = true }, ""},
		"closing lifted":           {inbox{}, func(a, _ *request) { a.closed, a.lifted = true, true }, "an unpaid customer is on no list"},
		"only under review":        {inbox{Tasks: []task{{Payout: "B", Kind: "review"}}}, func(_, _ *request) {}, "an unpaid customer is on no list"},
		"only the first decided":   {inbox{}, func(a, _ *request) { a.declined = true }, "an unpaid customer is on no list"},
		"ended before the upgrade": {inbox{}, func(a, b *request) { a.early, b.early = true, true }, "an unpaid customer is on no list"},
		"paid twice":               {inbox{Breaks: named}, func(a, b *request) { pay(a, b) }, "a customer is paid twice"},
		"a similar payout, unasked": {inbox{}, func(_, b *request) {
			pay(b)
			b.resembles = true
		}, "a similar payout ends a promise without an approval"},
		"a similar payout, approved": {inbox{}, func(_, b *request) {
			pay(b)
			b.resembles, b.approvers = true, []*person{{}}
		}, ""},
		"twice without a break": {inbox{}, func(a, b *request) {
			pay(a, b)
			a.contradicted = true
		}, "a second payment has no break"},
		"twice by an approver's risk": {inbox{Breaks: named}, func(a, b *request) {
			pay(a, b)
			b.approvers = []*person{{}}
		}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			a, b := &request{}, &request{}
			a.record, b.record = record{No: "A", Status: "FAILED"}, record{No: "B", Status: "FAILED"}
			c.do(a, b)
			w := &world{current: &entry{}}
			w.checkCustomer([]*request{a, b}, c.shown)
			wantFinding(t, w, c.want)
		})
	}
}
