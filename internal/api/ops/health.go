package ops

import (
	"context"
	"encoding/json"
	"net/http"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/swaggest/swgui/v5emb"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/dispute/evidence/bundle"
)

// PublicRoutes adds and describes the routes that need no token: what machines ask before they know
// anything, and the documentation. Everything else answers 401 without one.
func (s *Handlers) PublicRoutes() {
	s.describeOpen(s.router.OpenAPI())
	mux := s.router.Public()
	mux.HandleFunc("GET /healthz", s.healthz)
	mux.HandleFunc("GET /readyz", s.readyz)
	mux.Handle("GET /metrics", s.metrics())
	mux.HandleFunc("GET "+verifierPath, func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		_, _ = w.Write(bundle.Page())
	})
	docs := v5emb.New("Amends", "/openapi.json", DocsPath)
	mux.Handle("GET "+DocsPath, docs)
	mux.Handle("GET /docs", http.RedirectHandler(DocsPath, http.StatusMovedPermanently))
}

func (s *Handlers) healthRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "get-health", Method: http.MethodGet, Path: "/v1/health", Tags: []string{"operations"},
		Summary: "Retrieve the conditions that need attention, the version, the age of the backup and certificates",
	}, func(ctx context.Context, _ *route.Call, _ *struct{}) (*route.Body[types.Health], error) {
		if s.Health == nil {
			return route.OK(types.Health{Version: s.Version, Conditions: s.unready(ctx)}), nil
		}
		health, err := s.Health(ctx)
		return route.OK(health), err
	})
}

// unready gives an API without a service around it the only conditions that it knows.
func (s *Handlers) unready(ctx context.Context) (all []types.Condition) {
	if s.Ready == nil {
		return nil
	}
	for _, c := range s.Ready(ctx) {
		if !c.OK {
			all = append(all, types.Condition{Name: "component_failed", Severity: "failure", Summary: "A readiness check failed", Subject: c.Name, Detail: c.Detail})
		}
	}
	return all
}

// verifierPath is where the page is that checks evidence.
const verifierPath = "/verify"

// DocsPath is where the documentation and its own files are; nothing of it comes
// from another host.
const DocsPath = "/docs/"

// healthz says that the process answers: no more, so that a slow disk does not make
// somebody restart a process that is about to finish.
func (s *Handlers) healthz(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	_, _ = w.Write([]byte("ok\n"))
}

// readyTimeout bounds all checks of readiness together.
const readyTimeout = 2 * time.Second

// readyz says whether requests should come here, and what is not ready.
func (s *Handlers) readyz(w http.ResponseWriter, r *http.Request) {
	ctx, cancel := context.WithTimeout(r.Context(), readyTimeout)
	defer cancel()
	out := types.Ready{Ready: true, Checks: []types.Check{}}
	if s.Ready != nil {
		out.Checks = s.Ready(ctx)
	}
	for _, c := range out.Checks {
		out.Ready = out.Ready && c.OK
	}
	w.Header().Set("Content-Type", "application/json")
	if !out.Ready {
		w.WriteHeader(http.StatusServiceUnavailable)
	}
	_ = json.NewEncoder(w).Encode(out) // who is gone needs no answer
}

// describeOpen adds the routes that need no token.
func (s *Handlers) describeOpen(doc *huma.OpenAPI) {
	text := func(contentType string) map[string]*huma.MediaType {
		return map[string]*huma.MediaType{contentType: {Schema: &huma.Schema{Type: huma.TypeString}}}
	}
	ready := map[string]*huma.MediaType{"application/json": {Schema: s.router.Schema(types.Ready{})}}
	document := &huma.Schema{Type: huma.TypeObject, AdditionalProperties: true}
	refusal := map[string]*huma.MediaType{"application/problem+json": {Schema: s.router.Schema(route.Problem{})}}
	for _, o := range []struct {
		id, path, summary string
		responses         map[string]*huma.Response
	}{
		{"healthz", "/healthz", "Check liveness", map[string]*huma.Response{"200": {Description: "The process is running", Content: text("text/plain")}}},
		{"readyz", "/readyz", "Check readiness", map[string]*huma.Response{
			"200": {Description: "The server is ready for requests", Content: ready}, "503": {Description: "At least one readiness check failed", Content: ready},
		}},
		{"get-sandbox", sandboxPath, "Check whether payouts and SMS are simulated", map[string]*huma.Response{"200": {
			Description: "The sandbox status", Content: map[string]*huma.MediaType{"application/json": {Schema: s.router.Schema(types.Sandbox{})}},
		}}},
		{"metrics", "/metrics", "Retrieve Prometheus metrics", map[string]*huma.Response{"400": {
			Description: "The address or a header is invalid", Content: refusal,
		}, "401": {
			Description: "The request has no valid token. Only a sandbox answers a direct request on loopback without one", Content: refusal,
		}, "403": {
			Description: "The token may not use get-health", Content: refusal,
		}, "503": {
			Description: "Tokens cannot be checked, and this is not the one that was admitted last", Content: refusal,
		}, "200": {
			Description: "Metrics in the Prometheus text format", Content: map[string]*huma.MediaType{
				"text/plain": {Schema: &huma.Schema{Type: huma.TypeString}}, "application/openmetrics-text": {Schema: &huma.Schema{Type: huma.TypeString}},
			},
		}}},
		{"openapi", "/openapi.json", "Retrieve this OpenAPI document", map[string]*huma.Response{
			"200": {Description: "OpenAPI 3.1", Content: map[string]*huma.MediaType{"application/openapi+json": {Schema: document}}},
			"304": {Description: "Not modified"},
		}},
		{"docs", strings.TrimSuffix(DocsPath, "/"), "View the API reference as HTML", map[string]*huma.Response{
			"200": {Description: "An HTML page that loads no third-party resources", Content: text("text/html")},
			"301": {Description: "Redirects to that page, at " + DocsPath, Content: text("text/html")},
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
