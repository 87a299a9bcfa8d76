package level

import (
	"reflect"
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestEverythingStoredIsDeclared(t *testing.T) {
	var walk func(path string, typ reflect.Type)
	walk = func(path string, typ reflect.Type) {
		if level, ok := declared()[path]; !ok || level > domain.Level {
			t.Errorf("levels.txt needs the line: %d %s (or 0, if older releases can ignore it)", domain.Level, path)
		}
		for typ.Kind() == reflect.Pointer || typ.Kind() == reflect.Slice || typ.Kind() == reflect.Map {
			typ = typ.Elem()
		}
		if typ.Kind() != reflect.Struct {
			return
		}
		for f := range typ.Fields() {
			if name, stored := fieldPath(path, f); stored {
				walk(name, f.Type)
			}
		}
	}
	for _, name := range domain.EventNames() {
		e, err := domain.Decode(name, 1, []byte("{}"))
		if err != nil {
			t.Fatal(err)
		}
		if _, copied := e.(domain.PolicyAdopted); !copied {
			walk(name, reflect.TypeOf(e))
		}
	}
}

func TestOf(t *testing.T) {
	payee := domain.Policy{PayeeNotOnOrder: "require_approval"}
	for _, c := range []struct {
		event domain.Event
		want  Need
	}{
		{domain.PayoutRequested{Payout: "P1"}, Need{}},
		{domain.PolicyAdopted{Policy: payee}, Need{}},
		{domain.PolicyPublished{Policy: payee}, Need{10, "PolicyPublished.policy.payee_not_on_order"}},
		{domain.RecoveryStarted{}, Need{10, "RecoveryStarted"}},
		{domain.PayoutRequested{PayoutTerms: domain.PayoutTerms{Session: "s"}}, Need{10, "PayoutRequested.session"}},
		{domain.PermissionsGranted{Permissions: []string{"view"}}, Need{}},
		{domain.PermissionsGranted{Permissions: []string{"view", "approve"}}, Need{10, "PermissionsGranted.permissions=approve"}},
	} {
		if got := Of([]domain.Event{c.event}); got != c.want {
			t.Errorf("%+v needs %v, want %v", c.event, got, c.want)
		}
	}
}
