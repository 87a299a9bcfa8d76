package node_test

import (
	"context"
	"errors"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cluster/members"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/rails"
)

// issuer is a rail that only issues receipts.
type issuer struct {
	rails.Rail
	issue func(rails.ReceiptRequest) (rails.Receipt, error)
}

func (i issuer) Receipt(_ context.Context, r rails.ReceiptRequest) (rails.Receipt, error) {
	return i.issue(r)
}

// requestFor requests a payout to a named account, and its receipt.
func (s *served) requestFor(t *testing.T, name string) (no, customer string) {
	subjects, err := s.Vault.Issue(t.Context(), vault.Customer, name)
	check(t, err)
	payee, err := s.Vault.IssuePayee(t.Context(), subjects[0].Pseudonym, "bank:62220212, "+name)
	check(t, err)
	no = s.Give("m1", name, ledgertest.Owner, time.Time{}, domain.RequestPayout{PayoutTerms: domain.PayoutTerms{
		Money: ledgertest.CNY(500), Reason: "shipping", Entry: "api", Customer: &subjects[0], Payee: payee,
	}}).Payout()
	s.Give("m1", "receipt "+name, ledgertest.Owner, time.Time{}, domain.RequestReceipt{Payout: no})
	return no, subjects[0].Pseudonym
}

func (s *served) files(t *testing.T, no string) *attachment.History {
	t.Helper()
	tail, err := s.Node.Store.Tail(t.Context())
	check(t, err, s.Runner.WaitFor(t.Context(), tail, records.Name))
	h, err := attachment.ReadHistory(t.Context(), s.DB, s.Node.Store, "m1", no)
	check(t, err)
	return h
}

func TestReceiptOutcomes(t *testing.T) {
	t.Parallel()
	home := datadir.Home(t.TempDir())
	s := open(t, home, node.Options{NoRail: true})
	s.openShop()
	fetcher, processor := s.Receipts(home), domain.Actor{Role: domain.RoleProcessor}
	fetch := func(no string, issue func(rails.ReceiptRequest) (rails.Receipt, error), want string) {
		t.Helper()
		fetcher.Rail = func(string) rails.Rail {
			if issue == nil {
				return nil
			}
			return issuer{issue: issue}
		}
		check(t, fetcher.Fetch(t.Context(), "m1", no))
		h := s.files(t, no)
		got := h.Missing[domain.AttachmentReceipt].Reason
		if h.Last(domain.AttachmentReceipt) != nil {
			got = "attached"
		} else if h.Pending(domain.AttachmentReceipt) {
			got = "pending"
		}
		if got != want {
			t.Errorf("the receipt is %q, want %q", got, want)
		}
	}
	pay := func(no string, by domain.Actor, evidence string) {
		s.Give("m1", "submit "+no, processor, time.Time{}, domain.SubmitPayout{Payout: no, Rail: "bank"})
		s.Give("m1", "paid "+no, by, time.Time{}, domain.RecordPaid{Payout: no, FundID: "F1", Evidence: evidence})
	}
	refuses := func(rails.ReceiptRequest) (rails.Receipt, error) {
		return rails.Receipt{}, &rails.NoReceipt{Reason: domain.NoReceiptProviderFailed}
	}
	slow := func(r rails.ReceiptRequest) (rails.Receipt, error) {
		switch {
		case !r.Named || r.FundID != "F1":
			t.Errorf("the request is %+v", r)
		case r.Application == "":
			return rails.Receipt{Application: "a1"}, errors.New("busy")
		}
		return rails.Receipt{PDF: []byte("%PDF-")}, nil
	}

	late, _ := s.requestFor(t, "Bea")
	fetch(late, slow, domain.NoReceiptNotPaid)
	pay(late, processor, "")
	fetch(late, slow, "pending")
	fetch(late, slow, "attached")

	again, _ := s.requestFor(t, "Cai")
	pay(again, processor, "")
	fetch(again, nil, domain.NoReceiptRailHasNone)
	fetch(again, slow, domain.NoReceiptRailHasNone) // until somebody asks again
	s.Give("m1", "again", ledgertest.Owner, time.Time{}, domain.RequestReceipt{Payout: again})
	fetch(again, refuses, domain.NoReceiptProviderFailed)

	past := s.Give("m1", "past", ledgertest.Owner, time.Time{}, domain.RequestPayout{PayoutTerms: domain.PayoutTerms{
		Money: ledgertest.CNY(500), Reason: "shipping", Entry: domain.EntryBackfill,
	}}).Payout()
	s.Give("m1", "submit past", processor, time.Time{}, domain.SubmitPayout{Payout: past, Rail: "sandbox"})
	s.Give("m1", "paid past", processor, time.Time{}, domain.RecordPaid{Payout: past})
	s.Give("m1", "receipt past", ledgertest.Owner, time.Time{}, domain.RequestReceipt{Payout: past})
	fetch(past, refuses, domain.NoReceiptRailHasNone)

	manual, _ := s.requestFor(t, "Dai")
	pay(manual, domain.Actor{Role: domain.RolePlatform}, "ticket 7")
	fetch(manual, refuses, domain.NoReceiptManualOutcome)

	erased, customer := s.requestFor(t, "Eva")
	pay(erased, processor, "")
	check(t, s.Vault.Erase(t.Context(), customer))
	fetch(erased, slow, domain.NoReceiptErased)

	racing, customer := s.requestFor(t, "Fei")
	pay(racing, processor, "")
	fetch(racing, func(rails.ReceiptRequest) (rails.Receipt, error) {
		return rails.Receipt{PDF: []byte("%PDF-")}, s.Vault.Erase(t.Context(), customer)
	}, "attached")
	if _, err := s.Attachments.Get(t.Context(), "m1", racing, attachment.Hash([]byte("%PDF-"))); !errors.Is(err, attachment.ErrErased) {
		t.Errorf("a receipt that arrived during the erasure: %v", err)
	}
}

