package narrative

import (
	"slices"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
)

// An import drives each past payout through the ordinary steps, with a made-up code and the sandbox rail.

func isImported(s *replay.Story) (imported bool) {
	if s.Decision.Entry != domain.EntryBackfill {
		return false
	}
	imported = true // a story for the customer may lack the request
	for _, step := range s.Steps {
		if e, err := domain.Decode(step.Type, step.Version, step.Said); err == nil {
			imported = domain.ImportedAfter(e, imported)
		}
	}
	return imported
}

// importedAt is when the ledger stored the payout. Its events take effect at the times that the file gave.
func (c *concluder) importedAt() string { return c.time(c.story.Steps[0].RecordedAt) }

// importedConclusion is conclusion without what the import only simulated.
func (c *concluder) importedConclusion() (people, proof, rules facts) {
	proof.add(c.of("imported"), c.Say("replay.imported.value", "at", c.importedAt()))
	if c.ForCustomer {
		return nil, proof, nil
	}
	people.add(c.of("requested_by"), c.act(&c.Requested))
	proof = append(proof, c.recoveries()...)
	if len(c.Refusals)+len(c.Excess) > 0 {
		for _, rule := range c.rules() {
			rules.add(c.of("deciding_rule"), rule)
		}
	}
	return people, proof, rules
}

func isOneOf(eventType string, events ...domain.Event) bool {
	return slices.ContainsFunc(events, func(e domain.Event) bool { return domain.TypeName(e) == eventType })
}

func isSimulatedStep(eventType string) bool {
	return isOneOf(eventType, domain.SMSChallengeIssued{}, domain.SMSSent{}, domain.SMSAttempted{}, domain.SMSConfirmed{},
		domain.PayoutApproved{}, domain.PayoutAuthorized{}, domain.PayoutSubmitted{})
}

func isSimulatedOutcome(eventType string) bool {
	return isOneOf(eventType, domain.PayoutPaid{}, domain.PayoutFailed{})
}
