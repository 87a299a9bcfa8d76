package domain

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

var writeExamples = flag.Bool("write-examples", false, "write testdata/events/*.json of event types, and of members, that have none; never changes one")

// example is a stored event, as testdata/events has one for every type and version.
type example struct {
	Type    string          `json:"type"`
	Version int             `json:"version"`
	Data    json.RawMessage `json:"data"`
	Meta    json.RawMessage `json:"meta"`
}

func exampleFile(typeAndVersion string) string {
	return filepath.Join("testdata", "events", strings.Replace(typeAndVersion, "/", ".v", 1)+".json")
}

// exampleFiles are the examples of a type and version: the first as it was stored when
// the type was new, and NAME.v1.2.json and so on with members that came later.
func exampleFiles(typeAndVersion string) []string {
	first := exampleFile(typeAndVersion)
	files := []string{first}
	for n := 2; ; n++ {
		next := strings.TrimSuffix(first, "json") + strconv.Itoa(n) + ".json"
		if _, err := os.Stat(next); err != nil {
			return files
		}
		files = append(files, next)
	}
}

// TestStoredEvents decodes what was stored once and must decode for ever, field
// by field, and come out the same when it is stored again.
func TestStoredEvents(t *testing.T) {
	if *writeExamples {
		writeMissingExamples(t)
	}
	files, err := filepath.Glob(filepath.Join("testdata", "events", "*.json"))
	if err != nil {
		t.Fatal(err)
	}
	known := 0
	for name := range eventTypes {
		t.Run(name, func(t *testing.T) {
			examples := exampleFiles(name)
			known += len(examples)
			for _, file := range examples {
				checkExample(t, file, name)
			}
			for _, path := range unproved(t, name) {
				t.Errorf("every example leaves %s empty, so none proves anything of it (run the test with -write-examples once)", path)
			}
		})
	}
	if len(files) != known {
		t.Errorf("there are %d examples, %d of them of known event types and versions", len(files), known)
	}
}

func checkExample(t *testing.T, file, name string) {
	t.Helper()
	x := readExample(t, file)
	if stored := fmt.Sprintf("%s/%d", x.Type, x.Version); stored != name {
		t.Fatalf("%s holds %s", file, stored)
	}
	e, err := Decode(x.Type, x.Version, x.Data)
	if err != nil {
		t.Fatal(err)
	}
	meta, of, err := DecodeMeta(x.Meta)
	if err != nil {
		t.Fatal(err)
	}
	s, err := Encode(e, meta, 0, of)
	if err != nil {
		t.Fatal(err)
	}
	// Were the type ever upcast, it would be stored as its newest version.
	if latest, version := EventName(e); s.Type != latest || s.Version != version {
		t.Errorf("%s is stored again as %s/%d, but it is %s/%d", file, s.Type, s.Version, latest, version)
	}
	if diff := cmp.Diff(compact(t, x.Data), string(s.Data)); diff != "" {
		t.Errorf("%s stored again, the data differ:\n%s", file, diff)
	}
	if diff := cmp.Diff(compact(t, x.Meta), string(s.Meta)); diff != "" {
		t.Errorf("%s stored again, the metadata differ:\n%s", file, diff)
	}
}

// unproved names the fields that every example of a type leaves empty.
func unproved(t testing.TB, name string) (paths []string) {
	t.Helper()
	for i, file := range exampleFiles(name) {
		x := readExample(t, file)
		e, err := Decode(x.Type, x.Version, x.Data)
		if err != nil {
			t.Fatal(err)
		}
		empty := zeroFields(reflect.ValueOf(e), name)
		if i == 0 {
			paths = empty
		}
		paths = slices.DeleteFunc(paths, func(p string) bool { return !slices.Contains(empty, p) })
	}
	return paths
}

func readExample(t testing.TB, file string) (x example) {
	t.Helper()
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatalf("%v (run the test with -write-examples once)", err)
	}
	if err := json.Unmarshal(data, &x); err != nil {
		t.Fatal(err)
	}
	return x
}

