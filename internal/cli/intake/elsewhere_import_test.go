package intake

import (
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

func TestStoppedImportCountsItsRows(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	var posts atomic.Int32 // of which two look at the ledger, and the third is the first to record
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost && posts.Add(1) > 3 {
			w.WriteHeader(http.StatusForbidden)
			return
		}
		s.world.Server.ServeHTTP(w, r)
	}))
	defer server.Close()
	failing, err := client.New(server.URL, client.Options{Tokens: apitest.Owner, Tries: 1})
	s.check(err)
	s.ThisMerchant = failing.Merchant("m1")
	file := "order_no,amount\n" + strings.Repeat("o1,1\no2,1\n", 251) // more than one request takes
	for _, dryRun := range []bool{true, false} {
		posts.Store(map[bool]int32{true: 2}[dryRun])
		s.notes.Reset()
		err := new(App).importElsewhere(t.Context(), s.Session, s.open(file, importer.ElsewhereForm, nil), "", importer.ElsewhereAction{DryRun: dryRun})
		if says := strings.Contains(s.notes.String(), s.Call.Words.Say("elsewhere.stopped", "n", 500)); err == nil || says == dryRun {
			t.Errorf("dry run %t: %v, after %q", dryRun, err, &s.notes)
		}
	}
}

func TestImportCountsRowsThatLostACell(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	for row, want := range map[string]string{"o1,1,shipping": "", "o2,1,whim": s.Call.Words.Say("elsewhere.partial", "n", 1) + "\n"} {
		s.notes.Reset()
		s.check(new(App).importElsewhere(t.Context(), s.Session, s.open("order_no,amount,reason\n"+row, importer.ElsewhereForm, nil), "", importer.ElsewhereAction{}))
		if s.notes.String() != want {
			t.Errorf("%s: printed %q, want %q", row, &s.notes, want)
		}
	}
}

func TestUndoFailsUnlessRecordsWithoutASourceAreClaimed(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	paid := types.PaidElsewhereRequest{Money: apitest.CNY("1.00")}
	paid.External = importer.ElsewhereReference("o1", "", paid.Money, "")
	_, err := s.ThisMerchant.BatchPaidElsewhere(t.Context(), types.PaidElsewhereBatch{Rows: []types.PaidElsewhereRow{{OrderNo: "o1", PaidElsewhereRequest: paid}}})
	s.check(err)
	send := func(action importer.ElsewhereAction) error {
		return new(App).importElsewhere(t.Context(), s.Session, s.open("order_no,amount\no1,1", importer.ElsewhereForm, nil), "", action)
	}
	s.check(send(importer.ElsewhereAction{}))
	if err := send(importer.ElsewhereAction{Withdraw: true}); err == nil || !strings.Contains(err.Error(), "--undo-unsourced") {
		t.Errorf("a plain undo: %v", err)
	}
	s.check(send(importer.ElsewhereAction{Withdraw: true, Unsourced: true}))
	s.check(send(importer.ElsewhereAction{Withdraw: true})) // nothing is left to keep
}
