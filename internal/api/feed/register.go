// Package feed has the routes that deliver events: feeds and webhooks.
package feed

import (
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/feed/published"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
)

// Deps is what the routes need. A field named like one of api.Options has its meaning.
type Deps struct {
	*route.Commands
	*query.Reader

	Webhooks *webhooks.Sender
}

// Handlers serves the routes.
type Handlers struct {
	Deps
	router  *route.Router
	Feeds   *feeds
	payouts *published.Describer
}

// Register adds the routes.
func Register(router *route.Router, deps Deps) *Handlers {
	s := &Handlers{Deps: deps, router: router, Feeds: newFeeds(), payouts: published.New(deps.Store, deps.Views)}
	s.feedRoutes()
	s.webhookRoutes()
	return s
}

// Drain ends all feeds.
func (s *Handlers) Drain() { s.Feeds.end() }
