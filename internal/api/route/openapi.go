package route

import (
	"net/http"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/access"
)

// schemaOf is a type's schema, by reference.
func schemaOf(registry huma.Registry, v any) *huma.Schema {
	return registry.Schema(reflect.TypeOf(v), true, "")
}

// Schema implements huma.SchemaProvider: a problem is documented as its body.
func (p *Problem) Schema(registry huma.Registry) *huma.Schema {
	return schemaOf(registry, types.Problem{})
}

// Describe completes the document that huma made of the types: what holds for many
// routes at once. It changes nothing that is
// served but the document.
func (s *Router) Describe() {
	doc := s.api.OpenAPI()
	doc.Components.Responses = map[string]*huma.Response{}
	doc.Tags = append([]*huma.Tag{describeCommonTag()}, tags()...)
	for path, item := range doc.Paths {
		for method, op := range Operations(item) {
			s.describeRoute(method, path, op)
			describeCommon(method, path, op)
		}
	}
}

// Operations are those of a path, by method.
func Operations(item *huma.PathItem) map[string]*huma.Operation {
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

// KeyRequired are the operations for which a request without Idempotency-Key is refused:
// whatever moves, reserves or releases money, or changes who can claim it.
var KeyRequired = []string{
	"request-payout", "batch-payouts", "confirm-payout", "resend-payout", "confirm-payouts", "resend-payouts", "approve-payout", "reject-payout", "cancel-payout", "resolve-payout",
	"credit-wallet", "debit-wallet", "reverse-top-up", "adjust-wallet", "record-arrears", "clear-arrears", "observe-refund", "correct-refund", "resolve-dispute", "record-recovery", "import-statement", "rail-callback",
	"show-claim-link", "revoke-claim-link", "reissue-claim-link",
}

func (s *Router) describeRoute(method, path string, op *huma.Operation) {
	entry := access.Of(op.OperationID)
	roles := []string{}
	for _, r := range entry.Roles {
		roles = append(roles, string(r))
	}
	op.Extensions = map[string]any{"x-roles": roles}
	if names := entry.Abilities(); names != nil {
		op.Extensions["x-abilities"] = names
	}
	if entry.Permission != "" {
		op.Extensions["x-permission"] = entry.Permission
	}
	for _, p := range op.Parameters {
		if p.Name == "Idempotency-Key" && slices.Contains(KeyRequired, op.OperationID) {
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
		op.Parameters = append(op.Parameters, Header("If-None-Match", "ETag of a cached response. Returns 304 if the response is unchanged"))
		op.Responses["304"] = &huma.Response{Description: "Not modified"}
		addHeader(op.Responses["200"], "ETag", "Entity tag, for use in If-None-Match and If-Match")
	}
	if s.takes(method, path) {
		op.Parameters = append(op.Parameters, Header("If-Match", "ETag from an earlier GET. The request fails with 412 if the resource has changed since"))
		answers = append(answers, http.StatusPreconditionFailed)
	}
	if op.RequestBody != nil {
		answers = append(answers, http.StatusRequestTimeout, http.StatusRequestEntityTooLarge, http.StatusUnsupportedMediaType)
		delete(op.RequestBody.Content, "application/octet-stream") // huma's, for a body that the handler reads itself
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
		op.Parameters = append(op.Parameters, Header(ActorHeader, "For a platform-wide token, or a platform's API key with the ability request-payouts: the account to act for, as owner, owner/ID or agent/ID. "+
			"The request then has that account's role, permissions and limits, and its events name the platform's account as via. Required if x-roles does not include platform"))
	}
	if slices.Contains(sessionOperations, entry.Operation) {
		op.Parameters = append(op.Parameters, Header(SessionHeader, "With "+ActorHeader+": your own ID of that person's login session, at most 256 ASCII characters. "+
			"If the policy and the owner allow it, a code that is entered in the session covers its further payouts, under the same key. Only a hash is recorded"))
	}
	if AllMerchantOperations[entry.Operation] {
		merchant := op.Parameters[slices.IndexFunc(op.Parameters, func(p *huma.Param) bool { return p.In == "path" && p.Name == "merchant" })]
		schema := *merchant.Schema
		schema.Description = "Merchant ID, or " + EveryMerchant + " for all merchants if the token is not restricted to one"
		merchant.Description, merchant.Schema = schema.Description, &schema
	}
}

// problemAnswer is the documented answer of a status, once for all routes.
func (s *Router) problemAnswer(status int) *huma.Response {
	doc := s.api.OpenAPI()
	name := strings.ReplaceAll(http.StatusText(status), " ", "")
	if doc.Components.Responses[name] == nil {
		r := &huma.Response{
			Description: http.StatusText(status), Content: map[string]*huma.MediaType{"application/problem+json": {Schema: s.Schema(types.Problem{})}},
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

// Header describes a request header.
func Header(name, about string) *huma.Param {
	return &huma.Param{Name: name, In: "header", Description: about, Schema: &huma.Schema{Type: huma.TypeString}}
}

func addHeader(r *huma.Response, name, about string) {
	if r.Headers == nil {
		r.Headers = map[string]*huma.Param{}
	}
	r.Headers[name] = &huma.Header{Description: about, Schema: &huma.Schema{Type: huma.TypeString}}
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

// SchemaPrefix starts a reference to a schema.
const SchemaPrefix = "#/components/schemas/"
