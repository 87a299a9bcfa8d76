package exporttest

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

const endOfApril = "2024-04-30"

// bankRow is a transaction of April 2024.
type bankRow struct {
	day   int
	text  string
	minor int64
}

// april is a shop that began the month with 500.00.
type april struct {
	*client.Client
	t    *testing.T
	paid []bankRow // with the payouts' numbers as their texts
}

// openApril makes the payouts, each through the rail that its text names.
func openApril(t *testing.T, payouts ...bankRow) *april {
	b, m, a := emptyBooks(t, 1), &trader{id: "m1", now: time.Date(2024, time.March, 1, 4, 0, 0, 0, time.UTC)}, &april{t: t}
	b.do(t, m, domain.RolePlatform, domain.RegisterMerchant{
		Profile: domain.Profile{Currency: "CNY", Policy: "p", Zone: "Asia/Shanghai", SelfAfterSales: true, WalletOpen: true},
		Owner:   domain.Operator{ID: "boss", Phone: domain.Subject{Pseudonym: "ph", Commitment: "c"}},
	})
	b.do(t, m, domain.RolePlatform, domain.CreditWallet{Money: cny(500_00), Reference: "t1"})
	b.do(t, m, domain.RoleOwner, domain.OpenService{Agreement: "1"})
	b.do(t, m, domain.RoleOwner, domain.SetSMSExemption{Max: cny(50_00)})
	for i, p := range payouts {
		m.now = time.Date(2024, time.April, p.day, 4, 0, 0, 0, time.UTC)
		terms := domain.PayoutTerms{Money: cny(-p.minor), OrderNo: fmt.Sprint("o", i), Reason: "shipping", Entry: "api"}
		for _, e := range b.do(t, m, domain.RoleOwner, domain.RequestPayout{PayoutTerms: terms}) {
			if requested, ok := e.(domain.PayoutRequested); ok {
				b.do(t, m, domain.RoleProcessor, domain.SubmitPayout{Payout: requested.Payout, Rail: p.text})
				b.do(t, m, domain.RoleProcessor, domain.RecordPaid{Payout: requested.Payout, RailID: fmt.Sprint("TX", i)})
				a.paid = append(a.paid, bankRow{p.day, requested.Payout, p.minor})
			}
		}
	}
	a.Client = accountant(t, b)
	return a
}

// bankLines sorts rows by day and adds their balances.
func bankLines(balance int64, rows ...bankRow) (lines []string) {
	slices.SortStableFunc(rows, func(a, b bankRow) int { return a.day - b.day })
	for _, r := range rows {
		balance += r.minor
		lines = append(lines, fmt.Sprintf("2024-04-%02d,%s,%s,%s,%s\n", r.day, r.text, cny(max(-r.minor, 0)).Amount(), cny(max(r.minor, 0)).Amount(), cny(balance).Amount()))
	}
	return lines
}

func (a *april) upload(rail string, lines []string) {
	a.t.Helper()
	importStatement(a.t, a.Client, rail, "交易日期,摘要,借方发生额,贷方发生额,余额\n"+strings.Join(lines, ""))
}

func (a *april) bank() types.BankReconciliation {
	bank, err := a.BankReconciliation(a.t.Context(), endOfApril, "CNY")
	check(a.t, err)
	return bank
}

func (a *april) breaks() (all []string) {
	open, err := a.Merchant("m1").Breaks(a.t.Context())
	check(a.t, err)
	for _, b := range open.Breaks {
		all = append(all, b.Kind+" "+b.PayoutNo)
	}
	return all
}

// ids are those of the open items of some kinds.
func (a *april) ids(kinds ...string) (all []string) {
	bank := a.bank()
	for _, it := range append(bank.Items, bank.Unknown...) {
		if it.ID != "" && slices.Contains(kinds, it.Kind) {
			all = append(all, it.ID)
		}
	}
	return all
}

func (a *april) decide(action string, ids ...string) error {
	_, err := a.DecideReconciliation(a.t.Context(), types.BankDecision{Action: action, Items: ids, Why: "checked", Day: endOfApril, Currency: "CNY"})
	return err
}

func (a *april) shows(want string) {
	a.t.Helper()
	bank := a.bank()
	got := bank.Books.Amount
	for _, it := range append(bank.Items, bank.Unknown...) {
		if got += ", " + it.Kind + " " + it.Amount.Amount; it.ClearedOn > endOfApril {
			got += " later"
		}
	}
	if got += " = " + bank.Statement.Amount + "; unexplained " + bank.Unexplained.Amount; got != want {
		a.t.Errorf("\n got %.500s\nwant %s", got, want)
	}
}

