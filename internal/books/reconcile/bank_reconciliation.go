package reconcile

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections/wallet"
)

// BankQuery selects a bank reconciliation.
type BankQuery struct {
	Day         string // the last one that counts
	Currency    domain.Currency
	SameAccount func(rail string) []string // other rails that pay from its account; may be nil
	Merchants   map[string][]string        // that each configured rail serves; none for a default rail
	Role        domain.Role                // of the caller
	Open        string                     // the difference whose items are listed, or a break of it
	Skip        int                        // so many of those items

	yesterday string // no statement can cover a later day yet
	decided   Decisions
	withdrawn []wallet.Entry // booked from files that no longer count
	simulated wallet.Simulated
}

// accountOf returns the same name for all rails of an account.
func (q BankQuery) accountOf(rail string) string {
	if q.SameAccount == nil {
		return rail
	}
	return slices.Min(append([]string{rail}, q.SameAccount(rail)...))
}

func (q BankQuery) sum(minor int64) types.Sum {
	return types.Sum{Amount: domain.Money{Minor: minor, Currency: q.Currency}.Amount(), Currency: string(q.Currency)}
}

// ReconcileBank compares the balances of the stored statements with all wallets of a currency.
// Matching starts with the first statement, so an item stays listed until its other side appears.
func (b Books) ReconcileBank(ctx context.Context, files Originals, q BankQuery) (types.BankReconciliation, error) {
	m, err := b.match(ctx, files, q)
	if err != nil {
		return types.BankReconciliation{}, err
	}
	if err := b.noteOverpayments(ctx, m); err != nil {
		return types.BankReconciliation{}, err
	}
	return m.result, b.nameOrders(ctx, m.result.Differences)
}

// movingKinds are the wallet entries that move money at the bank.
var movingKinds = []string{wallet.Credit, wallet.Debit, wallet.Pay, wallet.Retake, wallet.Return}

func (b Books) match(ctx context.Context, files Originals, q BankQuery) (out *matcher, err error) {
	if _, err := time.Parse(time.DateOnly, q.Day); err != nil {
		return out, &domain.Invalid{Field: "day", Why: "is not a date, such as 2026-03-02"}
	}
	if _, known := q.Currency.Scale(); !known {
		return out, &domain.Invalid{Field: "currency", Why: "is not a currency code, such as CNY"}
	}
	q.yesterday = dayBefore(b.Clock.Now().UTC().Add(east))
	if q.decided, err = b.Decisions(ctx); err != nil {
		return nil, err
	}
	if q.withdrawn, err = b.withdrawnOutcomes(ctx, files, q); err != nil {
		return nil, err
	}
	if err := b.Reader.WaitForTail(ctx, wallet.Name); err != nil {
		return nil, err
	}
	if q.simulated, err = wallet.ReadSimulated(ctx, b.Reader.Views, ""); err != nil {
		return nil, err
	}
	q.withdrawn = slices.DeleteFunc(q.withdrawn, q.simulated.Has)
	m, err := b.Bank.reconcile(ctx, files, q, func(after eventstore.Position, each func(wallet.Entry) error) (eventstore.Position, error) {
		filter := wallet.EntryFilter{Currency: string(q.Currency), Kinds: movingKinds, After: after}
		return wallet.EachEntry(ctx, b.Reader.Views, filter, func(e wallet.Entry) error {
			if q.simulated.Has(e) {
				return nil
			}
			return each(e)
		})
	})
	if err != nil {
		return nil, err
	}
	if m.breaks, err = b.allBreaks(ctx, q); err != nil {
		return nil, err
	}
	m.noteShelvedDebits()
	if err := b.readPayees(ctx, m); err != nil {
		return nil, err
	}
	m.suggest()
	if err := b.judgeRows(ctx, m); err != nil {
		return nil, err
	}
	if err := b.findContests(ctx, m); err != nil {
		return nil, err
	}
	m.report()
	m.listDifferences()
	return m, nil
}

