package reconcile

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/ledger"
)

// lists compares the differences, each as "KIND COUNT STEP", with "!" after a suggested step. It also
// checks that they account for both balances.
func (s *shop) lists(want ...string) {
	s.T.Helper()
	minor := func(sum types.Sum) int64 {
		n, _ := signedMinor(sum.Amount, "CNY")
		return n
	}
	bank := s.bank()
	var got []string
	var open, accounted int64
	for _, d := range bank.Differences {
		line := fmt.Sprint(d.Kind, " ", d.Count, " ", d.Step)
		if d.Suggested {
			line += "!"
		}
		got, open = append(got, line), open+minor(d.Amount)
	}
	for _, d := range bank.Accounted {
		accounted += minor(d.Amount)
	}
	if !slices.Equal(got, want) {
		s.T.Errorf("\n got %q\nwant %q", got, want)
	}
	if open != minor(bank.Open) || minor(bank.Books)+open+accounted != minor(bank.Statement) {
		s.T.Errorf("books %v, differences %d (%v) and accounted %d are not %v", bank.Books, open, bank.Open, accounted, bank.Statement)
	}
}

func (s *shop) line(kind itemKind) types.Difference {
	s.T.Helper()
	for _, d := range s.bank().Differences {
		if d.Kind == string(kind) {
			return d
		}
	}
	s.T.Fatalf("no difference is a %s", kind)
	return types.Difference{}
}

func (s *shop) accept(by domain.Actor, a Acceptance) error {
	_, err := s.books.Accept(s.ctx, s.files, endOfMarch, ledger.Request{Key: s.key(), Actor: by}, a)
	return err
}

func (s *shop) suggestions() Acceptance {
	a := Acceptance{Why: "sales"}
	for _, d := range s.bank().Differences {
		if d.Suggested {
			a.IDs = append(a.IDs, d.ID)
		}
	}
	return a
}

func (s *shop) assign(payout string) error {
	return s.accept(finance, Acceptance{IDs: []string{s.line(possibleReturn).ID}, Payout: payout})
}

