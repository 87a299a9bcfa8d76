package settings

import (
	"strconv"
	"time"

	"github.com/amends-ledger/amends/api/limit"
	"github.com/amends-ledger/amends/internal/app/telemetry"
	"github.com/amends-ledger/amends/internal/storage/bucket"
)

const (
	// headerTimeout bounds how long a request's header may take to arrive.
	headerTimeout = 5 * time.Second
	// idleTimeout is how long a connection may be kept for the next request.
	idleTimeout = 2 * time.Minute
)

// Serving are those of amends serve.
var Serving = []Setting{
	{"serve.listen", "--listen", "AMENDS_SERVE_LISTEN", "127.0.0.1:8787", "address to listen on; port 0 selects a free port. Must be a loopback address without TLS", checkHostPort},
	{"serve.domain", "--domain", "AMENDS_SERVE_DOMAIN", "", "public DNS name to serve over HTTPS, with a certificate from Let's Encrypt, whose terms you thereby accept. serve.listen remains, for metrics and local clients", checkDomain},
	{"serve.url", "", "AMENDS_SERVE_URL", "", "public address behind a proxy, such as https://ledger.shop.example, without a path. Links, cookies and origin checks derive from it. Defaults to that of serve.domain", checkPublicURL},
	{"serve.trusted_proxies", "", "AMENDS_SERVE_TRUSTED_PROXIES", "127.0.0.0/8,::1", "comma-separated addresses or networks of proxies whose X-Forwarded-For gives the client address for rate limits and logs, or none", checkProxies},
	{"serve.https_listen", "", "AMENDS_SERVE_HTTPS_LISTEN", ":443", "address on which serve.domain is served", checkHostPort},
	{"serve.http_listen", "", "AMENDS_SERVE_HTTP_LISTEN", ":80", "address on which HTTP for serve.domain is redirected", checkHostPort},
	{"serve.acme_url", "", "AMENDS_SERVE_ACME_URL", "https://acme-v02.api.letsencrypt.org/directory", "ACME directory of the certificate authority for serve.domain", checkEndpoint},
	{"serve.tls_cert", "--tls-cert", "AMENDS_SERVE_TLS_CERT", "", "PEM file with the TLS certificate and its chain", nil},
	{"serve.tls_key", "--tls-key", "AMENDS_SERVE_TLS_KEY", "", "PEM file with the TLS private key", nil},
	{"serve.peer", "", "AMENDS_SERVE_PEER", "", "URL that other nodes use to forward requests to this node, such as https://n1.example:8787. If unset, each node handles the requests it receives", checkPeer},
	{"serve.ledger_keys", "--secrets", "AMENDS_SERVE_LEDGER_KEYS", "", "copy of the ledger's secrets.json, for a new node with an empty data directory", nil},
	{"serve.request_timeout", "", "AMENDS_SERVE_REQUEST_TIMEOUT", "30s", "request timeout, except for event feeds; a graceful shutdown waits 5s longer than this for requests in flight", atLeast(time.Second)},
	{"serve.header_timeout", "", "AMENDS_SERVE_HEADER_TIMEOUT", headerTimeout.String(), "timeout for reading request headers", atLeast(100 * time.Millisecond)},
	{"serve.idle_timeout", "", "AMENDS_SERVE_IDLE_TIMEOUT", idleTimeout.String(), "keep-alive timeout for idle connections", atLeast(time.Second)},
	{"gate.in_flight", "", "AMENDS_GATE_IN_FLIGHT", strconv.Itoa(limit.DefaultInFlight), "maximum number of concurrent requests", checkCount},
	{"gate.waiting", "", "AMENDS_GATE_WAITING", strconv.Itoa(limit.DefaultWaiting), "maximum number of queued requests; further requests get 503", checkCount},
	{"gate.wait", "", "AMENDS_GATE_WAIT", limit.DefaultWait.String(), "maximum time that a request waits in the queue", atLeast(time.Millisecond)},
	{"limits.person", "", "AMENDS_LIMITS_PERSON", RateText(limit.Defaults.Person), "rate limit per owner or agent; further requests get 429", checkRate},
	{"limits.system", "", "AMENDS_LIMITS_SYSTEM", RateText(limit.Defaults.System), "rate limit per platform, auditor or processor", checkRate},
	{"limits.merchant", "", "AMENDS_LIMITS_MERCHANT", RateText(limit.Defaults.Merchant), "rate limit per merchant, across all callers", checkRate},
	{"limits.failed_tokens", "", "AMENDS_LIMITS_FAILED_TOKENS", RateText(limit.Defaults.Failed), "rate limit for failed authentications per client address", checkRate},
	{"limits.claim_links", "", "AMENDS_LIMITS_CLAIM_LINKS", RateText(limit.Defaults.Failed), "rate limit for invalid claim links per client address", checkRate},
	{"nats.url", "--nats", "AMENDS_NATS", NATSEmbedded, "where to publish events: embedded (an in-process NATS server), nats://HOST:PORT or tls://HOST:PORT (comma-separated for a cluster), or off", checkNATS},
	{"nats.listen", "--nats-listen", "AMENDS_NATS_LISTEN", "127.0.0.1:4222", "address on which the embedded NATS server accepts consumers; must be a loopback address without TLS. If the default port is in use, the next free port is used", checkHostPort},
	{"nats.credentials", "", "AMENDS_NATS_CREDENTIALS", "", "credentials file for nats.url, in nsc format", nil},
	{"nats.ca", "", "AMENDS_NATS_CA", "", "PEM file with the CA certificates for nats.url; defaults to the system roots", nil},
	{"nats.keep", "", "AMENDS_NATS_KEEP", "168h", "retention period of published events; 0s keeps them forever", atLeast(0)},
	{"nats.megabytes", "", "AMENDS_NATS_MEGABYTES", "1024", "maximum disk space for published events; the oldest are deleted first", checkCount},
	{"console.references", "", "AMENDS_CONSOLE_REFERENCES", "", "comma-separated references that an administrator may enter for a secret in the console: env:NAME, file:PATH, or file:DIRECTORY/ for the files in it. By default none, because a connection can send the secret to any public address", nil},
	{"panel.origins", "", "AMENDS_PANEL_ORIGINS", "", "comma-separated origins of the sites that may frame the pay panel, such as https://desk.shop.example", checkOrigins},
	{"claims.url", "", "AMENDS_CLAIMS_URL", "", "public base URL of the claim pages, such as https://pay.shop.example; the same on all nodes. If set, every new payout gets a claim link, and one without an account waits for the customer's", CheckClaimURL},
	{"claims.listen", "", "AMENDS_CLAIMS_LISTEN", "", "address of a separate listener that serves only the claim pages; must be a loopback address without TLS. By default serve.listen serves them", checkHostPort},
	{"claims.webhook", "", "AMENDS_CLAIMS_WEBHOOK", "", "URL of the platform's webhook endpoint that delivers claim links. Only endpoints with this URL receive them, as the attribute claimurl of ClaimLinkIssued", nil},
	{"privacy.retention_days", "", "AMENDS_PRIVACY_RETENTION_DAYS", "0", "erase a customer at a merchant after this many days without a change to their orders or payouts there, once their orders are past the policy's order window; 0 never erases", checkRetention},
	{"webhooks.networks", "", "AMENDS_WEBHOOKS_NETWORKS", "", "comma-separated private networks that webhooks and addresses entered in the console may also call, including over plain HTTP, such as 10.1.0.0/16. By default only public addresses are allowed", checkNetworks},
	{"backup.to", "--backup-to", "AMENDS_BACKUP_TO", "", "destination of the continuous backup: a directory, or s3://BUCKET/PREFIX?endpoint=URL&region=REGION&credentials=FILE. The options default to the usual AWS environment variables", bucket.CheckAddress},
	{"backup.interval", "", "AMENDS_BACKUP_INTERVAL", "2s", "how often the continuous backup uploads changes; a lost machine loses up to this much, plus the duration of an upload", atLeast(10 * time.Millisecond)},
	{"backup.strict", "", "AMENDS_BACKUP_STRICT", "off", "if on, a payment waits for its upload to the continuous backup however long the bucket is unavailable; if off, for 10 seconds", oneOf("on", "off")},
	{"backup.keep", "", "AMENDS_BACKUP_KEEP", "168h", "minimum retention period of the continuous backup's restore points", atLeast(time.Hour)},
	{"audit.witnesses", "", "AMENDS_AUDIT_WITNESSES", "", "comma-separated witnesses that countersign checkpoints, each a URL and a public key, such as https://witness.example w1+0badc0de+BASE64", checkWitnesses},
	{"audit.detect", "", "AMENDS_AUDIT_DETECT", "off", "if on, continuously raise findings for the patterns that amends audit detect reports. Reads the entire log at each start", oneOf("on", "off")},
	{"log.level", "--log-level", "AMENDS_LOG_LEVEL", "info", "log level: debug (logs every request), info, warn or error", oneOf("debug", "info", "warn", "error")},
	{"log.format", "--log-format", "AMENDS_LOG_FORMAT", "text", "log format: text or json", oneOf("text", "json")},
	{"trace.exporter", "--trace-exporter", "AMENDS_TRACE_EXPORTER", telemetry.None, "trace exporter: none, otlp (OTLP over HTTP) or stdout", oneOf(telemetry.Exporters()...)},
	{"trace.endpoint", "--trace-endpoint", "AMENDS_TRACE_ENDPOINT", "", "OTLP collector URL; defaults to OTEL_EXPORTER_OTLP_ENDPOINT, then to localhost. Headers come from OTEL_EXPORTER_OTLP_HEADERS", checkEndpoint},
	{"trace.sample", "--trace-sample", "AMENDS_TRACE_SAMPLE", "1", "fraction of requests to trace, from 0 to 1, unless the caller's traceparent decides", checkShare},
}

