package route

import (
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/amends-ledger/amends/api/types"
)

func TestSchemasEndWithRegistration(t *testing.T) {
	t.Parallel()
	s := New(Options{Metrics: prometheus.NewRegistry()})
	money := s.Shape(types.Money{})
	s.Wrap(s)
	if p := money.Check([]byte(`{"amount":"1.00","currency":"CNY"}`)); p != nil {
		t.Errorf("a registered schema no longer validates: %v", p)
	}
	defer func() {
		if recover() == nil {
			t.Error("the registry returned a schema after registration")
		}
	}()
	s.Schema(types.Money{})
}
