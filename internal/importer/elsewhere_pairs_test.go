package importer_test

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/importer"
)

func TestUploadingAgainNeverChangesASum(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	for seed := range uint64(40) {
		random, order := rand.New(rand.NewPCG(seed, 1)), fmt.Sprint("order-", seed)
		s.check(s.Orders(t.Context(), order))
		type payment struct{ amount, day, reason, number int }
		payments, sum := make([]payment, 1+random.IntN(8)), 0
		for i := range payments {
			payments[i] = payment{1 + random.IntN(2), 1 + random.IntN(3), random.IntN(2), i + 1}
			sum += payments[i].amount
		}
		oneOf := func(n int, forms ...string) string {
			return strings.ReplaceAll(forms[random.IntN(len(forms))], "N", fmt.Sprint(n))
		}
		write := func() string {
			random.Shuffle(len(payments), func(i, j int) { payments[i], payments[j] = payments[j], payments[i] })
			rows := [][]string{{"order_no", "amount", "paid_at", "reason", "external"}}
			for _, p := range payments {
				reasons := [][]string{{"shipping", "运费", "寄回的钱", ""}, {"quality", "质量问题", "破损", ""}}[p.reason]
				rows = append(rows, []string{
					order, oneOf(p.amount, "N", "N.00", "N元"), oneOf(p.day, "2020-01-0N", "2020/1/N 09:30", "1月N日", "1.N号", ""),
					oneOf(0, reasons...), oneOf(p.number, "N", "00N", ""),
				})
			}
			file, kept := "", random.Perm(3)[:random.IntN(4)]
			for _, row := range rows {
				file += row[0] + "," + row[1]
				for _, i := range kept {
					file += "," + row[2+i]
				}
				file += "\n"
			}
			return file
		}
		files := []string{write(), write(), write(), write(), write()}
		for _, file := range files {
			s.send(file, importer.ElsewhereAction{})
			s.wantCompensated(order, fmt.Sprint(sum, ".00"))
		}
		left := sum
		for _, file := range files { // each stands for all payments, and some are the same table
			if r := s.send(file, importer.ElsewhereAction{Withdraw: true}); r.Changed == len(payments) {
				left = 0
			}
			s.wantCompensated(order, fmt.Sprint(left, ".00"))
		}
		s.wantCompensated(order, "0.00")
	}
}

func TestWhatTellsPaymentsApart(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	const header = "order_no,amount,paid_at,reason,external,status\n"
	s.send(header+"o1,5,2020-01-01,shipping,a,\n", importer.ElsewhereAction{})
	_, err := s.owner.RecordPaidElsewhere(t.Context(), "o2", types.PaidElsewhereRequest{Money: apitest.CNY("5.00"), External: "O2 12月8日 5.00 #2"}) // as 0.10.0 did
	s.check(err)
	for rows, added := range map[string]int{
		"o1,5,,,,": 0, "o1,6,,,,": 1, "o1,5,2020-01-02,,,": 1, "o1,5,,quality,,": 1, "o1,5,,,b,": 1, "o1,5,2020-01-02,,a,": 0,
		"o1,5,,,,\no1,5,,,,": 1, "o2,5,2020-12-08,quality,b,": 0, "o2,5,,,b,\no2,5,,,b,": 0, "o1,5,2021-01-01,,,": 1,
	} {
		if r := s.send(header+rows, importer.ElsewhereAction{DryRun: true}); r.Changed != added || r.Failed > 0 {
			t.Errorf("%q: %+v", rows, r)
		}
	}
	for rows, listed := range map[string]int{"o1,5,,,,未打款": 1, "o1,6,,,,未打款": 0, "o1,5,,,,未打款\no1,5,,,,已打款": 0} {
		if r := s.send(header+rows, importer.ElsewhereAction{}); len(r.Doubts) != listed || r.Unpaid != 1 {
			t.Errorf("%q: %+v", rows, r)
		}
	}
	s.wantCompensated("o1", "5.00")
}

func TestPaidRowCastsNoDoubtOnAnEqualRecord(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	s.send("order_no,amount\no1,5\no1,5", importing)
	if r := s.send("order_no,amount\no1,5", importing); len(r.Doubts) > 0 || r.Unchanged != 1 {
		t.Errorf("%+v", r)
	}
}

