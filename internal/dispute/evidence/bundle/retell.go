package bundle

import (
	"bytes"
	"encoding/json"
	jsonv2 "encoding/json/v2"
	"errors"
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// Retold is a bundle's story, told again from its events.
type Retold struct {
	*replay.Story // nil: this release can't tell it
	Why           error
	// Compensation is the order's summary as of the file's date. That of an older file has no totals, or is nil.
	Compensation *types.Compensation
}

// retell tells the story from the events, and compares it with the one in the file. That
// one may say less, being of an earlier release, and nothing else.
func (b *Bundle) retell(c *Checked) error {
	story, err := b.tell()
	var said struct {
		Form      int                 `json:"form"`
		Payee     replay.Payee        `json:"payee"`
		State     *domain.PayoutState `json:"state"`
		Statement string              `json:"statement"`
		Promise   json.RawMessage     `json:"promise"`
		FollowUps json.RawMessage     `json:"follow_ups"`
		Rests     json.RawMessage     `json:"rests_owed"`
		Scope     *replay.Scope       `json:"scope"`
		Owners    []string            `json:"former_owners"`
		Decision  struct {
			Checks []domain.Check `json:"checks"`
			Again  bool           `json:"decided_again"`
			Policy struct {
				Limits json.RawMessage `json:"limits"`
			} `json:"policy"`
		} `json:"decision"`
	}
	if json.Unmarshal(b.Story, &said) != nil {
		return wrong("the payout history cannot be parsed")
	}
	if said.Form > replay.FormQuota || hasUnknownKey(said.Decision.Policy.Limits) || errors.Is(err, replay.ErrOpening) {
		c.Story.Why = fmt.Errorf("the payout history was written by release %s, and this release cannot reproduce it", b.Release)
		return nil
	}
	if err == nil && said.Promise != nil { // a file without it may lack the promise's other payouts
		err = story.AddPromise(b.merchantEvents())
	}
	coversCases := said.FollowUps != nil || said.Rests != nil // likewise
	if err == nil && coversCases {
		err = story.AddFollowUps(b.merchantEvents())
	}
	if err != nil {
		return wrong("cannot derive the payout history from the events: %w", err)
	}
	if story.Payee != nil {
		story.Payee.Masked = said.Payee.Masked // the ledger's word; Claims prefers a proved value
	}
	story.Attest(said.Scope, said.Owners) // the ledger's word, as Claims says
	earlierRules := story.Form == replay.FormOrderHistory && said.Form < story.Form
	if said.Form >= replay.Form { // an earlier release told less about the same events
		story.Form = min(story.Form, said.Form)
	}
	story.Statement = said.Statement // the ledger's word, as Claims says
	for _, e := range b.Withheld {
		story.Skip(e.Revision, e.Type)
	}
	compared := *story
	if earlierRules {
		compared.Decision.Checks, compared.Decision.Again = asEarlierReleases(story.Decision.Checks, said.Decision.Checks), said.Decision.Again
	}
	if said.State != nil && *said.State == "" && story.State == domain.Refused {
		compared.State = "" // earlier releases lost this state at the next event
	}
	again, err := json.Marshal(&compared)
	if err != nil {
		return wrong("cannot derive the payout history from the events: %w", err)
	}
	if !says(again, b.Story) {
		return wrong("the payout history does not match the events")
	}
	c.Story.Compensation, err = story.Summarize(b.merchantEvents(), b.MadeAt)
	if err != nil && story.Scope != nil { // an older file may lack a payout that its own refers to
		return wrong("cannot derive the order's summary from the events: %w", err)
	}
	_, whole := b.whole()
	c.Whole = whole
	c.Story.Story, c.Replayed = story, whole && story.Decision.Again
	for _, s := range story.Steps {
		c.Since = max(c.Since, s.Since)
	}
	return nil
}

// hasUnknownKey reports a policy of a later release, whose new key therefore needs no form of its own.
func hasUnknownKey(policy json.RawMessage) bool {
	return errors.Is(jsonv2.Unmarshal(policy, new(domain.Policy), jsonv2.RejectUnknownMembers(true)), jsonv2.ErrUnknownName)
}

// asEarlierReleases returns the file's table of checks if it differs from ours only in the limits
// that earlier releases applied to each payout alone. Readers are shown ours in either case.
func asEarlierReleases(ours, file []domain.Check) []domain.Check {
	changed := func(c domain.Check) bool {
		return c.Rule == domain.RulePersonRequired || slices.Contains([]string{"amount_max", "per_payout", "platform_approval_above"}, c.Name) ||
			c.Name == "approval_percent" && len(ours) < len(file) // it has no row once one of those refuses
	}
	rest := func(all []domain.Check) []byte {
		text, _ := json.Marshal(slices.DeleteFunc(slices.Clone(all), changed)) // both have been JSON
		return text
	}
	if says(rest(ours), rest(file)) {
		return file
	}
	return ours
}

// tell is the story that the events tell.
func (b *Bundle) tell() (*replay.Story, error) {
	var log []replay.Stretch
	var platform []eventstore.Recorded
	for i := range b.Parts {
		p := &b.Parts[i]
		events := make([]eventstore.Recorded, len(p.Events))
		for j := range p.Events {
			events[j] = p.Events[j].Recorded
		}
		if p.Stream == domain.PlatformStream && b.Stream != domain.PlatformStream {
			platform = append(platform, events...)
			continue
		}
		if p.Opening == nil && len(events) > 0 && events[0].Revision > 0 { // of another payout of the promise
			continue
		}
		s := replay.Stretch{Events: events}
		if p.Opening != nil {
			s.Opening = &replay.Opening{}
			if err := json.Unmarshal(p.Opening, s.Opening); err != nil {
				return nil, fmt.Errorf("%w: %w", replay.ErrOpening, err)
			}
		}
		log = append(log, s)
	}
	return replay.Tell(b.Payout, log, replay.Options{Platform: platform})
}

func (b *Bundle) merchantEvents() (all []eventstore.Recorded) {
	for _, p := range b.Parts {
		for _, e := range p.Events {
			if p.Stream == b.Stream {
				all = append(all, e.Recorded)
			}
		}
	}
	return all
}

// says tells whether all of what is in part is in whole too, and the same there. Both are
// JSON; lists have to be as long.
func says(whole, part []byte) bool {
	decode := func(b []byte) (v any, ok bool) {
		d := json.NewDecoder(bytes.NewReader(b))
		d.UseNumber()
		return v, d.Decode(&v) == nil
	}
	w, ok1 := decode(whole)
	p, ok2 := decode(part)
	return ok1 && ok2 && holds(w, p)
}

func holds(whole, part any) bool {
	switch part := part.(type) {
	case map[string]any:
		of, ok := whole.(map[string]any)
		if !ok {
			return false
		}
		for name, member := range part {
			if of[name] == nil && member != nil || !holds(of[name], member) {
				return false
			}
		}
		return true
	case []any:
		of, ok := whole.([]any)
		if !ok || len(of) != len(part) {
			return false
		}
		for i := range part {
			if !holds(of[i], part[i]) {
				return false
			}
		}
		return true
	}
	return whole == part
}
