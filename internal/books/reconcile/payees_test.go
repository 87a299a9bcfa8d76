package reconcile

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/workflow"
)

const (
	lin       = "|6222021200000152, 林梅"
	linsOther = "|6222021200000889, 林梅"
	wang      = "|6222021200000731, 王伟"
	stranger  = "|6222021200000464, 赵强"
)

func TestCounterpartyDecidesWhatARowIs(t *testing.T) {
	t.Parallel()
	const other = "other_business 1 explain!"
	for name, c := range map[string]struct {
		row        bankRow // after numbered debits of 15.00 to Wang and Lin on the 5th, and one of 50.00 on the 20th
		want       string
		candidates int // Lin's payout comes first
	}{
		"a return":                      {bankRow{9, "退汇" + lin, 15_00}, "possible_return 1 return!", 1},
		"a masked return":               {bankRow{9, "退汇|6222****0152", 15_00}, "possible_return 1 return!", 1},
		"a return with only a name":     {bankRow{9, "退汇|林梅", 15_00}, "possible_return 1 return!", 1},
		"a late return":                 {bankRow{21, "退汇" + lin, 15_00}, "possible_return 1 return!", 1},
		"a late one with only a name":   {bankRow{21, "退汇|林梅", 15_00}, "possible_return 1 assign", 1},
		"from a clearing account":       {bankRow{9, "退汇|90010001, 待清算款项", 15_00}, "possible_return 1 assign", 2},
		"from a namesake":               {bankRow{9, "退汇" + linsOther, 15_00}, "possible_return 1 assign", 1},
		"a stranger's return":           {bankRow{9, "退汇" + stranger, 15_00}, "possible_return 1 assign", 2},
		"from the shop itself":          {bankRow{9, "退汇|1202****4321, *山茶叶有限公司", 15_00}, "possible_return 1 assign", 2},
		"a masked clearing account":     {bankRow{9, "退汇|1202****9876, *处理汇划款项", 15_00}, "possible_return 1 assign", 2},
		"a return less charges":         {bankRow{9, "退汇" + lin, 13_00}, "possible_return 1 assign", 1},
		"a small repayment":             {bankRow{9, "退你" + lin, 3_00}, "possible_return 1 assign", 1},
		"a small one with only a name":  {bankRow{9, "退你|林梅", 3_00}, "possible_return 1 assign", 0},
		"before the payout":             {bankRow{4, "退你" + lin, 3_00}, other, 0},
		"more than the payout":          {bankRow{9, "退你" + lin, 16_00}, other, 0},
		"a return worded as a sale":     {bankRow{9, "货款" + lin, 15_00}, "possible_return 1 assign", 1},
		"the payee buys again":          {bankRow{9, "货款" + lin, 12_00}, other, 0},
		"a stranger's credit":           {bankRow{9, "来账" + stranger, 15_00}, other, 0},
		"a namesake's credit":           {bankRow{9, "来账" + linsOther, 15_00}, other, 0},
		"a supplier's refund":           {bankRow{9, "退款" + stranger, 13_00}, other, 0},
		"a second debit":                {bankRow{9, "退款" + lin, -15_00}, "possible_payout 1 select", 1},
		"a second one with only a name": {bankRow{9, "补偿|林梅", -15_00}, "possible_payout 1 select", 0},
		"a stranger's debit":            {bankRow{9, "补偿" + stranger, -15_00}, other, 0},
		"the same with only a name":     {bankRow{9, "补偿|赵强", -15_00}, other, 0},
		"a fee that repeats the payee":  {bankRow{5, "手续费" + lin, -15_00}, "payout_fee 1 book!", 0},
		"an agency's fee":               {bankRow{5, "手续费" + stranger, -2_00}, "unbooked_fee 1 book", 0},
	} {
		t.Run(name, func(t *testing.T) {
			s := openShop(t, bankRow{5, "bank" + wang, -15_00}, bankRow{5, "bank" + lin, -15_00}, bankRow{20, "bank" + wang, -50_00})
			s.upload("bank", 500_00, append(s.paid, c.row)...)
			s.lists(c.want)
			found := s.bank().Differences[0].Candidates
			if len(found) != c.candidates {
				t.Fatalf("candidates: %+v", found)
			}
			if len(found) > 0 && found[0].PayoutNo != s.paid[1].text {
				t.Errorf("the first candidate is %+v", found[0])
			}
		})
	}
}

