package domain

import (
	"encoding/json"
	"os"
	"reflect"
	"strconv"
	"strings"
	"testing"
	"time"
)

func writeMissingExamples(t *testing.T) {
	for name := range eventTypes {
		file := exampleFile(name)
		if _, err := os.Stat(file); err == nil {
			if len(unproved(t, name)) == 0 {
				continue
			}
			file = strings.TrimSuffix(file, "json") + strconv.Itoa(len(exampleFiles(name))+1) + ".json"
		}
		e := exampleOf(t, name)
		meta := Meta{
			Key: "order-17", Fingerprint: "q2hV5Z0bT8yJmX3cK7dPwA", Actor: Actor{RoleAgent, "amy"},
			EffectiveAt: time.Date(2026, 3, 2, 2, 0, 0, 123456789, time.UTC),
		}
		s, err := Encode(e, meta, 0, 2)
		if err != nil {
			t.Fatal(err)
		}
		data, err := json.MarshalIndent(example{s.Type, s.Version, s.Data, s.Meta}, "", "  ")
		if err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, append(data, '\n'), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// exampleOf is an event of this type with every field filled.
func exampleOf(t testing.TB, name string) Event {
	t.Helper()
	e, err := eventTypes[name]([]byte("{}"))
	if err != nil {
		t.Fatal(err)
	}
	v := reflect.New(reflect.TypeOf(e)).Elem()
	fill(v, "")
	return v.Interface().(Event)
}

// fill puts something into every field.
func fill(v reflect.Value, name string) {
	switch p := v.Addr().Interface().(type) {
	case *Money:
		*p = Money{1230, "CNY"}
		return
	case *Percent:
		*p = 125_000
		return
	case *time.Time:
		*p = time.Date(2026, 3, 1, 16, 0, 0, 0, time.UTC)
		return
	case *Rule:
		*p = RuleQuotaExceeded
		return
	case *ProviderState: // not an SMS provider
		*p = ProviderFailed
		return
	case *AccessAction:
		*p = AccessInvited
		return
	case *ClaimKind:
		*p = ClaimAccount
		return
	case *EpochCause:
		*p = EpochRestored
		return
	case *PayeeOrigin:
		*p = PayeeReplaced
		return
	case *PayoutState: // not an order's
		*p = AwaitingSMS
		return
	}
	switch v.Kind() {
	case reflect.String:
		if v.SetString(sampleTexts[name]); v.String() == "" {
			v.SetString("a " + name)
		}
	case reflect.Int, reflect.Int64:
		v.SetInt(3)
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fill(v.Elem(), name)
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		fill(v.Index(0), name)
	case reflect.Map:
		samples := map[string]string{"shipping": "補運費"}
		if name == "order_states" {
			samples = map[string]string{"S3": OrderPaid}
		}
		v.Set(reflect.ValueOf(samples))
	case reflect.Struct:
		for i := range v.NumField() {
			tag, _, _ := strings.Cut(v.Type().Field(i).Tag.Get("json"), ",")
			fill(v.Field(i), tag)
		}
	default:
		panic("fill " + v.Type().String())
	}
}
