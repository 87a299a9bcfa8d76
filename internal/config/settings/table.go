package settings

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/auth/panel"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/health/telemetry"
	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/internal/network/limit"
	"github.com/amends-ledger/amends/internal/storage/bucket"
)

// The files of settings in a data directory.
const (
	NodeFile    = "amends.yaml"
	ClusterFile = "cluster.yaml"
	LedgerFile  = "ledger.yaml"
	StagedDir   = "staged" // connections that wait for going live, laid out like a data directory
	SyncDir     = "sync"   // what a node remembers of its last synchronization
)

// Scope says whom a setting belongs to.
type Scope string

const (
	Node    Scope = "node"
	Cluster Scope = "cluster" // all nodes inherit it from a node's file; a node may override it
	Ledger  Scope = "ledger"  // all nodes use one value
)

// Timing says when a change of a setting's file applies.
type Timing string

const (
	OnRestart Timing = "restart"
	OnChange  Timing = "at once"
	OnSave    Timing = "saving" // in the console; a file written otherwise waits for a restart, so that it can be tested first
)

// Rule says how a setting is stored and applied. The data directory's table of files derives from it.
type Rule struct {
	Scope      Scope
	File       string // relative to the data directory; may be a pattern
	Applies    Timing
	Secret     bool
	BackedUp   bool
	Staged     bool                // a sandbox's console saves it in StagedDir, and going live applies it; others are kept as they are
	Overridden string              // the setting that applies instead, if it is set
	Redact     func(string) string // removes the secret from a value
}

// Setting is a row of Table.
type Setting struct {
	Name    string `json:"name"` // also its key in the file, with a dot between levels
	Rule    `json:"-"`
	Flag    string             `json:"flag"`
	Env     string             `json:"env"`
	Default string             `json:"default"`
	Meaning string             `json:"meaning"`
	check   func(string) error // nil accepts any value
}

var (
	ofNode    = Rule{Scope: Node, File: NodeFile, Applies: OnRestart}
	ofCluster = Rule{Scope: Cluster, File: ClusterFile, Applies: OnRestart}
	ofLedger  = Rule{Scope: Ledger, File: LedgerFile, Applies: OnChange, BackedUp: true}
)

func (r Rule) secret(redact func(string) string) Rule {
	r.Secret, r.Redact = true, redact
	return r
}

// address marks a URL that takes no password, but is accepted with one.
func (r Rule) address() Rule {
	r.Redact = StoreShown
	return r
}

// Table has every setting.
var Table = slices.Concat(All, FileOnly, Connections)

// Named returns a row of Table, or the zero value.
func Named(name string) Setting {
	if i := slices.IndexFunc(Table, func(s Setting) bool { return strings.TrimSuffix(s.Name, ".OPERATION") == name }); i >= 0 {
		return Table[i]
	}
	return Setting{}
}

// Connections has a row for each connection.Group. Their secrets are references, or encrypted.
var Connections = []Setting{
	{Name: connection.Rails, Meaning: "real rails", Rule: Rule{Scope: Ledger, File: "rails/*.yaml", Applies: OnSave, BackedUp: true, Secret: true, Staged: true}},
	{Name: connection.SMS, Meaning: "the SMS provider", Rule: Rule{Scope: Ledger, File: "sms.yaml", Applies: OnSave, BackedUp: true, Secret: true, Staged: true}},
	{Name: connection.Backup, Meaning: "the backup bucket", Rule: Rule{Scope: Ledger, File: "backup.yaml", Applies: OnSave, BackedUp: true, Secret: true, Staged: true, Overridden: "backup.to"}},
	{Name: connection.Notices, Meaning: "notification channels", Rule: Rule{Scope: Ledger, File: "notices/*.yaml", Applies: OnSave, BackedUp: true, Secret: true}},
	{Name: connection.Claims, Meaning: "the address of claim links", Rule: Rule{Scope: Ledger, File: "claims.yaml", Applies: OnSave, BackedUp: true, Overridden: "claims.url"}},
	{Name: connection.Shops, Meaning: "order sources", Rule: Rule{Scope: Ledger, File: "shops/*.yaml", Applies: OnSave, BackedUp: true, Secret: true}},
}