// match looks at later days too, so that an item can say when it was cleared.
func (q BankQuery) match(s *sides) *matcher {
	m := &matcher{BankQuery: q, groups: map[itemKey]*openItem{}, byID: map[string][]*openItem{}, byRow: map[string][]*openItem{}}
	m.debitPaired, m.waitingFor = map[string]bool{}, map[string]*openItem{}
	m.firstDay, m.statedUntil = s.first, map[accountKey]string{}
	m.shelf = maps.Clone(s.shelf)
	m.findOwners(s)
	m.result.Accounts = []types.AccountBalance{}
	openings := map[accountKey]*openItem{}
	for _, key := range slices.SortedFunc(maps.Keys(s.accounts), func(a, b accountKey) int {
		return cmp.Or(cmp.Compare(a.rail, b.rail), cmp.Compare(a.number, b.number))
	}) {
		m.statedUntil[key] = s.reach(key, max(q.Day, q.yesterday), true)
		a, last := s.accounts[key].connected(), ""
		if openings[key], last = m.addAccount(key, a); last != "" {
			m.result.Accounts = append(m.result.Accounts, types.AccountBalance{Rail: key.rail, Account: key.number, Day: last, Balance: q.sum(a[last].closing)})
			m.statement += a[last].closing
			if through := m.statementsEnd(s, key, a, last); through != "" {
				m.result.StatementsEnd = min(cmp.Or(m.result.StatementsEnd, through), through)
			}
		}
	}
	if len(m.result.Accounts) == 0 {
		m.items = nil
		for _, e := range q.withdrawn {
			m.addApart(entryItem(e))
		}
	} else {
		m.books = m.addBooks(s, openings)
	}
	m.clear(s)
	m.wordings = m.readWordings()
	return m
}

// addAccount returns the account's opening balance, and its last day that counts, if any.
func (m *matcher) addAccount(key accountKey, a account) (opening *openItem, last string) {
	kind, balance := openingBalance, int64(0)
	for _, day := range a.days() {
		opening = cmp.Or(opening, m.add(item{kind: kind, day: day, rail: key.rail, reference: key.number, minor: a[day].opening - balance}, ""))
		for _, it := range a[day].items {
			m.add(it, "").account = key
		}
		if kind, balance = statementGap, a[day].closing; day <= m.Day {
			last = day
		}
	}
	opening.account.rail = key.rail
	return opening, last
}

// addBooks returns the balance of the wallets.
func (m *matcher) addBooks(s *sides, openings map[accountKey]*openItem) int64 {
	books, ofRail := s.opening+s.settled, map[string]*openItem{"": nil}
	m.add(item{kind: openingBooks, day: s.first, minor: -s.opening, booked: true}, "")
	withdrawn := map[item]bool{}
	for _, e := range m.withdrawn {
		withdrawn[entryItem(e)] = e.Category == wallet.CategoryReturned
	}
	for _, e := range s.entries {
		if e.day <= m.Day {
			books -= e.minor
		}
		if _, known := ofRail[e.rail]; !known {
			ofRail[e.rail] = openings[accountKey{rail: m.accountName(e.rail)}]
		}
		// An account whose statements begin later than another's has its earlier payouts in its opening balance.
		if o, p := ofRail[e.rail], m.groups[itemKey{reference: e.payout()}]; o != nil && e.day < o.day && o.day <= m.Day && (p == nil || !p.debited) {
			o.minor, o.due = o.minor+e.minor, o.due+e.minor
		} else if withdrawn[e.item] && p != nil && !p.stated {
			m.addApart(e.item) // or it would hide its payment, which no statement has either
		} else {
			m.add(e.item, e.merchant)
		}
	}
	return books
}

func (m *matcher) report() {
	var known, unknown []*openItem
	explained, unexplained := &openItem{item: item{kind: explainedItems}, explained: true}, m.statement-m.books
	for _, it := range slices.Concat(m.sums, m.items) {
		switch {
		case it.isNotDue(), it.cleared != "" && it.cleared <= m.Day:
		case it.explained:
			explained.due, explained.count = explained.due+it.due, explained.count+it.size()
		case it.cleared == "" && (it.kind == unknownDebit || it.kind == statementGap || it.isOpening()):
			unknown = append(unknown, it)
		default:
			known, unexplained = append(known, it), unexplained-it.due
		}
	}
	out := &m.result
	for _, it := range slices.Concat(known, unknown) {
		if it.open() {
			out.OpenItems++
		}
	}
	out.Reconciled = len(out.Accounts) > 0 && out.OpenItems == 0 && out.StatementsEnd == ""
	out.Statement, out.Books, out.Unexplained = m.sum(m.statement), m.sum(m.books), m.sum(unexplained-explained.due)
	if out.Items, out.Unknown = m.list(known), m.list(unknown); explained.count > 0 {
		out.Items = append(out.Items, m.show(explained))
	}
	slices.Reverse(out.Decisions)
	out.Decisions = out.Decisions[:min(len(out.Decisions), itemsListed)]
}

func (m *matcher) show(it *openItem) types.ReconcilingItem {
	out := types.ReconcilingItem{
		Kind: string(it.kind), Day: it.day, Reference: it.reference, Amount: m.sum(it.due), Rail: it.rail, Text: it.text, Count: it.count, ClearedOn: it.cleared,
	}
	if it.isRow() {
		out.Counterparty, out.Return = it.party.String(), it.returned
	}
	if it.open() {
		out.ID = it.id
	}
	if s := it.suggestion; s != nil {
		out.Suggestion = &types.SuggestedItem{ID: s.id, Day: s.day, Reference: s.reference}
	}
	return out
}