func rejected(t *testing.T, err error, code string) {
	t.Helper()
	if p, ok := errors.AsType[*client.Problem](err); !ok || p.Code != code {
		t.Errorf("got %v, want %s", err, code)
	}
}

// One payout's row is missing and a foreign debit is added. However the month is cut into files and
// whatever their order, exactly that payout has a break, and the debit is listed.
func TestStatementProperties(t *testing.T) {
	remarks := []string{"ATM取现", "咨询服务费", "手续费", "fee", "冲正", "小计", "期末余额", ""}
	seeds := 6 * len(remarks)
	if testing.Short() {
		seeds = len(remarks)
	}
	for seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(uint64(seed), 1))
			var payouts []bankRow
			for day := 2; len(payouts) < 12; day += random.IntN(3) {
				payouts = append(payouts, bankRow{day, "bank", -500 * (1 + random.Int64N(3))})
			}
			a, i := openApril(t, payouts...), random.IntN(len(payouts))
			lost := a.paid[i]
			foreign := bankRow{2 + random.IntN(25), remarks[seed%len(remarks)], []int64{lost.minor, -1 - random.Int64N(200_00)}[random.IntN(2)]}
			lines := bankLines(500_00, append(slices.Delete(a.paid, i, i+1), foreign, bankRow{1, "货款", 9_01}, bankRow{28, "货款", 9_01})...)
			for _, file := range overlappingFiles(random, lines) {
				a.upload("bank", file)
			}
			got := a.bank()
			if open := a.breaks(); !slices.Equal(open, []string{domain.BreakMissingThere + " " + lost.text}) {
				t.Errorf("the breaks are %v, but %v is missing", open, lost)
			}
			if u := got.Unknown; len(u) != 1 || u[0].Text != foreign.text || u[0].Day != fmt.Sprintf("2024-04-%02d", foreign.day) || got.Unexplained.Amount != cny(foreign.minor).Amount() {
				t.Errorf("%v is not listed: %+v", foreign, got)
			}
			a.upload("bank", lines)
			if diff := cmp.Diff(a.bank(), got); diff != "" || len(a.breaks()) != 1 {
				t.Errorf("the month in one file differs, with breaks %v:\n%s", a.breaks(), diff)
			}
		})
	}
}

// overlappingFiles cuts lines into files, also within a day, and shuffles the files and each day's rows.
func overlappingFiles(random *rand.Rand, lines []string) (files [][]string) {
	for from, to := 0, 0; to < len(lines); from = to - random.IntN(3) {
		to = min(to+3+random.IntN(5), len(lines))
		file := slices.Clone(lines[from:to])
		random.Shuffle(len(file), func(i, j int) { file[i], file[j] = file[j], file[i] })
		slices.SortStableFunc(file, func(a, b string) int { return strings.Compare(a[:len(endOfApril)], b[:len(endOfApril)]) })
		files = append(files, file)
	}
	random.Shuffle(len(files), func(i, j int) { files[i], files[j] = files[j], files[i] })
	return files
}

// The second account's statements begin after its first payout.
func TestOneShopWithTwoAccounts(t *testing.T) {
	t.Parallel()
	a := openApril(t, bankRow{2, "alipay", -5_00}, bankRow{3, "wechat", -5_00}, bankRow{10, "wechat", -7_00}, bankRow{11, "wechat", -8_00})
	a.upload("alipay", bankLines(300_00, a.paid[0], bankRow{11, "取现", -8_00}, bankRow{12, "转出", -50_00}))
	if open := a.breaks(); open != nil {
		t.Errorf("one account's statement has the breaks %v", open)
	}
	a.upload("wechat", bankLines(195_00, a.paid[2], bankRow{12, "转入", 50_00}))
	if open := a.breaks(); !slices.Equal(open, []string{domain.BreakMissingThere + " " + a.paid[3].text}) {
		t.Errorf("the breaks are %v", open)
	}
	rejected(t, a.decide("pair", a.ids("unbooked_credit", "unknown_debit")...), "ITEMS_UNBALANCED")
	rejected(t, a.decide("explain", a.ids("outstanding_payout")...), "ITEM_KIND_WRONG")
	check(t, a.decide("pair", a.ids("unbooked_credit")[0], a.ids("unknown_debit")[1]))
	a.shows("475.00, outstanding_payout 8.00, unknown_debit -8.00 = 475.00; unexplained -8.00")
}

