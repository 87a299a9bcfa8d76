package api

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"sync"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/amends-ledger/amends/agreement"
	"github.com/amends-ledger/amends/api/identity"
	"github.com/amends-ledger/amends/api/limit"
	"github.com/amends-ledger/amends/api/totp"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit"
	"github.com/amends-ledger/amends/audit/witness"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/follow"
	"github.com/amends-ledger/amends/export"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/storage/moves"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/internal/workflow/attachment"
	"github.com/amends-ledger/amends/internal/workflow/privacy"
	"github.com/amends-ledger/amends/internal/workflow/statements"
	"github.com/amends-ledger/amends/internal/workflow/users"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/vault"
	"github.com/amends-ledger/amends/webhooks"
)

// Tokens tells who sent a request. Its errors are answered with 401, or with 503
// where their kind is identity.Unavailable.
type Tokens interface {
	Verify(ctx context.Context, token string) (identity.Principal, error)
}

// Orders is where order facts come from and where a platform puts them.
type Orders interface {
	Order(ctx context.Context, merchant, orderNo string) (*domain.OrderFacts, error)
	Put(ctx context.Context, merchant string, facts ...domain.OrderFacts) (replaced int, err error)
}

// Updater is an Orders that stores many at once, and tells how many it passed over since
// newer facts are known. Optional: without it put-orders is not there.
type Updater interface {
	Store(ctx context.Context, merchant string, facts ...domain.OrderFacts) (added, replaced, older int, err error)
}

// SecondFactors tells whether an owner has a second factor beside SMS.
type SecondFactors interface {
	Enrolled(ctx context.Context, merchant, account string) (bool, error)
}

