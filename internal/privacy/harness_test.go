package privacy

import (
	"context"
	"errors"
	"log/slog"
	"path/filepath"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

const ownerPhone = "+8613800138000"

var (
	day     = ledgertest.Day // today is day 40
	auditor = domain.Actor{Role: domain.RoleAuditor}
)

// world is a Service on real stores, with the merchants m1 and m2. Orders are payable for 30 days.
type world struct {
	*Service
	*ledgertest.World
	ctx     context.Context
	orders  *orders.File
	phone   string   // pseudonym of both owners' phone
	dropped []string // merchants whose exports were dropped
}

type noCodes struct{}

func (noCodes) Code(ledger.CodeInput) string { return "" }

func newWorld(t *testing.T) *world {
	t.Parallel()
	ctx, stop := context.WithTimeout(workflow.WithUnlimitedWait(t.Context()), poll.Timeout)
	dir := t.TempDir()
	w := &world{World: ledgertest.New(t, noCodes{}), ctx: ctx}
	views, err := projections.OpenMemory(projections.Options{})
	w.check(err)
	runner, err := projections.NewRunner(w.Store, views, []*projections.View{wallet.View(), records.View()}, projections.RunnerOptions{})
	w.check(err)
	values, err := vault.OpenMemory([]byte(ledgertest.Key), nil)
	w.check(err)
	w.orders, err = orders.OpenFile(filepath.Join(dir, "orders.db"))
	w.check(err)
	stopped := make(chan error)
	go func() { stopped <- runner.Run(ctx) }()
	t.Cleanup(func() {
		stop()
		<-stopped
		w.check(errors.Join(views.Close(), values.Close(), w.orders.Close()))
	})
	w.Service = New(Options{
		Reader: workflow.Reader{Store: w.Store, Views: views, Runner: runner},
		Ledger: w.Ledger, Vault: values, Orders: w.orders, Attachments: attachment.Open(filepath.Join(dir, "attachments.db")),
		LastErasure: &follow.Memory{}, Clock: w.Clock, Log: slog.New(slog.NewTextHandler(w.Log, nil)),
		DropExports: func(_ context.Context, receipts []ledger.Receipt) error {
			for _, r := range receipts {
				w.dropped = append(w.dropped, r.Merchant)
			}
			return nil
		},
	})
	phones, err := values.Issue(ctx, vault.Phone, ownerPhone)
	w.check(err)
	w.phone = phones[0].Pseudonym
	w.Open("m1", w.phone, domain.Policy{OrderWindowDays: 30})
	w.Open("m2", w.phone, domain.Policy{OrderWindowDays: 30})
	return w
}

func (w *world) check(err error) {
	w.T.Helper()
	if err != nil {
		w.T.Fatal(err)
	}
}

func (w *world) expect(what string, got, want any) {
	w.T.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		w.T.Errorf("%s (-want +got):\n%s", what, diff)
	}
}

func (w *world) give(merchant string, by domain.Actor, c domain.Command) ledger.Receipt {
	w.T.Helper()
	return w.Give(merchant, workflow.KeyOrNew(""), by, day(1), c)
}

func (w *world) issue(merchant, account string) vault.Issued {
	issued, err := w.o.Vault.At(merchant).Issue(w.ctx, vault.Customer, "", account)
	w.check(err)
	return issued[0]
}

func (w *world) customer(account string) string { return w.issue("m1", account).Pseudonym }

func (w *world) payee(customer, account string) string {
	pseudonym, err := w.o.Vault.IssuePayee(w.ctx, customer, account)
	w.check(err)
	return pseudonym
}

// order stores an order of a mug.
func (w *world) order(merchant, no, customer, payee string, placed time.Time) {
	facts := domain.OrderFacts{ID: no, Customer: customer, Payee: payee, PlacedAt: placed, Total: ledgertest.CNY(100_00)}
	_, err := w.orders.Merge(w.ctx, merchant, orders.Patch{Facts: facts, Item: "mug"})
	w.check(err)
}

func (w *world) stored(merchant, no string) *orders.Found {
	found, err := w.orders.Search(w.ctx, orders.Query{Merchant: merchant, Number: no, Limit: 1})
	w.check(err)
	return &found[0]
}

func (w *world) openPayout(merchant, customer string, t domain.PayoutTerms) string {
	t.Money, t.Customer = ledgertest.CNY(5_00), &domain.Subject{Pseudonym: customer}
	t.Reason, t.Entry = "shipping", "cli"
	return w.give(merchant, ledgertest.Owner, domain.RequestPayout{PayoutTerms: t}).Payout()
}

func (w *world) closedPayout(merchant, customer string, t domain.PayoutTerms) string {
	no := w.openPayout(merchant, customer, t)
	w.give(merchant, ledgertest.Owner, domain.CancelPayout{Payout: no})
	return no
}

func paidTo(payee string, origin domain.PayeeOrigin) domain.PayoutTerms {
	return domain.PayoutTerms{Payee: payee, Account: &domain.PayeeAccount{Pseudonym: payee, ID: "id-" + payee, Origin: origin}}
}

func (w *world) attach(merchant, payout, kind, content string, visible bool) (hash string) {
	by := ledgertest.Owner
	if kind != domain.AttachmentUpload {
		by = domain.Actor{Role: domain.RoleProcessor}
	}
	hash = attachment.Hash([]byte(content))
	w.check(w.o.Attachments.Put(w.ctx, merchant, payout, by.Role, attachment.File{Name: "file", Content: []byte(content)}))
	w.give(merchant, by, domain.AttachFile{FileAttached: domain.FileAttached{
		Payout: payout, Kind: kind, SHA256: hash, Bytes: int64(len(content)), MediaType: "text/plain", CustomerVisible: visible,
	}})
	return hash
}

// values returns what a merchant can read behind pseudonyms; with "", what the vault still has.
func (w *world) values(merchant string, pseudonyms ...string) (all []string) {
	reveal := w.o.Vault.Reveal
	if merchant != "" {
		reveal = w.o.Vault.At(merchant).Reveal
	}
	for _, pseudonym := range pseudonyms {
		value, _, err := reveal(w.ctx, pseudonym)
		if !errors.Is(err, vault.ErrErased) {
			w.check(err)
		}
		all = append(all, value)
	}
	return all
}

// auditorOf is the auditor of one merchant, or with "" of all.
func auditorOf(merchant string) Caller {
	return Caller{Request: ledger.Request{Merchant: merchant, Actor: auditor}, Restricted: merchant != ""}
}

func about(kind, account string) types.PersonRequest {
	return types.PersonRequest{PersonQuery: types.PersonQuery{Kind: kind, Account: account}, Why: "requested"}
}

func (w *world) find(merchant, kind, account string) types.Person {
	found, err := w.Find(w.ctx, auditorOf(merchant), about(kind, account).PersonQuery)
	w.check(err)
	return found
}

func (w *world) eraseCustomer(merchant, account string) types.PersonRecords {
	w.T.Helper()
	erased, _, err := w.Erase(w.ctx, auditorOf(merchant), about("", account))
	w.check(err)
	return erased
}

func isNotFound(err error) bool {
	_, ok := errors.AsType[*workflow.NotFound](err)
	return ok
}
