package api_test

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/internal/report/export"
)

func TestRefusalForLackOfSpaceIsReported(t *testing.T) {
	t.Parallel()
	for failure, want := range map[error]bool{syscall.ENOSPC: true, syscall.EIO: false} {
		reported := false
		w, err := apitest.Open(t.Context(), func(o *api.Options) {
			o.Upkeep.Health = func(context.Context) (types.Health, error) { return types.Health{}, failure }
			o.Upkeep.DiskFull = func() { reported = true }
		})
		if err != nil {
			t.Fatal(err)
		}
		request := httptest.NewRequest(http.MethodGet, "/v1/health", nil)
		request.Header.Set("Authorization", "Bearer "+string(apitest.Platform))
		w.Server.ServeHTTP(httptest.NewRecorder(), request)
		if err := w.Close(); err != nil || reported != want {
			t.Errorf("%v: reported %t, error %v", failure, reported, err)
		}
	}
}

type liveRails struct{ payout.Rails }

func (liveRails) InSandbox() bool { return false }

func TestPayoutWithoutSpaceIsReportedFromFastPathAndBatch(t *testing.T) {
	t.Parallel()
	var reported atomic.Bool
	w := openShopWith(t, func(o *api.Options) {
		// The request fails before it reaches the log, as it does in a vault without space.
		o.PayoutRouter = &payout.Router{
			RailsOf: func(string) payout.Rails { return liveRails{} },
			GoLive:  func(context.Context) error { return syscall.ENOSPC },
		}
		o.Upkeep.DiskFull = func() { reported.Store(true) }
	})
	const body = `{"order_no":"o1","reason":"shipping","money":{"amount":"1.00","currency":"CNY"}}`
	for route, content := range map[string]string{"payouts": "application/json", "payouts:batch": "application/x-ndjson"} {
		request := httptest.NewRequest(http.MethodPost, "/v1/merchants/m1/"+route, strings.NewReader(body))
		request.Header = http.Header{"Authorization": {"Bearer " + string(apitest.Owner)}, "Content-Type": {content}, "Idempotency-Key": {route}}
		response := httptest.NewRecorder()
		w.Server.ServeHTTP(response, request)
		if !reported.Swap(false) {
			t.Errorf("%s is not reported: %s", route, response.Body)
		}
	}
}

type failingWriter struct{ err error }

func (w failingWriter) Write([]byte) (int, error) { return 0, w.err }

func TestExportWithoutSpace(t *testing.T) {
	t.Parallel()
	for failure, want := range map[error]string{syscall.ENOSPC: "DISK_FULL", syscall.EIO: ""} {
		w := openShopWith(t, func(o *api.Options) {
			o.Upkeep.DiskFull = func() { t.Error("a failed export stops no payout") }
			o.ExportFormats = map[string]func(bool) export.Format{"csv": func(bom bool) export.Format {
				csv := api.ExportFormats()["csv"](bom)
				return export.Format{Name: "csv", Open: func(io.Writer) export.Writer {
					return csv.Open(failingWriter{&os.PathError{Op: "write", Path: "private", Err: failure}})
				}}
			}}
		})
		m := w.As(apitest.Owner).Merchant("m1")
		e, err := m.CreateExport(t.Context(), types.ExportRequest{What: "events"})
		if err == nil {
			e, err = m.AwaitExport(t.Context(), e.ID)
		}
		if err != nil || e.State != "failed" || e.Code != want || strings.Contains(e.Why, "private") {
			t.Errorf("%v: %+v, %v", failure, e, err)
		}
	}
}

func openShopWith(t *testing.T, change func(*api.Options)) *apitest.World {
	t.Helper()
	w, err := apitest.Open(t.Context(), change)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { w.Close() })
	if err := w.Shop(t.Context()); err != nil {
		t.Fatal(err)
	}
	return w
}
