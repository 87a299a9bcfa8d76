package domain

import (
	"strings"
	"testing"
	"time"
)

func TestStreamOfACommand(t *testing.T) {
	for want, commands := range map[string][]Command{
		"merchant-m1":    {RequestPayout{}, CorrectTime{}, RecordExport{}, RecordOrderChange{}},
		"platform":       {PublishPolicy{}},
		"live":           {GoLive{}},
		"recovery":       {StartRecovery{}, OpenUnassignedBreak{}},
		"exports":        {RecordExport{AllMerchants: true}},
		"orders":         {RecordOrderChange{AllMerchants: true}, RecordOrderChange{Unregistered: "m2"}},
		"access":         {RecordAccess{}},
		"reconciliation": {DecideReconciliation{}},
		"phone-ph":       {CountPhoneSend{}, CorrectTime{OfPhone: true}},
	} {
		for _, c := range commands {
			expect(t, CommandName(c), StreamOf(c, "m1", "ph"), want)
		}
	}
	expect(t, "without a merchant", StreamOf(RequestPayout{}, "", ""), "unrouted")
}

func TestPayoutLimitsBeforeAnyInput(t *testing.T) {
	w := newWorld(t)
	limits := func(terms *PayoutTerms) (failing []Rule, all map[Rule]PayoutLimit) {
		all = map[Rule]PayoutLimit{}
		for _, l := range PayoutLimits(w.m, terms, w.meta(byOwner, "q"), w.policy()) {
			all[l.Rule] = l
			if !l.Holds {
				failing = append(failing, l.Rule)
			}
		}
		return failing, all
	}
	failing, _ := limits(nil)
	expect(t, "unregistered", failing, []Rule{RuleMerchantMissing})
	expect(t, "checks, unregistered", PayoutChecks(w.m, nil, Meta{}, nil), []Check{{Failure: Failure{Rule: RuleMerchantMissing}}})

	w.open(Policy{AmountMin: yuan(2), AmountMax: yuan(50), ApprovalRules: []Rule{RuleAmountAboveMax}, ReasonsAllowed: []string{ReasonShipping}, DuplicateMinutes: 10}, "100.00")
	terms := w.terms("2.00")
	w.request("p1", byOwner, terms)
	terms.Money, terms.Reason = Money{}, ""
	failing, all := limits(&terms)
	expect(t, "failing", failing, nil)
	expect(t, "maximum", []any{all[RuleAmountAboveMax].Limit, all[RuleAmountAboveMax].Approvable}, []any{"50.00", true})
	expect(t, "balance", []any{all[RuleInsufficientBalance].Limit, all[RuleInsufficientBalance].Approvable}, []any{"98.00", false})
	expect(t, "a rule of later steps", all[RulePayeeNotOnOrder], PayoutLimit{})

	w.do(SuspendService{}, byOwner)
	w.do(PublishPolicy{Name: "p", Policy: Policy{AgreementVersion: "2", IneligibleModes: []string{ModePOPSOP}}}, byPlatform)
	failing, _ = limits(nil)
	expect(t, "service", failing, []Rule{RuleMerchantNotEligible, RuleAgreementRequired, RuleServiceNotOpen})
}

func TestSameOrder(t *testing.T) {
	at := newWorld(t).now
	known := OrderFacts{Customer: "c1", PlacedAt: at, Total: *yuan(10)}
	for i, c := range []struct {
		other OrderFacts
		want  bool
	}{
		{OrderFacts{Customer: "c1", PlacedAt: at, Total: *yuan(9)}, true},
		{OrderFacts{Customer: "c2", PlacedAt: at, Total: *yuan(10)}, false},
		{OrderFacts{Customer: "c1", PlacedAt: at.Add(time.Hour), Total: *yuan(10)}, false},
		{OrderFacts{Customer: "c1", Total: *yuan(9)}, false},
		{OrderFacts{PlacedAt: at, Total: *yuan(9)}, false},
		{OrderFacts{Total: *yuan(10)}, true},
	} {
		expect(t, itoa(i), known.SameOrder(&c.other), c.want)
		expect(t, itoa(i)+", reversed", c.other.SameOrder(&known), c.want)
	}
}

func TestOrderListCountsMoreThanItLists(t *testing.T) {
	for length, listed := range map[int]int{1: 200, 128: 64} {
		var l OrderList
		for range 201 {
			l.Add(strings.Repeat("1", length))
		}
		expect(t, "counted and listed", []int{l.Count, len(l.Orders)}, []int{201, listed})
	}
}

