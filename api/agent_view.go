package api

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/access"
	"github.com/amends-ledger/amends/domain"
)

// Some routes that agents may use are built from events or state that hold more than they may read.

// may reports whether the caller's role is admitted to an operation.
func (c *call) may(operation string) bool {
	return c.owned || slices.Contains(access.Of(operation).Roles, c.actor.Role)
}

// caseTexts are the fields of a case's events that people wrote.
var caseTexts = []string{"why", "text", "reason"}

// visibleData returns the data of a payout's event. An agent, whom a case may be about, sees that the
// event happened but not what was said.
func (c *call) visibleData(eventType string, data json.RawMessage) (json.RawMessage, error) {
	if !strings.HasPrefix(eventType, "Dispute") || c.may("list-merchant-events") {
		return data, nil
	}
	var fields map[string]json.RawMessage
	if err := json.Unmarshal(data, &fields); err != nil {
		return nil, err
	}
	for _, name := range caseTexts {
		if fields[name] != nil {
			fields[name] = json.RawMessage(`""`) // the event's schema may require it
		}
	}
	return json.Marshal(fields)
}

// visibleFailures returns the failed rules that a refusal tells its caller. The rules after the
// permission check name the balance, the order's total and earlier payouts, so an agent who may not
// read those is told no more than that. The log has them all.
func (s *Server) visibleFailures(ctx context.Context, c *call, all []domain.Failure) (visible []domain.Failure, readsRecords bool) {
	last := slices.IndexFunc(all, func(f domain.Failure) bool { return f.Rule == domain.RulePermissionMissing })
	if last < 0 || c.owned {
		return all, true
	}
	err := s.o.Ledger.View(ctx, c.merchant, func(m *domain.Merchant) { readsRecords = access.Of("list-payouts").Standing(m, c.actor) == nil })
	if err == nil && readsRecords {
		return all, true
	}
	return all[:last+1], false
}

// allPermissions is how many permissions there are; an agent needs them all to request payouts.
const allPermissions = 3
