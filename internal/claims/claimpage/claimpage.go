// Package claimpage serves the public pages on which a customer claims a payout and reads its
// receipt. There is no login: the token in the link is the credential.
//
// The token is therefore kept from everybody else. Nothing here logs or traces a URL, and pages
// send no referrer. The addresses that a provider sees (the OAuth callback, and the page that runs
// WeChat's JS-SDK) have no token: an encrypted cookie carries it there and back. Only a POST
// changes a payout, and any node can answer any request.
package claimpage

import (
	"context"
	"crypto/cipher"
	"errors"
	"log/slog"
	"net/http"
	"path"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/claims"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/clock/patience"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
	"github.com/amends-ledger/amends/internal/eventlog/readfloor"
	"github.com/amends-ledger/amends/internal/network/limit"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/pasted"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/rails"
)

const (
	root         = claims.PathPrefix
	callbackPath = root + "callback" // operators register it with Alipay
	confirmPath  = root + "confirm"
	returnPath   = root + "return"
	uploadRoute  = "POST " + root + "{token}/files"

	// requestTimeout covers reading a form and one call to a provider.
	requestTimeout = 25 * time.Second
	// maxForm has room for the longest reply, whose characters take up to 12 bytes each when escaped.
	maxForm = 16 << 10

	contentPolicy = "default-src 'none'; style-src 'self'; img-src 'self' data:; connect-src 'self'; form-action 'self'; " +
		"base-uri 'none'; frame-ancestors 'none'; script-src 'self'"
)

// Claims is what the pages use of claims.Service.
type Claims interface {
	BaseURL() string
	Lookup(ctx context.Context, token string) (claims.View, error)
	Refresh(ctx context.Context, token string) (claims.View, error)
	Claim(ctx context.Context, token, rail string, account rails.Account) (claims.View, error)
	Dispute(ctx context.Context, token string, c claims.Complaint) (claims.View, error)
	Reply(ctx context.Context, token, text string) (claims.View, error)
	Attach(ctx context.Context, token string, file attachment.File) error
	Opened(ctx context.Context, token string) error
}

// Options are what the pages are made of. All but OAuth are required.
type Options struct {
	Claims Claims
	OAuth  map[string]*connection.OAuth // by rail name
	// Secret is the same on all nodes; the cookie's key is derived from it.
	Secret []byte
	// WrongLinks limits the requests of one client address for links that do not exist.
	WrongLinks limit.Rate
	Clock      clock.Clock
	Log        *slog.Logger
}

// Pages is an http.Handler for claims.PathPrefix.
type Pages struct {
	o       Options
	mux     *http.ServeMux
	cookies cipher.AEAD
	limits  limits
}

// New makes the pages.
func New(o Options) (*Pages, error) {
	p := &Pages{o: o, mux: http.NewServeMux(), limits: newLimits(o.WrongLinks)}
	var err error
	if p.cookies, err = cookieCipher(o.Secret); err != nil {
		return nil, err
	}
	for pattern, handler := range map[string]func(*visit) error{
		"GET " + root + "{token}":           (*visit).show,
		"POST " + root + "{token}":          (*visit).submit,
		uploadRoute:                         (*visit).attach,
		"GET " + root + "{token}/status":    (*visit).status,
		"GET " + root + "{token}/authorize": (*visit).authorize,
		"GET " + root + "{token}/confirm":   (*visit).startConfirmation,
		"GET " + callbackPath:               (*visit).callback,
		"GET " + confirmPath:                (*visit).confirmation,
		"POST " + confirmPath:               (*visit).bridgeFailed,
		"GET " + returnPath:                 (*visit).endConfirmation,
		"/":                                 func(*visit) error { return claims.ErrNotFound },
	} {
		p.mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) { p.serve(w, r, handler) })
	}
	for name, file := range assets() {
		p.mux.Handle("GET "+root+name, file)
	}
	return p, nil
}

// ServeHTTP implements http.Handler.
func (p *Pages) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	protect(w.Header())
	p.mux.ServeHTTP(w, r)
}

func protect(h http.Header) {
	h.Set("Content-Security-Policy", contentPolicy)
	h.Set("Cache-Control", "no-store")
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("X-Robots-Tag", "noindex, nofollow")
}

// Before serves the pages, and everything else by next.
func (p *Pages) Before(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if isLinkPath(r) {
			p.ServeHTTP(w, r)
			return
		}
		next.ServeHTTP(w, r)
	})
}

// Hide keeps links from next, which logs paths, on a listener that does not serve the pages.
func Hide(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !isLinkPath(r) {
			next.ServeHTTP(w, r)
			return
		}
		protect(w.Header())
		if file, ok := assets()[path.Base(r.URL.Path)]; ok {
			file.ServeHTTP(w, r)
			return
		}
		write(w, http.StatusNotFound, "message", &page{Message: "off", Lang: explain.Match(r.URL.Query().Get("lang"), r.Header.Get("Accept-Language"))})
	})
}

