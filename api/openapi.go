package api

import (
	"net/http"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/access"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// schemaOf is a type's schema, by reference.
func schemaOf(registry huma.Registry, v any) *huma.Schema {
	return registry.Schema(reflect.TypeOf(v), true, "")
}

// Schema implements huma.SchemaProvider: a problem is documented as its body.
func (p *problem) Schema(registry huma.Registry) *huma.Schema {
	return schemaOf(registry, types.Problem{})
}

// describe completes the document that huma made of the types: what holds for many
// routes at once, and the routes that are not huma's. It changes nothing that is
// served but the document.
func (s *Server) describe() {
	doc := s.api.OpenAPI()
	doc.Components.Responses = map[string]*huma.Response{}
	doc.Tags = tags()
	for path, item := range doc.Paths {
		for method, op := range operations(item) {
			s.describeRoute(method, path, op)
		}
	}
	s.describeOpen(doc)
	s.describeEvents(doc)
}

// operations are those of a path, by method.
func operations(item *huma.PathItem) map[string]*huma.Operation {
	all := map[string]*huma.Operation{
		http.MethodGet: item.Get, http.MethodPut: item.Put, http.MethodPost: item.Post, http.MethodDelete: item.Delete, http.MethodPatch: item.Patch,
	}
	for method, op := range all {
		if op == nil {
			delete(all, method)
		}
	}
	return all
}

// keyed are the operations for which a request without Idempotency-Key is refused:
// whatever moves, reserves or releases money, or changes who can claim it.
var keyed = []string{
	"request-payout", "batch-payouts", "confirm-payout", "resend-payout", "confirm-payouts", "resend-payouts", "approve-payout", "reject-payout", "cancel-payout", "resolve-payout",
	"credit-wallet", "debit-wallet", "reverse-top-up", "record-arrears", "clear-arrears", "observe-refund", "correct-refund", "resolve-dispute", "import-statement", "rail-callback",
	"show-claim-link", "revoke-claim-link", "reissue-claim-link",
}

func (s *Server) describeRoute(method, path string, op *huma.Operation) {
	entry := access.Of(op.OperationID)
	roles := []string{}
	for _, r := range entry.Roles {
		roles = append(roles, string(r))
	}
	op.Extensions = map[string]any{"x-roles": roles}
	if entry.Permission != "" {
		op.Extensions["x-permission"] = entry.Permission
	}
	for _, p := range op.Parameters {
		if p.Name == "Idempotency-Key" && slices.Contains(keyed, op.OperationID) {
			p.Required = true // the ledger itself says so, with a problem of its own
		}
		if (p.Name == "from" || p.Name == "to") && p.Schema.Pattern == "" && (p.Schema.MaxLength == nil || *p.Schema.MaxLength > len(time.DateOnly)) {
			strict := *p.Schema // what programs should send; what is taken is checked by the handler
			strict.Format = "date-time"
			p.Schema = &strict
		}
	}
	describeCaller(entry, op)
	answers := []int{http.StatusInternalServerError}
	if slices.ContainsFunc(op.Parameters, func(p *huma.Param) bool { return p.Name == "min_position" || p.Name == "after" }) {
		answers = append(answers, http.StatusConflict) // a position behind the log's end
	}
	if method == http.MethodGet {
		delete(op.Responses, "422") // huma's, for what is 400 here
	}
	if method == http.MethodGet && !s.streams[method+" "+path] {
		op.Parameters = append(op.Parameters, header("If-None-Match", "ETag of a cached response. Returns 304 if the response is unchanged"))
		op.Responses["304"] = &huma.Response{Description: "Not modified"}
		addHeader(op.Responses["200"], "ETag", "Entity tag, for use in If-None-Match and If-Match")
	}
	if s.pre.takes(method, path) {
		op.Parameters = append(op.Parameters, header("If-Match", "ETag from an earlier GET. The request fails with 412 if the resource has changed since"))
		answers = append(answers, http.StatusPreconditionFailed)
	}
	if op.RequestBody != nil {
		answers = append(answers, http.StatusRequestTimeout, http.StatusRequestEntityTooLarge, http.StatusUnsupportedMediaType)
		delete(op.RequestBody.Content, "application/octet-stream") // huma's, for a body that the handler reads itself
		if content := op.RequestBody.Content["application/json"]; content != nil && op.OperationID == "publish-policy" {
			content.Schema = &huma.Schema{Type: huma.TypeObject, Description: "A policy document. See the policy reference for its keys", AdditionalProperties: true}
		}
	}
	for status := range op.Responses {
		if n, err := strconv.Atoi(status); err == nil && n >= http.StatusBadRequest && op.Responses[status].Content["application/problem+json"] != nil {
			answers = append(answers, n)
		}
	}
	for _, status := range answers {
		op.Responses[strconv.Itoa(status)] = s.problemAnswer(status)
	}
}

// describeCaller documents on whose behalf, and for which merchants, an operation can be called.
func describeCaller(entry access.Entry, op *huma.Operation) {
	if entry.Scope != access.Merchant {
		return
	}
	if slices.Contains(entry.Roles, domain.RoleOwner) || slices.Contains(entry.Roles, domain.RoleAgent) {
		op.Parameters = append(op.Parameters, header(actorHeader, "For a platform-wide token: the account to act for, as owner, owner/ID or agent/ID. "+
			"The request then has that account's role, permissions and limits, and its events name the platform's account as via. Required if x-roles does not include platform"))
	}
	if lists[entry.Operation] {
		merchant := op.Parameters[slices.IndexFunc(op.Parameters, func(p *huma.Param) bool { return p.In == "path" && p.Name == "merchant" })]
		schema := *merchant.Schema
		schema.Description = "Merchant ID, or " + everyMerchant + " for all merchants if the token is not restricted to one"
		merchant.Description, merchant.Schema = schema.Description, &schema
	}
}

// problemAnswer is the documented answer of a status, once for all routes.
func (s *Server) problemAnswer(status int) *huma.Response {
	doc := s.api.OpenAPI()
	name := strings.ReplaceAll(http.StatusText(status), " ", "")
	if doc.Components.Responses[name] == nil {
		r := &huma.Response{
			Description: http.StatusText(status), Content: map[string]*huma.MediaType{"application/problem+json": {Schema: s.schema(types.Problem{})}},
		}
		switch status {
		case http.StatusTooManyRequests, http.StatusServiceUnavailable:
			addHeader(r, "Retry-After", "Seconds to wait before retrying")
		case http.StatusUnauthorized:
			addHeader(r, "WWW-Authenticate", "Bearer")
		}
		doc.Components.Responses[name] = r
	}
	return &huma.Response{Ref: "#/components/responses/" + name}
}

func header(name, about string) *huma.Param {
	return &huma.Param{Name: name, In: "header", Description: about, Schema: &huma.Schema{Type: huma.TypeString}}
}

func addHeader(r *huma.Response, name, about string) {
	if r.Headers == nil {
		r.Headers = map[string]*huma.Param{}
	}
	r.Headers[name] = &huma.Header{Description: about, Schema: &huma.Schema{Type: huma.TypeString}}
}

// describeOpen adds the routes that need no token.
func (s *Server) describeOpen(doc *huma.OpenAPI) {
	text := func(contentType string) map[string]*huma.MediaType {
		return map[string]*huma.MediaType{contentType: {Schema: &huma.Schema{Type: huma.TypeString}}}
	}
	ready := map[string]*huma.MediaType{"application/json": {Schema: s.schema(types.Ready{})}}
	document := &huma.Schema{Type: huma.TypeObject, AdditionalProperties: true}
	for _, o := range []struct {
		id, path, summary string
		responses         map[string]*huma.Response
	}{
		{"healthz", "/healthz", "Check liveness", map[string]*huma.Response{"200": {Description: "The process is running", Content: text("text/plain")}}},
		{"readyz", "/readyz", "Check readiness", map[string]*huma.Response{
			"200": {Description: "The server is ready for requests", Content: ready}, "503": {Description: "At least one readiness check failed", Content: ready},
		}},
		{"get-sandbox", sandboxPath, "Check whether payouts and SMS are simulated", map[string]*huma.Response{"200": {
			Description: "The sandbox status", Content: map[string]*huma.MediaType{"application/json": {Schema: s.schema(types.Sandbox{})}},
		}}},
		{"metrics", "/metrics", "Retrieve Prometheus metrics", map[string]*huma.Response{"200": {
			Description: "Metrics in the Prometheus text format", Content: map[string]*huma.MediaType{
				"text/plain": {Schema: &huma.Schema{Type: huma.TypeString}}, "application/openmetrics-text": {Schema: &huma.Schema{Type: huma.TypeString}},
			},
		}}},
		{"openapi", "/openapi.json", "Retrieve this OpenAPI document", map[string]*huma.Response{
			"200": {Description: "OpenAPI 3.1", Content: map[string]*huma.MediaType{"application/openapi+json": {Schema: document}}},
			"304": {Description: "Not modified"},
		}},
		{"docs", strings.TrimSuffix(docsPath, "/"), "View the API reference as HTML", map[string]*huma.Response{
			"200": {Description: "An HTML page that loads no third-party resources", Content: text("text/html")},
			"301": {Description: "Redirects to that page, at " + docsPath, Content: text("text/html")},
		}},
		{"verifier", verifierPath, "View the evidence verifier, which also works offline when saved", map[string]*huma.Response{"200": {Description: "A self-contained HTML page that makes no network requests", Content: text("text/html")}}},
	} {
		access.Of(o.id) // it panics if nobody has said who may
		doc.AddOperation(&huma.Operation{
			OperationID: o.id, Method: http.MethodGet, Path: o.path, Summary: o.summary, Tags: []string{"open"}, Responses: o.responses,
			Security: []map[string][]string{}, Extensions: map[string]any{"x-roles": []string{}},
		})
	}
}

// tags say what each group of routes is about.
func tags() (all []*huma.Tag) {
	for _, t := range [][2]string{
		{"payouts", "Request, confirm, approve and track payouts."},
		{"orders", "Order details, refunds and the total returned per order."},
		{"disputes", "Cases about payouts and refused requests."},
		{"wallet", "A merchant's balances and wallet entries."},
		{"merchants", "Merchant registration and profiles."},
		{"service", "Open, suspend and close a merchant's payout service."},
		{"agents", "Agent sub-accounts, permissions and phone numbers."},
		{"quotas", "Payout limits per agent."},
		{"sms-exemption", "The amount up to which payouts skip SMS confirmation."},
		{"second-factor", "Two-factor authentication (TOTP) for owners."},
		{"users", "Logins, invitations, sessions and API tokens."},
		{"webhooks", "Endpoints that receive a merchant's events."},
		{"policies", "Versioned platform rules and limits."},
		{"statements", "Reconciliation of rail statements, and the breaks it finds."},
		{"rails", "Payment rail status, callbacks and sandbox controls."},
		{"statistics", "Aggregated requests and refusals."},
		{"exports", "Asynchronous file exports."},
		{"events", "Feeds of stored events."},
		{"audit", "Checkpoints, evidence, findings and personal data."},
		{"operations", "Server status, background jobs and maintenance."},
		{"open", "Endpoints that require no authentication."},
	} {
		all = append(all, &huma.Tag{Name: t[0], Description: t[1]})
	}
	return all
}
