package console

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/roundrobin"
)

// AddLogins gives the administrator and the shop's owner their logins, which may be the same.
func (s *Site) AddLogins(administrator, owner string) {
	s.T.Helper()
	ctx, platform := s.T.Context(), s.As(apitest.Platform)
	link, err := platform.InviteMember(ctx, types.MemberInvite{Role: "platform", Account: "admin"})
	if err == nil {
		_, err = s.As("").AcceptInvitation(ctx, types.InvitationAccept{Code: link.Code, Name: administrator, Password: TestPassword})
	}
	if err == nil {
		link, err = platform.Merchant("m1").InviteMember(ctx, types.MemberInvite{Role: "owner", Account: "boss"})
	}
	if err == nil {
		_, err = s.As("").AcceptInvitation(ctx, types.InvitationAccept{Code: link.Code, Name: owner, Password: TestPassword})
	}
	if err != nil {
		s.T.Fatal(err)
	}
}

func TestOnlyAnAdministratorsAccountantBooks(t *testing.T) {
	t.Parallel()
	for owner, allowed := range map[string]bool{"wang": true, "chen": false} {
		s := NewSite(t)
		s.AddLogins("wang", owner)
		_, err := s.As(shopAccountant).Merchant("m1").Adjust(t.Context(), types.Adjustment{Category: "fee", Money: apitest.CNY("1.00"), Reference: "f1"})
		uploads := strings.Contains(s.BrowserAs(shopAccountant).Get(FinancePath("")).HTML, `id="upload"`)
		if (err == nil) != allowed || uploads != allowed {
			t.Errorf("owner %s: uploads %t, booking: %v", owner, uploads, err)
		}
	}
}

func TestRepeatedFeeIsQuestioned(t *testing.T) {
	t.Parallel()
	b := NewSite(t).UpToDate(apitest.Finance)
	fee := func(amount, reference string) Shown {
		return b.PressOn(b.Get(Root+"/finance?merchant=m1"), "adjust", "category", "fee", "amount", amount, "reference", reference)
	}
	b.Confirmed(fee("2.50", "first-fee"))
	fee("2.5", "again").Has(t, `id="warning"`, "first-fee")
	if strings.Contains(fee("2.60", "other").HTML, `id="warning"`) {
		t.Error("another amount is questioned")
	}
}

func TestUnmatchedPayoutIsNotReconciled(t *testing.T) {
	t.Parallel()
	s, ctx := NewSite(t), t.Context()
	no := s.Pay("o1", "14.10")
	b, books := s.UpToDate(apitest.Finance), s.As(apitest.Finance)
	paid, err := books.Merchant("m1").WalletEntriesPage(ctx, client.EntryFilter{PayoutNo: no}, client.Page{})
	if err != nil {
		t.Fatal(err)
	}
	path := FinancePath("2099-12-31") + "&merchant=m1"
	upload := func(rows string) {
		file := "交易日期,摘要,借方发生额,贷方发生额,余额\n" + strings.NewReplacer("D", paid.Entries[0].Day, "#", no).Replace(rows)
		b.PressOn(b.Upload("/upload/statement", "bank.csv", []byte(file), "rail", "sandbox"), "import")
	}
	withdraw := func(nth int) {
		stored, err := books.StatementFiles(ctx)
		if err != nil {
			t.Fatal(err)
		}
		b.PressOn(b.Get(path), "withdraw", "withdraw", stored.Files[nth].ID, "withdraw_why", "wrong file")
	}
	awaitsStatement := func() {
		t.Helper()
		page := b.Get(path)
		page.Has(t, English("finance.bank.awaited", "day", "2020-01-02"))
		page.Lacks(t, `class="badge bad"`, no)
		b.PressOn(page, "close", "day", "2099-12-31").Has(t, English("finance.close.unreconciled"), English("finance.lines")+"</dt><dd>1<")
	}
	pairTopUp := func() {
		bank, err := books.BankReconciliation(ctx, "2099-12-31", "CNY")
		if err != nil {
			t.Fatal(err)
		}
		for _, it := range bank.Differences {
			if it.Step == "pair" {
				b.PressOn(b.Get(path), "accept", "item", it.ID)
			}
		}
	}
	upload("2020-01-02,充值,,1000.00,1000.00\n") // it ends before the payout
	pairTopUp()
	awaitsStatement()

	upload("2020-01-02,充值,,1000.00,1000.00\nD,货款,,5.00,1005.00\n") // it covers the payout's day, and lacks its row
	b.Get(path).Has(t, English("finance.bank.differs"), no)
	withdraw(0)

	const returned = "D,#,14.10,,985.90\nD,退汇 #,,14.10,1000.00\n"
	upload(returned)
	b.Get(path).Has(t, English("finance.bank.agrees"))
	withdraw(0)
	awaitsStatement() // the payment: its return is reversed
	withdraw(2)
	b.Get(path).Has(t, English("finance.bank.none"))

	upload("D,充值,,1000.00,1000.00\n" + returned)
	pairTopUp()
	b.Get(path).Has(t, English("finance.bank.agrees"))
}

func TestUnassignedReturnIsInToDo(t *testing.T) {
	roundrobin.Skip(t, "another node shows the task once it has replicated the file")
	t.Parallel()
	s := NewSite(t)
	no := s.Pay("o1", "14.10")
	b := s.UpToDate(apitest.Finance)
	paid, err := s.As(apitest.Finance).Merchant("m1").WalletEntriesPage(t.Context(), client.EntryFilter{PayoutNo: no}, client.Page{})
	if err != nil {
		t.Fatal(err)
	}
	rows := strings.NewReplacer("D", paid.Entries[0].Day, "#", no).Replace("D,#,14.10,,985.90\nD,退汇,,14.10,1000.00\n")
	b.PressOn(b.Upload("/upload/statement", "bank.csv", []byte("交易日期,摘要,借方发生额,贷方发生额,余额\n"+rows), "rail", "sandbox"), "import")
	owner := s.UpToDate(apitest.Owner)
	owner.Get(TodoAddress).Has(t, English("todo.bank_return"), "through=")

	bank, err := s.As(apitest.Finance).BankReconciliation(t.Context(), "2099-12-31", "CNY")
	if err != nil {
		t.Fatal(err)
	}
	b.Confirmed(b.PressOn(b.Get(FinancePath("2099-12-31")+"&merchant=m1"), "accept", "item", bank.Differences[0].ID))
	if strings.Contains(owner.Get(TodoAddress).HTML, English("todo.bank_return")) {
		t.Error("the task outlasts the assignment")
	}
}

func TestBatchReadsThePayFormsHeading(t *testing.T) {
	t.Parallel()
	NewSite(t).BrowserAs(apitest.Owner).Post(Root+"/several", "do", "judge", "table", "Amount,Order number,Reason\n5,o1,Shipping\n").Has(t, `value="ask"`)
}