// All are the settings with one value, which a file, the environment or a flag can give.
var All = slices.Concat([]Setting{
	{Name: "config", Rule: ofNode, Flag: "--config", Env: "AMENDS_CONFIG", Meaning: "configuration file; defaults to amends.yaml in the data directory, if it exists"},
	{Name: "home", Rule: ofNode, Flag: "--home", Env: "AMENDS_HOME", Meaning: "data directory; amends demo ignores the environment variable"},
	{Name: "context", Rule: ofNode, Flag: "--context", Env: "AMENDS_CONTEXT", Meaning: "remote server to run commands against, as named in amends context add; defaults to the selected context. '' means the local ledger; --home overrides it"},
	{Name: "merchant", Rule: ofNode, Flag: "--merchant", Env: "AMENDS_MERCHANT", Meaning: "merchant to act on; if unset, lists cover all merchants and other commands use the only merchant"},
	{Name: "lang", Rule: ofNode, Flag: "--lang", Env: "AMENDS_LANG", Meaning: "language: en, zh-Hans or zh-Hant; defaults to LC_ALL, LC_MESSAGES or LANG", check: checkLang},
	{Name: "output", Rule: ofNode, Flag: "--output", Env: "AMENDS_OUTPUT", Default: "table", Meaning: "output format: table, json, jsonl or csv", check: oneOf("table", "json", "jsonl", "csv")},
	{Name: "color", Rule: ofNode, Flag: "--color", Env: "AMENDS_COLOR", Default: "auto", Meaning: "colored output: auto, always or never; respects NO_COLOR", check: oneOf("auto", "always", "never")},
	{Name: "views", Rule: ofNode.secret(ViewsShown), Flag: "--views", Env: "AMENDS_VIEWS", Meaning: "database for views: postgres://USER@HOST/DATABASE (PostgreSQL 15 or later, one schema per ledger); defaults to views.db in the data directory. With a remote event store, nodes also share the vault, orders, webhooks, tokens and second factors there", check: CheckViewsAddress},
	{Name: "store.url", Rule: ofNode.secret(StoreShown), Flag: "--store", Env: "AMENDS_STORE", Meaning: "event store: nats://HOST:PORT/STREAM (NATS JetStream), kurrentdb://USER:PASSWORD@HOST:2113 or esdb://… (KurrentDB), or folder; defaults to the store last used, or the data directory for a new ledger", check: CheckStore},
	{Name: "store.credentials", Rule: ofNode, Env: "AMENDS_STORE_CREDENTIALS", Meaning: "credentials file for a NATS event store, in nsc format"},
	{Name: "store.ca", Rule: ofNode, Env: "AMENDS_STORE_CA", Meaning: "PEM file with the CA certificates for the event store; defaults to the system roots"},
	{Name: "timeout", Rule: ofNode, Flag: "--timeout", Env: "AMENDS_TIMEOUT", Default: "0s", Meaning: "command timeout; 0s means none, but a command waits at most 30s for work that it started", check: checkDuration},
}, Serving)

