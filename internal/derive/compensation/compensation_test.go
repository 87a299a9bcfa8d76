package compensation

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
)

func TestRows(t *testing.T) {
	t.Parallel()
	toward := onTopOf("P1")
	paidLate := func(no string, n int64) events { return events{domain.PayoutPaid{Payout: no, Money: yuan(n)}} }
	alias := func(t *domain.PayoutTerms) { t.Customer = &domain.Subject{Pseudonym: "cu_2", Also: "cu_1"} }
	stated := func(t *domain.PayoutTerms) {
		t.Order = &domain.OrderFacts{ID: "o1", Customer: "cu_2", Total: yuan(99), Refunded: yuan(0)}
	}
	account := func(pseudonym, id string) change {
		return func(t *domain.PayoutTerms) { t.Account = &domain.PayeeAccount{Pseudonym: pseudonym, ID: id} }
	}
	card, sameCard, otherCard := account("pa_1", "a"), account("pa_2", "a"), account("pa_2", "b")
	misdirected := events{domain.DeliveryChanged{Payout: "P1", Money: yuan(4), Delivery: domain.DeliveryMisdirected}}
	packetOf := func(hours time.Duration) events {
		return events{domain.PaidElsewhereRecorded{Number: "E1", OrderNo: "o1", Money: yuan(3), PaidAt: start.Add(hours * time.Hour)}}
	}
	claim := upheld("P1", domain.DisputeUnderpaid, 5)
	voided := events{ // as the ledger writes it, which first closes the rest of a mere test
		domain.DisputeSettled{Dispute: "P1-D1", Payout: "P1", Why: "a test"}, domain.PayoutVoided{Payout: "P1", State: domain.Paid, Money: yuan(40)},
	}
	for name, c := range map[string]struct {
		steps []events
		want  string
	}{
		"paid":                       {[]events{paid("P1", 40)}, "P1 received 40"},
		"waiting":                    {[]events{asked("P1", 40)}, "P1 pending 40"},
		"refused":                    {[]events{refused("P1", 40)}, "P1"},
		"voided":                     {[]events{short(10), voided}, "P1"},
		"voided, but owed a rest":    {[]events{short(10), {domain.PayoutVoided{Payout: "P1", State: domain.Paid, Money: yuan(40), StillUnpaid: true}}}, "P1 owed 40, P1-D1 owed 10"},
		"voided, but meant":          {[]events{paid("P1", 40), {domain.PayoutVoided{Payout: "P1", State: domain.Paid, Money: yuan(40), StillUnpaid: true}}}, "P1 owed 40"},
		"failed twice":               {[]events{failed("P1", 40), failed("P2", 40, replacing("P1"))}, "P1, P2 owed 40"},
		"paid while a resend is out": {[]events{failed("P1", 40), sent("P2", 40, replacing("P1")), paidLate("P1", 40)}, "P1 received 40, P2 may_have_arrived"},
		"resending":                  {[]events{failed("P1", 40), sent("P2", 40, replacing("P1"))}, "P1, P2 pending 40"},
		"closed":                     {[]events{failed("P1", 40), failed("P2", 40, replacing("P1")), closed("P2")}, "P1, P2 closed 40"},
		"paid despite a closing":     {[]events{failed("P1", 40), closed("P1"), paidLate("P1", 40)}, "P1 received 40 paid_twice"},
		"paid twice":                 {[]events{failed("P1", 40), paid("P2", 40, replacing("P1")), paidLate("P1", 40)}, "P1 received 40 paid_twice, P2 received 40 paid_twice"},
		"disputed":                   {[]events{paid("P1", 40), complaint("P1", domain.DisputeNotReceived, 0)}, "P1 pending 40"},
		"repaid":                     {[]events{paid("P1", 40), repaid("P1-D1", "customer", 5), repaid("P1-D2", "staff", 7)}, "P1 received 35"},
		"claim undecided":            {[]events{paid("P1", 40), complaint("P1", domain.DisputeUnderpaid, 9)}, "P1 received 40"},
		"rest":                       {[]events{short(30)}, "P1 received 40, P1-D1 owed 30"},
		"rest without an amount":     {[]events{short(0)}, "P1 received 40, P1-D1 owed 0 no_amount"},
		"such a rest closed":         {[]events{short(0), restClosed}, "P1 received 40, P1-D1 closed 0"},
		"rest partly paid":           {[]events{short(30), paid("P2", 25, toward)}, "P1 received 40, P1-D1 owed 5, P2 received 25"},
		"rest under way":             {[]events{short(30), sent("P2", 30, toward)}, "P1 received 40, P2 pending 30"},
		"rest failed":                {[]events{short(30), failed("P2", 25, toward)}, "P1 received 40, P1-D1 owed 5, P2 owed 25"},
		"only its payout closed":     {[]events{short(30), failed("P2", 25, toward), closed("P2")}, "P1 received 40, P1-D1 owed 30, P2"},
		"rest closed":                {[]events{short(40), paid("P2", 25, toward), restClosed}, "P1 received 40, P2 received 25, P1-D1 closed 15"},
		"closed, then paid":          {[]events{short(7), restClosed, paid("P2", 7, toward)}, "P1 received 40, P2 received 7"},
		"closed, then partly paid":   {[]events{short(7), restClosed, paid("P2", 5, toward)}, "P1 received 40, P1-D1 closed 2, P2 received 5"},
		"closed, then more closed":   {[]events{short(7), restClosed, failed("P2", 10, toward), closed("P2")}, "P1 received 40, P1-D1 closed 7, P2 closed 3"},
		"closed, then another":       {[]events{short(7), restClosed, paid("P2", 7)}, "P1 received 40, P1-D1 closed 7, P2 received 7"},
		"rest settled":               {[]events{short(30), paid("P2", 30, toward), {domain.DisputeSettled{Payout: "P1", Dispute: "P1-D1", FollowUp: "P2"}}}, "P1 received 40, P2 received 30"},
		"rest paid elsewhere":        {[]events{short(10), packet(10), restPaidElsewhere}, "P1 received 40, E1 elsewhere 10"},
		"its record withdrawn": {
			[]events{short(10), packet(10), restPaidElsewhere, {domain.PaidElsewhereWithdrawn{Number: "E1", OrderNo: "o1", Money: yuan(10)}}}, "P1 received 40, P1-D1 closed 10",
		},
		"resend without the rest after all": {
			[]events{failed("P1", 40), upheld("P1", domain.DisputeUnderpaid, 30), failed("P2", 70, replacing("P1")), sent("P3", 40, replacing("P2"))},
			"P1, P1-D1 owed 30, P2, P3 pending 40",
		},
		"part resent after the closing": {
			[]events{short(30), failed("P2", 25, toward), restClosed, paid("P3", 25, replacing("P2"))}, "P1 received 40, P2, P1-D1 closed 5, P3 received 25",
		},
		"part disputed": {
			[]events{short(30), paid("P2", 25, toward), complaint("P2", domain.DisputeNotReceived, 0)}, "P1 received 40, P1-D1 owed 5, P2 pending 25",
		},
		"rest after a closed one": {
			[]events{short(0), restClosed, paid("P2", 7), upheld("P2", domain.DisputeUnderpaid, 5)}, "P1 received 40, P1-D1 closed 0, P2 received 7, P2-D1 owed 5",
		},
		"larger resend": {
			[]events{failed("P1", 40), upheld("P1", domain.DisputeUnderpaid, 30), sent("P2", 50, replacing("P1"))}, "P1, P1-D1 owed 20, P2 pending 50",
		},
		"later packet":                   {[]events{short(10), packet(10)}, "P1 received 40, P1-D1 owed 10 unlinked_payment, E1 elsewhere 10"},
		"earlier packet":                 {[]events{packet(10), short(10)}, "E1 elsewhere 10, P1 received 40, P1-D1 owed 10"},
		"packet before the complaint":    {[]events{paid("P1", 4), packet(3), claim}, "P1 received 4, E1 elsewhere 3, P1-D1 owed 5"},
		"packet before the ruling":       {[]events{paid("P1", 4), claim[:1], packet(3), claim[1:]}, "P1 received 4, E1 elsewhere 3, P1-D1 owed 5 unlinked_payment"},
		"old packet recorded late":       {[]events{failed("P1", 4), packetOf(-33)}, "P1 owed 4, E1 elsewhere 3"},
		"packet of the same day":         {[]events{failed("P1", 4), packetOf(-9)}, "P1 owed 4 unlinked_payment, E1 elsewhere 3"},
		"withdrawn packet":               {[]events{failed("P1", 9), packet(9), {domain.PaidElsewhereWithdrawn{Number: "E1", OrderNo: "o1", Money: yuan(9)}}}, "P1 owed 9"},
		"later payout":                   {[]events{short(10), paid("P2", 7)}, "P1 received 40, P1-D1 owed 10 unlinked_payment, P2 received 7"},
		"later payout repaid":            {[]events{short(10), paid("P2", 7), repaid("P2-D1", "customer", 7)}, "P1 received 40, P1-D1 owed 10, P2 received 0"},
		"later request":                  {[]events{short(10), asked("P2", 7)}, "P1 received 40, P1-D1 owed 10, P2 pending 7"},
		"another customer":               {[]events{short(10), paid("P2", 7, of("cu_2"))}, "P1 received 40, P1-D1 owed 10, P2 other"},
		"the stranger's view":            {[]events{paid("P2", 7, of("cu_2")), packet(3), refused("P1", 5)}, "P2 other, E1 other, P1"},
		"only the order names the buyer": {[]events{packet(3), refused("P1", 5, stated)}, "E1 other, P1"},
		"another spelling":               {[]events{paid("P1", 4), paid("P2", 7, alias)}, "P1 received 4, P2 received 7"},
		"a new pseudonym":                {[]events{failed("P1", 4), paid("P2", 4, replacing("P1"), of("cu_2"))}, "P1, P2 received 4"},
		"a new nickname":                 {[]events{paid("P1", 4, card), paid("P2", 7, sameCard, of("cu_2"))}, "P1 received 4, P2 received 7"},
		"a new name and account":         {[]events{paid("P1", 4, card), paid("P2", 7, otherCard, of("cu_2"))}, "P1 received 4, P2 other"},
		"the account's real holder":      {[]events{paid("P1", 4, card), misdirected, paid("P2", 7, sameCard, of("cu_2"))}, "P1 owed 4, P2 other"},
		"either customer's packet":       {[]events{paid("P1", 4), packet(3), paid("P2", 7, of("cu_2"))}, "P1 received 4, E1 other, P2 other"},
		"the second customer's packet":   {[]events{paid("P1", 4), paid("P2", 7, of("cu_2")), packet(3)}, "P1 received 4, P2 other, E1 other"},
		"nobody named":                   {[]events{paid("P1", 4, nameless), packet(3)}, "P1 received 4, E1 elsewhere 3"},
		"nameless among two":             {[]events{paid("P1", 4, nameless), paid("P2", 7), refused("P3", 1, of("cu_2"))}, "P1 received 4, P2 received 7, P3 other"},
	} {
		got := summary(t, "P1", c.steps...)
		want(t, name, brief(got), c.want)
		for _, r := range got.Rows {
			if r.Status != "" && !r.OtherCustomer {
				want(t, name+" from "+r.Number, cmp.Diff(got, summary(t, r.Number, c.steps...)), "")
			}
		}
	}
}

