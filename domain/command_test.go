package domain

import (
	"reflect"
	"slices"
	"testing"
)

// TestDeclarations fails for a command without a kind, and for a command or event that lacks an
// optional method that its fields call for. TestNeeds and TestAffected check payouts and orders.
func TestDeclarations(t *testing.T) {
	for _, zero := range allCommands {
		v := reflect.New(reflect.TypeOf(zero)).Elem()
		fill(v, "")
		c := v.Interface().(Command)
		if c.spec().kind == 0 {
			t.Errorf("the spec of %T has no kind", c)
		}
		id, _, _ := bookingOf(c)
		if v.FieldByName("Reference").IsValid() && id == "" {
			t.Errorf("%T has a Reference but no method booking: it could be booked twice", c)
		}
		if _, ok := ProfileOf(c); v.FieldByName("Profile").IsValid() && !ok {
			t.Errorf("%T has a Profile but not the methods profile and withProfile", c)
		}
		if !hasSubject(v.Type()) {
			continue
		}
		other := Subject{Pseudonym: "other"}
		if got, _ := PersonOf(withPerson(c, other)); got != other {
			t.Errorf("%T has a Subject, but its method person does not return what withLookup sets", c)
		}
	}
	quoteReference := []string{"PayoutSubmitted", "DuplicateSuspected", "BreakOpened", "PayoutClaimed", "TransferRejected", "PayoutPaid", "PayoutFailed"} // and book none
	for name := range eventTypes {
		e := exampleOf(t, name)
		v := reflect.ValueOf(e)
		if v.FieldByName("Reference").IsValid() && bookedBy(e) == "" && !slices.Contains(quoteReference, TypeName(e)) {
			t.Errorf("%T has a Reference but no method booked: its booking would not be stored", e)
		}
		if _, ok := PersonOf(e); hasSubject(v.Type()) && !ok {
			t.Errorf("%T has a Subject but no method person", e)
		}
	}
}

func hasSubject(typ reflect.Type) bool {
	switch typ.Kind() {
	case reflect.Pointer:
		return hasSubject(typ.Elem())
	case reflect.Struct:
		for f := range typ.Fields() {
			if f.IsExported() && hasSubject(f.Type) {
				return true
			}
		}
	}
	return typ == reflect.TypeFor[Subject]()
}

// The ledger checks some commands by their type, so no other type may pass for one of them.
func TestOnlyListedTypesAreCommands(t *testing.T) {
	for _, c := range []Command{&CompareSMS{}, &AddAgent{}, struct{ RequestPayout }{}} {
		for name, fingerprint := range map[string]func(){
			"AppendFingerprint": func() { _, _ = AppendFingerprint(nil, c) },
			"AppendSaid":        func() { _, _ = AppendSaid(nil, c, "") },
		} {
			func() {
				defer func() {
					if recover() == nil {
						t.Errorf("%s accepts %T", name, c)
					}
				}()
				fingerprint()
			}()
		}
	}
}
