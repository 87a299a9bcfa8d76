package route

import (
	"net/http"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/amends-ledger/amends/api/types"
)

func TestSchemasEndWithRegistration(t *testing.T) {
	t.Parallel()
	s := New(Options{Metrics: prometheus.NewRegistry()})
	money := s.Schema(types.Money{})
	s.Wrap(s, func(_ func(http.Handler) http.Handler, next http.Handler) http.Handler { return next })
	if p := CheckJSON(s.OpenAPI().Components.Schemas, money, []byte(`{"amount":"1.00","currency":"CNY"}`)); p != nil {
		t.Errorf("a registered schema no longer validates: %v", p)
	}
	defer func() {
		if recover() == nil {
			t.Error("the registry returned a schema after registration")
		}
	}()
	s.Schema(types.Money{})
}