func TestTotals(t *testing.T) {
	t.Parallel()
	dollars := func(t *domain.PayoutTerms) { t.Money.Currency = "USD" }
	c := summary(t, "P5", short(40), paid("P2", 25, onTopOf("P1")), restClosed, packet(3), asked("P3", 2), failed("P4", 1), refused("P5", 9, dollars))
	want(t, "totals", fmt.Sprint(*c.Totals), "{{65.00 CNY} {1.00 CNY} {2.00 CNY} {15.00 CNY} {3.00 CNY} {0.00 CNY}}")
	want(t, "follow-ups", c.Rows[1].FollowsUp+c.Rows[4].FollowsUp, "P1-D1")
	DropTotals(c)
	want(t, "without totals", fmt.Sprint(c.Totals, brief(c)), "<nil>P1, P2, P1-D1, E1, P3, P4, P5")
}

func TestPayoutIsOwedAfterADayAtItsProvider(t *testing.T) {
	t.Parallel()
	for hours, rows := range map[time.Duration]string{23: "P1 pending 40", 25: "P1 owed 40 may_have_arrived"} {
		c, err := Summarize("P1", logOf(t, sent("P1", 40)), start.Add(hours*time.Hour))
		want(t, "error", err, nil)
		want(t, "rows", brief(c), rows)
	}
}