// Serving are those of amends serve.
var Serving = []Setting{
	{"serve.listen", ofNode, "--listen", "AMENDS_SERVE_LISTEN", "127.0.0.1:8787", "address to listen on; port 0 selects a free port. Must be a loopback address without TLS", checkHostPort},
	{"serve.domain", ofNode, "--domain", "AMENDS_SERVE_DOMAIN", "", "public DNS name to serve over HTTPS, with a certificate from Let's Encrypt, whose terms you thereby accept. serve.listen remains, for metrics and local clients", checkDomain},
	{"serve.url", ofNode, "", "AMENDS_SERVE_URL", "", "public address behind a proxy, such as https://ledger.shop.example, without a path. Links, cookies and origin checks derive from it. Defaults to that of serve.domain", checkPublicURL},
	{"serve.trusted_proxies", ofNode, "", "AMENDS_SERVE_TRUSTED_PROXIES", "127.0.0.0/8,::1", "comma-separated addresses or networks of proxies whose X-Forwarded-For gives the client address for rate limits and logs, or none", parses(parseProxies)},
	{"serve.https_listen", ofNode, "", "AMENDS_SERVE_HTTPS_LISTEN", ":443", "address on which serve.domain is served", checkHostPort},
	{"serve.http_listen", ofNode, "", "AMENDS_SERVE_HTTP_LISTEN", ":80", "address on which HTTP for serve.domain is redirected", checkHostPort},
	{"serve.acme_url", ofNode.address(), "", "AMENDS_SERVE_ACME_URL", "https://acme-v02.api.letsencrypt.org/directory", "ACME directory of the certificate authority for serve.domain", checkEndpoint},
	{"serve.tls_cert", ofNode, "--tls-cert", "AMENDS_SERVE_TLS_CERT", "", "PEM file with the TLS certificate and its chain", nil},
	{"serve.tls_key", ofNode, "--tls-key", "AMENDS_SERVE_TLS_KEY", "", "PEM file with the TLS private key", nil},
	{"serve.peer", ofNode, "", "AMENDS_SERVE_PEER", "", "URL that other nodes use to forward requests to this node, such as https://n1.example:8787. If unset, each node handles the requests it receives", checkPeer},
	{"serve.ledger_keys", ofNode, "--secrets", "AMENDS_SERVE_LEDGER_KEYS", "", "copy of the ledger's secrets.json, for a new node with an empty data directory", nil},
	{"serve.request_timeout", ofNode, "", "AMENDS_SERVE_REQUEST_TIMEOUT", "30s", "request timeout, except for event feeds; a graceful shutdown waits 5s longer than this for requests in flight", atLeast(time.Second)},
	{"serve.header_timeout", ofNode, "", "AMENDS_SERVE_HEADER_TIMEOUT", headerTimeout.String(), "timeout for reading request headers", atLeast(100 * time.Millisecond)},
	{"serve.idle_timeout", ofNode, "", "AMENDS_SERVE_IDLE_TIMEOUT", idleTimeout.String(), "keep-alive timeout for idle connections", atLeast(time.Second)},
	{"gate.in_flight", ofNode, "", "AMENDS_GATE_IN_FLIGHT", strconv.Itoa(limit.DefaultInFlight), "maximum number of concurrent requests", checkCount},
	{"gate.waiting", ofNode, "", "AMENDS_GATE_WAITING", strconv.Itoa(limit.DefaultWaiting), "maximum number of queued requests; further requests get 503", checkCount},
	{"gate.wait", ofNode, "", "AMENDS_GATE_WAIT", limit.DefaultWait.String(), "maximum time that a request waits in the queue", atLeast(time.Millisecond)},
	{"limits.person", ofCluster, "", "AMENDS_LIMITS_PERSON", RateText(limit.Defaults.Person), "rate limit per owner or agent; further requests get 429", parses(ParseRate)},
	{"limits.system", ofCluster, "", "AMENDS_LIMITS_SYSTEM", RateText(limit.Defaults.System), "rate limit per platform, auditor or processor", parses(ParseRate)},
	{"limits.merchant", ofCluster, "", "AMENDS_LIMITS_MERCHANT", RateText(limit.Defaults.Merchant), "rate limit per merchant, across all callers", parses(ParseRate)},
	{"limits.failed_tokens", ofCluster, "", "AMENDS_LIMITS_FAILED_TOKENS", RateText(limit.Defaults.Failed), "rate limit for failed authentications per client address", parses(ParseRate)},
	{"limits.claim_links", ofCluster, "", "AMENDS_LIMITS_CLAIM_LINKS", RateText(limit.Defaults.Failed), "rate limit for invalid claim links per client address", parses(ParseRate)},
	{"nats.url", ofCluster.secret(NATSShown), "--nats", "AMENDS_NATS", NATSEmbedded, "where to publish events: embedded (an in-process NATS server), nats://HOST:PORT or tls://HOST:PORT (comma-separated for a cluster), or off", checkNATS},
	{"nats.listen", ofNode, "--nats-listen", "AMENDS_NATS_LISTEN", "127.0.0.1:4222", "address on which the embedded NATS server accepts consumers; must be a loopback address without TLS. If the default port is in use, the next free port is used", checkHostPort},
	{"nats.credentials", ofCluster, "", "AMENDS_NATS_CREDENTIALS", "", "credentials file for nats.url, in nsc format", nil},
	{"nats.ca", ofCluster, "", "AMENDS_NATS_CA", "", "PEM file with the CA certificates for nats.url; defaults to the system roots", nil},
	{"nats.keep", ofCluster, "", "AMENDS_NATS_KEEP", "168h", "retention period of published events; 0s keeps them forever", atLeast(0)},
	{"nats.megabytes", ofCluster, "", "AMENDS_NATS_MEGABYTES", "1024", "maximum disk space for published events; the oldest are deleted first", checkCount},
	{"console.references", ofNode, "", "AMENDS_CONSOLE_REFERENCES", "", "comma-separated references that an administrator may enter for a secret in the console: env:NAME, file:PATH, or file:DIRECTORY/ for the files in it. By default none, because a connection can send the secret to any public address", nil},
	{"panel.origins", ofCluster, "", "AMENDS_PANEL_ORIGINS", "", "comma-separated origins of the sites that may frame the pay panel, such as https://desk.shop.example", parses(panel.ParseOrigins)},
	{"claims.url", ofLedger, "", "AMENDS_CLAIMS_URL", "", "public base URL of the claim pages, such as https://pay.shop.example; the same on all nodes. If set, every new payout gets a claim link, and one without an account waits for the customer's", CheckClaimURL},
	{"claims.listen", ofNode, "", "AMENDS_CLAIMS_LISTEN", "", "address of a separate listener that serves only the claim pages; must be a loopback address without TLS. By default serve.listen serves them", checkHostPort},
	{"claims.webhook", ofLedger.address(), "", "AMENDS_CLAIMS_WEBHOOK", "", "URL of the platform's webhook endpoint that delivers claim links. Only endpoints with this URL receive them, as the attribute claimurl of ClaimLinkIssued", nil},
	{"privacy.retention_days", ofLedger, "", "AMENDS_PRIVACY_RETENTION_DAYS", "0", "erase a customer at a merchant after this many days without a change to their orders or payouts there, once their orders are past the policy's order window; 0 never erases", checkRetention},
	{"webhooks.networks", ofCluster, "", "AMENDS_WEBHOOKS_NETWORKS", "", "comma-separated private networks that webhooks and addresses entered in the console may also call, including over plain HTTP, such as 10.1.0.0/16. By default only public addresses are allowed", parses(callout.NewGuard)},
	{"backup.to", ofCluster, "--backup-to", "AMENDS_BACKUP_TO", "", "destination of the continuous backup: a directory, or s3://BUCKET/PREFIX?endpoint=URL&region=REGION&credentials=FILE. The options default to the usual AWS environment variables", bucket.CheckAddress},
	{"backup.interval", ofCluster, "", "AMENDS_BACKUP_INTERVAL", "2s", "how often the continuous backup uploads changes; a lost machine loses up to this much, plus the duration of an upload", atLeast(10 * time.Millisecond)},
	{"backup.strict", ofCluster, "", "AMENDS_BACKUP_STRICT", "on", "if on, a payment waits for its upload to the continuous backup however long the bucket is unavailable; if off, for 10 seconds, and a restore can lose it. If an administrator declined it under an earlier release, it is off until you set it", oneOf("on", "off")},
	{"backup.keep", ofCluster, "", "AMENDS_BACKUP_KEEP", "168h", "minimum retention period of the continuous backup's restore points", atLeast(time.Hour)},
	{"audit.witnesses", ofCluster, "", "AMENDS_AUDIT_WITNESSES", "", "comma-separated witnesses that countersign checkpoints, each a URL and a public key, such as https://witness.example w1+0badc0de+BASE64", parses(ParseWitnesses)},
	{"audit.detect", ofCluster, "", "AMENDS_AUDIT_DETECT", "off", "if on, continuously raise findings for the patterns that amends audit detect reports. Reads the entire log at each start", oneOf("on", "off")},
	{"log.level", ofNode, "--log-level", "AMENDS_LOG_LEVEL", "info", "log level: debug (logs every request), info, warn or error", oneOf("debug", "info", "warn", "error")},
	{"log.format", ofNode, "--log-format", "AMENDS_LOG_FORMAT", "text", "log format: text or json", oneOf("text", "json")},
	{"trace.exporter", ofNode, "--trace-exporter", "AMENDS_TRACE_EXPORTER", telemetry.None, "trace exporter: none, otlp (OTLP over HTTP) or stdout", oneOf(telemetry.Exporters()...)},
	{"trace.endpoint", ofNode.address(), "--trace-endpoint", "AMENDS_TRACE_ENDPOINT", "", "OTLP collector URL; defaults to OTEL_EXPORTER_OTLP_ENDPOINT, then to localhost. Headers come from OTEL_EXPORTER_OTLP_HEADERS", checkEndpoint},
	{"trace.sample", ofNode, "--trace-sample", "AMENDS_TRACE_SAMPLE", "1", "fraction of requests to trace, from 0 to 1, unless the caller's traceparent decides", checkShare},
}

