package api

import (
	"encoding/json"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/payouts"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
)

// humaReads is how huma reads a body: twice, against the schema in between.
func humaReads(s *Server, body []byte, row bool) (any, error) {
	var v any
	if err := route.StrictJSON(body, &v); err != nil {
		return nil, err
	}
	var into any = &types.PayoutRequest{}
	schema := &huma.Schema{Ref: route.SchemaPrefix + "PayoutRequest"}
	if row {
		into, schema = &types.BatchRequest{}, &huma.Schema{Ref: route.SchemaPrefix + "BatchRequest"}
	}
	route.ExactNames(v)
	res := &huma.ValidateResult{}
	huma.Validate(s.OpenAPI().Components.Schemas, schema, huma.NewPathBuffer(nil, 0), huma.ModeWriteToServer, v, res)
	if len(res.Errors) > 0 {
		return nil, res.Errors[0]
	}
	return into, route.StrictJSON(body, into)
}

// schemaServer is a server that only has its document.
func schemaServer() *Server {
	return New(Options{Tokens: testTokens{}, Version: "test"})
}

// What the quick way reads, huma reads as the same.
func FuzzReadPayout(f *testing.F) {
	for _, x := range oddBodies() {
		f.Add([]byte(x.body))
	}
	f.Add(full(f))
	s := schemaServer()
	f.Fuzz(func(t *testing.T, body []byte) { readBothWays(t, s, body) })
}