func TestBankWarning(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		kind                string
		state               domain.PayoutState
		outcome, resolution string
		warns               bool
	}{
		{domain.BreakAmountDiffers, domain.Paid, domain.LinePaid, "", true},
		{domain.BreakAmountDiffers, domain.Failed, domain.LinePaid, "", true},
		{domain.BreakAmountDiffers, domain.Paid, domain.LinePaid, "written_off", true},
		{domain.BreakDuplicateLine, domain.Paid, domain.LinePaid, "written_off", true},
		{domain.BreakAmountDiffers, domain.Paid, domain.LineReturned, "written_off", false},
		{domain.BreakAmountDiffers, domain.Paid, domain.LinePaid, domain.ResolvedRailCorrected, false},
		{domain.BreakStateDiffers, domain.Paid, domain.LinePaid, "", true},
		{domain.BreakStateDiffers, domain.Paid, domain.LinePaid, "written_off", false},
		{domain.BreakStateDiffers, domain.Failed, domain.LineReturned, "", true},
		{domain.BreakStateDiffers, domain.Cancelled, domain.LinePaid, "", false},
		{domain.BreakStateDiffers, domain.Expired, domain.LinePaid, "", false},
		{domain.BreakPaidAfterFailed, domain.Failed, domain.LinePaid, "", false},
		{domain.BreakPaidTwice, domain.Paid, domain.LinePaid, "", false},
		{domain.BreakPaidAfterClosed, domain.Paid, domain.LinePaid, "", false},
		{domain.BreakNotReturned, domain.Paid, domain.LinePaid, "", false},
	} {
		then := events{domain.BreakOpened{Payout: "P1", Break: "B1", Kind: c.kind, State: c.state, Outcome: c.outcome, Theirs: yuan(23)}}
		if c.resolution != "" {
			then = append(then, domain.BreakClosed{Payout: "P1", Break: "B1", Resolution: c.resolution})
		}
		got := summary(t, "P1", paid("P1", 32), then)
		want(t, fmt.Sprint(c), strings.Contains(brief(got), BankDiffers), c.warns)
		want(t, fmt.Sprint(c, " amount"), strings.Contains(asJSON(got), "23.00"), c.warns)
		HideBreaks(got)
		lacks(t, got, BankDiffers, "23.00")
	}
}

