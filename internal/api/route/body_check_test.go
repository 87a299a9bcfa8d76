package route

import (
	"context"
	"net/http"
	"net/http/httptest"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/amends-ledger/amends/api/types"
)

// A bulk route, which CheckJSON alone validates, gives the same value or the same problem as huma.
func TestBulkBody(t *testing.T) {
	mux := http.NewServeMux()
	api := humago.New(mux, config("test"))
	huma.Register(api, huma.Operation{OperationID: "plain", Method: http.MethodPost, Path: "/plain", Middlewares: huma.Middlewares{withProblems}},
		func(_ context.Context, in *struct{ Body types.OrdersPut }) (*Body[types.OrdersPut], error) {
			return OK(in.Body), nil
		})
	router := &Router{api: api}
	hold := func(hc huma.Context, next func(huma.Context)) {
		r, w := humago.Unwrap(hc)
		router.HoldBody(w, r, 2*maxBody)
		next(hc)
	}
	bulk := huma.Operation{OperationID: "bulk", Method: http.MethodPost, Path: "/bulk", MaxBodyBytes: 2 * maxBody, Middlewares: huma.Middlewares{hold}}
	huma.Register(api, router.withBodyCheck(api, bulk), func(_ context.Context, in *struct{ Body types.OrdersPut }) (*Body[types.OrdersPut], error) {
		return OK(in.Body), nil
	})
	sameWords := true
	compare := func(contentType, body string, status int) {
		var got [2]string
		for i, path := range []string{"/plain", "/bulk"} {
			if path == "/bulk" && body != "" {
				body += strings.Repeat(" ", maxBody) // for readBulk
			}
			w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodPost, path, strings.NewReader(body))
			r.Header.Set("Content-Type", contentType)
			if mux.ServeHTTP(w, r); w.Code != status {
				t.Errorf("%s %s: status %d, want %d", path, body, w.Code, status)
			}
			got[i] = w.Body.String()
		}
		if sameWords && got[0] != got[1] {
			t.Errorf("%s\nplain: %s\nbulk:  %s", body, got[0], got[1])
		}
	}
	const money = `{"amount":"1.00","currency":"CNY"}`
	order := func(more string) string { return `{"orders":[{"order_no":" e\u0301 ","total":` + money + more + `}]}` }
	for _, body := range []string{
		order(""), order(` , "\u0069tem" : "\\\"}" , "merge" : { "total_after_refunds" : false } `), "\xef\xbb\xbf" + order(`,"state":null,"refunded":null,"merge":{}`),
		order(`,"state":"s","customer_account":"c","payee":"p","version":"v","item":"i","other_numbers":["a"],"tracking_numbers":[],"refunded":` + money +
			`,"placed_at":"2026-01-01T00:00:00.5+08:00","completed_at":"2026-01-02T00:00:00Z","changed_at":"2026-01-03T00:00:00Z"` +
			`,"merge":{"keep":["state"],"total_after_refunds":true,"refunds":[{"reference":"r","money":` + money + `}]}`),
	} {
		compare("application/json", body, http.StatusOK)
	}
	for _, body := range []string{
		"", " ", "null", "[]", "{}", "{", `{"orders":[]}`, `{"orders":[null]}`, `{"orders":[{}]}`, order(`,"state":"` + "\xff" + `"`),
		order(`,"State":"s"`), order(`,"state":["]"]`), order(`,"merge":true `), order(`,"state":1`), order(`,"placed_at":"today"`), order(`,"placed_at":""`),
		order(`,"refunded":{"amount":"1,5","currency":"cny"}`), order(`,"merge":{"keep":[null,"all"]}`),
	} {
		compare("application/json", body, http.StatusBadRequest)
	}
	compare("text/csv", order(""), http.StatusUnsupportedMediaType)
	sameWords = false
	for _, body := range []string{order("") + "1", order(`,"":1`), order(`,"total":` + money), order(`,"misspelt":null`), order(`,"state":1e999`), "1"} {
		compare("application/json", body, http.StatusBadRequest)
	}
}

// Not parallel: it counts the allocations of the process.
func TestRejectingCostsLittleMemory(t *testing.T) {
	registry := newSchemas()
	list := func(item string, n int) string { return "[" + strings.Repeat(item+",", n) + "{}]" }
	const many = 100_000
	for _, c := range []struct {
		of         any
		body, want string
	}{
		{types.OrdersPut{}, `{"orders":` + list("{}", many) + `}`, "body.orders: expected array length <= 5000"},
		{types.OrdersPut{}, `{"orders":[{"merge":{"refunds":` + list("{}", many) + `}}]}`, "body.orders[0].merge.refunds: expected array length"},
		{types.OrdersPut{}, `{"other":` + list("{}", many) + `}`, "body.other: unexpected"},
		{types.OrdersPut{}, `{"orders":[{"state":` + list("{}", many) + `}]}`, "state: expected string"},
		{types.OrdersPut{}, `{"orders":` + list("{}", many) + `}x`, "invalid character"},
		{types.OrdersPut{}, `{` + strings.Repeat(`"orders":null,`, many) + `"orders":null}`, "duplicate"},
		{types.OrdersPut{}, `{"orders":` + list(`{"order_no":"1","total":{"amount":"1","currency":"CNY"}}`, 4_999) + `}`, "body.orders[4999]: expected required"},
		{types.WhatIf{}, `{"policy":{"label":` + list("{}", many) + `}}`, "at most 5000 values"},
	} {
		schema, body := schemaOf(registry, c.of), []byte(c.body)
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		p := CheckJSON(registry, schema, body)
		runtime.ReadMemStats(&after)
		if p == nil || !strings.Contains(p.Error(), c.want) {
			t.Errorf("%.50s: got %.300v, want %s", body, p, c.want)
		}
		if used := after.TotalAlloc - before.TotalAlloc; used > 8*uint64(len(body)) && !raceDetector() {
			t.Errorf("%.50s: %d bytes allocated for a body of %d", body, used, len(body))
		}
	}
}

// raceDetector reports whether pools drop their items at random, as that of package regexp then does.
func raceDetector() bool {
	info, ok := debug.ReadBuildInfo()
	return ok && slices.Contains(info.Settings, debug.BuildSetting{Key: "-race", Value: "true"})
}