// FileOnly are those that are more than one value: the file alone has them.
var FileOnly = []Setting{
	{Name: "limits.routes.OPERATION", Rule: ofCluster, Meaning: "rate limit per caller for an operation, keyed by OpenAPI operation ID, such as confirm-payout: 30/m burst 10. That is the default for confirming payouts; exports, resent codes and second factors default to 10/m burst 5"},
	{Name: "identity.providers", Rule: ofCluster, Meaning: "list of OpenID Connect providers whose tokens are accepted in addition to those from amends token; each has the keys below"},
	{Name: "· name", Rule: ofCluster, Meaning: "required; short name of a-z, digits and -, recorded in the event log as the authentication source"},
	{Name: "· issuer", Rule: ofCluster, Meaning: "required; exact iss claim of the tokens, an https URL that serves the discovery document"},
	{Name: "· audience", Rule: ofCluster, Meaning: "required; exact aud claim that identifies this ledger"},
	{Name: "· roles", Rule: ofCluster, Meaning: "required; maps the provider's roles to Amends roles, such as {refunds-admin: owner}; unmapped roles grant nothing"},
	{Name: "· keys_url", Rule: ofCluster, Meaning: "JWKS URL, if the discovery document does not provide one"},
	{Name: "· algorithms", Rule: ofCluster, Meaning: "list of accepted signing algorithms"},
	{Name: "· longest_token", Rule: ofCluster, Default: "24h", Meaning: "maximum token lifetime; longer-lived tokens are rejected"},
	{Name: "· subject_claim", Rule: ofCluster, Default: "sub", Meaning: "claim that contains an opaque account ID; use a list for a path into nested claims"},
	{Name: "· subject_prefix", Rule: ofCluster, Meaning: "prefix added to the subject; providers whose subjects could collide need different prefixes"},
	{Name: "· role_claim", Rule: ofCluster, Default: "amends_role", Meaning: "claim that contains a role or a list of roles; use a list for a path, such as [realm_access, roles]"},
	{Name: "· merchant_claim", Rule: ofCluster, Default: "amends_merchant", Meaning: "claim that contains the merchant ID"},
	{Name: "· only_merchant", Rule: ofCluster, Meaning: "restricts the provider to one merchant; use for a merchant's own provider"},
	{Name: "· client_id", Rule: ofCluster, Meaning: "OAuth client ID, which enables single sign-on to the console; the redirect URI is …/console/login/NAME/back"},
	{Name: "· client_secret_file", Rule: ofCluster, Meaning: "file with the client secret, read at each login; must not be readable by other users"},
	{Name: "· client_scopes", Rule: ofCluster, Meaning: "list of scopes to request in addition to openid, if access tokens need them to include this ledger's audience"},
	{Name: "· title", Rule: ofCluster, Default: "its name", Meaning: "provider name shown on the login page"},
	{Name: "· second_factors", Rule: ofCluster, Default: "mfa; otp or hwk beside pwd, pin or the like", Meaning: "amr claim values that each indicate a verified second factor"},
}
