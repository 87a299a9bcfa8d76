// Package replaycheck compares what replays and evidence say with what the ledger knows. It uses only the API,
// so it can check a release too. Call [Payouts] on a ledger at rest, and [Sample] while one runs.
package replaycheck

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"strings"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/dispute/evidence/bundle"
)

// Report takes a disagreement. Its kind has no particulars.
type Report func(kind, detail string)

// shop is what the ledger knows of a merchant, by payout number.
type shop struct {
	client.Merchant
	key     audit.Public
	payouts map[string]types.Payout
	cases   map[string][]types.Dispute
	rests   map[string]*types.Money // what To do says is missing
	unpaid  map[string]types.Task

	facts     Facts
	summaries map[string]types.Compensation // of the payouts that were checked
}

// Facts are what the caller knows without the ledger. Each may be nil.
type Facts struct {
	Book Book
	// PaidTo names the customers of payouts, and of the records of payments elsewhere on their orders, by number.
	PaidTo map[string]string
}

// Payouts checks the replay and the evidence of every payout and refused request of a merchant, and counts them.
func Payouts(ctx context.Context, c *client.Client, merchant string, facts Facts, report Report) (int, error) {
	s, err := readShop(ctx, c, merchant)
	if err != nil {
		return 0, err
	}
	for {
		s.facts, s.summaries = facts, map[string]types.Compensation{}
		var found [][2]string
		for no := range s.payouts {
			about := func(kind, detail string) { found = append(found, [2]string{kind, "payout " + no + ": " + detail}) }
			if err := s.check(ctx, no, about); err != nil {
				return 0, fmt.Errorf("payout %s: %w", no, err)
			}
		}
		before := s.payouts
		s, err = readShop(ctx, c, merchant)
		if err != nil {
			return 0, err
		}
		atRest := maps.EqualFunc(before, s.payouts, func(a, b types.Payout) bool { return a.Status == b.Status })
		if found == nil || atRest { // else a payout has expired between two readings
			for _, f := range found {
				report(f[0], f[1])
			}
			return len(before), nil
		}
	}
}

func readShop(ctx context.Context, c *client.Client, merchant string) (*shop, error) {
	s := &shop{Merchant: c.Merchant(merchant), payouts: map[string]types.Payout{}, cases: map[string][]types.Dispute{}, rests: map[string]*types.Money{}}
	signed, err := c.Checkpoints(ctx)
	if err == nil {
		s.key, err = audit.ParsePublic(signed.PublicKey)
	}
	if err != nil {
		return nil, err
	}
	for p, err := range s.Merchant.Payouts(ctx, client.PayoutFilter{}) {
		if err == nil {
			s.payouts[p.PayoutNo], err = s.Payout(ctx, p.PayoutNo) // a list has no promises
		}
		if err != nil {
			return nil, err
		}
	}
	for d, err := range s.Disputes(ctx, client.DisputeFilter{}) {
		if err != nil {
			return nil, err
		}
		s.cases[d.PayoutNo] = append(s.cases[d.PayoutNo], d)
	}
	todo, err := s.Tasks(ctx, client.As("owner"))
	s.unpaid = map[string]types.Task{}
	for _, t := range todo.Tasks {
		if t.Detail == domain.DisputeUnderpaid {
			s.rests[t.PayoutNo] = t.Money
		} else if t.Unpaid {
			s.unpaid[t.PayoutNo] = t
		}
	}
	return s, err
}

// telling is what a replay or an evidence file says.
type telling struct {
	source     string
	story      replay.Story
	conclusion replay.Conclusion
	lines      []string // in English
	summary    *types.Compensation
}

func (s *shop) check(ctx context.Context, no string, report Report) error {
	got, err := s.Replay(ctx, no)
	if err != nil {
		return err
	}
	whole := telling{source: "a replay", lines: got.Summary}
	if err := json.Unmarshal(got.Story, &whole.story); err != nil {
		return err
	}
	if err := json.Unmarshal(got.Conclusion, &whole.conclusion); err != nil {
		return err
	}
	events, err := s.PayoutEvents(ctx, no)
	if err != nil {
		return err
	}
	s.compare(&whole, events.Events, report)
	s.compareWords(&whole, report)

	file, err := s.Evidence(ctx, no, false)
	if err != nil {
		return err
	}
	partial, err := s.verify(file)
	if err != nil {
		report("evidence does not verify", err.Error())
		return nil
	}
	s.compare(partial, events.Events, report)
	s.compareWords(partial, report)
	s.compareTotals(no, got.Compensation, partial.summary, report)
	if got.Compensation != nil {
		compareRemarks(got.Compensation, file, report)
	}
	if strings.Contains(strings.Join(partial.lines, "\n"), "on the same state") {
		report("evidence claims a replay that it cannot have", partial.lines[1])
	}
	if diff := cmp.Diff(resultOf(&whole.story.Decision), resultOf(&partial.story.Decision)); diff != "" {
		report("evidence decides otherwise than the whole log", fmt.Sprintf("%s(-whole log +evidence) for %s", diff, whole.story.Steps[0].Said))
	}
	return nil
}

// resultOf leaves out the figures of the checks, since evidence renames other payouts.
func resultOf(d *replay.Decision) []string {
	result := []string{d.Outcome, fmt.Sprint("decided again: ", d.Again)}
	for _, c := range d.Checks {
		if !c.Holds {
			result = append(result, string(c.Rule))
		}
	}
	return result
}

func (s *shop) verify(file []byte) (*telling, error) {
	b, err := bundle.Open(file, s.key)
	if err != nil {
		return nil, err
	}
	checked, err := b.Check()
	if err != nil {
		return nil, err
	}
	if checked.Story.Story == nil {
		return nil, checked.Story.Why
	}
	t := &telling{source: "evidence", summary: checked.Story.Compensation, story: *checked.Story.Story, conclusion: replay.Conclude(checked.Story.Story)}
	for _, line := range b.Summary {
		if line.Lang == "en" {
			t.lines = append(t.lines, line.Text)
		}
	}
	return t, nil
}

func wire(m domain.Money) types.Money {
	return types.Money{Amount: m.Amount(), Currency: string(m.Currency)}
}
