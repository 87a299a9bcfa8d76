package merchants

import (
	"context"
	"encoding/json"
	"slices"

	"github.com/amends-ledger/amends/api/internal/query"
	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/texts"
	"github.com/amends-ledger/amends/internal/workflow/defaults"
	"github.com/amends-ledger/amends/internal/workflow/policyuse"
	"github.com/amends-ledger/amends/internal/workflow/recommended"
	"github.com/amends-ledger/amends/policy"
	"github.com/amends-ledger/amends/projections/wallet"
)

// maxNotes is the limit of types.Changed.Notes.
const maxNotes = 200

// publish issues the command or its dry run, and says what may be a mistake in it.
func (s *Handlers) publish(ctx context.Context, c *route.Call, key string, command domain.PublishPolicy, dry bool) (*route.Written[types.Changed], error) {
	out, err := s.changeOrTry(ctx, c, key, command, dry)
	if err != nil {
		return nil, err
	}
	was, err := s.replacedBy(ctx, out.Body.Events)
	if was != nil {
		out.Body.Loosened = loosened(string(c.Lang), was, &command.Policy)
	}
	words := texts.In(string(c.Lang))
	if len(out.Body.Events) > 0 {
		out.Body.Notes = newlyLacking(words, was, &command.Policy)
	}
	out.Body.Notes = append(out.Body.Notes, s.policyNotes(ctx, words, command.Name, &command.Policy)...)
	out.Body.Notes = out.Body.Notes[:min(len(out.Body.Notes), maxNotes)]
	return out, err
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
	was := &domain.Policy{}
	return was, json.Unmarshal(found[0].Policy, was)
}

// loosened describes the limits that p removes or loosens.
func loosened(lang string, was, p *domain.Policy) (lines []string) {
	allowed := func(state string) bool { return !slices.Contains(p.OrderStatesDenied, state) }
	for _, change := range policy.Diff(lang, *was, *p) {
		// A list that gains one state and loses another has no single effect.
		allowsState := change.Key == "order_states_denied" && slices.ContainsFunc(was.OrderStatesDenied, allowed)
		if change.Effect == policy.Looser || allowsState {
			lines = append(lines, change.In(lang))
		}
	}
	return lines
}

// newlyLacking says what a policy lacks of today's recommendations, unless the version before it, which
// may be nil, lacked that too. The template lacks some, because its output is released.
func newlyLacking(words *texts.Language, was, p *domain.Policy) (notes []string) {
	for _, name := range recommended.Lacking(p) {
		if was == nil || !slices.Contains(recommended.Lacking(was), name) {
			notes = append(notes, words.Say("published.lacks", "key", name, "effect", words.Say("recommended."+name)))
		}
	}
	const outdated = "1"
	if isNew := was == nil || was.AgreementVersion != outdated; isNew && p.AgreementVersion == outdated {
		notes = append(notes, words.Say("published.agreement", "version", defaults.Agreement))
	}
	return notes
}

// policyNotes says what else may be a mistake in a policy.
func (s *Handlers) policyNotes(ctx context.Context, words *texts.Language, name string, p *domain.Policy) []string {
	notes := s.notesOnUse(ctx, words, name, p)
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
	currency := string(defaults.CurrencyOf(p))
	for _, u := range users {
		if currency != "" && u.Currency != currency {
			return []string{words.Say("published.currency", "currency", currency, "merchant", u.Merchant, "own", u.Currency)}
		}
	}
	return nil
}
