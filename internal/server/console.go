package server

import (
	"log/slog"
	"net/http"

	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/console"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// WithConsole puts the web pages in front of the API that they are made of.
func (s *Service) WithConsole(api http.Handler, logins []settings.Login, demo *shell.Demo) (http.Handler, error) {
	o := shell.Options{API: api, Log: slog.Default(), Demo: demo, PanelOrigins: s.panelOrigins, Sandbox: s.Live.Sandbox, Clock: s.clock}
	o.Conditions = s.conditions.ForStaff
	if db := s.Node.Shared(); db != nil {
		o.Steps = db.Scratch(shell.StepStoreRoom)
	}
	for _, l := range logins {
		o.Providers = append(o.Providers, shell.Provider{
			Name: l.Name, Title: l.Title, Issuer: l.Issuer, ClientID: l.ClientID, Secret: l.Secret, Scopes: l.Scopes,
		})
	}
	pages, err := console.New(o)
	if err != nil {
		return nil, err
	}
	return pages.Before(api), nil
}
