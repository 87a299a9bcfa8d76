//go:build long

package acceptance

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"go.yaml.in/yaml/v4"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// operation is one of the OpenAPI document.
type operation struct {
	ID         string   `json:"operationId"`
	Roles      []string `json:"x-roles"`
	Parameters []struct {
		Name, In string
		Required bool
		Schema   schema
	}
	RequestBody struct {
		Content map[string]struct{ Schema schema }
	}
	method, path string
	schemas      map[string]schema
	examples     map[string]string // of its parameters
	extraBody    any               // from examplesFile
}

type schema struct {
	Ref        string `json:"$ref"`
	Type       any
	Format     string
	Enum       []any
	Examples   []any
	Required   []string
	Properties map[string]schema
	Items      *schema
}

// readingPosts change nothing that was planted. Like GET operations, they must succeed for somebody.
var readingPosts = []string{"check-payout", "ask-what-if", "reveal-personal-data", "reveal-evidence", "find-person", "export-person"}

// neverSucceeds are the reading operations that the crawl only sees fail, and why.
var neverSucceeds = map[string]string{
	"get-job":          "jobs rebuild and verify views, and hold no data of merchants",
	"get-sandbox-code": "no planted payout awaits a code",
}

// destructive operations run last, so that the others still meet the planted data.
var destructive = regexp.MustCompile(`^(erase|remove|close|suspend|cancel|revoke|disable|put|change|publish)-`)

func (op *operation) reads() bool {
	return op.method == http.MethodGet || slices.Contains(readingPosts, op.ID)
}

// examplesFile adds to the document's examples. The API's own tests read it too.
const examplesFile = "internal/api/testdata/examples.yaml"

func (c *crawl) operations() (all []operation) {
	var extra struct {
		Parameters map[string]string
		Bodies     map[string]any
	}
	content, err := os.ReadFile("../../../../" + examplesFile)
	c.must(err)
	c.must(yaml.Unmarshal(content, &extra))
	var doc struct {
		Paths      map[string]map[string]operation
		Components struct{ Schemas map[string]schema }
	}
	c.must(json.Unmarshal(c.call(c.readers[0], "openapi", "GET", "/openapi.json", nil).body, &doc))
	for path, item := range doc.Paths {
		for method, op := range item {
			op.method, op.path, op.schemas = strings.ToUpper(method), path, doc.Components.Schemas
			op.examples, op.extraBody = maps.Clone(extra.Parameters), extra.Bodies[op.ID]
			for _, p := range op.Parameters {
				if p.Schema.Examples != nil {
					op.examples[p.Name] = fmt.Sprint(p.Schema.Examples[0])
				}
			}
			maps.Copy(op.examples, harmlessValues)
			all = append(all, op)
		}
	}
	late := func(op operation) string {
		if destructive.MatchString(op.ID) {
			return "~" + op.ID
		}
		return op.ID
	}
	slices.SortFunc(all, func(a, b operation) int { return cmp.Compare(late(a), late(b)) })
	return all
}

// harmlessValues replace examples that would disturb the crawl: no request may end a reader's
// access, or rebuild a view.
var harmlessValues = map[string]string{"agent": "spare", "account": "spare", "user": "spare", "view": "none"}

var pathParameter = regexp.MustCompile(`\{(\w+)\}`)

// paths fills a pattern with each combination of a shop's values, and with examples where nothing is planted.
func (c *crawl) paths(pattern string, of *plantedShop, examples map[string]string) []string {
	name := pathParameter.FindStringSubmatch(pattern)
	if name == nil {
		return []string{pattern}
	}
	values := of.values[name[1]]
	if example, ok := examples[name[1]]; values == nil && ok {
		values = []string{example}
	} else if values == nil {
		c.t.Errorf("%s: {%s} has no value: plant one, or else give it an `example` tag or a value in %s (for a page: in pageValues)", pattern, name[1], examplesFile)
	}
	var all []string
	for _, value := range values {
		all = append(all, c.paths(strings.Replace(pattern, name[0], url.PathEscape(value), 1), of, examples)...)
	}
	return all
}

// target is the merchant in a path, and the shop whose values fill the rest.
type target struct{ merchant, shop string }

// callAll calls the reading operations, or the others: about each merchant, about all, and with one
// merchant's values under the other's path.
func (c *crawl) callAll(who *reader, operations []operation, reading bool) {
	for _, op := range operations {
		if op.reads() != reading {
			continue
		}
		done := map[string]bool{}
		for _, to := range []target{{"m1", "m1"}, {"m1", "m2"}, {"m2", "m2"}, {"-", "m2"}} {
			shop := c.shops[to.shop]
			pattern := strings.ReplaceAll(op.path, "{merchant}", to.merchant)
			if op.ID == "get-quota" {
				pattern = strings.ReplaceAll(pattern, "{agent}", "amy")
			}
		paths:
			for _, path := range c.paths(pattern, shop, op.examples) {
				for _, query := range c.queries(&op, shop) {
					for kind, body := range c.bodies(&op, shop) {
						if request := path + query + body; !done[request] {
							done[request] = true
							if c.callOperation(who, &op, path+query, kind, body) {
								break paths
							}
						}
					}
				}
			}
		}
	}
}

