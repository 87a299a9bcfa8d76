package route

import (
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/amends-ledger/amends/api/types"
)

func TestNamesAreExact(t *testing.T) {
	type Ticket struct {
		Task   string           `json:"task"`
		Limits []map[string]int `json:"limits,omitempty"`
	}
	mux := http.NewServeMux()
	op := huma.Operation{OperationID: "add", Method: http.MethodPost, Path: "/", Middlewares: huma.Middlewares{withProblems}}
	huma.Register(humago.New(mux, config("test")), op, func(context.Context, *struct{ Body Ticket }) (*struct{}, error) { return nil, nil })
	for body, want := range map[string][]string{
		`{"task":"a","limits":[{"CNY":1}]}`:   nil,
		`{"task":"a","limits":[{"CNY":"1"}]}`: {"body.limits[0].CNY"},
		`{"Task":"a"}`:                        {"body", "body.Task"},
		`{"ta\u017fk":"a"}`:                   {"body", "body.ta\u017fk"}, // a long s folds to s
	} {
		w := httptest.NewRecorder()
		mux.ServeHTTP(w, httptest.NewRequest(http.MethodPost, "/", strings.NewReader(body)))
		var p types.Problem
		var got []string
		if w.Code != http.StatusNoContent {
			if err := json.Unmarshal(w.Body.Bytes(), &p); err != nil || w.Code != http.StatusBadRequest || w.Header().Get("Content-Type") != problemJSON {
				t.Fatalf("%s: %d %s %s", body, w.Code, w.Header(), w.Body)
			}
		}
		for _, mistake := range p.Errors {
			got = append(got, mistake.Location)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: errors at %q, want %q", body, got, want)
		}
	}
}
