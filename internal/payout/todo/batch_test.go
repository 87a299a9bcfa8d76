package todo

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/importer"
)

func TestApprovalNamesItsBatchAndRow(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	for i, c := range []struct {
		entry, key, batch string
		row               int
	}{
		{importer.BatchEntry, "march/7", "march", 7},
		{importer.BatchEntry, "2026/march/1", "2026/march", 1},
		{importer.BatchEntry, "12", "", 0},
		{importer.BatchEntry, "/12", "", 0},
		{importer.BatchEntry, "ticket/a", "", 0},
		{"api", "march/8", "", 0},
	} {
		// The command adopts this policy first, so the request is not the event that has the key.
		policy := s.caller(owner).Policy.Policy
		policy.OrderCountMax = i + 1
		s.Give("", s.unique(), platform, s.Clock.Now(), domain.PublishPolicy{Name: "test", Policy: policy})

		terms := domain.PayoutTerms{Money: yuan(needsApproval), Reason: domain.ReasonQuality, Entry: c.entry, OrderNo: s.unique()}
		no := s.Give("m1", c.key, amy, s.Clock.Now(), domain.RequestPayout{PayoutTerms: terms}).Payout()
		task := s.sees(owner, no, "your approval")
		s.equal("batch of "+c.key, task.Batch, c.batch)
		s.equal("row of "+c.key, task.BatchRow, c.row)
	}
}
