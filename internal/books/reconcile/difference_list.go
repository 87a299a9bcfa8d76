package reconcile

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

const (
	// linesPerSort keeps the list readable if a statement is missing. Further lines of a sort become one.
	linesPerSort = 20
	// maxLines is the API's limit. The others appear as these are settled.
	maxLines = 1_000
	// wordingsShown are enough to recognize the rows of a line.
	wordingsShown = 6
)

// listOrder begins with what may leave a customer unpaid.
var listOrder = []itemKind{
	contestedCredit, possibleReturn, statementGap, openBreak, payoutDifference, outstandingPayout, possiblePayout, outstandingTopUp, outstandingEntry, possibleEntry, unbookedTopUp,
	unnumberedPayout, unnumberedCredit, matchingEntry, payoutFee, unbookedFee, openingBalance, otherBusiness,
}

// listDifferences completes the result.
func (m *matcher) listDifferences() {
	m.differences = m.shorten(m.findDifferences())
	slices.SortStableFunc(m.differences, func(a, b *difference) int {
		return cmp.Or(slices.Index(listOrder, a.kind)-slices.Index(listOrder, b.kind), b.urgency()-a.urgency())
	})
	m.differences = m.differences[:min(len(m.differences), maxLines)]
	for _, d := range m.differences {
		if d.step == stepBook && m.maybeBooked(d.items) {
			d.step, d.suggested = stepSelect, false
		}
		m.result.Differences = append(m.result.Differences, m.publish(d))
	}
	var accounted differences
	var open int64
	items := slices.Concat(m.sums, m.items)
	sortItems(items)
	for _, it := range items {
		switch {
		case it.isNotDue():
		case it.explained:
			accounted.add(heading{kind: explainedItems}, it)
		case it.cleared > m.Day && !it.suggested:
			accounted.add(heading{kind: it.kind}, it)
		case it.open(), it.suggested:
			open += it.due
		}
	}
	for _, d := range accounted.list {
		m.result.Accounted = append(m.result.Accounted, m.publish(d))
	}
	m.result.Open = m.sum(open)
}

// shorten merges the lines of a sort beyond the first few. Suggestions stay, so that they can be accepted at once.
func (m *matcher) shorten(list []*difference) []*difference {
	var short differences
	counts := map[heading]int{}
	for _, d := range list {
		h, sort := d.heading, heading{kind: d.kind, step: d.step, group: strconv.Itoa(d.urgency())}
		if !d.suggested {
			counts[sort]++
		}
		if !d.suggested && counts[sort] > linesPerSort && !d.hasBreak(m.Open) {
			h = sort
			h.step = ""
		}
		to := short.add(h, d.items...)
		to.breaks = append(to.breaks, d.breaks...)
	}
	return short.list
}

// urgency ranks a credit that the bank calls a return above one whose remark hints at it, and that above the rest.
func (d *difference) urgency() int {
	switch {
	case d.kind != possibleReturn:
	case d.items[0].returned:
		return 2
	case d.items[0].saysSentBack():
		return 1
	}
	return 0
}

func (d *difference) hasBreak(id string) bool {
	return slices.ContainsFunc(d.breaks, func(b merchantBreak) bool { return b.Break == id })
}

// publish gives a difference an ID that stands for exactly its step and its items.
func (m *matcher) publish(d *difference) types.Difference {
	d.id = newID(d.heading, idsOf(d.items), len(d.breaks))
	m.byID[d.id] = d.items
	if m.Open == d.id || d.hasBreak(m.Open) {
		m.openLine(d)
	}
	out := types.Difference{
		ID: d.id, Kind: string(d.kind), Step: d.step, Suggested: d.suggested, Merchant: d.merchant, Category: d.category, PayoutNo: d.payout,
		Rail:               shared(filter(d.items, func(it *openItem) bool { return it.rail != "" }), func(it *openItem) string { return it.rail }),
		NeedsAdministrator: d.step == stepRecord || d.step == stepRepayment || d.step == stepTopUp || d.category == domain.AdjustSurplus,
	}
	for _, it := range d.items {
		if !it.suggested { // else it counts with its row
			out.Count += it.size()
		}
	}
	m.addSides(&out, d.items)
	switch {
	case d.step == "", d.step == stepClose:
		out.Count = max(out.Count, len(d.breaks))
	case len(d.breaks) == 1:
		out.Break = &d.breaks[0].OpenBreak
		out.NeedsAdministrator = out.NeedsAdministrator || d.step == stepSettle && out.Break.Settlement == nil
	}
	if out.NeedsAdministrator && m.Role == domain.RoleFinance {
		out.Suggested = false
	}
	if c := m.contestIn(d); c != nil {
		m.showContest(&out, c)
		return out
	}
	if len(d.items) == 0 {
		return out
	}
	first := d.items[0]
	out.Return = slices.ContainsFunc(d.items, func(it *openItem) bool { return it.isRow() && it.returned && it.open() })
	out.Day, out.Text = first.day, wordings(d.items)
	if out.Count == 1 {
		out.Text, out.Reference, out.Candidates = first.text, d.items[len(d.items)-1].reference, first.candidates
		out.Counterparty = m.show(first).Counterparty
	}
	return out
}

func (m *matcher) addSides(out *types.Difference, items []*openItem) {
	var books, statement, due int64
	var booked, stated bool
	for _, it := range items {
		due += it.due
		switch {
		case it.suggested && !it.bankHasMore(): // only the part that the row is for
			books, booked = books-it.minor, true
		case it.parts != nil:
			for _, p := range it.parts.rows {
				statement, stated = statement+p.minor, true
			}
			for _, p := range it.parts.entries {
				books, booked = books-p.minor, true
			}
		case it.booked:
			books, booked = books-it.minor, true
		default:
			statement, stated = statement+it.minor, true
		}
	}
	out.Amount = m.sum(due)
	if booked {
		out.Books = new(m.sum(books))
	}
	if stated {
		out.Statement = new(m.sum(statement))
	}
}

func wordings(items []*openItem) string {
	var all []string
	for _, it := range items {
		if it.wording == "" || slices.Contains(all, it.wording) {
			continue
		}
		if len(all) == wordingsShown {
			return strings.Join(append(all, "…"), " · ")
		}
		all = append(all, it.wording)
	}
	return strings.Join(all, " · ")
}

// openLine lists a page of a line's items. Rare wordings come first, since those are worth a look.
func (m *matcher) openLine(d *difference) {
	var items []*openItem
	for _, it := range d.items {
		items = append(items, it.members...)
		if it.members == nil {
			items = append(items, it)
		}
	}
	if d.kind == explainedItems {
		sortItems(items)
	}
	if d.kind == otherBusiness {
		counts := map[rowSort]int{}
		for _, it := range items {
			counts[it.sort()]++
		}
		slices.SortStableFunc(items, func(a, b *openItem) int { return cmp.Compare(counts[a.sort()], counts[b.sort()]) })
	}
	opened := &types.OpenedDifference{ID: d.id, Items: []types.ReconcilingItem{}}
	items = items[min(m.Skip, len(items)):]
	if len(items) > itemsListed {
		items, opened.Next = items[:itemsListed], m.Skip+itemsListed
	}
	for _, it := range items {
		opened.Items = append(opened.Items, m.show(it))
	}
	m.result.Opened = opened
}

// shared is the value that all items have, or "".
func shared(items []*openItem, value func(*openItem) string) string {
	if len(items) == 0 || slices.ContainsFunc(items, func(it *openItem) bool { return value(it) != value(items[0]) }) {
		return ""
	}
	return value(items[0])
}
