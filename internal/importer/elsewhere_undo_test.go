package importer_test

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/text/texts"
)

var importing, undoing = importer.ElsewhereAction{}, importer.ElsewhereAction{Withdraw: true}

func (s *pastShop) wantUndone(file string, withdrawn, kept int) {
	s.t.Helper()
	for _, dryRun := range []bool{true, false} {
		if r := s.send(file, importer.ElsewhereAction{Withdraw: true, DryRun: dryRun}); r.Changed != withdrawn || r.Kept != kept || r.Failed > 0 {
			s.t.Errorf("undoing %q, dry run %t: %+v", file, dryRun, r)
		}
	}
}

func TestUndoLeavesWhatAnotherUploadStandsFor(t *testing.T) {
	t.Parallel()
	const first, corrected = "order_no,amount\no1,5\no2,60", "order_no,amount,paid_at\no1,5,2020-01-01\no2,6,2020-01-01"
	for _, files := range [][2]string{{first, corrected}, {corrected, first}} {
		s := openPastShop(t)
		s.send(first, importing)
		s.send(corrected, importing)
		s.wantUndone("order_no,amount\no1,5", 0, 1) // which nobody has uploaded
		s.wantUndone(files[0], 1, 1)
		s.wantUndone(files[0], 0, 1)
		s.wantCompensated("o1", "5.00")
		s.wantUndone(files[1], 2, 0)
		s.wantCompensated("o1", "0.00")
		s.wantCompensated("o2", "0.00")
	}
}

func TestUndoLeavesARecordByHandWithTheRowsReference(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	five := apitest.CNY("5.00")
	_, err := s.owner.RecordPaidElsewhere(t.Context(), "o1", types.PaidElsewhereRequest{Money: five, External: importer.ElsewhereReference("o1", "", five, "")})
	s.check(err)
	s.send("order_no,amount\no1,5", importing)
	s.wantUndone("order_no,amount\no1,5", 0, 1)
	s.wantCompensated("o1", "5.00")
}

func TestRecordOfManyUploadsOutlivesTheirUndoing(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	for _, action := range []importer.ElsewhereAction{importing, undoing} {
		for n := range 11 {
			s.send(fmt.Sprint("order_no,amount\no1,5\no2,", n+1), action)
		}
	}
	s.wantCompensated("o1", "5.00")
	s.wantCompensated("o2", "0.00")
}

func TestOwnerCannotUndoThePlatformsUpload(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	const platforms, owners = "order_no,amount\no1,5", "order_no,amount\no1,5\no2,5"
	_, table, err := s.read(platforms, importing)
	s.check(err)
	_, err = table.Send(t.Context(), s.As(apitest.Platform).Merchant("m1"), importing)
	s.check(err)
	s.send(owners, importing)
	if r := s.send(platforms, undoing); r.Failed != 1 {
		t.Errorf("%+v", r)
	}
	s.wantUndone(owners, 1, 1)
	s.wantCompensated("o1", "5.00")
}

func TestDottedDays(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	for _, day := range []string{"12.21", "12.22", "12月21日", "2020-12-22", "12.1", "12.10", "2020-12-10"} {
		s.send("订单号,金额,日期\no1,5,"+day, importing)
	}
	s.wantCompensated("o1", "15.00")
}

// Release 0.12.0 named a table by the rows that it recorded.
func TestUndoOfATableWhoseDividerLeftRowsOut(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	s.send("订单号,金额\no1,5", importing)
	if r := s.send("订单号,金额\no1,5\n以下未打款,\no2,5", undoing, "-3-4"); r.Changed != 1 {
		t.Errorf("%+v", r)
	}
}

func TestCodePageFollowsTheCurrency(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	for merchant, want := range map[string]string{"m1": "gb18030", "unknown": ""} {
		if page, err := importer.CodePageOf(t.Context(), s.As(apitest.Platform), merchant); page != want || err != nil {
			t.Errorf("%q: %q, %v", merchant, page, err)
		}
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.Header.Del("Authorization")
		s.Server.ServeHTTP(w, r)
	}))
	defer server.Close()
	stranger, err := client.New(server.URL, client.Options{Tokens: apitest.Owner})
	s.check(err)
	if _, err := importer.CodePageOf(t.Context(), stranger, "m1"); err == nil {
		t.Error("a missing token passes for an unknown merchant")
	}
}

func TestEmptyCellsCountAgainstTheLimitOfAllSheets(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	for sheets, isRefused := range map[int]bool{1: false, 3: true} {
		book := excelize.NewFile()
		for n := range sheets {
			name := fmt.Sprint("w", n)
			_, err := book.NewSheet(name)
			s.check(errors.Join(err, book.SetSheetRow(name, "A1", &[]string{"订单号", "金额"}), book.SetSheetRow(name, "A2", &[]any{"o1", n + 1}), book.SetCellStr(name, "XFD2", "-")))
		}
		file, err := book.WriteToBuffer()
		s.check(errors.Join(err, book.Close()))
		in, err := importer.Open(file, importer.ElsewhereForm, importer.Options{Say: texts.In("en").Say, MaxBytes: 600_000})
		s.check(err)
		if _, err := importer.ReadElsewhere(t.Context(), s.owner, in, importer.Terms{Currency: "CNY", Zone: time.UTC}); err != nil || (in.Mistakes.Count() > 0) != isRefused {
			t.Errorf("%d sheets: %v, %v", sheets, err, in.Mistakes.First)
		}
		s.check(in.Close())
	}
}
