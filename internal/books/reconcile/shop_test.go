package reconcile

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/wallet"
	"github.com/amends-ledger/amends/sms"
)

var (
	endOfMarch = BankQuery{Day: "2026-03-31", Currency: "CNY"}
	finance    = domain.Actor{Role: domain.RoleFinance, ID: "fay"}
	cny        = ledgertest.CNY
)

// bankRow is a transaction of March 2026. The text of a payout's row is its number, and that of a fee
// begins with 收费. A counterparty follows a "|".
type bankRow struct {
	day   int
	text  string
	minor int64
}

func (r bankRow) back(day int) bankRow { return bankRow{day, r.text, -r.minor} }

func march(day int) time.Time { return time.Date(2026, 3, day, 4, 0, 0, 0, time.UTC) }

// shop is a real ledger with one merchant, which began March with 500.00. Today is April 10.
type shop struct {
	*ledgertest.World
	books  Books
	files  Originals
	ctx    context.Context
	paid   []bankRow
	keys   int
	payees map[string]string // by payout
}

// openShop makes the payouts, each through the rail that its text names.
func openShop(t *testing.T, payouts ...bankRow) *shop {
	return openShopUnder(t, domain.Policy{}, payouts...)
}

func openShopUnder(t *testing.T, policy domain.Policy, payouts ...bankRow) *shop {
	policy.SMSExemptMax = new(cny(50_00))
	codes, err := sms.NewCodes([]byte(ledgertest.Key))
	s := &shop{World: ledgertest.New(t, codes), files: Originals{Dir: t.TempDir()}, payees: map[string]string{}, ctx: workflow.WithUnlimitedWait(t.Context())}
	s.must(err)
	views, err := projections.OpenMemory(projections.Options{})
	s.must(err)
	runner, err := projections.NewRunner(s.Store, views, []*projections.View{wallet.View()}, projections.RunnerOptions{})
	s.must(err)
	stopped := make(chan error)
	go func() { stopped <- runner.Run(t.Context()) }()
	t.Cleanup(func() {
		<-stopped
		s.must(views.Close())
	})
	s.books = Books{
		Ledger: s.Ledger, Reader: workflow.Reader{Store: s.Store, Views: views, Runner: runner}, Clock: s.Clock, Bank: &BankCache{},
		Lock:   func(context.Context, string) (func(), error) { return func() {}, nil },
		Payees: func(context.Context, string, []string) (map[string]string, error) { return s.payees, nil },
	}
	opened := march(-5)
	if len(payouts) > 0 {
		opened = march(min(-5, payouts[0].day))
	}
	s.Give("", "policy", ledgertest.Platform, opened, domain.PublishPolicy{Name: "p", Policy: policy})
	s.give(ledgertest.Platform, opened, domain.RegisterMerchant{
		Profile: domain.Profile{Zone: "Asia/Shanghai", Currency: "CNY", Policy: "p", WalletOpen: true, SelfAfterSales: true},
		Owner:   domain.Operator{ID: ledgertest.Owner.ID, Phone: domain.Subject{Pseudonym: "ph"}},
	})
	s.give(ledgertest.Platform, opened, domain.CreditWallet{Money: cny(500_00), Reference: "t1"})
	s.give(ledgertest.Owner, opened, domain.OpenService{Agreement: "1"})
	s.give(ledgertest.Owner, opened, domain.SetSMSExemption{Max: cny(50_00)})
	for _, p := range payouts {
		no := s.submit(p)
		s.give(domain.Actor{Role: domain.RoleProcessor}, march(p.day), domain.RecordPaid{Payout: no})
		s.paid = append(s.paid, bankRow{p.day, no, p.minor})
	}
	return s
}

func (s *shop) submit(p bankRow) (no string) {
	terms := domain.PayoutTerms{Money: cny(-p.minor), OrderNo: s.key(), Reason: "shipping", Entry: "api"}
	no = s.give(ledgertest.Owner, march(p.day), domain.RequestPayout{PayoutTerms: terms}).Payout()
	rail, payee, _ := strings.Cut(p.text, "|")
	s.payees[no] = "bank:" + payee
	s.give(domain.Actor{Role: domain.RoleProcessor}, march(p.day), domain.SubmitPayout{Payout: no, Rail: rail})
	return no
}

func (s *shop) must(err error) {
	s.T.Helper()
	if err != nil {
		s.T.Fatal(err)
	}
}

func (s *shop) rejects(err, want error) {
	s.T.Helper()
	if !errors.Is(err, want) {
		s.T.Errorf("got %v, want %v", err, want)
	}
}

func (s *shop) key() string {
	s.keys++
	return fmt.Sprint("k", s.keys)
}

func (s *shop) give(by domain.Actor, at time.Time, c domain.Command) ledger.Receipt {
	s.T.Helper()
	return s.Give("m1", s.key(), by, at, c)
}