func TestRowsAreSorted(t *testing.T) {
	t.Parallel()
	sale, saleFee := bankRow{9, "货款 1", 59_00}, bankRow{9, "收费", -35}
	for name, c := range map[string]struct {
		rows []bankRow // after the debit of a payout of 15.00 on the 5th, whose number is #
		want string
	}{
		"sales and rent":                 {[]bankRow{sale, {9, "房租", -90_00}}, "other_business 2 explain!"},
		"a sale of the payout's amount":  {[]bankRow{sale, {9, "货款 2", 15_00}}, "other_business 2 explain!"},
		"its amount in other words":      {[]bankRow{sale, {9, "来账", 15_00}}, "possible_return 1 assign, other_business 1 explain!"},
		"its amount on its day":          {[]bankRow{{5, "来账", 15_00}}, "possible_return 1 assign"},
		"its amount before it":           {[]bankRow{{4, "来账", 15_00}}, "other_business 1 explain!"},
		"a sale with the buyer's name":   {[]bankRow{{9, "货款 王伟", 15_00}}, "other_business 1 explain!"},
		"words that two others have":     {[]bankRow{{7, "来账", 1}, {8, "来账", 2}, {9, "来账", 15_00}}, "possible_return 1 assign, other_business 2 explain!"},
		"words that three others have":   {[]bankRow{{6, "来账", 3}, {7, "来账", 1}, {8, "来账", 2}, {9, "来账", 15_00}}, "other_business 4 explain!"},
		"only the bank's reason":         {[]bankRow{{9, "收款账号不存在", 13_00}}, "possible_return 1 assign"},
		"a fee that names the payee":     {[]bankRow{{5, "电子汇划费 收款人", -10}}, "payout_fee 1 book!"},
		"a second payment comes back":    {[]bankRow{{5, "#", -15_00}, {5, "退汇", 15_00}}, "break 0 settle, unnumbered_credit 1 pair!"},
		"a return before both payments":  {[]bankRow{{5, "#", -15_00}, {4, "退汇", 15_00}}, "possible_return 1 assign, break 1 settle"},
		"a return":                       {[]bankRow{{5, "退汇", 15_00}}, "possible_return 1 return!"},
		"a return before it":             {[]bankRow{{4, "退汇", 15_00}}, "possible_return 1 assign"},
		"a return less charges":          {[]bankRow{{9, "退汇", 13_00}}, "possible_return 1 assign"},
		"a customer's words":             {[]bankRow{{9, "退回", 15_00}}, "possible_return 1 assign"},
		"two returns":                    {[]bankRow{{9, "退汇", 15_00}, {10, "退汇", 15_00}}, "possible_return 1 assign, possible_return 1 assign"},
		"it has come back already":       {[]bankRow{{8, "#", 15_00}, {9, "退汇", 15_00}}, "possible_return 1 assign"},
		"a supplier's return":            {[]bankRow{{3, "采购", -15_00}, {9, "退汇", 15_00}}, "possible_return 1 assign, other_business 1 explain!"},
		"a refund of a sale":             {[]bankRow{{9, "退款", -59_00}}, "other_business 1 explain!"},
		"a second debit":                 {[]bankRow{{6, "补偿", -15_00}}, "possible_payout 1 select"},
		"a top-up":                       {[]bankRow{{9, "充值", 70_00}, {9, "话费充值", -30_00}}, "unbooked_top_up 1 top_up, other_business 1 explain!"},
		"a fee with its number":          {[]bankRow{sale, {9, "收费 #", -10}}, "payout_fee 1 book!, other_business 1 explain!"},
		"fees that follow their rows":    {[]bankRow{{5, "收费", -10}, sale, saleFee, sale, saleFee}, "payout_fee 1 book!, other_business 4 explain!"},
		"one fee after a sale":           {[]bankRow{sale, saleFee}, "unbooked_fee 1 book, other_business 1 explain!"},
		"fees at the end of a day":       {[]bankRow{{5, "收费", -10}, {5, "收费", -10}}, "unbooked_fee 2 book"},
		"fees of transfers":              {[]bankRow{{6, "收费 转账", -10}, {6, "收费 收款", -35}}, "unbooked_fee 1 book!, other_business 1 explain!"},
		"the fee of another transfer":    {[]bankRow{{6, "房租", -90_00}, {6, "收费 转账", -10}}, "unbooked_fee 1 book, other_business 1 explain!"},
		"the account's fee":              {[]bankRow{{5, "收费 账户管理", -5_00}}, "unbooked_fee 1 book!"},
		"a fee by its remark":            {[]bankRow{{5, "手续费", -10}}, "payout_fee 1 book!"},
		"a refund that mentions a fee":   {[]bankRow{{5, "退款总金额2.00元;含手续费0.01元", -1_99}}, "other_business 1 explain!"},
		"an invoice after the payout":    {[]bankRow{{5, "物业服务费", -12_00}}, "unbooked_fee 1 book"},
		"fees of the payroll":            {[]bankRow{{6, "工资", -90_00}, {6, "收费 代发", -4_00}, {6, "收费 代发", -4_00}}, "unbooked_fee 2 book, other_business 1 explain!"},
		"goods and taxes with 退":         {[]bankRow{{9, "货款 退热贴", 29_90}, {9, "退税", 300_00}}, "other_business 2 explain!"},
		"a customer's 退":                 {[]bankRow{{9, "退你", 7_50}}, "possible_return 1 assign"},
		"such words, but no payout fits": {[]bankRow{{9, "退回", 7_49}, {9, "退回", 16_00}, {4, "退回", 15_00}}, "other_business 3 explain!"},
		"refunded points":                {[]bankRow{{9, "代扣交易退回积分", 9_00}}, "other_business 1 explain!"},
		"a buyer's refund of its amount": {[]bankRow{{6, "退款", -15_00}}, "other_business 1 explain!"},
		"a fee above its payout":         {[]bankRow{{5, "手续费", -20_00}}, "payout_fee 1 book!"},
		"a marketplace's rows":           {[]bankRow{{5, "收费 基础软件服务费", -35}, {8, "交易退款", -15_00}, {8, "淘宝客佣金退款", 2_20}}, "other_business 3 explain!"},
		"a lawyer's fee":                 {[]bankRow{{5, "legal fee", -90_00}}, "unbooked_fee 1 book"},
		"a small part comes back":        {[]bankRow{{9, "#", 7_50}}, "break 1 repayment!"},
		"most of it comes back":          {[]bankRow{{9, "#", 7_51}}, "break 1 record"},
	} {
		t.Run(name, func(t *testing.T) {
			s := openShop(t, bankRow{5, "bank", -15_00})
			for i := range c.rows {
				c.rows[i].text = strings.Replace(c.rows[i].text, "#", s.paid[0].text, 1)
			}
			s.upload("bank", 500_00, append(s.paid, c.rows...)...)
			s.lists(strings.Split(c.want, ", ")...)
		})
	}
}

