package api

import (
	"bytes"
	"encoding/json"
	jsonv2 "encoding/json/v2"
	"errors"
	"maps"
	"math/rand/v2"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/danielgtaylor/huma/v2"
	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/sheet/cell"
)

// librariesRead is the judge of route.Shape: huma validates the whole body, and encoding/json decodes it.
func librariesRead(registry huma.Registry, schema *huma.Schema, body []byte, into any) error {
	body = bytes.TrimPrefix(body, []byte("\ufeff"))
	if !utf8.Valid(body) {
		return errors.New("not UTF-8")
	}
	var v any
	strict := jsonv2.JoinOptions(json.DefaultOptionsV1(), jsonv2.RejectUnknownMembers(true))
	if err := errors.Join(json.Unmarshal(body, &v), jsonv2.Unmarshal(body, into, strict), route.UniqueMembers(body)); err != nil {
		return err
	}
	if !dropNulls(v) {
		return errors.New("a name has a capital")
	}
	var found huma.ValidateResult
	huma.Validate(registry, schema, huma.NewPathBuffer(nil, 0), huma.ModeWriteToServer, v, &found)
	return errors.Join(found.Errors...)
}

// dropNulls reports whether the other names are in lower case, as all of the API's are. The libraries ignore case.
func dropNulls(v any) (isLower bool) {
	object, _ := v.(map[string]any)
	maps.DeleteFunc(object, func(_ string, field any) bool { return field == nil })
	for name, field := range object {
		if name != strings.ToLower(strings.ToUpper(name)) || !dropNulls(field) {
			return false
		}
	}
	return true
}

// schemaServer is a server that only has its document.
func schemaServer() *Server {
	return New(Options{Tokens: testTokens{}, Version: "test"})
}

// seedBodies are payout requests and batch rows, most of them odd.
func seedBodies(t testing.TB) [][]byte {
	bodies := [][]byte{full(t)}
	for _, x := range oddBodies() {
		bodies = append(bodies, []byte(x.body))
	}
	const total = `"order":{"total":{"amount":"99.00","currency":"CNY"}`
	for _, field := range []string{
		`"buyer_note":"\u5c0d\u4e0d\u8d77 \ud83d\ude47"`, `"buyer_note":"half \ud83d"`, `"external":null`, `"Payee":null`, `"because":"why not"`, `"new_account":1`,
		`"additional_to":[null]`, `"order":null`, `"order":[]`, total + `,"refunded":null,"placed_at":null}`, total + `,"id":"x"}`,
		total + `,"placed_at":"2026-02-03T00:00:00.5\u002B08:00"}`, total + `,"placed_at":"2026-02-30T00:00:00Z"}`, total + `,"placed_at":"2026-02-03t00:00:00z"}`,
		total + `,"placed_at":"2026-02-03T00:00:00,5Z"}`, total + `,"placed_at":"2026-02-03T1:00:00Z"}`, total + `,"placed_at":"2026-02-03T00:00:00+24:00"}`,
	} {
		bodies = append(bodies, []byte(`{"money":{"amount":"1","currency":"CNY"},"reason":"shipping",`+field+`}`))
	}
	return bodies
}

func FuzzReadPayout(f *testing.F) {
	for _, body := range seedBodies(f) {
		f.Add(body)
	}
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
	bodies := seedBodies(t)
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
		t.Errorf("only %d bodies were accepted", taken)
	}
}

// readBothWays fails unless route.Shape and the libraries agree on a body, as a request and as a row of a batch.
// It reports whether they accept it as either.
func readBothWays(t *testing.T, s *Server, body []byte) (accepted bool) {
	t.Helper()
	registry := s.OpenAPI().Components.Schemas
	for _, of := range []reflect.Type{reflect.TypeFor[types.PayoutRequest](), reflect.TypeFor[types.BatchRequest]()} {
		schema, got, want := &huma.Schema{Ref: route.SchemaPrefix + of.Name()}, reflect.New(of).Interface(), reflect.New(of).Interface()
		p, err := route.NewShape(registry, schema, of).Read(body, got), librariesRead(registry, schema, body, want)
		switch {
		case (p == nil) != (err == nil):
			t.Fatalf("%s %q: got %v, want %v", of.Name(), body, p, err)
		case p != nil && p.Code != "INVALID_REQUEST":
			t.Fatalf("%s %q: got %s", of.Name(), body, p.Code)
		case p == nil:
			accepted = true
			if diff := cmp.Diff(want, got, cmpopts.AcyclicTransformer("Tidy", cell.Tidy)); diff != "" {
				t.Fatalf("%s %q was read as another request: %s", of.Name(), body, diff)
			}
		}
	}
	return accepted
}