func TestNodesShareAttachments(t *testing.T) {
	if testing.Short() {
		t.Skip("starts NATS and PostgreSQL")
	}
	t.Parallel()
	store, views := datadir.Engine{Address: natstest.New(t).URL}, projtest.PostgresURL(t)
	first, second, ctx := datadir.Home(t.TempDir()), datadir.Home(t.TempDir()), t.Context()
	alone, file := open(t, first, node.Options{Store: store}), attachment.File{Name: "chat.pdf", Content: []byte("%PDF-chat")}
	alone.openShop()
	no, _ := alone.requestFor(t, "Bea")
	alone.Wait("m1", no, "PayoutPaid")
	check(t, alone.Attachments.Put(ctx, "m1", no, domain.RoleOwner, file), alone.Node.Close(), second.UseSecrets(first.SecretsFile()))

	a := open(t, first, node.Options{Store: store, Views: views, Me: members.Member{ID: "a"}})
	b := open(t, second, node.Options{Store: store, Views: views, Me: members.Member{ID: "b"}})
	if got, err := b.Attachments.Get(ctx, "m1", no, attachment.Hash(file.Content)); err != nil || got.Name != file.Name {
		t.Errorf("the other node has %q: %v", got.Name, err)
	}
	var both sync.WaitGroup
	for home, s := range map[datadir.Home]*served{first: a, second: b} {
		both.Go(func() {
			if err := s.Receipts(home).Fetch(ctx, "m1", no); err != nil {
				t.Error(err)
			}
		})
	}
	both.Wait()
	events, _ := a.Story("m1", no)
	if attached := slices.DeleteFunc(events, func(e string) bool { return e != "FileAttached" }); len(attached) != 1 {
		t.Fatalf("two nodes attached %d receipts", len(attached))
	}
	receipt := b.files(t, no).Last(domain.AttachmentReceipt).SHA256
	if n, err := a.Attachments.Erase(ctx, "m1", no); err != nil || n != 2 {
		t.Fatalf("erased %d files: %v", n, err)
	}
	if _, err := b.Attachments.Get(ctx, "m1", no, receipt); !errors.Is(err, attachment.ErrErased) {
		t.Errorf("after the erasure the other node returns %v", err)
	}
}