// FileOnly are those that are more than one value: the file alone has them.
var FileOnly = []Setting{
	{Name: "limits.routes.OPERATION", Meaning: "rate limit per caller for an operation, keyed by OpenAPI operation ID, such as confirm-payout: 30/m burst 10; other operations keep their defaults"},
	{Name: "identity.providers", Meaning: "list of OpenID Connect providers whose tokens are accepted in addition to those from amends token; each has the keys below"},
	{Name: "· name", Meaning: "required; short name of a-z, digits and -, recorded in the event log as the authentication source"},
	{Name: "· issuer", Meaning: "required; exact iss claim of the tokens, an https URL that serves the discovery document"},
	{Name: "· audience", Meaning: "required; exact aud claim that identifies this ledger"},
	{Name: "· roles", Meaning: "required; maps the provider's roles to Amends roles, such as {refunds-admin: owner}; unmapped roles grant nothing"},
	{Name: "· keys_url", Meaning: "JWKS URL, if the discovery document does not provide one"},
	{Name: "· algorithms", Meaning: "list of accepted signing algorithms"},
	{Name: "· longest_token", Default: "24h", Meaning: "maximum token lifetime; longer-lived tokens are rejected"},
	{Name: "· subject_claim", Default: "sub", Meaning: "claim that contains an opaque account ID; use a list for a path into nested claims"},
	{Name: "· subject_prefix", Meaning: "prefix added to the subject; providers whose subjects could collide need different prefixes"},
	{Name: "· role_claim", Default: "amends_role", Meaning: "claim that contains a role or a list of roles; use a list for a path, such as [realm_access, roles]"},
	{Name: "· merchant_claim", Default: "amends_merchant", Meaning: "claim that contains the merchant ID"},
	{Name: "· only_merchant", Meaning: "restricts the provider to one merchant; use for a merchant's own provider"},
	{Name: "· client_id", Meaning: "OAuth client ID, which enables single sign-on to the console; the redirect URI is …/console/login/NAME/back"},
	{Name: "· client_secret_file", Meaning: "file with the client secret, read at each login; must not be readable by other users"},
	{Name: "· client_scopes", Meaning: "list of scopes to request in addition to openid, if access tokens need them to include this ledger's audience"},
	{Name: "· title", Default: "its name", Meaning: "provider name shown on the login page"},
	{Name: "· second_factors", Default: "mfa; otp or hwk beside pwd, pin or the like", Meaning: "amr claim values that each indicate a verified second factor"},
}

