package merchants

import (
	"context"
	"encoding/json"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/policy/policyuse"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/projections/wallet"
)

// maxNotes is the limit of types.Changed.Notes.
const maxNotes = 200

// publication is a request to publish a document.
type publication struct {
	key, name string
	merchant  string // if it is for one only
	document  []byte
	dry       bool
}

// publish publishes a document or tries that, and says what may be a mistake in it.
func (s *Handlers) publish(ctx context.Context, c *route.Call, in publication) (*route.Written[types.Changed], error) {
	named, p, err := route.ParsePolicy("body", in.document)
	if err != nil {
		return nil, err
	}
	if named != in.name {
		return nil, route.BadRequest("body.name", "the file names the policy "+named+", but the path names "+in.name)
	}
	replaces, err := s.checkReach(ctx, in, p.Currency())
	if err != nil {
		return nil, err
	}
	key, dry, command := in.key, in.dry, domain.PublishPolicy{Name: in.name, Policy: p}
	previous, hasPrevious := s.Ledger.Policy(replaces)
	if hasPrevious { // a retry gets its stored response, whatever was published since
		omissions := route.PolicyProblem("body", policy.Omissions(route.PolicyFile, in.document, previous.Policy))
		if err := s.unlessRepeated(ctx, c, key, command, omissions); err != nil {
			return nil, err
		}
	}
	if !dry && s.RequireUpgrade != nil { // the upgrade would take this version's lifted limits for omissions
		if err := s.RequireUpgrade(ctx, "publishing a policy"); err != nil {
			return nil, err
		}
	}
	out, err := s.changeOrTry(ctx, c, key, command, dry)
	moves := in.name != replaces
	if err == nil && moves && !dry {
		err = s.assign(ctx, c, in)
	}
	if err != nil {
		return nil, err
	}
	was, err := s.replacedBy(ctx, out.Body.Events)
	if moves && hasPrevious {
		was = &previous.Policy
	}
	if was != nil {
		for _, change := range policy.Loosened(string(c.Lang), *was, p) {
			out.Body.Loosened = append(out.Body.Loosened, change.In(string(c.Lang)))
		}
	}
	notes := s.policyNotes(ctx, texts.In(string(c.Lang)), in.merchant, in.name, &p)
	out.Body.Notes = notes[:min(len(notes), maxNotes)]
	return out, err
}

// unlessRepeated returns a problem, which may be nil, unless the key has a stored response.
func (s *Handlers) unlessRepeated(ctx context.Context, c *route.Call, key string, command domain.Command, problem error) error {
	if problem == nil || key == "" {
		return problem
	}
	known, err := s.Ledger.Recall(ctx, c.Request(key, command))
	if err != nil || known.Repeated {
		return err
	}
	return problem
}

// replacedBy returns the version before the one that the events publish, so that a repeated request gets the
// same response. It is nil for a first version, and if nothing was published.
func (s *Handlers) replacedBy(ctx context.Context, events []types.Event) (*domain.Policy, error) {
	if len(events) == 0 {
		return nil, nil
	}
	var next domain.PolicyPublished
	if err := json.Unmarshal(events[0].Data, &next); err != nil || next.Version == 1 {
		return nil, err
	}
	found, err := s.published(ctx, func(p *domain.PolicyPublished) bool { return p.Name == next.Name && p.Version < next.Version }, 1)
	if err != nil || len(found) == 0 {
		return nil, err
	}
	was, err := policy.ReadJSON(found[0].Policy)
	return &was, err
}

// policyNotes says what may be a mistake in a policy.
func (s *Handlers) policyNotes(ctx context.Context, words *texts.Language, merchant, name string, p *domain.Policy) []string {
	notes := []string{words.Say("published.for", "name", name, "merchant", merchant)}
	if merchant == "" {
		notes = s.notesOnUse(ctx, words, name, p)
	}
	for _, state := range p.OrderStatesDenied {
		if _, known := p.ReadOrderState(state); !known {
			notes = append(notes, words.Say("published.state", "state", state))
		}
	}
	return notes
}

// notesOnUse says nothing while the view is unavailable, because publishing does not depend on it.
func (s *Handlers) notesOnUse(ctx context.Context, words *texts.Language, name string, p *domain.Policy) []string {
	if err := s.Wait(ctx, query.Fresh{}, wallet.Name); err != nil {
		return nil
	}
	all, err := policyuse.All(ctx, s.Views)
	if err != nil || len(all) == 0 { // a first policy comes before any merchant
		return nil
	}
	users := slices.DeleteFunc(all, func(u policyuse.User) bool { return u.Policy != name })
	if len(users) == 0 {
		return []string{words.Say("published.unused", "name", name)}
	}
	currency := string(p.Currency())
	for _, u := range users {
		if currency != "" && u.Currency != currency {
			return []string{words.Say("published.currency", "currency", currency, "merchant", u.Merchant, "own", u.Currency)}
		}
	}
	return nil
}