// callOperation reports whether the caller was refused for its role or merchant, whatever else it sends.
func (c *crawl) callOperation(who *reader, op *operation, path, contentType, body string) (barred bool) {
	var got response
	if body == "" {
		got = c.call(who, op.ID, op.method, path, nil)
	} else {
		got = c.call(who, op.ID, op.method, path, body, "Content-Type", contentType)
	}
	if strings.Contains(path, "for_customer=true") && got.status == http.StatusOK { // staff hand it to the customer
		c.check(&reader{kind: customer, merchant: who.merchant}, op.ID, path, got.body)
	}
	// Server-Sent Events never end without a limit.
	if n := bytes.Count(got.body, []byte("\n")); n > 0 && op.method == http.MethodGet && got.header.Get("Content-Type") == "application/x-ndjson" {
		c.call(who, op.ID, op.method, path+"&limit="+strconv.Itoa(n), nil, "Accept", "text/event-stream")
	}
	return got.status == http.StatusUnauthorized || bytes.Contains(got.body, []byte("merchant not found")) || bytes.Contains(got.body, []byte("to use this operation"))
}

// queries are the required parameters alone, and with each switch or merchant.
func (c *crawl) queries(op *operation, shop *plantedShop) []string {
	required := url.Values{}
	var options []string
	for _, p := range op.Parameters {
		switch {
		case p.In != "query":
		case p.Name == "follow":
			required.Set(p.Name, "false")
		case p.Name == "month" && p.Required:
			required.Set(p.Name, time.Now().UTC().Format("2006-01"))
		case p.Required:
			required.Set(p.Name, op.examples[p.Name])
		case p.Schema.Type == "boolean":
			options = append(options, p.Name+"=true")
		case p.Name == "merchant":
			options = append(options, "merchant="+shop.id)
		case p.Name == "since":
			options = append(options, "since=2020-01-01")
		}
	}
	all := []string{"?" + required.Encode()}
	for _, option := range options {
		all = append(all, all[0]+"&"+option)
	}
	if len(options) > 1 {
		all = append(all, all[0]+"&"+strings.Join(options, "&"))
	}
	return all
}

// bodies yields content types and bodies: the example, or some that reach further.
func (c *crawl) bodies(op *operation, shop *plantedShop) func(func(string, string) bool) {
	request := func(amount string) object {
		return object{"order_no": shop.values["order"][0], "reason": "price_difference", "money": cny(amount)}
	}
	var chosen []any
	switch op.ID {
	case "check-payout", "request-payout", "batch-payouts": // the refusal has every limit, with what is used of it
		chosen = []any{request("99999.00")}
		if op.reads() {
			chosen = append(chosen, request("1.00"))
		}
	case "ask-what-if":
		var published struct{ Policy json.RawMessage }
		_ = json.Unmarshal(c.call(c.readers[1], "get-policy", "GET", "/v1/policies/standard", nil).body, &published) // checkCoverage notices
		chosen = []any{object{"policy": published.Policy}, object{"policy": published.Policy, "payout_no": shop.values["payout"][0]}}
	case "find-person":
		chosen = []any{object{"account": shop.customer}, object{"account": sharedCustomer}}
	case "export-person":
		chosen = []any{object{"account": shop.customer, "why": "a request"}, object{"account": sharedCustomer, "why": "a request"}}
	case "change-owner": // a new owner would end the access of the readers who come later
		chosen = []any{object{"id": "boss", "phone": "+8613700137000"}}
	case "change-phone":
		chosen = []any{object{"account": "spare", "phone": "+8613700137000"}}
	}
	return func(yield func(string, string) bool) {
		if len(op.RequestBody.Content) == 0 {
			yield("", "")
			return
		}
		kind := slices.Min(slices.Collect(maps.Keys(op.RequestBody.Content)))
		if raw, ok := op.extraBody.(string); ok {
			yield(kind, raw)
			return
		}
		if chosen == nil {
			example := op.sample(op.RequestBody.Content[kind].Schema, "", shop)
			if extra, ok := op.extraBody.(object); ok {
				documented, _ := example.(object)
				fields := object{}
				maps.Copy(fields, documented)
				maps.Copy(fields, extra)
				example = fields
			}
			chosen = []any{example}
		}
		for _, body := range chosen {
			if text, _ := json.Marshal(body); !yield(kind, string(text)+"\n") {
				return
			}
		}
	}
}