// upload imports a file of the whole month as the statement reader does, and returns the file's ID.
// The same rows make the same statement, under the same key.
func (s *shop) upload(rail string, balance int64, rows ...bankRow) string {
	s.T.Helper()
	return s.uploadFor("m1", "2026-03-31", rail, balance, rows)
}

func (s *shop) uploadFor(merchant, lastDay, rail string, balance int64, rows []bankRow) string {
	s.T.Helper()
	rows = slices.SortedStableFunc(slices.Values(rows), func(a, b bankRow) int { return a.day - b.day })
	statement := domain.ImportStatement{Statement: rail + "-" + newID(rows), Rail: rail, From: march(0), To: march(32), Account: true}
	info := types.StatementFileInfo{Name: "bank.csv", Rail: rail, Statements: []string{statement.Statement}}
	for _, r := range rows {
		balance += r.minor
		m := types.StatementMovement{Day: march(r.day).Format(time.DateOnly), Amount: cny(r.minor).Amount()}
		m.Text, m.Counterparty, _ = strings.Cut(r.text, "|")
		m.Fee, m.Reversal = strings.HasPrefix(r.text, "收费"), strings.HasPrefix(r.text, "冲正")
		if no, quoted := strings.CutPrefix(r.text, "收费 P"); quoted {
			m.FeeOf = "P" + no
		}
		if len(r.text) > 20 && strings.HasPrefix(r.text, "P") {
			m.Reference, m.Text = r.text, ""
			line := domain.StatementLine{Reference: r.text, Money: cny(max(r.minor, -r.minor)), Outcome: domain.LinePaid, BankDate: m.Day}
			if r.minor > 0 {
				line.Outcome = domain.LineReturned
			}
			statement.Lines = append(statement.Lines, line)
		}
		info.Movements = append(info.Movements, m)
	}
	info.Period = &types.StatementPeriod{FirstDay: "2026-03-01", LastDay: lastDay, WholeDays: true, Balances: []types.StatementBalance{{Closing: cny(balance).Amount()}}}
	s.Clock.Advance(time.Second)
	file, err := s.books.StoreFile(s.ctx, s.files, BankQuery{}, ledger.Request{Actor: finance}, types.StatementFileUpload{StatementFileInfo: info})
	s.must(err)
	_, err = s.books.Import(s.ctx, Import{Request: ledger.Request{Merchant: merchant, Key: statement.Statement, Actor: finance}, Statement: statement})
	s.must(err)
	return file.ID
}

func (s *shop) bank() types.BankReconciliation {
	s.T.Helper()
	bank, err := s.books.ReconcileBank(s.ctx, s.files, endOfMarch)
	s.must(err)
	return bank
}

// open returns the IDs of the open items with some amounts.
func (s *shop) open(minors ...int64) (ids []string) {
	bank := s.bank()
	for _, it := range slices.Concat(bank.Items, bank.Unknown) {
		if minor, _ := signedMinor(it.Amount.Amount, "CNY"); it.ID != "" && slices.Contains(minors, minor) {
			ids = append(ids, it.ID)
		}
	}
	return ids
}

func (s *shop) decide(action string, ids ...string) error {
	_, err := s.books.Decide(s.ctx, s.files, endOfMarch, ledger.Request{Key: s.key(), Actor: finance}, domain.DecideReconciliation{Action: action, Items: ids, Why: "checked"})
	return err
}

// book uses the reference as its key.
func (s *shop) book(category string, minor int64, reference string, ids ...string) error {
	entry := domain.AdjustWallet{Category: category, Money: cny(minor), Reference: reference}
	_, err := s.books.BookRows(s.ctx, s.files, endOfMarch, ledger.Request{Merchant: "m1", Key: reference, Actor: finance}, entry, ids)
	return err
}

// has compares the wallet and the kinds of the open breaks.
func (s *shop) has(minor int64, breaks ...string) {
	s.T.Helper()
	m := s.State("m1")
	var kinds []string
	for _, b := range m.Breaks {
		kinds = append(kinds, b.Kind)
	}
	slices.Sort(kinds)
	if got := m.Wallet.Available + m.Wallet.Held - m.Wallet.Owed; got != minor || !slices.Equal(kinds, breaks) {
		s.T.Errorf("the wallet has %d and the breaks %v, want %d and %v", got, kinds, minor, breaks)
	}
}

func (s *shop) shows(want string) {
	s.T.Helper()
	bank := s.bank()
	got := bank.Books.Amount
	for _, it := range slices.Concat(bank.Items, bank.Unknown) {
		got += ", " + it.Kind + " " + it.Amount.Amount
		if it.ClearedOn != "" {
			got += " later"
		}
	}
	got += fmt.Sprintf(" = %s; %d open", bank.Statement.Amount, bank.OpenItems)
	if bank.Reconciled {
		got += ", reconciled"
	}
	if got != want {
		s.T.Errorf("\n got %.500s\nwant %s", got, want)
	}
}