func TestCases(t *testing.T) {
	t.Parallel()
	c := summary(t, "P1",
		paid("P1", 40), complaint("P1", "", 0),
		events{domain.DisputeJoined{Payout: "P1", Dispute: "P1-D1", Kind: domain.DisputeNotReceived, Side: "platform", Claimed: new(yuan(4)), Why: "call 13800138000"}},
		events{domain.DisputeResolved{Payout: "P1", Dispute: "P1-D1", Outcome: domain.DisputeUpheld, Reason: "no receipt"}},
		paid("P2", 5), upheld("P2", domain.DisputeWrongPayee, 0),
		events{domain.UnpaidClosed{Payout: "P1", Instead: "P1", Arrived: true, Why: "found it"}}, repaid("P1-D2", "customer", 1),
		paid("P3", 6, of("cu_2")), complaint("P3", "", 0),
	)
	want(t, "cases", len(c.Cases), 2)
	k := c.Cases[0]
	want(t, "the case", fmt.Sprintln(k.Complaints[0].Kind, k.Complaints[1].Claimed.Amount, k.Outcome, k.Ruling.Why, k.Ruling.By, k.Arrived.Why), "other 4.00 upheld no receipt agent/amy found it\n")
	want(t, "the other case's arrival", c.Cases[1].Arrived, nil)
	want(t, "an arrival as a closing", c.Rows[0].Closed, nil)
	lacks(t, c, "13800138000", "cu_1")
}