// Options are the parts of a Server. Those without a remark are required.
type Options struct {
	Ledger *ledger.Ledger
	Store  eventstore.Store
	Views  *projections.DB
	Runner *projections.Runner
	// Projections tells where the views stand; default the runner, which has to be at work.
	Projections func(context.Context) ([]projections.Status, error)
	Vault       *vault.Vault
	Orders      Orders
	Tokens      Tokens
	// Users opens the stores of logins, sessions and tokens, on first use. Optional: nobody logs in
	// with a password, and removing an agent or changing a phone revokes no token.
	Users func(context.Context) (UserStores, error)
	// Factors are the owners' second factors, and StepUp makes the tokens that say
	// that one was proved. Both are optional: without them no owner has one.
	Factors *totp.Guard
	StepUp  StepUp
	// SecondFactors tells who has one; default is by Factors.
	SecondFactors SecondFactors
	// Agreements are the texts that owners accept; default those that ship with the product.
	Agreements  *agreement.Library
	Checkpoints Checkpoints // optional: nothing is signed
	// Witnesses countersign the checkpoints. Optional: there are none.
	Witnesses *witness.Panel
	// Countersigned is the newest checkpoint that a witness has countersigned, if there is
	// one. Optional: evidence has none.
	Countersigned func() (audit.Checkpoint, bool, error)
	// Moves translates positions from before the log was moved. Optional: it never was.
	Moves *moves.Table
	// Readers stores, by name, what each reader has received since a restore. Optional: it is kept in memory.
	Readers func(name string) follow.Keeper
	// LastErasure stores the latest erasure outside the vault; see RepeatErasures. Optional: erasures
	// are repeated only in recovery mode.
	LastErasure follow.Keeper
	// Past tells how merchants stood at any time. Optional: nobody can ask.
	Past *ledger.Past
	// ExportFormats are the formats of exports by name; default ExportFormats().
	ExportFormats map[string]func(bom bool) export.Format
	// Exports is a folder of the server's own for the files of exports; default one
	// of the machine's for temporary files. What is in it goes when the server starts.
	Exports string
	// StatementFiles is the directory for the originals of statements. Optional: none are stored.
	StatementFiles string
	// StatementKey encrypts those files, which name payees and outlive their erasure. Optional: they are not encrypted.
	StatementKey []byte
	// SyncFiles exchanges those files with the other servers of the ledger. Optional: there are none.
	SyncFiles func(context.Context) error
	// Attachments stores the files of payouts and disputes. Optional: none can be attached.
	Attachments *attachment.Store
	// FetchReceipt tries once to attach a payout's receipt and statement line, or records why there
	// is none. Optional: none are fetched.
	FetchReceipt func(ctx context.Context, merchant, payout string) error
	// Chart is the path of the chart of accounts for journals. If it is empty or the file does not
	// exist, they use the default chart.
	Chart string
	// Cluster is what the servers of a ledger share. Optional: this is the only one.
	Cluster *Cluster
	// NextSend tells from when on a code can be texted, zero for now, so that an answer
	// says at once that none will come; see sms.Dispatcher. Optional: nobody is told.
	NextSend func(ctx context.Context, merchant string, issued domain.SMSChallengeIssued) (time.Time, error)
	// SendVerdict takes the place of NextSend in answers that are stored, and returns the same
	// whenever it is asked; see sms.Dispatcher. Optional: only the first answer says that no code comes.
	SendVerdict func(ctx context.Context, merchant string, issued domain.SMSChallengeIssued) (time.Time, error)
	// Behind tells whether so many payouts wait to be paid that requests for more are
	// turned away for now. Optional: they never are.
	Behind func() bool
	// Rails tells where each rail stands, with book what its own book says too. Optional:
	// there are none.
	Rails func(ctx context.Context, book bool) ([]types.Rail, error)
	// Rail is a real rail by its name, nil if there is none: its provider's messages are read
	// by it. Optional: none sends any.
	Rail func(name string) rails.Rail
	// ClaimURL derives the claim link with a number. Optional: claims are not enabled.
	ClaimURL func(merchant, payout string, number int) string
	// Texts reads what the provider of texts tells of them. Optional: it tells nothing.
	Texts Texts
	// Webhooks tell merchants' programs what happens. Optional: there are none.
	Webhooks *webhooks.Sender
	// Due expires what has waited too long in a merchant. It is called before the folder's
	// owner looks at one, who may be back before the timers are. Optional.
	Due func(ctx context.Context, merchant string) error
	// Sandbox reports what is only simulated for a merchant, or in the whole ledger (""). Optional:
	// nothing is.
	Sandbox func(merchant string) types.Sandbox
	// Simulated reports whether no node has or had a live rail or an SMS provider. Unlike Sandbox, it
	// must be up to date. Optional: requesters are never shown their codes.
	Simulated func(context.Context) (bool, error)
	// Texted lists the codes that can still be used, of one merchant or of all (""), with
	// pseudonyms for phones. Optional: there is no demo inbox.
	Texted  func(ctx context.Context, merchant string) ([]types.Texted, error)
	Upkeep  Upkeep
	Limits  *limit.Limits        // optional: none
	Gate    *limit.Gate          // optional: none; bounds what is worked on at once, feeds aside
	Metrics *prometheus.Registry // default one of its own
	// Ready lists what has to be ready; nil is nothing.
	Ready func(context.Context) []types.Check
	Clock clock.Clock // default the machine's
	// Jumped is why the clock can't be believed, nil if it can: a clock.ErrJumped; nil
	// believes it always. Then no token is refused for its times, and no code is tried.
	Jumped  func() error
	Log     *slog.Logger // default slog.Default()
	Version string       // of the program, for the OpenAPI document
	// Brief is for a process that asks a few things of a server of its own, and soon ends: there
	// is no OpenAPI document, and each route is made when it is first asked for.
	Brief   bool
	Timeout time.Duration // of one request; default DefaultTimeout
}

// DefaultTimeout bounds a request, a stream's excepted: longer than the ledger
// and the log take with all their own deadlines but the last.
const DefaultTimeout = 30 * time.Second

// maxBody bounds the body of a request that is not a batch: a policy document
// is the longest, with some 20 KB.
const maxBody = 256 << 10

