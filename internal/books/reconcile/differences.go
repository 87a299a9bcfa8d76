package reconcile

import (
	"cmp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
)

// The steps that Accept takes.
const (
	stepPair      = "pair"
	stepBook      = "book"
	stepExplain   = "explain"
	stepReturn    = "return"
	stepRepayment = "repayment"
	stepAssign    = "assign"
	stepReassign  = "reassign"
	stepClose     = "close"
)

// The steps that a person takes elsewhere.
const (
	stepSettle      = "settle"
	stepRecord      = "record"
	stepTopUp       = "top_up"
	stepUpload      = "upload"
	stepSelect      = "select"
	stepInvestigate = "investigate"
)

// openBreak is the kind of a difference that its break describes.
const openBreak itemKind = "break"

// heading is what the items of a difference have in common.
type heading struct {
	kind               itemKind
	step               string
	suggested          bool
	merchant, category string
	payout             string
	group              string // keeps otherwise equal headings apart
}

// difference is a line of the month's list. Each open item and each open break is in exactly one.
type difference struct {
	heading
	id     string
	items  []*openItem // a row is followed by its suggestion
	breaks []merchantBreak
}

// differences collects items and breaks under their headings.
type differences struct {
	list []*difference
	by   map[heading]*difference
}

func (all *differences) add(h heading, items ...*openItem) *difference {
	if all.by == nil {
		all.by = map[heading]*difference{}
	}
	d := all.by[h]
	if d == nil {
		d = &difference{heading: h}
		all.by[h], all.list = d, append(all.list, d)
	}
	d.items = append(d.items, items...)
	return d
}

// findDifferences returns what is open at the end of the day.
func (m *matcher) findDifferences() []*difference {
	var all differences
	taken := m.addBreaks(&all)
	m.addContests(&all, taken)
	ofPayout := map[string]*difference{}
	for _, it := range slices.Concat(m.items, m.legs) {
		if !it.open() || it.suggested || taken[it] {
			continue
		}
		items := []*openItem{it}
		if it.suggestion != nil {
			items = append(items, it.suggestion)
		}
		if slices.ContainsFunc(items, func(it *openItem) bool { return it.due != 0 }) {
			d, entry := all.add(m.headingOf(it), items...), items[len(items)-1]
			if ofPayout[entry.payout()] == nil || entry.isPaymentLeg() {
				ofPayout[entry.payout()] = d
			}
		}
	}
	for _, b := range m.breaks {
		if b.Kind == domain.BreakMissingThere {
			m.addMissing(&all, b, ofPayout[b.PayoutNo])
		}
	}
	hasBusiness := slices.ContainsFunc(all.list, func(d *difference) bool { return d.kind == otherBusiness })
	for _, d := range all.list {
		if d.kind == openingBalance { // such an account holds more than the wallets
			d.suggested = hasBusiness && total(d.items) > 0 && !m.openingInDoubt
		}
	}
	return all.list
}

// addBreaks gives each break a line with the item that it is about, and returns those items.
func (m *matcher) addBreaks(all *differences) map[*openItem]bool {
	taken, assigned := map[*openItem]bool{}, map[string]*openItem{}
	for _, row := range m.stillOpen(func(it *openItem) bool { return it.awaits != "" }) {
		assigned[pairedStatement(row.awaits)] = row
	}
	for _, b := range m.breaks {
		if b.Kind == domain.BreakMissingThere {
			continue
		}
		no, _ := domain.ParseReference(b.Reference)
		statement, _, _ := strings.Cut(b.Statement, "/")
		it := cmp.Or(assigned[statement], m.groups[itemKey{reference: no}])
		h := heading{kind: openBreak, step: b.Step, merchant: b.merchant, payout: b.PayoutNo, group: b.Break}
		if it != nil && !it.returned && m.isRepayment(b) {
			h.step, h.suggested = stepRepayment, true
		}
		d := all.add(h)
		d.breaks = append(d.breaks, b)
		if it != nil && it.open() && it.minor != 0 && !it.suggested && !taken[it] {
			d.items, taken[it] = append(d.items, it), true
		}
	}
	return taken
}

