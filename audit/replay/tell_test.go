package replay_test

import (
	"encoding/json"
	"errors"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
)

// streams are the events of merchants at work, by stream.
func streams(t testing.TB, seed uint64, commands int) map[string][]eventstore.Recorded {
	t.Helper()
	log := projtest.NewLog()
	s, err := projtest.NewStory(seed, log, 3)
	if err != nil {
		t.Fatal(err)
	}
	if err := s.Play(commands); err != nil {
		t.Fatal(err)
	}
	all := map[string][]eventstore.Recorded{}
	for e, err := range log.ReadAll(t.Context(), 0, eventstore.Filter{}, 0) {
		if err != nil {
			t.Fatal(err)
		}
		e.Data, e.Meta = slices.Clone(e.Data), slices.Clone(e.Meta)
		all[e.Stream] = append(all[e.Stream], e)
	}
	return all
}

// payouts are the numbers that a stream's requests have.
func payouts(events []eventstore.Recorded) (all []string) {
	for i := range events {
		if e := &events[i]; e.Type == "PayoutRequested" || e.Type == "PayoutRefused" {
			no, _ := domain.PayoutOf(e.Data)
			all = append(all, no)
		}
	}
	return all
}

// fold applies events to a state.
func fold(t testing.TB, m *domain.Merchant, events []eventstore.Recorded) {
	t.Helper()
	var d domain.Decoder
	for i := range events {
		e := &events[i]
		meta, err := d.FoldMeta(e.Meta)
		if err == nil {
			meta.ID, meta.RecordedAt = e.ID, e.RecordedAt
			err = d.Fold(m, e.Type, e.Version, e.Data, meta, e.Revision)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}

// TestStories tells every payout of merchants at work: from the whole stream, and from
// each of its events alone with an opening before it. Both are the same story, and the rules
// decide every request as it was decided.
func TestStories(t *testing.T) {
	told, refused := 0, 0
	for _, events := range streams(t, 7, 700) {
		all := payouts(events)
		steps := map[string][]replay.Stretch{}
		if len(all) > 0 {
			m := domain.NewMerchant("")
			m.ID, _ = domain.MerchantOfStream(events[0].Stream)
			for i := range events {
				one := events[i : i+1]
				if no, err := domain.PayoutOf(one[0].Data); err == nil && no != "" { // its breaks too
					o, err := replay.Open(m, one)
					if err != nil {
						t.Fatal(err)
					}
					steps[no] = append(steps[no], replay.Stretch{Opening: o, Events: one})
				}
				fold(t, m, one)
			}
		}
		for _, no := range all {
			whole, err := replay.Tell(no, []replay.Stretch{{Events: events}}, replay.Options{})
			if err != nil {
				t.Fatal(err)
			}
			if !whole.Decision.Again {
				t.Errorf("%s is decided otherwise again: %+v", no, whole.Decision)
			}
			failing := slices.ContainsFunc(whole.Decision.Checks, func(c domain.Check) bool { return !c.Holds })
			if whole.Decision.Outcome == replay.OutcomeRefused != (whole.State == domain.Refused) || whole.State == domain.Refused && !failing {
				t.Errorf("%s is %s, outcome %s, checks %+v", no, whole.State, whole.Decision.Outcome, whole.Decision.Checks)
			}
			parts, err := replay.Tell(no, steps[no], replay.Options{})
			if err != nil {
				t.Fatal(err)
			}
			for i := range parts.Steps {
				if s := &parts.Steps[i]; s.Since != s.Revision {
					t.Errorf("step %d of %s stands on events since %d, its own revision is %d", i, no, s.Since, s.Revision)
				}
				parts.Steps[i].Since = 0
			}
			if diff := cmp.Diff(text(t, whole), text(t, parts)); diff != "" {
				t.Fatalf("%s from its own events alone (-whole stream +alone):\n%s", no, diff)
			}
			told++
			if whole.State == domain.Refused {
				refused++
			}
		}
	}
	if told < 100 || refused < 10 {
		t.Errorf("%d stories, %d of them refusals: too few to say anything", told, refused)
	}
}

func text(t testing.TB, s *replay.Story) string {
	t.Helper()
	b, err := json.MarshalIndent(s, "", " ")
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// TestPublished compares the merchant's copy of the policy with the platform's event.
func TestPublished(t *testing.T) {
	all := streams(t, 1, 50)
	platform := all[domain.PlatformStream]
	for stream, events := range all {
		nos := payouts(events)
		if stream == domain.UnroutedStream || len(nos) == 0 {
			continue
		}
		log := []replay.Stretch{{Events: events}}
		s, err := replay.Tell(nos[0], log, replay.Options{Platform: platform})
		if err != nil || s.Decision.Policy.Published == nil {
			t.Fatalf("%v, published %+v", err, s)
		}
		other := slices.Clone(platform)
		for i := range other {
			e, err := domain.Decode(other[i].Type, other[i].Version, other[i].Data)
			if err != nil {
				t.Fatal(err)
			}
			if p, ok := e.(domain.PolicyPublished); ok {
				p.Policy.SMSDigits = 8
				if other[i].Data, err = domain.AppendData(nil, p); err != nil {
					t.Fatal(err)
				}
			}
		}
		if _, err := replay.Tell(nos[0], log, replay.Options{Platform: other}); !errors.Is(err, replay.ErrPolicy) {
			t.Errorf("another policy was published: %v", err)
		}
	}
}

// TestOddEvents gives what no ledger wrote: the answer is an error, never a story or a panic.
func TestOddEvents(t *testing.T) {
	for stream, events := range streams(t, 3, 200) {
		nos := payouts(events)
		if stream == domain.UnroutedStream || len(nos) == 0 {
			continue
		}
		no := nos[len(nos)/2]
		at := slices.IndexFunc(events, func(e eventstore.Recorded) bool { return replay.IsStep(&e, no) })
		foreign := slices.Clone(events)
		foreign[1].Stream = "merchant-another"
		for what, log := range map[string][]replay.Stretch{
			"nothing":         nil,
			"without request": {{Events: events[:at]}},
			"a gap":           {{Events: slices.Delete(slices.Clone(events), 2, 3)}},
			"a later part":    {{Events: events[at:]}},
			"twice":           {{Events: events}, {Events: events}},
			"another stream":  {{Events: foreign}},
		} {
			if s, err := replay.Tell(no, log, replay.Options{}); !errors.Is(err, replay.ErrEvents) && !errors.Is(err, replay.ErrMissing) {
				t.Errorf("%s: %v, story %v", what, err, s != nil)
			}
		}
	}
}
