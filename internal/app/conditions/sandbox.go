package conditions

import (
	"context"
	"fmt"
	"strconv"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/app/live"
	"github.com/amends-ledger/amends/internal/app/problem"
	"github.com/amends-ledger/amends/internal/workflow/policyuse"
	"github.com/amends-ledger/amends/internal/workflow/recommended"
)

// liveMerchants returns no merchants for a sandbox.
func (s *Source) liveMerchants(ctx context.Context) (*live.Recorded, []policyuse.User, error) {
	if s.Store == nil || s.Views == nil || !s.hasRealRail() {
		return nil, nil, nil
	}
	merchants, err := policyuse.All(ctx, s.Views)
	if err != nil { // view_stopped and database_unavailable report that
		return nil, nil, nil
	}
	recorded, err := live.ReadRecorded(ctx, s.Store)
	if err != nil {
		return nil, nil, err
	}
	return recorded, merchants, nil
}

// merchantWithoutRail spares a merchant that has closed the service.
func (s *Source) merchantWithoutRail(ctx context.Context) (found []Finding, _ error) {
	recorded, merchants, err := s.liveMerchants(ctx)
	if len(merchants) == 0 {
		return nil, err
	}
	declined, err := s.choices.Declined(ctx, s.Store)
	for _, m := range merchants {
		warning := recommended.WithoutRailPrefix + m.Merchant
		if !recorded.LacksRail(m.Merchant) || m.Service == string(domain.ServiceIsClosed) || declined[warning] {
			continue
		}
		found = append(found, Finding{
			Subject: m.Merchant, Merchants: []string{m.Merchant},
			Detail: "merchant " + m.Merchant + " has no rail: the sandbox simulates its payouts, and its customers get no money",
			Try: "connect one with amends rails add --for " + problem.Quoted(m.Merchant) + "; if it only practises, run amends config recommended --decline " +
				problem.Quoted(warning),
		})
	}
	return found, err
}

func (s *Source) testsNotVoided(ctx context.Context) (found []Finding, _ error) {
	recorded, merchants, err := s.liveMerchants(ctx)
	for _, m := range merchants {
		if _, known := s.withoutTests.Load(m.Merchant); known {
			continue
		}
		n, final, err := recorded.CountTests(ctx, s.Views, m.Merchant)
		switch {
		case err != nil: // as in liveMerchants
			return found, nil
		case n > 0:
			found = append(found, Finding{
				Subject: m.Merchant, Value: strconv.Itoa(n),
				Detail: fmt.Sprintf("merchant %s is live, and its tests from the sandbox still count as payouts: %d", m.Merchant, n),
				Try:    "run amends payouts void-tests --merchant " + problem.Quoted(m.Merchant),
			})
		case final:
			s.withoutTests.Store(m.Merchant, true)
		}
	}
	return found, err
}