// Duration is the value of a setting that is a length of time; it was checked.
func (c *Config) Duration(name string) time.Duration {
	d, err := time.ParseDuration(c.Text(name))
	if err != nil {
		panic("amends: setting " + name + " was not validated: " + err.Error())
	}
	return d
}

// Count is the value of a setting that is a number; it was checked.
func (c *Config) Count(name string) int {
	n, err := strconv.Atoi(c.Text(name))
	if err != nil {
		panic("amends: setting " + name + " was not validated: " + err.Error())
	}
	return n
}

// Rate is the value of a setting that is a rate limit; it was checked.
func (c *Config) Rate(name string) limit.Rate {
	r, err := ParseRate(c.Text(name))
	if err != nil {
		panic("amends: setting " + name + " was not validated: " + err.Error())
	}
	return r
}

// Rates are the limits of requests.
func (c *Config) Rates() limit.Config {
	all := limit.Config{
		Person: c.Rate("limits.person"), System: c.Rate("limits.system"), Merchant: c.Rate("limits.merchant"), Failed: c.Rate("limits.failed_tokens"),
		Routes: map[string]limit.Rate{},
	}
	for operation, r := range limit.Defaults.Routes {
		all.Routes[operation] = r
	}
	for operation, r := range c.File.Routes {
		all.Routes[operation] = r
	}
	return all
}