func TestArrivalTakesBackOnlyFindingsAboutArrival(t *testing.T) {
	t.Parallel()
	arrival := events{domain.UnpaidClosed{Payout: "P1", Instead: "P1", Arrived: true, Why: "found it"}}
	for kind, takenBack := range map[string]bool{domain.DisputeNotReceived: true, domain.DisputeWrongPayee: true, domain.DisputeUnderpaid: false} {
		c := summary(t, "P1", paid("P1", 40), upheld("P1", kind, 0), arrival)
		want(t, kind, c.Cases[0].Arrived != nil, takenBack)
	}
}

func TestDismissedCaseLeadsToNothing(t *testing.T) {
	t.Parallel()
	c := summary(t, "P1",
		paid("P1", 40), complaint("P1", domain.DisputeNotReceived, 0),
		events{domain.DisputeResolved{Payout: "P1", Dispute: "P1-D1", Outcome: domain.DisputeDismissed}},
		paid("P2", 5, onTopOf("P1")), events{domain.UnpaidClosed{Payout: "P1", Instead: "P1", Arrived: true}},
	)
	want(t, "the later payout's case", c.Rows[1].FollowsUp, "")
	want(t, "the finding that was taken back", c.Cases[0].Arrived, nil)
}

func TestAccountsAndPeople(t *testing.T) {
	t.Parallel()
	typed := to("pa_1", domain.PayeeAdded)
	imported := func(t *domain.PayoutTerms) { t.Entry = domain.EntryBackfill }
	c := summary(t, "P1",
		paid("P1", 1, typed), paid("P2", 2, to("pa_2", domain.PayeeOfOrder)),
		asked("P3", 3, typed), events{domain.PayoutRejected{Payout: "P3", Money: yuan(3), Why: "too much"}},
		asked("P4", 4, typed, imported), events{domain.PayoutApproved{Payout: "P4"}},
		asked("P5", 5), events{domain.PayoutApproved{Payout: "P5"}, domain.PayoutCancelled{Payout: "P5", Money: yuan(5)}},
		events{domain.PayoutRequested{Payout: "P6", PayoutTerms: terms(6, []change{typed}), Confirm: domain.ConfirmRecovered}},
	)
	NamePayees(c, map[string]string{"pa_1": "**1", "pa_2": "**2"})
	for i, row := range []string{"**1TP1true false false", "**2TP2false false false", "false false true", "false false false", "false true true", "false false false"} {
		r := c.Rows[i]
		want(t, r.Number, fmt.Sprint(r.Payee+r.RailID, r.StaffPayee, r.Approved != nil, r.Stopped != nil), row)
		want(t, r.Number+" imported", r.Imported, r.Number == "P4")
	}
}

func TestRejectionByARuleNamesNoPerson(t *testing.T) {
	t.Parallel()
	rule := domain.RuleReplacementForbidden
	r := summary(t, "P1", asked("P1", 3), events{domain.PayoutRejected{Payout: "P1", Money: yuan(3), Why: string(rule), Failures: &[]domain.Failure{{Rule: rule}}}}).Rows[0]
	want(t, "the rule", r.StoppedByRule, string(rule))
	want(t, "a person decided", r.Stopped != nil, false)
}

func asJSON(v any) string {
	text, _ := json.Marshal(v)
	return string(text)
}

func lacks(t *testing.T, v any, words ...string) {
	t.Helper()
	for _, word := range words {
		if strings.Contains(asJSON(v), word) {
			t.Errorf("%q is in %s", word, asJSON(v))
		}
	}
}

