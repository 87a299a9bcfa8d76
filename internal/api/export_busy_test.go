package api_test

import (
	"context"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

func TestExportDuringAnotherNodesErasure(t *testing.T) {
	t.Parallel()
	w := openShopWith(t, func(o *api.Options) {
		o.ErasureLock = func(context.Context) (func(), error) { return nil, pgsql.ErrBusy }
	})
	m := w.As(apitest.Owner).Merchant("m1")
	e, err := m.CreateExport(t.Context(), types.ExportRequest{What: "payouts"})
	if err == nil {
		e, err = m.AwaitExport(t.Context(), e.ID)
	}
	if err != nil || e.State != "failed" || e.Code != "BUSY" {
		t.Errorf("got %+v, %v", e, err)
	}
}
