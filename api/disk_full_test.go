package api_test

import (
	"context"
	"net/http"
	"net/http/httptest"
	"syscall"
	"testing"

	"github.com/amends-ledger/amends/api"
	"github.com/amends-ledger/amends/api/apitest"
	"github.com/amends-ledger/amends/api/types"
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
