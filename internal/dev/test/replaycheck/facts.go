package replaycheck

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// simulatedIn is what a promise counts as received although no money moved.
func (s *shop) simulatedIn(promise *types.Promise) (sum int64) {
	for _, p := range promise.Payouts {
		if s.isSimulated(p.PayoutNo) && p.Result == string(domain.ResultReceived) {
			sum += minor(&p.Money) - minor(p.Repaid)
		}
	}
	return sum
}

func (s *shop) isSimulated(no string) bool {
	p := s.payouts[no]
	return p.Simulated && !p.Imported && !p.Voided
}

func (s *shop) compareSimulated(c *types.Compensation, report Report) {
	for _, r := range c.Rows {
		if s.isSimulated(r.Number) && (r.Total == "received" || r.Result != "simulated") {
			report("a simulated payout passes for a real one", fmt.Sprintf("%s is %s, and counts as %q", r.Number, r.Result, r.Total))
		}
	}
}

// compareWords looks for what a telling must say of a simulated payout, and must not.
func (s *shop) compareWords(t *telling, report Report) {
	text := strings.Join(t.lines, "\n")
	if s.isSimulated(t.story.Payout) && (!strings.Contains(text, "simulated") || strings.Contains(text, "provider's electronic receipt")) {
		report(t.source+" does not call a payout simulated", t.lines[0])
	}
}

// awaitsRuling reports whether a payout is the expired resend of one whose arrival is in dispute. To do has the
// case, and no debt.
func (s *shop) awaitsRuling(no string) bool {
	undecided := func(p types.PromisePayout) bool {
		return s.payouts[p.PayoutNo].Status == string(domain.Paid) && slices.ContainsFunc(s.cases[p.PayoutNo], func(d types.Dispute) bool {
			return d.State == "open" && (d.Kind == domain.DisputeNotReceived || d.Kind == domain.DisputeWrongPayee)
		})
	}
	p := s.payouts[no]
	return p.Status == string(domain.Expired) && slices.ContainsFunc(p.Promise.Payouts, undecided)
}

// compareRecords takes the rows that count for a payout's customer.
func (s *shop) compareRecords(no string, c *types.Compensation, report Report) {
	corrected := slices.ContainsFunc(c.Rows, func(r types.CompensationRow) bool { return r.FormerCustomer })
	for _, r := range c.Rows {
		to, known := s.facts.PaidTo[r.Number]
		if known && !corrected && to != s.facts.PaidTo[no] {
			report("a summary counts another customer's record", fmt.Sprintf("%s went to %s", r.Number, to))
		}
	}
}

// compareRemarks takes the summary of a replay, and the evidence file.
func compareRemarks(online *types.Compensation, file []byte, report Report) {
	for _, r := range online.Rows {
		if remark := r.Created.Why; r.Result == "elsewhere" && remark != "" && bytes.Contains(file, []byte(`"note":"`+remark+`"`)) {
			report("evidence has the remark of a payment elsewhere", remark)
		}
	}
}

func withoutRemarks(c types.Compensation) types.Compensation {
	c.Rows = slices.Clone(c.Rows)
	for i := range c.Rows {
		if c.Rows[i].Result == "elsewhere" {
			c.Rows[i].Created.Why = ""
		}
	}
	return c
}