func compact(t testing.TB, data []byte) string {
	t.Helper()
	var b bytes.Buffer
	if err := json.Compact(&b, data); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// zeroFields names the stored fields of a value, at any depth, that are empty.
func zeroFields(v reflect.Value, path string) (out []string) {
	if v.IsZero() {
		if v.Kind() == reflect.Struct && v.NumField() == 0 {
			return nil
		}
		return []string{path}
	}
	switch v.Kind() {
	case reflect.Pointer:
		return zeroFields(v.Elem(), path)
	case reflect.Slice:
		for i := range v.Len() {
			out = append(out, zeroFields(v.Index(i), fmt.Sprintf("%s[%d]", path, i))...)
		}
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[time.Time]() {
			return nil
		}
		for i := range v.NumField() {
			if field := v.Type().Field(i); field.Tag.Get("json") != "-" {
				out = append(out, zeroFields(v.Field(i), path+"."+field.Name)...)
			}
		}
	}
	return out
}

// sampleTexts make examples read like events; other fields hold their own names.
var sampleTexts = map[string]string{
	"payout_no": "P2V7K9M4X1QRT8WY6ZJ3N", "challenge": "P2V7K9M4X1QRT8WY6ZJ3N-1", "dispute": "P2V7K9M4X1QRT8WY6ZJ3N-D1",
	"earlier": "PC0FJ5H8B3S6E2DGA7K4M", "reference": "bank-2026-0302-17", "merchant": "m_8", "agent": "amy", "approver": "boss", "account": "amy",
	"currency": "CNY", "reason": "shipping", "entry": "order_detail", "order_no": "2026030100017", "external": "CLAIM-77",
	"pseudonym": "cu_8d1f03", "commitment": "b3cQb6p0yqkY5vJx2m1VY3c0yXl8GkK0p1v2u3w4x5Y", "customer": "cu_8d1f03",
	"payee": "cu_8d1f03", "link": "https://pay.shop.example/confirm/1", "phone": "ph_5e77aa", "buyer_note": "with apologies", "rail_note": "shipping", "note": "shipping",
	"internal_note": "called twice", "label": "小額打款", "reason_label": "補運費", "day": "2026-03-02", "month": "2026-03",
	"confirm": "sms", "new_account": "confirmed", "because": "mistake", "delivery": "credited", "by": "sms", "rail": "sandbox", "rail_id": "420000123420260302", "code": "ACCOUNT_CLOSED",
	"provider": "inbox", "message_id": "msg-3001", "why": "the customer asked", "zone": "Asia/Shanghai", "policy": "standard",
	"mode": "POP-SOP", "entity_type": "jingxi_enterprise", "limit": "500.00", "used": "480.00", "asked": "12.30", "unit": "CNY",
	"name": "daily_amount", "state": "completed", "outcome": "upheld", "finding": "F-2026-4", "about": "wallet",
	"id": "2026030100017", "eligible_modes": "POP-SOP", "eligible_entity_types": "jingxi_enterprise", "ineligible_modes": "FBP",
	"ineligible_entity_types": "natural_person", "order_states_denied": "locked", "reasons_allowed": "shipping",
	"reasons_denied": "fee", "payouts": "P2V7K9M4X1QRT8WY6ZJ3N",
	"statement": "2026-03-02", "break": "2026-03-02-B1", "kind": "STATE_DIFFERS", "resolution": "rail_corrected",
	"evidence": "statement 2026-03-02", "head": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08",
	"hash": "n4bQgYhMfWWaL-qgxVrQFaO_TxsrC4Is0V1sFbDwCgg", "expected": "P2V7K9M4X1QRT8WY6ZJ3N",
	"command": "CancelPayout", "permissions": "initiate", "agreement_version": "3", "version": "3",
}

// TestNames: every event type is named once, under a version, and is in the table.
func TestNames(t *testing.T) {
	seen := map[string]bool{}
	for name := range eventTypes {
		e := exampleOf(t, name)
		typ, version := EventName(e)
		seen[fmt.Sprintf("%s/%d", typ, version)] = true
		if goName := reflect.TypeOf(e).Name(); goName != typ {
			t.Errorf("event %s is stored as %s", goName, typ)
		}
		if len(typ) > 64 {
			t.Errorf("%s is longer than a store takes", typ)
		}
	}
	for name := range eventTypes {
		if !seen[name] {
			t.Errorf("nothing is stored as %s any more", name)
		}
	}
	for _, c := range allCommands {
		if goName := reflect.TypeOf(c).Name(); CommandName(c) != goName {
			t.Errorf("command %s is called %s", goName, CommandName(c))
		}
	}
}

func TestDecodeUnknown(t *testing.T) {
	for _, x := range []struct {
		typ     string
		version int
		data    string
		want    string
	}{
		{"PayoutPaid", 2, `{}`, "decode event: type PayoutPaid version 2 is not known to this release"},
		{"Nonsense", 1, `{}`, "decode event: type Nonsense version 1 is not known to this release"},
		{"PayoutPaid", 1, `{"money":12.3}`, "decode PayoutPaid: "},
		{"PayoutPaid", 1, `{"money":{"amount":"1e3","currency":"CNY"}}`, "decode PayoutPaid: "},
		{"PayoutPaid", 1, `{`, "decode PayoutPaid: "},
	} {
		_, err := Decode(x.typ, x.version, []byte(x.data))
		if err == nil || !strings.HasPrefix(err.Error(), x.want) {
			t.Errorf("%s %s: %v, want %s", x.typ, x.data, err, x.want)
		}
	}
	if _, _, err := DecodeMeta([]byte("[]")); err == nil {
		t.Error("metadata that are no object were read")
	}
}

// TestMetaOfLaterEvents: only the first event of a command carries its key.
func TestMetaOfLaterEvents(t *testing.T) {
	meta := Meta{Key: "k", Fingerprint: "f", Actor: byOwner, EffectiveAt: time.Date(2026, 3, 2, 10, 0, 0, 0, time.FixedZone("", 3600))}
	first, err := Encode(ServiceOpened{}, meta, 0, 3)
	if err != nil {
		t.Fatal(err)
	}
	second, err := Encode(ServiceOpened{}, meta, 1, 3)
	if err != nil {
		t.Fatal(err)
	}
	if !FirstOfCommand(first.Meta) || FirstOfCommand(second.Meta) {
		t.Errorf("first %s, second %s", first.Meta, second.Meta)
	}
	m, of, err := DecodeMeta(first.Meta)
	if err != nil || m.Key != "k" || m.Fingerprint != "f" || of != 3 || m.Actor != byOwner || m.EffectiveAt.Location() != time.UTC {
		t.Errorf("%+v %d %v", m, of, err)
	}
	m, of, err = DecodeMeta(second.Meta)
	if err != nil || m.Key != "" || m.Fingerprint != "" || of != 0 || !m.EffectiveAt.Equal(meta.EffectiveAt) {
		t.Errorf("%+v %d %v", m, of, err)
	}
}

func FuzzDecode(f *testing.F) {
	names := make([]string, 0, len(eventTypes))
	for name := range eventTypes {
		names = append(names, name)
	}
	slices.Sort(names)
	for i, name := range names {
		f.Add(uint(i), []byte(readExample(f, exampleFile(name)).Data))
	}
	f.Fuzz(func(t *testing.T, which uint, data []byte) {
		typ, _, _ := strings.Cut(names[which%uint(len(names))], "/")
		e, err := Decode(typ, 1, data)
		if err != nil {
			return
		}
		// What decodes can be stored, and reads back as the same.
		s, err := Encode(e, Meta{}, 0, 1)
		if err != nil {
			if strings.Contains(err.Error(), "year outside of range") {
				return // JSON has no such dates
			}
			t.Fatal(err)
		}
		again, err := Decode(s.Type, s.Version, s.Data)
		if err != nil {
			if bytes.Contains(s.Data, []byte(`"currency":""`)) {
				return // an amount that was left out; decide makes no event without one
			}
			t.Fatalf("%s: %v", s.Data, err)
		}
		if twice, err := Encode(again, Meta{}, 0, 1); err != nil || !bytes.Equal(twice.Data, s.Data) {
			t.Fatalf("%s became %s (%v)", s.Data, twice.Data, err)
		}
	})
}