// full is a batch row with every field, each text as long as its tag allows.
func full(t testing.TB) []byte {
	t.Helper()
	var row types.BatchRequest
	fill(t, reflect.ValueOf(&row).Elem())
	return route.JSON(row)
}

func fill(t testing.TB, v reflect.Value) {
	t.Helper()
	for i := range v.NumField() {
		f, tag := v.Field(i), v.Type().Field(i).Tag
		if f.Kind() == reflect.Pointer {
			f.Set(reflect.New(f.Type().Elem()))
			f = f.Elem()
		}
		switch to := f.Addr().Interface().(type) {
		case *time.Time:
			*to = time.Date(2026, 3, 1, 8, 0, 0, 5000, time.UTC)
		case *types.Money:
			*to = types.Money{Amount: "1234567890123.123", Currency: "CNY"}
		case *bool:
			*to = true
		case *[]string:
			*to = []string{"a", "b"}
		case *string:
			most, _ := strconv.Atoi(tag.Get("maxLength"))
			first, _, _ := strings.Cut(tag.Get("enum"), ",")
			*to = first + strings.Repeat("x", most)
		default:
			fill(t, f)
		}
	}
}

func TestEveryFieldOfAPayoutIsReadUpToItsLimit(t *testing.T) {
	t.Parallel()
	s, body := schemaServer(), full(t)
	if !readBothWays(t, s, body) {
		t.Fatalf("%s is not read", body)
	}
	texts := regexp.MustCompile(`"x+"`).FindAllIndex(body, -1)
	for _, at := range texts {
		if longer := slices.Insert(slices.Clone(body), at[0]+1, 'x'); readBothWays(t, s, longer) {
			t.Errorf("the text after %s is accepted although it is too long", body[max(0, at[0]-20):at[0]])
		}
	}
	if len(texts) < 15 {
		t.Errorf("only %d texts were tried", len(texts))
	}
}

// route.Shape leaves scalars to huma, but checks objects and lists itself.
func TestBodiesUseOnlyKeywordsThatAreChecked(t *testing.T) {
	t.Parallel()
	doc, seen := schemaServer().OpenAPI(), map[*huma.Schema]bool{nil: true}
	var visit func(operation string, s *huma.Schema)
	visit = func(operation string, s *huma.Schema) {
		if seen[s] {
			return
		}
		seen[s] = true
		isUnchecked := s.UniqueItems || s.MinProperties != nil || len(s.DependentRequired) > 0 || s.OneOf != nil || s.AllOf != nil || s.AnyOf != nil
		if isUnchecked {
			t.Errorf("%s has a rule that nothing checks: %s", operation, route.JSON(s))
		}
		values, _ := s.AdditionalProperties.(*huma.Schema)
		for _, inner := range slices.AppendSeq([]*huma.Schema{values, s.Items, doc.Components.Schemas.SchemaFromRef(s.Ref)}, maps.Values(s.Properties)) {
			visit(operation, inner)
		}
	}
	for _, path := range doc.Paths {
		for _, op := range []*huma.Operation{path.Post, path.Put, path.Patch, path.Delete} {
			if op == nil || op.RequestBody == nil || strings.Contains(op.Path, "polic") { // package policy validates those
				continue
			}
			for _, body := range op.RequestBody.Content {
				visit(op.OperationID, body.Schema)
			}
		}
	}
	if len(seen) < 100 {
		t.Errorf("only %d schemas were visited", len(seen))
	}
}