func TestPartOfAState(t *testing.T) {
	w, no := unclaimed(t)
	records, found := w.m.AppendRecord(nil, ColdKey{ColdPayout, no})
	expect(t, "payout found, and named", []bool{found, strings.Contains(string(records), no)}, []bool{true, true})
	more, found := w.m.AppendRecord(records, ColdKey{ColdOrder, "unknown"})
	expect(t, "unknown order found, and bytes", []any{found, len(more)}, []any{false, len(records)})
}

func TestOriginOfThePayee(t *testing.T) {
	for _, c := range []struct {
		typed, ordered string
		want           PayeeOrigin
	}{{"", "", ""}, {"", "a", PayeeOfOrder}, {"a", "a", PayeeOfOrder}, {"a", "", PayeeAdded}, {"b", "a", PayeeReplaced}} {
		terms := PayoutTerms{Payee: c.typed, Order: &OrderFacts{Payee: c.ordered}}
		expect(t, c.typed+" for "+c.ordered, terms.PayeeOrigin(), c.want)
	}
}

func TestFoldWordKeepsLettersAndDigits(t *testing.T) {
	var folded string
	for c := range rune(128) {
		folded += FoldWord(string(c))
	}
	expect(t, "ASCII", folded, "0123456789abcdefghijklmnopqrstuvwxyzabcdefghijklmnopqrstuvwxyz")
	expect(t, "Chinese", FoldWord("【已發貨】"), "已发货")
	expect(t, "long state", OrderState(strings.Repeat("x", 65)), strings.Repeat("x", 65))
}

// Each case is a break about a payout of 10.00.
func TestSettlementOfABreak(t *testing.T) {
	const debit = " overpayment loss fee"
	for i, c := range []struct {
		state         PayoutState
		kind, outcome string
		theirs        Money
		overpaid      int64
		want          string
	}{
		{Paid, BreakAmountDiffers, LinePaid, *yuan(12), 0, "2.00" + debit},
		{Returned, BreakAmountDiffers, LinePaid, *yuan(12), 0, "2.00" + debit},
		{Paid, BreakAmountDiffers, LinePaid, *yuan(9), 5_00, "1.00 surplus"},
		{Paid, BreakAmountDiffers, LineReturned, *yuan(3), 3_00, "3.00 repayment surplus"},
		{Paid, BreakAmountDiffers, LineReturned, *yuan(3), 2_99, "3.00 surplus"},
		{Paid, BreakAmountDiffers, LineReturned, *yuan(3), 0, ""},
		{Returned, BreakAmountDiffers, LineReturned, *yuan(9), 0, "1.00 fee loss"},
		{Returned, BreakAmountDiffers, LineFailed, *yuan(9), 0, ""},
		{Unknown, BreakAmountDiffers, LinePaid, *yuan(12), 0, ""},
		{Paid, BreakDuplicateLine, LinePaid, *yuan(10), 0, "10.00" + debit},
		{Paid, BreakDuplicateLine, LinePaid, Money{10_00, "USD"}, 0, ""},
		{Paid, BreakStateDiffers, LineReturned, *yuan(10), 0, ""},
		{Returned, BreakStateDiffers, LineReturned, *yuan(10), 10_00, "10.00 repayment surplus"},
		{Cancelled, BreakStateDiffers, LineReturned, *yuan(10), 0, ""},
		{Paid, BreakStateDiffers, LinePaid, *yuan(10), 0, ""},
		{Paid, BreakRecordDiffers, LineReturned, Money{}, 0, ""},
		{Failed, BreakNotReturned, "", Money{}, 0, "10.00" + debit},
	} {
		m := &Merchant{Registered: true, Profile: Profile{Currency: "CNY"}, Overpaid: c.overpaid}
		m.Payouts = map[string]*Payout{"P1": {No: "P1", State: c.state, Money: *yuan(10)}}
		if c.overpaid > 0 { // 0.01 more was lost
			m.Payouts["P1"].Differences = &[]Difference{{Minor: -c.overpaid, Owed: true}, {Minor: -1}}
		}
		offer := func(id, statement string) string {
			Apply(m, BreakOpened{Payout: "P1", Break: id, Statement: statement, Kind: c.kind, Outcome: c.outcome, State: c.state, Ours: *yuan(10), Theirs: c.theirs}, Meta{}, m.Rev+1)
			money, categories := m.Settlement(id)
			if categories == nil {
				return ""
			}
			return money.Amount() + " " + strings.Join(categories, " ")
		}
		expect(t, itoa(i), offer("P1-B1", ""), c.want)
		if c.outcome != "" {
			expect(t, itoa(i)+", repeated by a statement", offer("s1-B1", "s1"), "")
		}
	}
}
