package conditions

import (
	"context"
	"fmt"
	"strconv"

	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/node/live"
	"github.com/amends-ledger/amends/internal/policy/policyuse"
	"github.com/amends-ledger/amends/internal/problem"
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

func (s *Source) hasRealRail() bool {
	if s.Node != nil {
		return s.Node.HasRealRail()
	}
	connected, _ := connection.Read(s.Home.Connections()) // railMissing reports an invalid file
	return len(connected) > 0
}