// The same for bodies that are nearly right, without the fuzzer.
func TestReadPayoutOfMutants(t *testing.T) {
	if testing.Short() {
		t.Skip("long: exhaustive")
	}
	t.Parallel()
	s, rng := schemaServer(), rand.New(rand.NewPCG(1, 2))
	bodies := [][]byte{full(t)}
	for _, x := range oddBodies() {
		bodies = append(bodies, []byte(x.body))
	}
	pieces := []string{
		`"`, `\`, `{`, `}`, `,`, `:`, ` `, `0`, `.`, `"reason"`, `"Reason":"x",`, `"order":{`, `null`, `"money":{"amount":"1","currency":"CNY"},`, "\xff", "é", "\x00", `"amount"`, `[]`,
	}
	taken := 0
	mutants := torture.Of(6_000, 30_000)
	for range mutants {
		body := slices.Clone(bodies[rng.IntN(len(bodies))])
		for range rng.IntN(3) {
			at := rng.IntN(len(body) + 1)
			switch end := min(len(body), at+rng.IntN(8)); rng.IntN(3) {
			case 0:
				body = slices.Delete(body, at, end)
			case 1:
				body = slices.Insert(body, at, []byte(pieces[rng.IntN(len(pieces))])...)
			default:
				if at < len(body) {
					body[at] = byte(rng.IntN(256))
				}
			}
		}
		if readBothWays(t, s, body) {
			taken++
		}
	}
	if taken < mutants/30 {
		t.Errorf("only %d bodies were taken the quick way", taken)
	}
}

// readBothWays fails if the quick way takes what huma does not take as the same. It
// tells whether the quick way took it.
func readBothWays(t *testing.T, s *Server, body []byte) (taken bool) {
	t.Helper()
	var q types.PayoutRequest
	if payouts.ReadPayout(body, &q, nil, &payouts.OrderRoom{}) {
		taken = true
		want, err := humaReads(s, body, false)
		if err != nil {
			t.Fatalf("%q is not what huma takes: %v", body, err)
		}
		if diff := cmp.Diff(want, any(&q)); diff != "" {
			t.Fatalf("%q was read as another request: %s", body, diff)
		}
	}
	var row types.BatchRequest
	if payouts.ReadPayout(body, &row.PayoutRequest, &row.Key, &payouts.OrderRoom{}) {
		taken = true
		want, err := humaReads(s, body, true)
		if err != nil {
			t.Fatalf("row %q is not what huma takes: %v", body, err)
		}
		if diff := cmp.Diff(want, any(&row)); diff != "" {
			t.Fatalf("row %q was read as another request: %s", body, diff)
		}
	}
	return taken
}

func TestQuickReadsEscapedTexts(t *testing.T) {
	t.Parallel()
	s := schemaServer()
	for note, want := range map[string]bool{`\u5c0d\u4e0d\u8d77 \ud83d\ude47`: true, `a\"b\\`: true, `half \ud83d`: false, `\u0020untidy`: false} {
		body := `{"money": {"amount": "1.00", "currency": "CNY"}, "buyer_note": "` + note + `", "reason": "shipping"}`
		if taken := readBothWays(t, s, []byte(body)); taken != want {
			t.Errorf("the fast path takes %s: %t", note, taken)
		}
	}
}

// declined has the fields that the fast path leaves to the ordinary one, each with a value.
var declined = map[string]string{
	"new_account": `true`, "additional_to": `["P1"]`, "articles": `["Mug"]`, "other_numbers": `["A1"]`, "tracking_numbers": `["T1"]`,
	"customer_namespace": `"taobao"`, "because": `"mistake"`,
}

func TestQuickDeclinesRareFields(t *testing.T) {
	t.Parallel()
	for name, value := range declined {
		field := `"` + name + `":` + value
		if strings.HasSuffix(name, "_numbers") || name == "customer_namespace" {
			field = `"order":{"total":{"amount":"1","currency":"CNY"},` + field + `}`
		}
		body := `{"money":{"amount":"1","currency":"CNY"},"reason":"shipping",` + field + `}`
		if payouts.ReadPayout([]byte(body), &types.PayoutRequest{}, nil, &payouts.OrderRoom{}) {
			t.Errorf("the fast path takes %s, and would drop it", name)
		}
	}
}

// full is a request with every member that is not declined, each text as long as its
// tag allows.
func full(t testing.TB) []byte {
	t.Helper()
	v := reflect.New(reflect.TypeFor[types.BatchRequest]()).Elem()
	fill(t, v)
	b, err := json.Marshal(v.Interface())
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func fill(t testing.TB, v reflect.Value) {
	t.Helper()
	for i := range v.NumField() {
		f, tag := v.Field(i), v.Type().Field(i).Tag
		if name, _, _ := strings.Cut(tag.Get("json"), ","); declined[name] != "" {
			continue
		}
		if f.Kind() == reflect.Pointer {
			f.Set(reflect.New(f.Type().Elem()))
			f = f.Elem()
		}
		switch {
		case f.Type() == reflect.TypeFor[time.Time]():
			f.Set(reflect.ValueOf(time.Date(2026, 3, 1, 8, 0, 0, 5000, time.UTC)))
		case f.Type() == reflect.TypeFor[types.Money]():
			f.Set(reflect.ValueOf(types.Money{Amount: "1234567890123.123", Currency: "CNY"}))
		case f.Kind() == reflect.Struct:
			fill(t, f)
		case f.Kind() == reflect.String:
			most, err := strconv.Atoi(tag.Get("maxLength"))
			if err != nil {
				t.Fatalf("%s has no bound", v.Type().Field(i).Name)
			}
			f.SetString(strings.Repeat("x", most))
		default:
			t.Fatalf("%s is of a kind that the quick way does not know", v.Type().Field(i).Name)
		}
	}
}

// The quick way knows every member of the types, each at its full length and no
// longer: who changes a type is told here.
func TestQuickKnowsTheTypes(t *testing.T) {
	t.Parallel()
	body := full(t)
	var row types.BatchRequest
	if !payouts.ReadPayout(body, &row.PayoutRequest, &row.Key, &payouts.OrderRoom{}) {
		t.Fatalf("%s is not read", body)
	}
	s := schemaServer()
	want, err := humaReads(s, body, true)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(want, any(&row)); diff != "" {
		t.Error(diff)
	}
	var members map[string]any
	if err := json.Unmarshal(body, &members); err != nil {
		t.Fatal(err)
	}
	tried := 0
	var longer func(m map[string]any)
	longer = func(m map[string]any) {
		for _, name := range slices.Sorted(maps.Keys(m)) {
			switch was := m[name].(type) {
			case map[string]any:
				longer(was)
			case string:
				m[name] = was + "x"
				changed, err := json.Marshal(members)
				if err != nil {
					t.Fatal(err)
				}
				if payouts.ReadPayout(changed, &types.PayoutRequest{}, new(string), &payouts.OrderRoom{}) {
					t.Errorf("%s is taken although it is too long", name)
				}
				m[name], tried = was, tried+1
			}
		}
	}
	longer(members)
	if tried < 20 {
		t.Errorf("only %d texts were tried", tried)
	}
}
