package reconcile

import (
	"context"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections/wallet"
)

// contestedCredit is the kind of a difference that a contest describes.
const contestedCredit itemKind = "contested_credit"

// assignment is a person's decision that a credit belongs to a payout.
type assignment struct {
	decision, payout, merchant string
	row                        *openItem
}

// contest is an assignment that returned its payout, while another payout's booked return lacks such a
// credit. A person decides, because a second credit may be on the next statement.
type contest struct {
	assignment
	rival   *openItem
	payouts []types.CandidatePayout // the assigned one and the rival
	byHand  bool                    // an administrator has recorded the assigned return too, so an undo would leave it
}

// noteAssignment remembers a pairing whose reason is a payout's number, as prepareCredit records it.
func (m *matcher) noteAssignment(d decision, items []*openItem) {
	payout := m.groups[itemKey{reference: d.Why}]
	if d.ofPayouts && payout != nil && items[0].kind == unbookedCredit {
		m.assignments = append(m.assignments, assignment{d.ID, d.Why, payout.merchant, items[0]})
	}
}

// findContests finds those of any day, whoever reported the rival's return.
func (b Books) findContests(ctx context.Context, m *matcher) error {
	hasCredit := map[string]bool{} // payouts that an open return may belong to
	for _, row := range m.stillOpen((*openItem).mayLeaveUnpaid) {
		for _, c := range row.candidates {
			hasCredit[c.PayoutNo] = hasCredit[c.PayoutNo] || row.awaits == ""
		}
	}
	rivals := map[accountAmount][]*openItem{}
	for _, it := range m.returnsWithoutCredit() {
		if !hasCredit[it.reference] {
			key := accountAmount{m.accountName(it.rail), -it.minor}
			rivals[key] = append(rivals[key], it)
		}
	}
	for _, a := range m.assignments {
		for _, rival := range rivals[accountAmount{a.row.account.rail, a.row.minor}] {
			if a.row.rulesOut(rival.party) {
				continue
			}
			c, err := b.contestOf(ctx, a, rival, m.statedUntil[a.row.account])
			if err != nil {
				return err
			}
			if c != nil {
				m.contests = append(m.contests, c)
				break
			}
		}
	}
	return nil
}

// returnsWithoutCredit are the booked returns for which no row is found or suggested.
func (m *matcher) returnsWithoutCredit() []*openItem {
	return filter(slices.Concat(m.items, m.legs), func(it *openItem) bool {
		bookedReturn := it.ofPayout() && it.returned && it.minor < 0 && !it.bankHasMore()
		return bookedReturn && it.open() && !it.suggested
	})
}

// contestOf is nil if the rival's dates rule the credit out, or the assigned return has other proof.
// statedUntil is the last day of the account's statements.
func (b Books) contestOf(ctx context.Context, a assignment, rival *openItem, statedUntil string) (*contest, error) {
	began, returned, err := b.daysOf(ctx, rival.reference)
	paidLater := began > addDays(a.row.day, 1)
	if err != nil || paidLater || rival.reference == a.payout {
		return nil, err
	}
	known, err := b.returnsOf(ctx, rival.merchant, rival.reference)
	var fits bool
	switch {
	case returned != "":
		fits = near(returned, a.row.day)
	case slices.ContainsFunc(known, provesReturn):
		fits = a.row.mayBeCreditOf(rival)
	default: // a person may record a return long after its credit, or before its statement
		fits = a.row.day <= addDays(rival.last, nearDays) && rival.last <= statedUntil
	}
	if err != nil || !fits {
		return nil, err
	}
	own, err := b.returnsOf(ctx, a.merchant, a.payout)
	if err != nil || own == nil || slices.ContainsFunc(own, provesReturn) {
		return nil, err
	}
	c := &contest{assignment: a, rival: rival, byHand: slices.ContainsFunc(own, isManualReturn)}
	assigned, _, err := b.daysOf(ctx, a.payout)
	c.payouts = []types.CandidatePayout{
		{PayoutNo: a.payout, Merchant: a.merchant, Day: assigned},
		{PayoutNo: rival.reference, Merchant: rival.merchant, Day: began},
	}
	return c, err
}

// returnsOf returns what each source knows of a payout's return, or nil if it is not returned.
func (b Books) returnsOf(ctx context.Context, merchant, payout string) (known []domain.Transfer, err error) {
	err = b.Ledger.ViewPayouts(ctx, merchant, []string{payout}, func(m *domain.Merchant) {
		if p := m.Payouts[payout]; p != nil && p.State == domain.Returned {
			known = slices.Clone(domain.Each(p.Transfers))
		}
	})
	return known, err
}

// daysOf returns the day of a payout's first entry, and the bank's date of its return if that is known.
func (b Books) daysOf(ctx context.Context, payout string) (began, returned string, err error) {
	_, err = wallet.EachEntry(ctx, b.Reader.Views, wallet.EntryFilter{Payout: payout}, func(e wallet.Entry) error {
		if began == "" {
			began = e.Day
		}
		if e.Category == wallet.CategoryReturned {
			returned = e.BankDate
		}
		return nil
	})
	return began, returned, err
}

func isManualReturn(t domain.Transfer) bool { return t.Return && t.Channel == "manual" }

// provesReturn reports whether the provider or the bank itself has named the payout.
func provesReturn(t domain.Transfer) bool {
	if !t.Return || isManualReturn(t) {
		return false
	}
	return t.Statements == nil || slices.ContainsFunc(*t.Statements, func(id string) bool { return !strings.HasPrefix(id, pairedStatement("")) })
}

// addContests gives each contest a line from its credit's day on, and marks the rivals as taken.
func (m *matcher) addContests(all *differences, taken map[*openItem]bool) {
	for _, c := range m.contests {
		if c.row.day > m.Day {
			continue
		}
		d := all.add(heading{kind: contestedCredit, step: stepReassign, merchant: c.rival.merchant, payout: c.rival.reference, group: c.decision})
		if !taken[c.rival] {
			d.items, taken[c.rival] = []*openItem{c.rival}, true
		}
	}
}

// contestIn is nil for a difference with another step.
func (m *matcher) contestIn(d *difference) *contest {
	for _, c := range m.contests {
		if d.step == stepReassign && c.decision == d.group {
			return c
		}
	}
	return nil
}

// showContest sets both returns against the one credit.
func (m *matcher) showContest(out *types.Difference, c *contest) {
	out.Books, out.Statement = new(m.sum(2*c.row.minor)), new(m.sum(c.row.minor))
	out.Count, out.Day, out.Rail, out.Text = 1, c.row.day, c.row.rail, c.row.text
	out.Reference, out.Candidates, out.NeedsAdministrator = c.payout, c.payouts, c.byHand
}

// prepareReassignment reverses the assigned payout's return, and pairs the credit with the rival's.
func (b Books) prepareReassignment(ctx context.Context, m *matcher, r ledger.Request, c *contest) (func() error, error) {
	why := "the credit is the return of " + c.rival.reference
	var reversals []ledger.Request
	if c.byHand {
		reversal := r
		reversal.Merchant, reversal.Command = c.merchant, domain.ReverseReturn{Payout: c.payout, Evidence: why}
		if _, err := workflow.DryRun(ctx, b.Ledger, reversal); err != nil {
			return nil, err
		}
		reversals = append(reversals, reversal)
	}
	return func() error {
		if err := b.doAll(ctx, reversals); err != nil {
			return err
		}
		if err := b.undoPairing(ctx, r, c.decision, why); err != nil {
			return err
		}
		return b.pair(ctx, m, r, "", []*openItem{c.row, c.rival})
	}, nil
}
