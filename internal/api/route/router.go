// Package route has what all routes share: admission, idempotency, problems, strict JSON and the
// OpenAPI document. A feature adds its routes with Add, and issues commands through Commands.
package route

import (
	"context"
	"net/http"
	"reflect"
	"strconv"
	"sync"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/panel"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/eventlog/epochs"
	"github.com/amends-ledger/amends/internal/eventlog/readfloor"
	"github.com/amends-ledger/amends/internal/network/limit"
)

// Options are the parts of a Router. A field named like one of api.Options has its meaning.
type Options struct {
	*Commands
	Store  eventstore.Store
	Tokens interface {
		Verify(ctx context.Context, token string) (identity.Principal, error)
		VerifyLogin(ctx context.Context, token string) ([]identity.Principal, error)
	}
	SecondFactors interface {
		Enrolled(ctx context.Context, merchant, account string) (bool, error)
	}
	// FactorAccount returns the account whose second factor protects an owner's token.
	FactorAccount func(context.Context, identity.Principal) (totp.Account, error)
	// VerifySession refuses the token of a session that has ended, and adds the person behind it.
	VerifySession func(context.Context, identity.Principal) (identity.Principal, error)
	// VerifyPanel refuses the credential of a pay panel that is not valid.
	VerifyPanel func(context.Context, *panel.Credential) error
	// SoleOwner returns the administrator who owns every merchant, and their number; "" if nobody does.
	SoleOwner func(context.Context) (login string, merchants int, err error)
	// Lock takes a lock that all servers of the ledger respect.
	Lock    func(ctx context.Context, name string) (release func(), err error)
	Limits  *limit.Limits
	Gate    *limit.Gate
	Behind  func() bool
	Jumped  func() error
	Metrics prometheus.Registerer
	Version string
	Brief   bool
	Timeout time.Duration
}

// Router admits requests and passes them to the routes.
type Router struct {
	Options
	BodyTimeout time.Duration // in which a body has to arrive

	api     huma.API
	mux     *http.ServeMux
	streams map[string]bool // such as "GET /v1/events": responses that must not be buffered
	locks   pathLocks
	seconds *prometheus.HistogramVec
}

// New returns a Router without routes.
func New(o Options) *Router {
	s := &Router{
		Options: o, BodyTimeout: bodyTimeout, mux: http.NewServeMux(), streams: map[string]bool{}, locks: newPathLocks(), seconds: requestSeconds(o.Metrics),
	}
	s.api = huma.NewAPI(config(o.Version), humago.NewAdapter(s, ""))
	s.mux.HandleFunc("/", s.elsewhere)
	return s
}

// OpenAPI is the document that describes the routes.
func (s *Router) OpenAPI() *huma.OpenAPI { return s.api.OpenAPI() }

// Public is the mux for handlers that need no token.
func (s *Router) Public() *http.ServeMux { return s.mux }

// Stream declares that the responses of a GET route are not buffered. Call it before Add.
func (s *Router) Stream(path string) { s.streams[http.MethodGet+" "+path] = true }

// Latency is the histogram of an operation's responses with a status.
func (s *Router) Latency(operation string, status int) prometheus.Observer {
	return s.seconds.WithLabelValues(operation, strconv.Itoa(status))
}

// Add adds a route. Who may use it stands in package access under its operation
// id; a route that has no entry there can't be made.
func Add[I, O any](s *Router, op huma.Operation, handle func(context.Context, *Call, *I) (*O, error)) {
	op = s.withAdmission(op, reflect.TypeFor[I](), toHuma)
	s.route(op, func(api huma.API) {
		huma.Register(api, s.withBodyCheck(api, op), func(ctx context.Context, in *I) (*O, error) {
			var out *O
			if p := s.serve(ctx, &op, func(ctx context.Context, c *Call) (err error) {
				out, err = handle(ctx, c, in)
				return err
			}); p != nil {
				return nil, p
			}
			return out, nil
		})
	})
}

// serve calls the handler of an admitted request.
func (s *Router) serve(ctx context.Context, op *huma.Operation, handle func(context.Context, *Call) error) *Problem {
	c := CallOf(ctx)
	ctx, cancel := s.bounded(ctx)
	defer cancel()
	if err := awaitRead(ctx, op, func() error { return handle(ctx, c) }); err != nil {
		return s.Failed(ctx, c, err)
	}
	s.succeeded(c, op.OperationID)
	return nil
}

// admitted continues a request that may pass. ctx has its Call.
type admitted func(ctx context.Context, hc huma.Context, next func(huma.Context))

func toHuma(ctx context.Context, hc huma.Context, next func(huma.Context)) {
	next(huma.WithContext(hc, ctx))
}