// Server answers requests. It is an http.Handler that may be called concurrently.
type Server struct {
	o         Options
	reader    workflow.Reader
	books     statements.Books
	originals statements.Originals
	api       huma.API
	mux       verbMux
	handler   http.Handler
	streams   map[string]bool // see verbMux
	seconds   *prometheus.HistogramVec
	unknown   prometheus.Counter // payments that rails say they made, and that are of no payout
	exports   queues[exportData]
	jobs      queues[jobData]
	feeds     *feeds
	restores  *restores
	privacy   *privacy.Service
	zones     *zoneCache
	pre       *preconditions
	body      time.Duration // in which a body has to arrive

	directory lazyUsers
}

// New makes a server of its parts. It starts nothing, except that with a Cluster it takes on
// the jobs of other servers until Close.
func New(o Options) *Server {
	if o.Clock == nil {
		o.Clock = clock.Real{}
	}
	if o.Jumped == nil {
		o.Jumped = func() error { return nil }
	}
	if o.Log == nil {
		o.Log = slog.Default()
	}
	if o.Timeout <= 0 {
		o.Timeout = DefaultTimeout
	}
	if o.Metrics == nil {
		o.Metrics = prometheus.NewRegistry()
	}
	if o.SecondFactors == nil && o.Factors != nil {
		o.SecondFactors = guardFactors{o.Factors}
	}
	if o.Agreements == nil {
		o.Agreements = agreement.New()
	}
	if o.ExportFormats == nil {
		o.ExportFormats = ExportFormats()
	}
	humaErrors()
	s := &Server{}
	mux := verbMux{http.NewServeMux(), map[string]bool{}, s.newPreconditions(), s.unknownRoute}
	*s = Server{
		o: o, reader: workflow.Reader{Store: o.Store, Views: o.Views, Runner: o.Runner}, mux: mux, streams: mux.streams, pre: mux.pre, seconds: requestSeconds(o.Metrics), unknown: unknownPayments(o.Metrics), feeds: newFeeds(),
		restores: &restores{store: o.Store, keeper: o.Readers, records: map[string]readerRecord{}, unsaved: map[string]bool{}}, body: bodyTimeout,
		zones: &zoneCache{Store: o.Store},
	}
	s.books, s.originals = statements.Books{Ledger: o.Ledger, Reader: s.reader, Clock: o.Clock}, statements.Originals{Dir: o.StatementFiles, Key: o.StatementKey, Sync: o.SyncFiles}
	s.privacy = privacy.New(privacy.Options{
		Reader: s.reader, Ledger: o.Ledger, Vault: o.Vault, Orders: o.Orders, Attachments: o.Attachments, Statements: s.originals,
		LastErasure: o.LastErasure, DropExports: s.dropExports, Clock: o.Clock, Log: o.Log,
	})
	s.api = huma.NewAPI(config(o.Version), humago.NewAdapter(mux, ""))
	s.routes()
	if !o.Brief {
		s.describe()
		s.openRoutes(mux.mux)
	}
	mux.mux.HandleFunc("/", mux.elsewhere)
	s.handler = s.around(s.notices(s.receipts(mux)))
	s.exports, s.jobs = s.newExportQueues(), s.newJobQueues()
	return s
}

// ServeHTTP implements http.Handler.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) { s.handler.ServeHTTP(w, r) }

// OpenAPI is the document that describes the server.
func (s *Server) OpenAPI() *huma.OpenAPI { return s.api.OpenAPI() }

func (s *Server) paths() map[string]*huma.PathItem { return s.api.OpenAPI().Paths }

func (s *Server) tail(ctx context.Context) (eventstore.Position, error) { return s.o.Store.Tail(ctx) }

// humaErrors makes huma answer with our problems, and tell names of members from
// others that differ in case: else "Reason" beside "reason" would be a doubled member
// that nobody sees. They are variables of that package, so they are set once for the
// process.
var humaErrors = sync.OnceFunc(func() {
	huma.NewError, huma.ValidateStrictCasing, huma.DefaultArrayNullable = fromHuma, true, false
	huma.NewErrorWithContext = func(hc huma.Context, status int, message string, errs ...error) huma.StatusError {
		err := fromHuma(status, message, errs...)
		if p, ok := errors.AsType[*problem](err); ok && p.RequestID == "" {
			p.RequestID = hc.Header(requestHeader)
		}
		return err
	}
})

