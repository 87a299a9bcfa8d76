package narrative_test

import (
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dispute/narrative"
	"github.com/amends-ledger/amends/internal/text/explain"
)

func allText(s *replay.Story) string {
	view := narrative.Of(s, narrative.Options{Lang: explain.English})
	lines := view.Lines()
	for _, step := range view.Steps {
		lines = append(lines, step.What)
	}
	return strings.Join(lines, "\n")
}

func TestImportedPayoutClaimsNoCodeAndNoProof(t *testing.T) {
	s := approved(t)
	claims := []string{"SMS", "2026030122", "Proof:"}
	for _, claim := range claims {
		if text := allText(s); !strings.Contains(text, claim) {
			t.Errorf("an ordinary payout lacks %q:\n%s", claim, text)
		}
	}
	s.Decision.Entry, s.Steps[0].RecordedAt = domain.EntryBackfill, time.Date(2027, 1, 5, 8, 0, 0, 0, time.UTC)
	terms := terms
	terms.Entry = domain.EntryBackfill
	s.Steps[0].Said = story(t, domain.Paid, "", act{event: domain.PayoutRequested{PayoutTerms: terms}}).Steps[0].Said
	if text := allText(s); strings.Contains(text, "imported") || !strings.Contains(text, "Proof:") {
		t.Errorf("a payout of a real rail is described as imported:\n%s", text)
	}
	s.Steps[4].Said = story(t, domain.Paid, "", act{event: domain.PayoutSubmitted{Rail: "sandbox"}}).Steps[0].Said
	text := allText(s)
	if !strings.Contains(text, "Imported: from a file, at 2027-01-05") {
		t.Errorf("the time of the import is missing:\n%s", text)
	}
	for _, claim := range claims {
		if strings.Contains(text, claim) {
			t.Errorf("an imported payout has %q:\n%s", claim, text)
		}
	}
}

func TestUpheldWrongAccountIsNotTheCustomers(t *testing.T) {
	for outcome, isOwn := range map[string]bool{domain.DisputeDismissed: true, domain.DisputeUpheld: false} {
		text := allText(story(t, domain.Paid, replay.OutcomeExempt,
			act{"owner", "", domain.PayoutRequested{PayoutTerms: terms}},
			act{"owner", "", domain.DisputeOpened{Dispute: "P1-D1", Kind: domain.DisputeWrongPayee}},
			act{"platform", "", domain.DisputeResolved{Dispute: "P1-D1", Outcome: outcome}},
		))
		if strings.Contains(text, "customer's own account") != isOwn {
			t.Errorf("%s:\n%s", outcome, text)
		}
	}
}