// withAdmission adds what all routes share to an operation. It is not part of Add, which is compiled
// again for each route.
func (s *Router) withAdmission(op huma.Operation, input reflect.Type, serve admitted) huma.Operation {
	entry := access.Of(op.OperationID)
	op.Security = []map[string][]string{{"token": {}}}
	if entry.Scope == access.Open {
		op.Security = []map[string][]string{}
	}
	if op.MaxBodyBytes == 0 {
		op.MaxBodyBytes = maxBody
	}
	op.BodyReadTimeout = -1 // it is there by then, see holdBody
	op.Errors = append(op.Errors, http.StatusBadRequest, http.StatusUnauthorized, http.StatusForbidden, http.StatusNotFound,
		http.StatusTooManyRequests, http.StatusServiceUnavailable, http.StatusInsufficientStorage)
	lists := sync.OnceValue(func() []string { return listParameters(input) })
	stream := s.streams[op.Method+" "+op.Path]
	op.Middlewares = append(op.Middlewares, func(hc huma.Context, next func(huma.Context)) {
		began := time.Now()
		defer func() {
			s.Latency(entry.Operation, hc.Status()).Observe(time.Since(began).Seconds())
		}()
		r, w := humago.Unwrap(hc)
		joinRepeated(r.URL, lists())
		dropUnusedNoWait(r.URL, hc.Operation())
		var hold func()
		if op.Method == http.MethodGet {
			ctx, cancel := s.readContext(r.Context())
			defer cancel()
			r = r.WithContext(ctx)
			if !stream { // it outlasts the deadline of its admission
				hc = huma.WithContext(hc, ctx)
			}
		} else {
			hold = func() { s.HoldBody(w, r, op.MaxBodyBytes) }
		}
		c, p := s.Enter(r, entry, hc.Param("merchant"), !stream, hold)
		if p != nil {
			writeProblem(hc, p)
			return
		}
		defer c.Leave()
		c.Epoch = hc.Header(epochs.Header)
		c.maySkipWait = takesMinPosition(hc.Operation()) && hc.Query(minPosition) != "0"
		called := context.WithValue(hc.Context(), callKey{}, c)
		serve(readfloor.With(called), hc, next)
	})
	return op
}

// route makes a route, with make, for its operation: see Options.Brief.
func (s *Router) route(op huma.Operation, make func(huma.API)) {
	if !s.Brief {
		make(s.api)
		return
	}
	made := sync.OnceValue(func() http.HandlerFunc {
		var one oneRoute
		c := config(s.Version)
		c.OpenAPIPath = ""
		make(huma.NewAPI(c, humago.NewAdapter(&one, "")))
		return one.HandlerFunc
	})
	s.HandleFunc(op.Method+" "+op.Path, func(w http.ResponseWriter, r *http.Request) { made()(w, r) })
}

// oneRoute is a mux for a single route, whose path another has matched.
type oneRoute struct{ http.HandlerFunc }

// HandleFunc implements humago.Mux.
func (o *oneRoute) HandleFunc(_ string, handler func(http.ResponseWriter, *http.Request)) {
	o.HandlerFunc = handler
}

// requestSeconds are the answers by operation and status.
func requestSeconds(r prometheus.Registerer) *prometheus.HistogramVec {
	h := prometheus.NewHistogramVec(prometheus.HistogramOpts{
		Name: "amends_http_request_seconds", Help: "HTTP request latency, by operation and status. Excludes event feeds.",
		Buckets: []float64{.0005, .001, .0025, .005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10, 30},
	}, []string{"operation", "status"})
	r.MustRegister(h)
	return h
}

func config(version string) huma.Config {
	json := huma.Format{Marshal: writeJSON, Unmarshal: decodeChecked}
	c := huma.Config{
		OpenAPI: &huma.OpenAPI{
			OpenAPI: "3.1.0",
			Info: &huma.Info{
				Title: "Amends", Version: version, License: &huma.License{Name: "Apache License 2.0", Identifier: "Apache-2.0"},
				Description: "Amends is a ledger for small goodwill payouts. A read includes every write that was acknowledged before it. " +
					"Requests that move money require an Idempotency-Key: a retry with the same key returns the original response, and keys never expire. " +
					"A null field is treated as omitted, and a leading UTF-8 byte order mark is ignored. Clients must ignore unknown response fields. " +
					"A query parameter that takes a list accepts comma-separated values, repetition (status=PAID&status=FAILED), or both.",
			},
			Components: &huma.Components{
				Schemas: newSchemas(),
				SecuritySchemes: map[string]*huma.SecurityScheme{
					"token": {Type: "http", Scheme: "bearer", BearerFormat: "JWT"},
				},
			},
			Servers:        []*huma.Server{{URL: "/"}},
			OnAddOperation: []huma.AddOpFunc{describeProblems},
		},
		OpenAPIPath:                  "/openapi",
		Formats:                      map[string]huma.Format{"application/json": json, "json": json},
		DefaultFormat:                "application/json",
		RejectUnknownQueryParameters: true,
		Transformers:                 []huma.Transformer{asProblem},
	}
	return c
}

// NDJSON is the media type of batches and feeds.
const NDJSON = "application/x-ndjson"

// Schema is a type's schema in the OpenAPI document. Call it while adding a route: it panics after Wrap.
func (s *Router) Schema(v any) *huma.Schema {
	return schemaOf(s.api.OpenAPI().Components.Schemas, v)
}

// maxBody bounds the body of a request that is not a batch: a policy document
// is the longest, with some 20 KB.
const maxBody = 256 << 10
