package reconcile

import (
	"cmp"
	"crypto/sha256"
	"encoding/base32"
	"fmt"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/bankwords"
	"github.com/amends-ledger/amends/internal/books/counterparty"
	"github.com/amends-ledger/amends/projections/wallet"
)

// itemKind is the kind of a types.ReconcilingItem.
type itemKind string

const (
	outstandingTopUp  itemKind = "outstanding_top_up"
	outstandingPayout itemKind = "outstanding_payout"
	outstandingEntry  itemKind = "outstanding_entry"
	unbookedCredit    itemKind = "unbooked_credit"
	unbookedFee       itemKind = "unbooked_fee"
	payoutDifference  itemKind = "payout_difference"
	unknownDebit      itemKind = "unknown_debit"
	openingBalance    itemKind = "opening_balance"
	openingBooks      itemKind = "opening_books"
	statementGap      itemKind = "statement_gap"
	explainedItems    itemKind = "explained"
)

// item is a statement's movement, a wallet entry, or the sum of those of a payout or a top-up.
type item struct {
	kind           itemKind
	day, reference string
	minor          int64 // statement minus books
	booked         bool  // no statement contributes to it
	id, rail, text string
	storedID       string // of a row in the cache
	anyPartyID     string // its ID in a file without counterparties, if that differs; see identifyRows
	fee, reversal  bool
	adjustment     bool               // or the reversal of one
	returned       bool               // the bank or the books call it, or a part of it, a return
	charge         charge             // of a fee
	party          counterparty.Party // of a row; of a payout, see readPayees
}

func (it item) isOpening() bool { return it.kind == openingBalance || it.kind == openingBooks }

// isRow reports whether the item is a statement's row that names no payout.
func (it item) isRow() bool {
	return it.kind == unknownDebit || it.kind == unbookedCredit || it.kind == unbookedFee
}

// newID derives an ID from content, so that a decision applies to the same row in any file. The log
// stores these IDs: what they are derived from must not change.
func newID(content ...any) string {
	sum := sha256.Sum256(fmt.Appendln(nil, content...))
	return strings.ToLower(base32.StdEncoding.EncodeToString(sum[:10]))
}

func (it item) ofPayout() bool { return it.kind == outstandingPayout || it.kind == payoutDifference }

// payout is the number of the item's payout, or "".
func (it item) payout() string {
	if it.ofPayout() {
		return it.reference
	}
	return ""
}

// callsReturn reads the text too, since the files of earlier releases lack the field.
func callsReturn(m types.StatementMovement) bool { return m.Return || bankwords.Return.In(m.Text) }

func statementItem(rail string, m types.StatementMovement, minor int64) item {
	it := item{kind: unknownDebit, day: m.Day, minor: minor, rail: rail, text: m.Text, fee: m.Fee, reversal: m.Reversal}
	it.party = counterparty.Parse(m.Counterparty)
	if minor > 0 {
		it.returned = callsReturn(m)
	}
	if m.FeeOf != "" {
		it.charge.payout, _ = domain.ParseReference(m.FeeOf)
		it.charge.quoted = true
	}
	switch {
	case m.Reference != "":
		it.kind = payoutDifference
		it.reference, _ = domain.ParseReference(m.Reference)
	case m.Fee:
		it.kind = unbookedFee
	case minor > 0:
		it.kind = unbookedCredit
	}
	return it
}

func entryItem(e wallet.Entry) item {
	it := item{kind: outstandingEntry, day: e.Day, reference: cmp.Or(e.Payout, e.Reference), minor: -e.Change(), booked: true, rail: e.Rail}
	category := cmp.Or(e.ReversedAdjustment(), e.Category) // a reversal has the ID of its entry
	switch {
	case e.Payout != "":
		it.kind, it.returned = outstandingPayout, e.Category == wallet.CategoryReturned
	case e.Category == wallet.CategoryTopUp, e.Category == wallet.CategoryReversal:
		it.kind = outstandingTopUp
	default:
		it.fee = category == domain.AdjustFee || category == domain.AdjustFeeRefund
		it.adjustment = slices.Contains(domain.AdjustmentCategories, category)
	}
	if e.Payout == "" {
		it.id = newID(e.Merchant, category, e.Reference)
	}
	return it
}

// openItem is an item during one reconciliation. Its minor includes later days.
type openItem struct {
	item
	account  accountKey  // of a row
	due      int64       // the part of minor up to the reconciliation's day
	last     string      // day of its latest part
	stated   bool        // a statement has a part of it
	debited  bool        // a statement shows money going out
	count    int         // of the items in a sum
	members  []*openItem // of a sum on the shelf
	parts    *parts      // of a payout
	whole    *openItem   // of a leg
	merchant string      // if an entry or a payout says whose money it is

	cleared    string // the day from which both sides have it
	explained  bool
	named      bool // a row whose text has the reference of an open entry
	lostRows   bool // an entry that was booked from rows which no file has any more
	judgeAgain bool // see noteDoubtfulRewordings

	suggested    bool      // an entry that is some row's suggestion, or a payout that its legs stand for
	offered      *openItem // the entry that fits a row best
	rivalled     bool      // another row or entry fits as well
	pairedPayout *openItem // of a row
	awaits       string    // the decision that gave a credit to a payout whose books still lack it
	wording      string

	verdict // of an open row
}

func (it *openItem) open() bool { return it.cleared == "" && !it.explained }