func TestDebitsAreSuggestedOnlyWithoutAChoice(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ payouts, debits, want []int }{ // days; for each debit, that of its payout
		"one":                     {[]int{5}, []int{5}, []int{5}},
		"equal ones":              {[]int{5, 5, 6}, []int{5, 5, 6}, []int{5, 5, 6}},
		"one is booked overnight": {[]int{5, 5, 6}, []int{5, 6, 6}, []int{5, 5, 6}},
		"after a long weekend":    {[]int{5}, []int{9}, []int{5}},
		"too late":                {[]int{5}, []int{10}, []int{0}},
		"too early":               {[]int{5}, []int{4}, []int{0}},
		"a debit too many":        {[]int{5, 6}, []int{5, 5, 6}, []int{0, 0, 6}},
		"a debit too few":         {[]int{5, 5, 20}, []int{5, 20}, []int{0, 20}},
		"two later debits":        {[]int{5}, []int{6, 7}, []int{0, 0}},
		"its own day decides":     {[]int{5}, []int{5, 7}, []int{5, 0}},
	} {
		on := func(days []int) (items []*openItem) {
			for _, day := range days {
				items = append(items, &openItem{item: item{day: inMarch(day)}, count: day})
			}
			return items
		}
		rows, got := on(c.debits), make([]int, len(c.debits))
		suggestDebits(on(c.payouts), rows, 0)
		for i, row := range rows {
			if row.offered != nil {
				got[i] = row.offered.count
			}
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}

func TestTopUpAmongSalesOfItsAmount(t *testing.T) {
	t.Parallel()
	for text, want := range map[string][]string{
		"充值": {"matching_entry 1 pair!", "other_business 1 explain!"},
		"转入": {"possible_entry 1 select", "matching_entry 1 pair"},
	} {
		s := openShop(t)
		s.give(ledgertest.Platform, march(9), domain.CreditWallet{Money: cny(70_00), Reference: "t2"})
		s.upload("bank", 500_00, bankRow{8, text, 70_00}, bankRow{9, "货款", 70_00})
		s.lists(want...)
	}
}

func TestLineIsOpenedPageByPage(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.upload("bank", 500_00, append(slices.Repeat([]bankRow{{3, "货款 7", 1_00}}, itemsListed), bankRow{9, "取现", -5_00})...)
	rest, q := s.line(otherBusiness), endOfMarch
	if rest.Text != "货款 · 取现" || rest.Books != nil || rest.Statement.Amount != "195.00" {
		t.Errorf("%+v", rest)
	}
	q.Open = rest.ID
	first, err := s.books.ReconcileBank(s.ctx, s.files, q)
	s.must(err)
	q.Skip = first.Opened.Next
	second, err := s.books.ReconcileBank(s.ctx, s.files, q)
	s.must(err)
	if len(first.Opened.Items) != itemsListed || len(second.Opened.Items) != 1 || second.Opened.Next != 0 {
		t.Fatalf("pages of %d and %d items", len(first.Opened.Items), len(second.Opened.Items))
	}
	s.must(s.book("loss", 5_00, "the rare row comes first", first.Opened.Items[0].ID))
	s.rejects(s.decide("explain", rest.ID), ErrNotOpen)
	s.lists("other_business 200 explain!")
}

func TestLongListStillHasTheBreakThatWasAskedFor(t *testing.T) {
	t.Parallel()
	s := openShop(t, slices.Repeat([]bankRow{{5, "bank", -1_00}}, linesPerSort+2)...)
	s.upload("bank", 500_00)
	s.lists(append(slices.Repeat([]string{"outstanding_payout 1 upload"}, linesPerSort), "outstanding_payout 2 ")...)
	for id, b := range s.State("m1").Breaks {
		q := endOfMarch
		q.Open = id
		bank, err := s.books.ReconcileBank(s.ctx, s.files, q)
		s.must(err)
		if items := bank.Opened.Items; len(items) != 1 || items[0].Reference != b.Payout {
			t.Errorf("break %s opens %+v", id, items)
		}
	}
}

func TestWrongDebitWithoutANumberIsNoOtherBusiness(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -5_00}, bankRow{2, "bank", -6_00}, bankRow{3, "bank", -20_00})
	s.upload("bank", 500_00, bankRow{2, "补偿", -5_00}, bankRow{2, "补偿", -6_00}, bankRow{3, "补偿", -21_00}, bankRow{3, "房租", -90_00})
	s.must(s.accept(finance, s.suggestions()))
	s.lists("outstanding_payout 1 upload", "possible_entry 1 select")
}