// isRepayment reports whether a break shows too little coming back to be a return less charges.
func (m *matcher) isRepayment(b merchantBreak) bool {
	if b.Step != stepRecord || b.Kind != domain.BreakAmountDiffers || b.Outcome != domain.LineReturned || b.Status != string(domain.Paid) {
		return false
	}
	ours, _ := signedMinor(b.Ours.Amount, m.Currency)
	theirs, _ := signedMinor(b.Theirs.Amount, m.Currency)
	return 2*theirs <= ours
}

// addMissing adds the break of a payout that a statement lacked. d is the line that has the payout, if any.
func (m *matcher) addMissing(all *differences, b merchantBreak, d *difference) {
	it := m.groups[itemKey{reference: b.PayoutNo}]
	switch {
	case m.debitPaired[b.PayoutNo]: // by an earlier release, or just before a crash
		d = all.add(heading{kind: unnumberedPayout, step: stepClose, suggested: true})
	case d != nil:
	case it != nil && it.day > m.Day:
		return
	default:
		d = all.add(heading{kind: openBreak, step: b.Step, merchant: b.merchant, payout: b.PayoutNo, group: b.Break})
	}
	d.breaks = append(d.breaks, b)
}

func (m *matcher) headingOf(it *openItem) heading {
	h := heading{kind: cmp.Or(it.class, it.kind), step: stepSelect, merchant: m.owners.sole(it), payout: it.payout(), group: it.id}
	alike := it.account.rail + " " + it.wording
	switch h.kind {
	case unnumberedPayout:
		h.step, h.suggested, h.group = stepPair, it.sure(), it.account.rail
	case unnumberedCredit, matchingEntry:
		h.step, h.suggested, h.merchant, h.payout = stepPair, it.sure(), it.suggestion.merchant, it.suggestion.payout()
		if it.awaits != "" {
			h.step = stepInvestigate
		}
	case possibleReturn:
		h.step = stepAssign
		if it.awaits != "" {
			h.step = stepInvestigate
			if p := m.settledPayoutOf(it); p != nil {
				h.step, h.merchant, h.payout = stepRecord, p.merchant, p.reference
			}
		} else if it.sure() {
			h.step, h.suggested, h.merchant, h.payout = stepReturn, true, it.candidates[0].Merchant, it.candidates[0].PayoutNo
		}
	case payoutFee:
		h.step, h.suggested, h.category, h.group = stepBook, h.merchant != "", feeCategory(it), it.account.rail
	case unbookedFee:
		h.step, h.suggested, h.category, h.group = stepBook, h.merchant != "" && it.sure() && it.minor < 0, feeCategory(it), alike
	case unbookedTopUp:
		h.step, h.group = stepTopUp, alike
	case otherBusiness:
		h.step, h.suggested, h.group = stepExplain, true, it.account.rail
	case openingBalance, openingBooks:
		h = heading{kind: openingBalance, step: stepExplain}
	case statementGap, outstandingPayout, outstandingTopUp, outstandingEntry:
		h.step = stepUpload
	case payoutDifference:
		switch {
		case m.bookable(it) && it.minor < 0:
			h.step, h.category = stepBook, domain.AdjustLoss
		case m.bookable(it):
			h.step, h.category = stepBook, domain.AdjustSurplus
		case it.minor > 0:
			h.step = stepRecord
		default:
			h.step = stepUpload
		}
	}
	return h
}

// settledPayoutOf is the payout of an assigned credit, if it has no line. The books then lack that money,
// unless a person has reversed its return.
func (m *matcher) settledPayoutOf(row *openItem) *openItem {
	for _, a := range m.assignments {
		if a.row != row {
			continue
		}
		p := m.groups[itemKey{reference: a.payout}]
		hasBreak := slices.ContainsFunc(m.breaks, func(b merchantBreak) bool { return b.PayoutNo == a.payout })
		if !p.open() && !p.suggested && !p.returned && !hasBreak {
			return p
		}
	}
	return nil
}

func feeCategory(row *openItem) string {
	if row.minor > 0 {
		return domain.AdjustFeeRefund
	}
	return domain.AdjustFee
}