func idsOf(items []*openItem) (ids []string) {
	for _, it := range items {
		ids = append(ids, it.id)
	}
	return ids
}

func total(items []*openItem) (minor int64) {
	for _, it := range items {
		minor += it.minor
	}
	return minor
}

// cancel clears items against each other, from the day of the latest.
func cancel(items ...*openItem) {
	last := ""
	for _, it := range items {
		last = max(last, it.last)
	}
	for _, it := range items {
		it.cleared = last
	}
}

// matcher cancels movements against wallet entries. An equal amount alone never does.
type matcher struct {
	BankQuery
	items   []*openItem
	groups  map[itemKey]*openItem
	byID    map[string][]*openItem // one item, or those of a sum
	byRow   map[string][]*openItem // by rowID
	earlier map[string]earlierSum  // by ID; nil until a pairing lacks an item
	result  types.BankReconciliation

	shelf      shelf
	sums       []*openItem // of its explanations
	rows       []*openItem // see readRecent
	unnumbered []item      // the recent payments whose debit no row names

	accounts    map[string]string // by rail
	owners      owners
	legs        []*openItem          // see listLegs
	waitingFor  map[string]*openItem // assigned credits, by the ID of the item that they are paired with
	debitPaired map[string]bool      // payouts
	returnDays  map[string]int       // by merchant; see readReturnDays
	wordings    debitWordings
	paidOn      map[accountAmount][]string // the days of payouts, sorted
	numbered    map[railDay]bool           // days with a debit that has a payout number
	assignments []assignment
	contests    []*contest
	breaks      []merchantBreak
	differences []*difference

	statement, books int64                 // the balances
	firstDay         string                // of the statements
	statedUntil      map[accountKey]string // the last day of each account's statements
	openingInDoubt   bool                  // see shortAtOpening
}

// itemKey names a payout, or with a merchant one of its top-ups or adjustments.
type itemKey struct{ merchant, reference string }

// add returns the item that a movement or an entry has become a part of. Add the movements first.
func (m *matcher) add(it item, merchant string) *openItem {
	key, to := itemKey{merchant, it.reference}, &openItem{item: it}
	if it.ofPayout() {
		key.merchant = ""
	}
	if it.adjustment {
		key.reference = it.id
	}
	grouped := it.ofPayout() || it.adjustment || it.kind == outstandingTopUp && it.reference != ""
	if known := m.groups[key]; grouped && known != nil {
		if to = known; to.day > m.Day {
			to.kind, to.day, to.booked = it.kind, it.day, it.booked
		}
		to.minor += it.minor
	} else if m.items = append(m.items, to); grouped {
		m.groups[key] = to
	}
	if it.ofPayout() {
		if to.parts == nil {
			to.parts = new(parts)
		}
		to.parts.add(it)
	}
	if it.day <= m.Day {
		to.due += it.minor
	}
	to.last, to.debited = max(to.last, it.day), to.debited || !it.booked && it.minor < 0
	to.stated, to.returned = to.stated || !it.booked, to.returned || it.returned
	to.merchant = cmp.Or(to.merchant, merchant)
	return to
}

// addApart adds a wallet entry without adding it to the others of its payout.
func (m *matcher) addApart(it item) {
	to := &openItem{item: it, last: it.day}
	if it.day <= m.Day {
		to.due = it.minor
	}
	m.items = append(m.items, to)
}

func sortItems(items []*openItem) {
	slices.SortStableFunc(items, func(a, b *openItem) int {
		return cmp.Or(cmp.Compare(a.day, b.day), cmp.Compare(a.kind, b.kind), cmp.Compare(a.minor, b.minor), cmp.Compare(a.reference, b.reference), cmp.Compare(a.text, b.text))
	})
}

// identify sorts the items, oldest first, and gives the open ones their IDs.
func (m *matcher) identify() {
	m.items = slices.DeleteFunc(m.items, func(it *openItem) bool { return it.minor == 0 && it.due == 0 })
	sortItems(m.items)
	seen := map[string]int{}
	for _, it := range m.items {
		if it.minor == 0 {
			cancel(it)
			continue
		}
		if it.storedID == "" {
			it.id = m.numberedID(it, seen)
		} else {
			it.id = it.storedID
		}
		m.byID[it.id] = []*openItem{it}
		if it.anyPartyID != "" {
			m.byID[it.anyPartyID] = m.byID[it.id]
		}
		if row := m.rowID(it); row != "" {
			m.byRow[row] = append(m.byRow[row], it)
		}
	}
}

// numberedID is the ID of an item after those that were seen.
func (q BankQuery) numberedID(it *openItem, seen map[string]int) string {
	content := it.content()
	first := q.itemID(content, it.minor, 0)
	seen[first]++
	return q.itemID(content, it.minor, seen[first]-1)
}

func (it *openItem) content() string {
	return cmp.Or(it.id, it.payout(), fmt.Sprintln(it.kind, it.rail, it.account.number, it.day, it.text))
}

// itemID is the ID of the nth item with the same content and amount.
func (q BankQuery) itemID(content string, minor int64, nth int) string {
	return newID(content, minor, string(q.Currency), nth)
}

// rowID is the same for rows of one account, day and amount, whatever their wording. It is "" for
// other items, and short so that a decision still fits one event.
func (q BankQuery) rowID(it *openItem) string {
	if !it.isRow() {
		return ""
	}
	return newID(it.account.rail, it.account.number, it.day, it.minor, string(q.Currency))[:8]
}
