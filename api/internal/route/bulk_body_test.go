package route

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/amends-ledger/amends/api/types"
)

// A BulkBody gives the same value or the same problem as a plain body.
func TestBulkBody(t *testing.T) {
	humaErrors()
	mux := http.NewServeMux()
	api := humago.New(mux, config("test"))
	huma.Register(api, huma.Operation{OperationID: "plain", Method: http.MethodPost, Path: "/plain"},
		func(_ context.Context, in *struct{ Body types.OrdersPut }) (*Body[types.OrdersPut], error) {
			return OK(in.Body), nil
		})
	huma.Register(api, huma.Operation{OperationID: "bulk", Method: http.MethodPost, Path: "/bulk", SkipValidateBody: true},
		func(_ context.Context, in *struct{ Body BulkBody[types.OrdersPut] }) (*Body[types.OrdersPut], error) {
			return OK(in.Body.Value), nil
		})
	compare := func(contentType, body string, status int) {
		var got [2]string
		for i, path := range []string{"/plain", "/bulk"} {
			w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodPost, path, strings.NewReader(body))
			r.Header.Set("Content-Type", contentType)
			if mux.ServeHTTP(w, r); w.Code != status {
				t.Errorf("%s %s: status %d, want %d", path, body, w.Code, status)
			}
			got[i] = w.Body.String()
		}
		if got[0] != got[1] {
			t.Errorf("%s\nplain: %s\nbulk:  %s", body, got[0], got[1])
		}
	}
	const money = `{"amount":"1.00","currency":"CNY"}`
	order := func(more string) string { return `{"orders":[{"order_no":" e\u0301 ","total":` + money + more + `}]}` }
	for _, body := range []string{
		order(""), "\xef\xbb\xbf" + order(`,"state":null,"refunded":null,"merge":{}`),
		order(`,"state":"s","customer_account":"c","payee":"p","version":"v","item":"i","refunded":` + money +
			`,"placed_at":"2026-01-01T00:00:00.5+08:00","completed_at":"2026-01-02T00:00:00Z","changed_at":"2026-01-03T00:00:00Z"` +
			`,"merge":{"keep":["state"],"total_after_refunds":true,"refunds":[{"reference":"r","money":` + money + `}]}`),
	} {
		compare("application/json", body, http.StatusOK)
	}
	for _, body := range []string{
		"", " ", "null", "[]", "{}", "{", `{"orders":[]}`, `{"orders":[null]}`, `{"orders":[{}]}`, order("") + "1", order(`,"state":"` + "\xff" + `"`),
		order(`,"State":"s"`), order(`,"":1`), order(`,"total":` + money), order(`,"state":1`), order(`,"placed_at":"today"`), order(`,"placed_at":""`),
		order(`,"misspelt":null`), order(`,"refunded":{"amount":"1,5","currency":"cny"}`), order(`,"merge":{"keep":[null,"all"]}`),
	} {
		compare("application/json", body, http.StatusBadRequest)
	}
	compare("text/csv", order(""), http.StatusUnsupportedMediaType)
}