// isLinkPath also matches a path in which a proxy has doubled a slash.
func isLinkPath(r *http.Request) bool { return strings.HasPrefix(path.Clean(r.URL.Path), root) }

// withoutTail is the path of a link to which a chat has added the rest of a sentence. The customer
// is redirected to it, because they keep the address as their receipt.
func withoutTail(path string) (link string, ok bool) {
	rest, isLink := strings.CutPrefix(path, root)
	token := pasted.Token(rest)
	return root + token, isLink && token != "" && token != rest && !strings.HasPrefix(rest, token+"/")
}

// visit is one request.
type visit struct {
	*Pages
	w     http.ResponseWriter
	r     *http.Request
	now   time.Time
	token string // from the path or the cookie
}

// reloadSeconds is when a page that waits for a view asks again.
const reloadSeconds = "5"

// errNoSession means that a page without a token was opened by a browser that has no valid cookie.
var errNoSession = errors.New("no claim session")

// serve needs no CSRF check: a forged POST would need the token, and whoever has that needs no victim.
func (p *Pages) serve(w http.ResponseWriter, r *http.Request, handler func(*visit) error) {
	if link, ok := withoutTail(r.URL.Path); ok && r.Method == http.MethodGet {
		http.Redirect(w, r, link, http.StatusSeeOther)
		return
	}
	timeout := requestTimeout
	if r.Pattern == uploadRoute {
		timeout += uploadTimeout
	}
	ctx, cancel := context.WithTimeout(patience.Short(readfloor.With(r.Context())), timeout)
	defer cancel()
	v := &visit{Pages: p, w: w, r: r.WithContext(ctx), now: p.o.Clock.Now(), token: r.PathValue("token")}
	err := handler(v)
	limited, isLimited := errors.AsType[rateLimited](err)
	_, viewBehind := errors.AsType[*projections.Lag](err)
	preparing := viewBehind || errors.Is(err, ledger.ErrLoading)
	switch {
	case err == nil:
	case preparing && r.Method == http.MethodGet && !errors.Is(err, projections.ErrStopped):
		w.Header().Set("Refresh", reloadSeconds)
		w.Header().Set("Retry-After", reloadSeconds)
		v.message(http.StatusServiceUnavailable, "preparing")
	case isLimited:
		w.Header().Set("Retry-After", limited.seconds())
		v.message(http.StatusTooManyRequests, "busy")
	case errors.Is(err, claims.ErrSandbox):
		v.message(http.StatusNotFound, "sandbox")
	case errors.Is(err, claims.ErrNotFound):
		v.message(http.StatusNotFound, "invalid")
	case errors.Is(err, errNoSession):
		v.message(http.StatusBadRequest, "reopen")
	default:
		v.warn("claim page: request failed", err)
		v.message(http.StatusServiceUnavailable, "unavailable")
	}
}

// warn logs an error, unless the customer has left.
func (v *visit) warn(event string, err error) {
	if errors.Is(v.r.Context().Err(), context.Canceled) {
		return
	}
	text := err.Error()
	if v.token != "" {
		text = strings.ReplaceAll(text, v.token, "****")
	}
	v.o.Log.Warn(event, "route", v.r.Pattern, "error", text)
}

// lookup is the payout of the visit's token, within the rate limits.
func (v *visit) lookup() (claims.View, error) {
	if err := v.take(v.limits.reads); err != nil {
		return claims.View{}, err
	}
	view, err := v.o.Claims.Lookup(v.r.Context(), v.token)
	if errors.Is(err, claims.ErrNotFound) {
		// A valid link is served whatever came from its address: many customers share a carrier's.
		if wait := v.limits.wrongLinks.Allow(clientOf(v.r), 1, v.now); wait > 0 {
			return view, rateLimited(wait)
		}
	}
	return view, err
}

// current is lookup that also queries a provider that waits for the customer: only the provider knows
// whether they have confirmed.
func (v *visit) current() (claims.View, error) {
	view, err := v.lookup()
	if err != nil || view.Status != claims.Confirm || v.take(v.limits.queries) != nil {
		return view, err
	}
	fresh, err := v.o.Claims.Refresh(v.r.Context(), v.token)
	if err != nil && !errors.Is(err, claims.ErrNotFound) {
		v.warn("claim page: provider query failed", err)
		return view, nil
	}
	return fresh, err
}

// path is that of the visit's link. Call it only after lookup has accepted the token.
func (v *visit) path() string { return root + v.token }

func (v *visit) redirect(to string) error {
	v.w.Header().Set("Location", to)
	v.w.WriteHeader(http.StatusSeeOther)
	return nil
}
