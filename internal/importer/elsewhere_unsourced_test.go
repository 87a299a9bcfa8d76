package importer_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/importer"
)

// storeUnsourced records rows such as "o1,5" as 0.11.0 did, for a table and by hand alike.
func (s *pastShop) storeUnsourced(rows string) {
	s.t.Helper()
	var batch types.PaidElsewhereBatch
	for row := range strings.FieldsSeq(rows) {
		order, amount, _ := strings.Cut(row, ",")
		paid := types.PaidElsewhereRequest{Money: apitest.CNY(amount + ".00")}
		paid.External = importer.ElsewhereReference(order, "", paid.Money, "")
		batch.Rows = append(batch.Rows, types.PaidElsewhereRow{OrderNo: order, PaidElsewhereRequest: paid})
	}
	_, err := s.owner.BatchPaidElsewhere(s.t.Context(), batch)
	s.check(err)
}

func TestUndoOfRecordsWithoutASource(t *testing.T) {
	t.Parallel()
	const (
		both   = "order_no,amount\no1,5\no2,5"
		dated  = "order_no,amount,paid_at\no1,5,12.21\no2,5,12.22" // 0.11.0 read no such day
		longer = both + "\no3,5"
	)
	type counts struct{ withdrawn, kept, unsourced int }
	for name, c := range map[string]struct {
		sinceUpgrade    []string
		undone          string
		plain, declared counts
	}{
		"before only":         {nil, both, counts{0, 0, 2}, counts{2, 0, 0}},
		"with days":           {nil, dated, counts{0, 0, 2}, counts{2, 0, 0}},
		"before and after":    {[]string{both}, both, counts{0, 0, 2}, counts{2, 0, 0}},
		"longer after":        {[]string{longer}, longer, counts{1, 0, 2}, counts{3, 0, 0}},
		"another table after": {[]string{both, "order_no,amount\no2,5"}, both, counts{0, 0, 2}, counts{1, 1, 0}},
	} {
		for unsourced, want := range map[bool]counts{false: c.plain, true: c.declared} {
			s := openPastShop(t)
			s.storeUnsourced("o1,5 o2,5")
			for _, file := range c.sinceUpgrade {
				s.send(file, importing)
			}
			if r := s.send(c.undone, importer.ElsewhereAction{DryRun: true}); r.Own == 0 || r.Unsourced != 2 {
				t.Errorf("%s: the preview is %+v", name, r)
			}
			for _, dryRun := range []bool{true, false} {
				r := s.send(c.undone, importer.ElsewhereAction{Withdraw: true, Unsourced: unsourced, DryRun: dryRun})
				if got := (counts{r.Changed, r.Kept, r.Unsourced}); got != want || r.Failed > 0 {
					t.Errorf("%s, unsourced %t, dry run %t: %+v, want %+v", name, unsourced, dryRun, r, want)
				}
			}
			s.wantCompensated("o1", map[bool]string{false: "5.00", true: "0.00"}[unsourced])
		}
	}
}

func TestUndoOfAddedRowsLeavesOlderRecordsUnmentioned(t *testing.T) {
	t.Parallel()
	const grown = "order_no,amount\no1,5\no2,5"
	s := openPastShop(t)
	s.storeUnsourced("o1,5")
	s.send(grown, importing)
	r := s.send(grown, importer.ElsewhereAction{Withdraw: true, Only: func(int) bool { return true }})
	if r.Changed != 1 || r.Kept != 1 || r.Unsourced > 0 {
		t.Errorf("%+v", r)
	}
}

func TestRecordWithoutASourceIsUndoneForOneRow(t *testing.T) {
	t.Parallel()
	const twice = "order_no,amount\no1,5\no1,5"
	s := openPastShop(t)
	s.storeUnsourced("o1,5")
	s.send(twice, importing)
	order, err := s.owner.Order(t.Context(), "o1")
	s.check(err)
	for _, record := range order.PaidElsewhere {
		if !slices.Contains(record.Sources, domain.SourceUnknown) {
			_, err = s.owner.WithdrawPaidElsewhere(t.Context(), "o1", record.Number)
			s.check(err)
		}
	}
	if r := s.send(twice, importer.ElsewhereAction{Withdraw: true, Unsourced: true, DryRun: true}); r.Changed != 1 || r.Own != 1 {
		t.Errorf("%+v", r)
	}
}
