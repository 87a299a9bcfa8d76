package route

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
)

func TestNamesAreExact(t *testing.T) {
	type Ticket struct {
		Task   string           `json:"task"`
		Limits []map[string]int `json:"limits,omitempty"`
		Labels map[string]int   `json:"labels,omitempty" maxProperties:"1"`
	}
	mux := checkedRoute[Ticket]()
	for body, want := range map[string][]string{
		`{"task":"a","limits":[{"CNY":1}]}`:   nil,
		`{"task":"a","limits":[{"CNY":"1"}]}`: {"body.limits[0].CNY"},
		`{"task":"a","labels":{"a":1}}`:       nil,
		`{"task":"a","labels":{"a":1,"b":2}}`: {"body.labels"},
		`{"task":"a","Limits":null}`:          nil,
		`{"task":"a","limit":null}`:           {"body.limit"},
		`{"task":"a","Task":null}`:            {"body"},
		`{"Task":"a"}`:                        {"body.Task", "body"},
		`{"ta\u017fk":"a"}`:                   {"body.ta\u017fk", "body"}, // a long s folds to s
	} {
		w := httptest.NewRecorder()
		mux.ServeHTTP(w, httptest.NewRequest(http.MethodPost, "/", strings.NewReader(body)))
		var p types.Problem
		var got []string
		if w.Code != http.StatusOK {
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
