package api

import (
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/feed/bus"
)

// violations lists why a value does not conform to a schema of the document.
func violations(doc *huma.OpenAPI, schema *huma.Schema, value any) []error {
	var decoded any
	if err := json.Unmarshal(route.JSON(value), &decoded); err != nil {
		return []error{err}
	}
	var result huma.ValidateResult
	huma.Validate(doc.Components.Schemas, schema, huma.NewPathBuffer(nil, 0), huma.ModeReadFromServer, decoded, &result)
	return result.Errors
}

// validatable is the served document, with the messages that huma needs to validate by its schemas.
func validatable() *huma.OpenAPI {
	doc := New(Options{}).OpenAPI()
	for _, schema := range doc.Components.Schemas.Map() {
		schema.PrecomputeMessages()
	}
	return doc
}

// These are Redocly's rules no-path-trailing-slash, no-invalid-schema-examples and info-license.
func TestOpenAPILint(t *testing.T) {
	t.Parallel()
	doc := validatable()
	if doc.Info.License == nil {
		t.Error("the document names no license")
	}
	examples := 0
	check := func(at string, schema *huma.Schema) {
		for _, example := range schema.Examples {
			examples++
			if errs := violations(doc, schema, example); errs != nil {
				t.Errorf("%s: example %v: %v", at, example, errs)
			}
		}
	}
	for path, item := range doc.Paths {
		if strings.HasSuffix(path, "/") {
			t.Errorf("%s has a trailing slash", path)
		}
		for _, op := range route.Operations(item) {
			for _, p := range op.Parameters {
				check(op.OperationID+" "+p.Name, p.Schema)
			}
		}
	}
	for name, schema := range doc.Components.Schemas.Map() {
		for field, property := range schema.Properties {
			check(name+"."+field, property)
		}
	}
	if examples == 0 {
		t.Error("no example was checked")
	}
}

func TestOpenAPIListsEntries(t *testing.T) {
	t.Parallel()
	description := validatable().Components.Schemas.Map()["PayoutRequest"].Properties["entry"].Description
	for _, entry := range domain.Entries {
		if !strings.Contains(description, " "+entry) {
			t.Errorf("entry %s is missing from %q", entry, description)
		}
	}
}

func TestOpenAPIDescribesCallers(t *testing.T) {
	t.Parallel()
	var forAll []string
	for _, item := range New(Options{}).OpenAPI().Paths {
		for _, op := range route.Operations(item) {
			entry, has := access.Of(op.OperationID), false
			for _, p := range op.Parameters {
				has = has || p.Name == route.ActorHeader
				if p.Name == "merchant" && strings.Contains(p.Description, " "+route.EveryMerchant+" ") {
					forAll = append(forAll, op.OperationID)
				}
			}
			platform, accepted := identity.Principal{Role: domain.RolePlatform}, false
			for _, as := range []domain.Actor{{Role: domain.RoleOwner}, {Role: domain.RoleAgent, ID: "amy"}} {
				accepted = accepted || entry.Scope == access.Merchant && entry.Decide(platform, as, "m1") == nil
			}
			if has != accepted {
				t.Errorf("%s documents %s: %t, accepts it: %t", op.OperationID, route.ActorHeader, has, accepted)
			}
		}
	}
	if slices.Sort(forAll); !slices.Equal(forAll, slices.Sorted(maps.Keys(route.AllMerchantOperations))) {
		t.Errorf("%s is documented for %v, and accepted by %v", route.EveryMerchant, forAll, route.AllMerchantOperations)
	}
}

// Every stored example conforms to the variant of its type, as an event and as a webhook, and has
// no field that the schema lacks.
func TestOpenAPIEventPayloads(t *testing.T) {
	t.Parallel()
	doc := validatable()
	schemas := doc.Components.Schemas
	files, err := filepath.Glob(filepath.Join("..", "..", "domain", "testdata", "events", "*.json"))
	if err != nil || len(files) < len(domain.EventNames()) {
		t.Fatal(len(files), err)
	}
	for _, file := range files {
		var example struct {
			Type    string
			Version int
			Data    map[string]any
		}
		text, err := os.ReadFile(file)
		if err == nil {
			err = json.Unmarshal(text, &example)
		}
		if err != nil {
			t.Fatal(err)
		}
		for envelope, typ := range map[string]string{"Event": example.Type, "WebhookEvent": bus.TypeOf(example.Type, example.Version)} {
			variant := schemas.SchemaFromRef(schemas.Map()[envelope].Discriminator.Mapping[typ])
			if variant == nil {
				t.Fatalf("%s has no variant %s", envelope, typ)
			}
			if errs := violations(doc, variant, node{"type": typ, "data": example.Data}); errs != nil {
				t.Errorf("%s as %s: %v", file, envelope, errs)
			}
			for field := range example.Data {
				if schemas.SchemaFromRef(variant.Properties["data"].Ref).Properties[field] == nil {
					t.Errorf("%s: field %s is not described", file, field)
				}
			}
		}
	}
	if violations(doc, schemas.Map()["PayoutPaidData"], node{"payout_no": "p1", "money": node{"amount": 1, "currency": "CNY"}}) == nil {
		t.Error("the schema accepts an amount that is a number")
	}
}

func TestRepeatedQueryParameters(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.newPayout("o1", "1.00")
	var last types.PayoutReceipt
	w.want(w.must(asAgent, "POST", m1+"/payouts", w.payoutOf("o2", "2.00")), 201, &last)
	for query, want := range map[string]int{
		"reason=other&reason=shipping": 2, "reason=shipping&reason=other": 2, "reason=other,quality&reason=shipping": 2, "reason=other&reason=quality": 0,
		"reason=other&reason=shipping&order_no=o2": 1,
	} {
		var page struct{ Payouts []node }
		w.want(w.send(asOwner, "GET", m1+"/payouts?min_position="+number(last.Position)+"&"+query, nil), 200, &page)
		if len(page.Payouts) != want {
			t.Errorf("%s: %d payouts, want %d", query, len(page.Payouts), want)
		}
	}
}

func TestOpenAPITypesWhatClientsUse(t *testing.T) {
	t.Parallel()
	doc := validatable()
	status := doc.Components.Schemas.Map()["Payout"].Properties["status"]
	policy := doc.Paths["/v1/policies/{policy}"].Put.RequestBody.Content["application/json"].Schema
	line := doc.Paths["/v1/events"].Get.Responses["200"].Content[route.NDJSON].Schema
	for _, c := range []struct {
		schema         *huma.Schema
		valid, invalid any
	}{
		{status, domain.AwaitingSMS, "DONE"},
		{policy, testpolicy.Plain("CNY"), node{"order_count_max": "3"}},
		{policy, node{"currency": "CNY", "amount_max": "200.00"}, node{"amount_max": 200}},
		{line, bus.CloudEvent{Type: bus.TypeOf("WebhookRemoved", 1), Data: route.JSON(domain.WebhookRemoved{})}, node{"specversion": "1.0"}},
	} {
		if errs := violations(doc, c.schema, c.valid); errs != nil || violations(doc, c.schema, c.invalid) == nil {
			t.Errorf("%v is refused (%v), or %v is accepted", c.valid, errs, c.invalid)
		}
	}
}