// sample is a value with what a schema requires.
func (op *operation) sample(s schema, name string, shop *plantedShop) any {
	if s.Ref != "" {
		s = op.schemas[s.Ref[strings.LastIndex(s.Ref, "/")+1:]]
	}
	switch {
	case name == "payouts":
		return shop.values["payout"]
	case s.Properties != nil:
		fields := object{}
		for _, field := range s.Required {
			fields[field] = op.sample(s.Properties[field], field, shop)
		}
		return fields
	case s.Items != nil:
		return []any{op.sample(*s.Items, name, shop)}
	case name == "address": // of a webhook: invalid, so that the service calls nobody
		return "none"
	case s.Examples != nil:
		return s.Examples[0]
	case s.Enum != nil:
		return s.Enum[0]
	case s.Format == "date-time":
		return time.Now()
	case s.Type == "integer":
		return 1
	case s.Type == "boolean":
		return false
	}
	return cmp.Or(harmlessValues[name], "text")
}

// downloadExports has the most privileged reader export everything, and everybody fetch the files.
func (c *crawl) downloadExports() {
	top := c.readers[len(c.readers)-1]
	for _, merchant := range []string{"m1", "m2", "-"} {
		for _, what := range []string{"payouts", "wallet", "quota", "events", "journal", "trial-balance"} {
			for _, format := range []string{"csv", "jsonl", "xlsx"} {
				var export struct{ ID, State, File string }
				path := "/v1/merchants/" + merchant + "/exports"
				created := c.call(top, "create-export", "POST", path, object{"what": what, "format": format})
				if json.Unmarshal(created.body, &export) != nil || export.ID == "" {
					c.t.Errorf("export %s of %s as %s: %s", what, merchant, format, created.body)
					continue
				}
				poll.Until(c.t, "the export of "+what+" as "+format+" is done", func() bool {
					return json.Unmarshal(c.call(top, "get-export", "GET", path+"/"+export.ID, nil).body, &export) == nil && export.State == "done"
				})
				c.each(func(who *reader) {
					c.call(who, "get-export", "GET", path+"/"+export.ID, nil)
					c.call(who, "get-export-file", "GET", export.File, nil)
					c.call(who, "get-export-file", "GET", "/v1/merchants/m1/exports/"+export.ID+"/file", nil)
				})
			}
		}
	}
}

// probeSearches checks that no text parameter tells whether a value exists that the caller may not
// read: the response must be the same as for a value that does not exist. Staff find their own
// merchant's customers by their whole account, but not by a part of it.
func (c *crawl) probeSearches(operations []operation) {
	own, other := c.shops["m1"], c.shops["m2"]
	hidden := []string{own.customer[:len(own.customer)/2], other.customer, other.values["order"][0], other.values["payout"][0]}
	volatile := regexp.MustCompile(`"request_id":"[^"]*"|"(position|revision)":\d+|\d{4}-\d\d-\d\dT[\d:.]+Z`)
	found := false
	for _, op := range operations {
		for _, p := range op.Parameters {
			if op.method != http.MethodGet || p.In != "query" || p.Schema.Type != "string" || strings.Count(op.path, "{") != 1 || !strings.Contains(op.path, "{merchant}") {
				continue
			}
			distinguishes := func(who *reader, value string) bool {
				ask := func(value string) string {
					path := strings.ReplaceAll(op.path, "{merchant}", "m1") + "?" + p.Name + "=" + url.QueryEscape(value)
					return volatile.ReplaceAllString(strings.ReplaceAll(string(c.call(who, op.ID, "GET", path, nil).body), value, ""), "")
				}
				decoy := []byte(value)
				decoy[3] = map[bool]byte{false: 'X', true: 'Y'}[decoy[3] == 'X']
				return ask(value) != ask(string(decoy))
			}
			for _, who := range c.readers {
				if who.merchant != "m1" || who.kind != agent && who.kind != auditor || who.subject == "amy" {
					continue
				}
				for _, value := range hidden {
					if distinguishes(who, value) {
						c.t.Errorf("%s tells %s by its parameter %s that %s exists", op.ID, who, p.Name, value)
					}
				}
				found = found || distinguishes(who, own.customer)
			}
		}
	}
	if !found {
		c.t.Error("no search finds the merchant's own customer, so the probes prove nothing")
	}
}

// checkDeliveries holds a webhook to what its merchant's owner may read.
func (c *crawl) checkDeliveries() {
	for id, shop := range c.shops {
		var received []byte
		poll.Until(c.t, "the webhook of "+id+" has the finding", func() bool {
			c.mu.Lock()
			defer c.mu.Unlock()
			received = slices.Clone(c.delivered[id])
			return bytes.Contains(received, []byte(shop.values["finding"][0]))
		})
		c.check(&reader{kind: owner, merchant: id}, "webhook deliveries", "", received)
	}
}