func TestReaders(t *testing.T) {
	t.Parallel()
	stranger := to("pa_stranger", domain.PayeeAdded)
	c := summary(t, "P1",
		short(30), asked("P2", 5, onTopOf("P1"), to("pa_own", domain.PayeeAdded)), restClosed, repaid("P1-D2", "customer", 2), repaid("P1-D3", "staff", 7),
		refused("P3", 3), packet(1), asked("P4", 4), paid("P5", 50, of("cu_2")), failed("P6", 6, stranger), closed("P6"),
		paid("P7", 8, stranger), events{domain.DeliveryChanged{Payout: "P7", Money: yuan(8), Delivery: domain.DeliveryMisdirected}},
	)
	copied := ForCustomer(c, "P1")
	want(t, "rows", brief(copied), "P1 received 38, P2 pending 5,  closed 25, E1 elsewhere 1, P6 closed 6, P7 owed 8")
	want(t, "pending", copied.Totals.Pending.Amount, "5.00")
	want(t, "their follow-up", copied.Rows[1].FollowsUp, "P1")
	want(t, "another case's follow-up", ForCustomer(c, "P3").Rows[1].FollowsUp, "")
	want(t, "their account", copied.Rows[1].Payee, "pa_own")
	want(t, "their repayment", fmt.Sprint(copied.Rows[0].Repayments), "[{{2.00 CNY} }]")
	want(t, "the closing", copied.Rows[2].Closed.At, start.Add(2*time.Minute))
	lacks(t, copied, "secret", "amy", "staff", "pa_stranger", "red packet", "in cash", "-D1")
	want(t, "a disputed refusal", ForCustomer(c, "P3").Rows[3].Number, "P3")

	HideCaseTexts(c)
	lacks(t, c, "secret", "repaid_by")
	want(t, "a payout's closing", strings.Contains(asJSON(c), "in cash"), true)
}

func TestOpenRestIsShownWithoutCaseTexts(t *testing.T) {
	t.Parallel()
	c := summary(t, "P1", short(30))
	HideCaseTexts(c)
	want(t, "rows", brief(c), "P1 received 40, P1-D1 owed 30")
	lacks(t, c, "secret")
}

func TestCorrectedCustomersSeeOnlyTheirAccounts(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ second, reader, accounts string }{{"cu_1", "P1", "pa_1 pa_2"}, {"cu_2", "P1", "pa_1 "}, {"cu_2", "P2", " pa_2"}} {
		all := summary(t, c.reader,
			failed("P1", 4, to("pa_1", domain.PayeeOfOrder)), paid("P2", 4, replacing("P1"), of(c.second), to("pa_2", domain.PayeeOfOrder)),
		)
		rows := ForCustomer(all, c.reader).Rows
		want(t, fmt.Sprint(c), rows[0].Payee+" "+rows[1].Payee, c.accounts)
		want(t, "for staff", all.Rows[0].Payee+all.Rows[1].Payee, "pa_1pa_2")
	}
}

func TestSelect(t *testing.T) {
	t.Parallel()
	log := logOf(t, paid("P1", 1), events{domain.SMSSent{Payout: "P1"}}, refused("P2", 2), packet(3))
	want(t, "a payout", len(Select(log, []string{"P1"}, []string{"o1"})), 3)
	want(t, "a refusal and a record", len(Select(log, []string{"P2", "E1"}, []string{"o1"})), 2)
	want(t, "another order's record", len(Select(log, []string{"E1"}, []string{"o2"})), 0)
}

func TestBrokenEvents(t *testing.T) {
	t.Parallel()
	log := logOf(t, paid("P1", 1))
	_, unknown := Summarize("P2", log, start)
	_, headless := Summarize("P1", log[1:], start)
	log[2].Data = []byte("{")
	_, garbled := Summarize("P1", log, start)
	if unknown == nil || headless == nil || garbled == nil {
		t.Errorf("want three errors: %v, %v, %v", unknown, headless, garbled)
	}
}

func TestComplaintThatIsRepaidAtOnceStaysACase(t *testing.T) {
	t.Parallel()
	for kind, cases := range map[string]int{"": 0, domain.DisputeWrongPayee: 1} {
		steps := repaid("P1-D1", "customer", 5)
		steps[0] = domain.DisputeOpened{Payout: "P1", Dispute: "P1-D1", Kind: kind}
		want(t, "cases of the kind "+kind, len(summary(t, "P1", paid("P1", 40), steps).Cases), cases)
	}
}