func config(version string) huma.Config {
	json := huma.Format{Marshal: huma.DefaultJSONFormat.Marshal, Unmarshal: strictJSON}
	c := huma.Config{
		OpenAPI: &huma.OpenAPI{
			OpenAPI: "3.1.0",
			Info: &huma.Info{
				Title: "Amends", Version: version, License: &huma.License{Name: "Apache License 2.0", Identifier: "Apache-2.0"},
				Description: "Amends is a ledger for small goodwill payouts. Writes return a Ledger-Position header; pass it as min_position to read your own writes. " +
					"Requests that move money require an Idempotency-Key: a retry with the same key returns the original response, and keys never expire. " +
					"A null field is treated as omitted, and a leading UTF-8 byte order mark is ignored. Clients must ignore unknown response fields. " +
					"A query parameter that takes a list accepts comma-separated values, repetition (status=PAID&status=FAILED), or both.",
			},
			Components: &huma.Components{
				Schemas: huma.NewMapRegistry(schemaPrefix, huma.DefaultSchemaNamer),
				SecuritySchemes: map[string]*huma.SecurityScheme{
					"token": {Type: "http", Scheme: "bearer", BearerFormat: "JWT"},
				},
			},
			Servers: []*huma.Server{{URL: "/"}},
		},
		OpenAPIPath:                  "/openapi",
		Formats:                      map[string]huma.Format{"application/json": json, "json": json},
		DefaultFormat:                "application/json",
		RejectUnknownQueryParameters: true,
	}
	return c
}

// identify is the principal of a request's header.
func (s *Server) identify(ctx context.Context, h http.Header) (identity.Principal, error) {
	token, err := identity.Bearer(h)
	if err != nil {
		return identity.Principal{}, err
	}
	p, err := s.o.Tokens.Verify(ctx, token)
	if err == nil && users.IsSession(p) {
		err = s.verifySession(ctx, p)
	}
	switch identity.KindOf(err) {
	case identity.Expired, identity.NotYet, identity.FromFuture: // a good token may look like that by a wrong clock
		if jumped := s.o.Jumped(); jumped != nil {
			return p, jumped
		}
	}
	return p, err
}

// unidentified answers a request without a sender.
func (s *Server) unidentified(r *http.Request, err error) *problem {
	if errors.Is(err, clock.ErrJumped) {
		return problemOf(err)
	}
	if identity.KindOf(err) == identity.Unavailable || errors.Is(err, context.DeadlineExceeded) {
		return newProblem(http.StatusServiceUnavailable, "TOKENS_UNAVAILABLE", identity.UnavailableText, "").retry(5)
	}
	s.o.Log.InfoContext(r.Context(), "api: authentication failed", "request_id", r.Header.Get(requestHeader), "reason", err)
	return newProblem(http.StatusUnauthorized, "UNAUTHENTICATED", identity.PublicText, "send Authorization: Bearer TOKEN; create a token with amends token issue")
}

// EraseInactive erases, at each merchant, the customers whose orders and payouts there all last
// changed before a time, and returns how many. It skips customers with an open case, an open
// payout, an order without a date, or an order within the policy's order window. It reads records a
// page at a time and erases one customer at a time, so it can be canceled at any point.
func (s *Server) EraseInactive(ctx context.Context, before time.Time) (erased int, err error) {
	return s.privacy.EraseInactive(ctx, before)
}

// RepeatErasures carries out the erasures that the log records and the vault lacks. Call it before
// serving. It reads the log only in recovery mode, after an interrupted erasure, and if the vault
// was replaced by an older one.
func (s *Server) RepeatErasures(ctx context.Context) error { return s.privacy.RepeatErasures(ctx) }
