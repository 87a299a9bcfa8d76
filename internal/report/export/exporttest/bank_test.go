package exporttest

import (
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

// One payout's row is missing and a foreign debit is added. However the month is cut into files and
// whatever their order, both are listed, and no other payout has a break. That one has a break too, unless
// a file may be right without its number: the debit fits it, or the file ends on its day.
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
			lines := bankLines(500_00, append(slices.Delete(a.paid, i, i+1), foreign, bankRow{1, "货款", 9_01}, bankRow{30, "货款", 9_01})...)
			fits := foreign.minor == lost.minor && max(foreign.day-lost.day, lost.day-foreign.day) <= 4
			mayBeRight := fits
			for _, file := range overlappingFiles(random, lines) {
				a.upload("bank", file)
				mayBeRight = mayBeRight || strings.HasPrefix(file[len(file)-1], fmt.Sprintf("2024-04-%02d", lost.day))
			}
			got, open := a.bank(), a.breaks()
			leftToFinance := mayBeRight && open == nil
			if !leftToFinance && !slices.Equal(open, []string{domain.BreakMissingThere + " " + lost.text}) {
				t.Errorf("the breaks are %v, but %v is missing", open, lost)
			}
			if !slices.ContainsFunc(got.Differences, func(d types.Difference) bool { return d.Reference == lost.text && !d.Suggested }) {
				t.Errorf("nobody is asked about %v: %+v", lost, got.Differences)
			}
			if u := got.Unknown; len(u) != 1 || u[0].Text != foreign.text || u[0].Day != fmt.Sprintf("2024-04-%02d", foreign.day) || got.Unexplained.Amount != cny(foreign.minor).Amount() {
				t.Errorf("%v is not listed: %+v", foreign, got)
			}
			a.upload("bank", lines)
			whole, breaks := a.bank(), 1
			if fits {
				breaks = len(open)
			}
			if breaks != len(open) { // its line has a break now
				whole.Differences = got.Differences
			}
			if diff := cmp.Diff(whole, got); diff != "" || len(a.breaks()) != breaks {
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