func TestDebitsArePairedByTheirCounterparty(t *testing.T) {
	t.Parallel()
	const missing = "outstanding_payout 1 upload"
	for name, c := range map[string]struct {
		rows []bankRow // for payouts of 15.00 to Lin and Wang on the 5th
		left []string  // after all suggestions
	}{
		"among a stranger's":            {[]bankRow{{5, wang, -15_00}, {5, stranger, -15_00}, {5, lin, -15_00}}, nil},
		"by name":                       {[]bankRow{{5, "|王伟", -15_00}, {5, "|赵强", -15_00}, {5, "|林梅", -15_00}}, nil},
		"one without a counterparty":    {[]bankRow{{5, "", -15_00}, {5, stranger, -15_00}, {5, lin, -15_00}}, nil},
		"early and late":                {[]bankRow{{3, wang, -15_00}, {12, lin, -15_00}}, nil},
		"too late":                      {[]bankRow{{5, lin, -15_00}, {13, wang, -15_00}}, []string{missing, "possible_payout 1 select"}},
		"a stranger's in its place":     {[]bankRow{{5, lin, -15_00}, {5, stranger, -15_00}}, []string{missing}},
		"a double debit in its place":   {[]bankRow{{5, lin, -15_00}, {5, lin, -15_00}}, []string{missing, "possible_payout 1 select"}},
		"another card":                  {[]bankRow{{5, linsOther, -15_00}, {5, wang, -15_00}}, []string{"unnumbered_payout 1 pair"}},
		"the refund of an order":        {[]bankRow{{5, "订单退款" + lin, -15_00}, {5, wang, -15_00}}, []string{"unnumbered_payout 1 pair"}},
		"with a large fee":              {[]bankRow{{5, lin, -15_00}, {5, wang, -19_50}}, []string{missing, "possible_entry 1 select"}},
		"a stranger's, a little higher": {[]bankRow{{5, lin, -15_00}, {5, stranger, -15_50}}, []string{missing}},
	} {
		t.Run(name, func(t *testing.T) {
			s := openShop(t, bankRow{5, "bank" + lin, -15_00}, bankRow{5, "bank" + wang, -15_00})
			s.upload("bank", 500_00, c.rows...)
			s.must(s.accept(finance, s.suggestions()))
			s.lists(c.left...)
			if reconciled := s.bank().Reconciled; reconciled != (c.left == nil) {
				t.Errorf("reconciled: %t", reconciled)
			}
			if slices.Contains(c.left, missing) && s.line(outstandingPayout).PayoutNo != s.paid[1].text {
				t.Error("the wrong payout lacks its debit")
			}
		})
	}
}

func TestEqualReturnsFindTheirPayees(t *testing.T) {
	t.Parallel()
	for booked, want := range [][]string{
		{"possible_return 1 return!", "possible_return 1 return!"},
		{"possible_return 1 return!", "unnumbered_credit 1 pair!"},
		{"unnumbered_credit 1 pair!", "unnumbered_credit 1 pair!"},
	} {
		s := openShop(t, bankRow{5, "bank" + lin, -15_00}, bankRow{6, "bank" + wang, -15_00})
		for _, p := range s.paid[:booked] {
			s.give(processor, march(12), domain.RecordReturned{Payout: p.text})
		}
		s.upload("bank", 500_00, append(s.paid, bankRow{8, "退汇" + wang, 15_00}, bankRow{9, "退汇" + lin, 15_00})...)
		s.lists(want...)
		if d := s.bank().Differences[0]; d.PayoutNo != s.paid[1].text || d.Counterparty != "****0731, 王**" || !d.Return {
			t.Errorf("with %d booked: %+v", booked, d)
		}
		s.must(s.accept(finance, s.suggestions()))
		s.lists()
		s.has(500_00)
	}
}