func TestAccountsOfOneRailStayApart(t *testing.T) {
	t.Parallel()
	a := openApril(t, bankRow{2, "bank", -5_00}, bankRow{2, "bank", -7_00})
	for i, number := range []string{"62220001", "62220002"} {
		importStatement(t, a.Client, "bank", "本方账号,交易日期,摘要,借方发生额,贷方发生额,余额\n"+number+","+bankLines(250_00, a.paid[i])[0])
	}
	a.shows("488.00 = 488.00; unexplained 0.00")
}

func TestAccountWithSalesReachesZero(t *testing.T) {
	t.Parallel()
	a := openApril(t, bankRow{2, "bank", -5_00})
	rows := append(slices.Repeat([]bankRow{{3, "货款", 1_00}}, domain.MaxDecidedItems+500), a.paid[0], bankRow{9, "房租", -400_00})
	a.upload("bank", bankLines(8000_00, rows...))
	before := a.bank()
	check(t, a.decide("explain", a.ids("unbooked_credit", "unknown_debit", "opening_balance", "opening_books")...))
	a.shows("495.00, explained 9600.00 = 10095.00; unexplained 0.00")
	made := a.bank().Decisions[0]
	check(t, a.decide("undo", made.ID))
	if diff := cmp.Diff(before, a.bank()); diff != "" || made.By != "finance/fay" || made.Why != "checked" {
		t.Errorf("after undoing %+v:\n%.2000s", made, diff)
	}
	check(t, a.decide("explain", a.ids("unbooked_credit", "unknown_debit", "opening_balance", "opening_books")...))
	a.upload("bank", bankLines(8000_00, append(rows, bankRow{9, "房租", -400_00})...)) // a longer export, with the rent twice
	a.shows("495.00, explained 9600.00, unknown_debit -400.00 = 9695.00; unexplained -400.00")
}

func TestRowsAreBookedOnce(t *testing.T) {
	t.Parallel()
	a := openApril(t, bankRow{2, "bank", -5_00})
	a.upload("bank", bankLines(500_00, a.paid[0], bankRow{8, "手续费", -1_00}, bankRow{9, "手续费", -1_50}, bankRow{10, "年费", -9_00}))
	ids := a.ids("unknown_debit")
	book := func(category, amount, reference string, ids ...string) error {
		entry := types.Adjustment{Category: category, Money: types.Money{Amount: amount, Currency: "CNY"}, Reference: reference}
		if ids != nil {
			entry.Rows = &types.BankItems{Day: endOfApril, Items: ids}
		}
		_, err := a.Merchant("m1").Adjust(t.Context(), entry, client.WithKey(reference))
		return err
	}
	rejected(t, book("fee", "2.00", "too little", ids[:2]...), "ITEMS_UNBALANCED")
	check(t, book("fee", "2.50", "fees", ids[:2]...))
	check(t, book("fee", "2.50", "fees", ids[:2]...)) // a retry
	rejected(t, book("loss", "1.00", "again", ids[0]), "ITEM_NOT_OPEN")
	check(t, book("fee", "9.00", "by hand"))
	rejected(t, book("fee", "9.00", "twice", ids[2]), "ITEM_MAYBE_BOOKED")
	check(t, a.decide("pair", ids[2], a.bank().Unknown[0].Suggestion.ID))
	a.shows("495.00, unknown_debit -1.00 later, unknown_debit -1.50 later, unknown_debit -9.00 later = 483.50; unexplained 0.00")
	if now, err := a.BankReconciliation(t.Context(), "2099-01-01", "CNY"); err != nil || now.Books.Amount != "483.50" || len(now.Items)+len(now.Unknown) > 0 {
		t.Errorf("%+v, %v", now, err)
	}
}

func TestWithdrawnFileGivesWay(t *testing.T) {
	t.Parallel()
	a := openApril(t, bankRow{5, "bank", -5_00})
	a.upload("bank", bankLines(500_00, a.paid[0]))
	a.upload("bank", bankLines(8000_00, bankRow{3, "货款", 300_00}, bankRow{20, "房租", -400_00}))
	if got := a.bank().Statement.Amount; got != "7900.00" {
		t.Errorf("with the newer file, the statements have %s", got)
	}
	files, err := a.StatementFiles(t.Context())
	check(t, err)
	rejected(t, a.decide("withdraw", "unknown"), "NOT_FOUND")
	check(t, a.decide("withdraw", files.Files[0].ID))
	a.shows("495.00 = 495.00; unexplained 0.00")
}
