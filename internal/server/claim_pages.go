package server

import (
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"strings"

	"github.com/amends-ledger/amends/internal/claims/claimpage"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/problem"
)

// checkClaimPages validates claims.listen.
func (o *Options) checkClaimPages() error {
	listen := o.Config.Text("claims.listen")
	switch {
	case listen == "":
		return nil
	case o.Config.Text("claims.url") == "" && !o.ClaimsAtListener && !o.mayInheritClaims():
		return problem.Usage("claims.listen needs claims.url, the address at which customers reach it")
	}
	return o.overLoopback("claims.listen", listen)
}

// serveClaimPages puts the public pages in front of the main handler, or starts their own server.
// Either way no link reaches the API's log or traces.
func (o *Options) serveClaimPages(s *Service, main http.Handler, h *host) (http.Handler, error) {
	main = s.withDomainFiles(main)
	if s.Claims == nil {
		h.claims.open(claimpage.Hide(http.NotFoundHandler()))
		return s.withLedgerCheck(claimpage.Hide(main)), nil
	}
	pages, err := o.claimPages(s)
	if err != nil {
		return nil, err
	}
	address := o.Config.Text("claims.listen")
	if address == "" {
		return s.withLedgerCheck(pages.Before(main)), nil
	}
	h.claims.open(s.withDomainFiles(pages))
	if h.servesClaims {
		return claimpage.Hide(main), nil
	}
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return nil, &problem.Problem{Exit: problem.ExitUnavailable, Code: "ADDRESS_IN_USE", Message: err.Error(), Try: "another claims.listen"}
	}
	h.servesClaims = true
	go func() { h.ended <- fmt.Errorf("serve claim pages: %w", o.answer(h.claims.server, listener)) }()
	slog.Info("claim pages: serving", "address", o.address(listener))
	return claimpage.Hide(main), nil
}

// withDomainFiles serves WeChat's domain verification files. A host is registered before going live,
// so it reads the staged rails too, which are saved without reopening the ledger.
func (s *Service) withDomainFiles(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasPrefix(r.URL.Path, "/MP_verify_") {
			next.ServeHTTP(w, r)
			return
		}
		all, _ := settings.WithStaged(string(s.Home), connection.GroupNamed(connection.Rails)) // the list of connections reports unreadable ones
		for _, c := range all {
			if name, content, err := c.DomainFile(); err == nil && r.URL.Path == "/"+name {
				w.Header().Set("Content-Type", "text/plain; charset=utf-8")
				w.Header().Set("X-Content-Type-Options", "nosniff")
				fmt.Fprint(w, content)
				return
			}
		}
		http.NotFound(w, r)
	})
}

func (o *Options) claimPages(s *Service) (*claimpage.Pages, error) {
	secrets, err := s.Home.ReadSecrets()
	connected, unreadable := s.Settings.All(connection.Rails)
	if err := errors.Join(err, unreadable); err != nil {
		return nil, err
	}
	options := claimpage.Options{
		Claims: s.Claims, OAuth: map[string]*connection.OAuth{}, Secret: secrets.Vault,
		WrongLinks: o.Config.Rate("limits.claim_links"), Clock: o.Open.Clock, Log: slog.Default(),
	}
	if options.Clock == nil {
		options.Clock = clock.Real{}
	}
	for _, c := range connected { // closed rails too: their payouts may still need a confirmation
		switch oauth, err := c.OpenOAuth(nil); {
		case err != nil:
			slog.Error("claim pages: OAuth is unavailable", "rail", c.Name, "error", err)
		case oauth != nil:
			options.OAuth[c.Name] = oauth
		}
	}
	return claimpage.New(options)
}

// mayInheritClaims reports whether the ledger has an address for claim links, or a new node cannot know yet.
func (o *Options) mayInheritClaims() bool {
	stored, _ := settings.Load(string(o.Home)).ClaimURL("") // opening the ledger reports it
	return stored != "" || o.Config.Text("serve.ledger_keys") != ""
}