func TestReturnOfASecondDebitIsNotSuggested(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{5, "bank" + lin, -15_00})
	s.upload("bank", 500_00, s.paid[0], bankRow{5, lin, -15_00}, bankRow{6, "退汇" + lin, 15_00})
	s.lists("possible_return 1 assign", "possible_payout 1 select")
}

func TestAnothersBookedReturnContestsNothing(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{5, "bank" + lin, -15_00}, bankRow{5, "bank" + wang, -15_00})
	s.give(processor, march(9), domain.RecordReturned{Payout: s.paid[1].text})
	s.upload("bank", 500_00, append(s.paid, bankRow{9, "退汇" + lin, 15_00})...)
	s.must(s.accept(finance, s.suggestions()))
	s.lists("payout_difference 1 upload")
}

func TestOnlyASentTransferCanHaveADebit(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	terms := domain.PayoutTerms{Money: cny(9_00), OrderNo: "o", Reason: "shipping", Entry: "api"}
	cancelled := s.give(ledgertest.Owner, march(3), domain.RequestPayout{PayoutTerms: terms}).Payout()
	s.give(ledgertest.Owner, march(3), domain.CancelPayout{Payout: cancelled})
	s.give(processor, march(3), domain.RecordFailed{Payout: s.submit(bankRow{3, "bank" + lin, -17_00}), Code: "CLOSED"})
	s.has(500_00)
	s.upload("bank", 500_00, bankRow{3, "转账", -9_00}, bankRow{3, "退款", -17_00}, bankRow{3, stranger, -17_00}, bankRow{4, "退款" + lin, -17_00})
	s.lists("possible_payout 1 select", "other_business 3 explain!")
}

func TestReturnHasItsCauseUnlessItIsDoubtful(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{"退汇" + lin: "account_closed true", "退汇" + stranger: " false", "退回" + lin: " false"} {
		s := openShop(t, bankRow{5, "bank" + lin, -15_00})
		s.upload("bank", 500_00, s.paid[0], bankRow{9, "账户已销户 " + text, 15_00})
		s.must(s.assign(s.paid[0].text))
		got := ""
		s.must(workflow.EachEventBetween(s.ctx, s.Store, "m1", march(1), march(60), func(e domain.PayoutReturned, _ int64, _ time.Time) {
			got = fmt.Sprint(e.Code, " ", e.Confirmed)
		}))
		if got != want {
			t.Errorf("%s: %q, want %q", text, got, want)
		}
	}
}

func TestDecisionsOutliveAnUploadWithCounterparties(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{5, "bank" + lin, -15_00})
	s.upload("bank", 500_00, bankRow{5, "补偿", -15_00}, bankRow{9, "退汇", 70_00})
	s.must(s.accept(finance, s.suggestions()))
	s.must(s.decide("explain", s.open(70_00)...))
	s.upload("bank", 500_00, bankRow{5, "补偿" + lin, -15_00}, bankRow{9, "退汇" + wang, 70_00})
	s.lists()
}

func TestStoredCounterpartyIsMasked(t *testing.T) {
	t.Parallel()
	var r FileRecord
	r.Movements = []types.StatementMovement{{Counterparty: "6222021200000152, 林梅"}}
	dir, err := Originals{Dir: t.TempDir()}.open(t.Context())
	if err := errors.Join(err, r.storeMovements(dir), r.loadMovements(dir)); err != nil || r.Movements[0].Counterparty != "****0152, 林**" {
		t.Errorf("%+v, %v", r.Movements, err)
	}
}

func TestOnlyPayoutIsNotSuggestedForAStrangersReturn(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{5, "bank" + lin, -15_00})
	s.upload("bank", 500_00, s.paid[0], bankRow{9, "退汇" + stranger, 15_00})
	s.lists("possible_return 1 assign")
}

func TestEqualSaleIsNeitherAReturnNorItsRival(t *testing.T) {
	t.Parallel()
	for _, buyer := range []string{"", "|13900000077"} { // a mobile number cannot be compared with a card
		s := openShop(t, bankRow{5, "bank" + lin, -15_00})
		s.upload("bank", 500_00, s.paid[0], bankRow{8, "货款" + buyer, 15_00}, bankRow{9, "退汇", 15_00})
		s.lists("possible_return 1 return!", "other_business 1 explain!")
	}
}