func TestUndoLeavesRecordsThatTheTableHasNotMade(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	_, err := s.owner.RecordPaidElsewhere(t.Context(), "o1", types.PaidElsewhereRequest{Money: apitest.CNY("5.00"), External: "by hand"})
	s.check(err)
	s.send("order_no,amount,paid_at\no2,5,2020-01-01", importer.ElsewhereAction{})
	for _, withdraw := range []bool{false, true} {
		if r := s.send("order_no,amount\no1,5\no2,5\no3,5", importer.ElsewhereAction{Withdraw: withdraw}); r.Changed != 1 || r.Unchanged != 2 {
			t.Errorf("withdraw %t: %+v", withdraw, r)
		}
	}
	for order, want := range map[string]string{"o1": "5.00", "o2": "5.00", "o3": "0.00"} {
		s.wantCompensated(order, want)
	}
}

func TestMatchOfADayWithANumberIsADoubt(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	const header = "order_no,amount,paid_at,external\n"
	s.send(header+"o1,5,,a\no2,5,2020-01-01,\no3,5,2020-01-01,c\no3,6,,", importer.ElsewhereAction{})
	for row, doubts := range map[string]int{
		"o1,5,2020-01-01,": 1, "o2,5,,b": 1, "o1,5,,": 0, "o1,5,,a": 0, "o2,5,2020-01-01,b": 0, "o3,5,,": 0, "o3,5,,c": 0, "o3,5,2020-01-01,": 0, "o3,6,,d": 0,
		"o3,6,2020-01-01,": 1, "o1,5,2020-01-01,a": 0,
	} {
		if r := s.send(header+row, importer.ElsewhereAction{}); len(r.Doubts) != doubts || r.Unchanged != 1 {
			t.Errorf("%q: %+v", row, r)
		}
	}
}

func TestDaysWithoutAYearTellPaymentsApart(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	for _, day := range []string{"11月3日", "12月8日", "11/3", "8/12", "2020-12-08", ""} {
		s.send("订单号,金额,日期\no1,5,"+day, importer.ElsewhereAction{})
	}
	s.wantCompensated("o1", "10.00")
}

func TestStoppedImportCountsItsRowsAndResumes(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	file := "order_no,amount\n" + strings.Repeat("o1,1\no2,1\no3,1\n", 170)
	var requests atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if requests.Add(1) > 1 {
			w.WriteHeader(http.StatusForbidden)
			return
		}
		s.Server.ServeHTTP(w, r)
	}))
	defer server.Close()
	failing, err := client.New(server.URL, client.Options{Tokens: apitest.Owner})
	s.check(err)
	_, table, err := s.read(file, importing)
	s.check(err)
	if r, err := table.Send(t.Context(), failing.Merchant("m1"), importer.ElsewhereAction{}); err == nil || r.Changed != 500 || r.Unchanged != 0 {
		t.Errorf("%d rows recorded, %d known, error %v", r.Changed, r.Unchanged, err)
	}
	for _, withdraw := range []bool{false, true, false} {
		s.send(file, importer.ElsewhereAction{Withdraw: withdraw})
		s.wantCompensated("o3", map[bool]string{false: "170.00", true: "0.00"}[withdraw])
	}
}

func TestRowKeepsTheRecordWithItsNumber(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	const header = "order_no,amount,paid_at,external\n"
	s.send(header+"o1,5,,a\no1,5,2020-01-01,", importer.ElsewhereAction{})
	s.send(header+"o1,5,,a\no1,5,2020-01-02,", importer.ElsewhereAction{})
	s.wantCompensated("o1", "15.00")
}

func TestUndoCountsOnlyItsOwnRows(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	const file = "order_no,amount,paid_at\no1,5,9999-12-31\no2,5,2020-01-01" // a placeholder for no date
	if r := s.send(file, importer.ElsewhereAction{}); r.Changed != 2 || r.Partial != 1 {
		t.Errorf("the import: %+v", r)
	}
	r := s.send(file, importer.ElsewhereAction{Withdraw: true, Only: func(i int) bool { return i == 0 }})
	if r.Rows != 1 || r.Changed != 1 || r.Unchanged+r.Partial != 0 {
		t.Errorf("its undo: %+v", r)
	}
	s.wantCompensated("o2", "5.00")
}

func TestWithdrawalCountsARecordOnce(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	const file = "order_no,amount,external\no1,5,a\no1,6,a" // the second row fails, since its number is taken
	s.send(file, importer.ElsewhereAction{})
	for _, c := range []struct {
		dryRun bool
		want   string
	}{{true, "5.00"}, {false, "0.00"}} {
		if r := s.send(file, importer.ElsewhereAction{Withdraw: true, DryRun: c.dryRun}); r.Changed != 1 || r.Unchanged != 1 {
			t.Errorf("dry run %t: %+v", c.dryRun, r)
		}
		s.wantCompensated("o1", c.want)
	}
}
