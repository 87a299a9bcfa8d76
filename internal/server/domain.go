package server

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"path"
	"syscall"

	"golang.org/x/crypto/acme"

	"github.com/amends-ledger/amends/internal/problem"
)

// serveDomain listens for the public of serve.domain: HTTPS in front of the main door, and HTTP for
// redirects and the certificate authority.
func (o *Options) serveDomain(h *host) error {
	if o.Config.Domain() == "" {
		return nil
	}
	if o.embedded() {
		return problem.Usage("serve.domain needs amends serve; a program that embeds the ledger sets serve.url and serves TLS itself")
	}
	secure, err := o.listenPublic("serve.https_listen")
	if err != nil {
		return err
	}
	plain, err := o.listenPublic("serve.http_listen")
	if err != nil {
		return errors.Join(err, secure.Close())
	}
	h.issued = newIssuedCert(o.Config.Domain(), o.Config.Text("serve.acme_url"))

	https := o.httpServer(forPublic(h.main.server.Handler))
	https.TLSConfig.GetCertificate = h.issued.get
	https.TLSConfig.NextProtos = []string{"h2", "http/1.1", acme.ALPNProto}
	redirect := o.httpServer(h.issued.challenges(redirectTo(o.Config.PublicURL())))
	https.ConnState, redirect.ConnState = h.conns.State, h.conns.State
	h.public = []*http.Server{https, redirect}
	go func() { h.ended <- fmt.Errorf("serve HTTPS: %w", https.ServeTLS(secure, "", "")) }()
	go func() { h.ended <- fmt.Errorf("redirect HTTP: %w", redirect.Serve(plain)) }()
	return nil
}

func (o *Options) listenPublic(setting string) (net.Listener, error) {
	l, err := net.Listen("tcp", o.Config.Text(setting))
	switch {
	case err == nil:
		return l, nil
	case errors.Is(err, syscall.EACCES):
		return nil, &problem.Problem{
			Exit: problem.ExitUnavailable, Code: "ADDRESS_IN_USE", Message: err.Error(), Why: "ports below 1024 need a privilege",
			Try: "the packaged service, or sudo setcap cap_net_bind_service=+ep on the binary",
		}
	}
	return nil, &problem.Problem{
		Exit: problem.ExitUnavailable, Code: "ADDRESS_IN_USE", Message: setting + ": " + err.Error(),
		Try: "stop the other web server, or run behind it with serve.url in place of --domain",
	}
}

// keepCertificate stores the domain's certificate with the ledger that was just opened, and at the
// first opening starts to obtain it.
func (h *host) keepCertificate(ctx context.Context, s *Service) error {
	if h.issued == nil {
		return nil
	}
	if err := h.issued.cache.use(s.Node, s.Home); err != nil {
		return err
	}
	if !h.opened {
		go h.issued.obtain(ctx)
	}
	return nil
}

// forPublic leaves metrics and the choice of traces to serve.listen.
func forPublic(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Strict-Transport-Security", "max-age=31536000")
		if path.Clean(r.URL.Path) == "/metrics" {
			http.NotFound(w, r)
			return
		}
		r.Header.Del("Traceparent")
		next.ServeHTTP(w, r)
	})
}

// redirectTo refuses what is not a browser's visit: a program that followed the redirect would work,
// and keep sending its token unencrypted.
func redirectTo(origin string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet && r.Method != http.MethodHead || r.Header.Get("Authorization") != "" {
			http.Error(w, "Use "+origin, http.StatusBadRequest)
			return
		}
		http.Redirect(w, r, origin+r.URL.RequestURI(), http.StatusPermanentRedirect)
	})
}
