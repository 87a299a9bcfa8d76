package route

import (
	"context"
	"net/http"
	"net/http/httptest"
	"reflect"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/amends-ledger/amends/api/types"
)

// checkedRoute serves a route that returns its body.
func checkedRoute[B any]() http.Handler {
	mux := http.NewServeMux()
	api := humago.New(mux, config("test"))
	op := huma.Operation{OperationID: "echo", Method: http.MethodPost, Path: "/", MaxBodyBytes: 2 * maxBody}
	huma.Register(api, (&Router{api: api}).withBodyCheck(api, op), func(_ context.Context, in *Body[B]) (*Body[B], error) { return in, nil })
	return mux
}

// A body gives the same value or the same problem at any size.
func TestBulkBody(t *testing.T) {
	mux := checkedRoute[types.OrdersPut]()
	compare := func(contentType, body string, status int) {
		var got [2]string
		for i, size := range []string{"plain", "bulk"} {
			if size == "bulk" && body != "" {
				body += strings.Repeat(" ", maxBody) // for growLists
			}
			w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodPost, "/", strings.NewReader(body))
			r.Header.Set("Content-Type", contentType)
			if mux.ServeHTTP(w, r); w.Code != status {
				t.Errorf("%s %s: status %d, want %d", size, body, w.Code, status)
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
	for _, body := range []string{order("") + "1", order(`,"":1`), order(`,"total":` + money), order(`,"misspelt":null`), order(`,"state":1e999`), "1"} {
		compare("application/json", body, http.StatusBadRequest)
	}
}

// A body that states no length is checked too, as one that was built in this process may be.
func TestBodyWithoutALength(t *testing.T) {
	for body, want := range map[string]int{`{"amount":"1","currency":"CNY"}`: http.StatusOK, `{"amount":"x","currency":"CNY"}`: http.StatusBadRequest} {
		w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodPost, "/", strings.NewReader(body))
		r.ContentLength = 0
		if checkedRoute[types.Money]().ServeHTTP(w, r); w.Code != want {
			t.Errorf("%s: status %d, want %d", body, w.Code, want)
		}
	}
}

func TestReadTidiesTexts(t *testing.T) {
	registry := newSchemas()
	var q types.PayoutRequest
	body := `{"money":{"amount":"1","currency":"CNY"},"reason":"shipping","order_no":" e\u0301 ","additional_to":[" P1"]}`
	if p := NewShape(registry, schemaOf(registry, q), reflect.TypeOf(q)).Read([]byte(body), &q); p != nil || q.OrderNo != "\u00e9" || (*q.AdditionalTo)[0] != "P1" {
		t.Errorf("got %+v, %v", q, p)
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
		shape, body := NewShape(registry, schemaOf(registry, c.of), nil), []byte(c.body)
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		p := shape.Check(body)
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
