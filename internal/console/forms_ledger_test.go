package console

import (
	"net/http"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/rails/sandbox"
)

var ledgerStates = []consoletest.LedgerState{
	{Name: "empty", SetUp: func(*consoletest.FormSite) {}},
	{Name: "policy only", SetUp: func(s *consoletest.FormSite) {
		policy := testpolicy.JSON(testpolicy.Plain("CNY"))
		s.Must(s.As(apitest.Platform).PublishPolicy(s.T.Context(), "standard", policy))
	}},
	{Name: "not opened", SetUp: func(s *consoletest.FormSite) { // before any empty wallet, since a debit is confirmed in the first state that offers it
		s.Must(nil, s.Register(s.T.Context()))
		s.Must(s.Platform().Credit(s.T.Context(), types.Movement{Money: apitest.CNY("100.00"), Reference: "bank-1"}))
	}},
	{Name: "registered", SetUp: func(s *consoletest.FormSite) {
		s.Must(nil, s.Register(s.T.Context()))
		s.AddAdministrator()
	}},
	{Name: "suspended by the platform", SetUp: suspendWithWebhook},
	{Name: "arrears", SetUp: func(s *consoletest.FormSite) {
		s.OpenShop()
		s.Must(s.Owner().DisableQuota(s.T.Context(), "amy"))
		s.Must(s.Owner().SetCustomerMark(s.T.Context(), types.CustomerMarkChange{Marked: true, OrderNo: "o3"}))
		s.Must(s.Platform().SetOrderUploads(s.T.Context(), true))
		s.Must(s.Owner().RecordPaidElsewhere(s.T.Context(), "o1", types.PaidElsewhereRequest{Money: apitest.CNY("1.00"), Reason: "quality", External: "packet"}))
		s.AddAdministrator()
		s.Must(s.Platform().RecordArrears(s.T.Context(), types.Movement{Money: apitest.CNY("5.00"), Reference: "bill-1"}))
	}},
	{Name: "suspended", SetUp: func(s *consoletest.FormSite) {
		s.OpenShop()
		s.Must(s.Owner().SuspendService(s.T.Context(), "holiday"))
		s.Must(s.Owner().AddAutomatedAgent(s.T.Context(), types.AutomatedAgent{ID: "bot", Quota: types.QuotaPut{DailyAmount: new(apitest.CNY("50.00"))}}))
		addSecondShop(s)
	}},
	{Name: "claim", SetUp: (*consoletest.FormSite).AwaitClaim},
	{Name: "bank row to book", SetUp: func(s *consoletest.FormSite) {
		topUp := storeBankStatement(s).Items[1]
		s.Must(s.As(apitest.Platform).DecideReconciliation(s.T.Context(), types.BankDecision{
			Action: "pair", Items: []string{topUp.ID, topUp.Suggestion.ID}, Day: bankDay, Currency: "CNY",
		}))
	}},
	{Name: "bank row to pair", SetUp: func(s *consoletest.FormSite) { storeBankStatement(s) }},
	{Name: "busy", SetUp: (*consoletest.FormSite).MakeBusy},
	{Name: "case", SetUp: (*consoletest.FormSite).FollowUpCase},
	{Name: "removed agent", SetUp: func(s *consoletest.FormSite) {
		s.Must(nil, s.Shop(s.T.Context()))
		s.Request("2.00", "AWAITING_SMS")
		s.Must(s.Owner().SetSMSExemption(s.T.Context(), apitest.CNY("9.00")))
		s.Must(s.Owner().RemoveAgent(s.T.Context(), "amy"))
	}},
	{Name: "underpaid", SetUp: func(s *consoletest.FormSite) {
		s.OpenShop()
		no := s.Request("2.00", "PAID")
		s.Must(s.Owner().Contest(s.T.Context(), no, types.DisputeOpen{Kind: domain.DisputeUnderpaid}))
		s.Must(s.Owner().ResolveDispute(s.T.Context(), no, domain.DisputeID(no, 1), types.DisputeResolve{Outcome: domain.DisputeUpheld}))
	}},
	{Name: "not received", SetUp: func(s *consoletest.FormSite) {
		s.OpenShop()
		no := s.Request("2.00", "PAID")
		s.Must(s.Owner().Contest(s.T.Context(), no, types.DisputeOpen{Kind: domain.DisputeNotReceived}))
		s.Must(s.Owner().ResolveDispute(s.T.Context(), no, domain.DisputeID(no, 1), types.DisputeResolve{Outcome: domain.DisputeUpheld}))
		s.Must(s.Owner().SuspendService(s.T.Context(), "holiday")) // Pay again would wait for an approval, and so show no confirmation
	}},
	{Name: "order used up", SetUp: func(s *consoletest.FormSite) {
		s.OpenShop()
		s.Must(nil, s.Platform().PutOrder(s.T.Context(), "o1", types.OrderFacts{Customer: "buyer-o1", Total: apitest.CNY("2.00")}))
		s.Send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("2.00"), Reason: "shipping"}, "PAID")
	}},
	{Name: "review", SetUp: awaitReview},
	{Name: "batch and complaint", SetUp: awaitDecisions},
	{Name: "refund", SetUp: func(s *consoletest.FormSite) {
		s.OpenShop()
		s.Request("2.00", "PAID")
		facts := types.OrderFacts{State: "completed", Customer: "buyer-order-0", Total: apitest.CNY("300.00"), Refunded: new(apitest.CNY("20.00"))}
		s.Must(nil, s.Platform().PutOrder(s.T.Context(), "order-0", facts))
	}},
	{Name: "past payouts", SetUp: uploadPastPayouts},
	{Name: "unpaid", SetUp: leaveUnpaid},
	{Name: "logins", SetUp: (*consoletest.FormSite).AddLogins},
	{Name: "second factor", SetUp: func(s *consoletest.FormSite) {
		s.OpenShop()
		s.Refusal.Store(&types.Problem{Status: http.StatusForbidden, Code: shell.SecondFactorNeeded})
	}},
}

// addSecondShop adds an administrator who owns m2 and is an agent of m1, whose owner has no login.
// They may take m1 over, and must switch roles for its orders.
func addSecondShop(s *consoletest.FormSite) {
	ctx := s.T.Context()
	s.Must(s.As(apitest.Platform).Merchant("m2").Put(ctx, types.MerchantPut{
		Profile: types.MerchantProfile{Name: "Second", Zone: "UTC", Currency: "CNY", Policy: "standard"}, Owner: &types.Operator{ID: "other", Phone: "+8613600136000"},
	}))
	s.AddAdministrator()
	s.Must(s.As(s.Sessions[len(s.Sessions)-1]).Merchant("m2").AssumeOwnership(ctx))
	link, err := s.Owner().InviteMember(ctx, types.MemberInvite{Role: "agent", Account: "amy"})
	s.Must(nil, err)
	s.Must(s.As("").AcceptInvitation(ctx, types.InvitationAccept{Code: link.Code, Name: "wang", Password: consoletest.TestPassword}))
	s.Batches = append(s.Batches, "/console/search?q=o1&merchant=m2")
}

// awaitDecisions has a complaint about a payout's arrival, and a batch of which one payout is approved and paid.
func awaitDecisions(s *consoletest.FormSite) {
	ctx, agent := s.T.Context(), s.As(apitest.Agent).Merchant("m1")
	s.OpenShop()
	s.Must(s.Owner().Contest(ctx, s.Request("2.00", "PAID"), types.DisputeOpen{Kind: domain.DisputeNotReceived}))
	var rows []types.BatchRequest
	for _, order := range []string{"b1", "b2", "b3"} {
		s.Must(nil, s.Orders(ctx, order))
		// The account needs the approval. With a large amount, the crawl's payout on this order would need a code.
		request := types.PayoutRequest{OrderNo: order, Money: apitest.CNY("1.00"), Reason: "shipping", Entry: "batch", Payee: "alipay:" + order + "@example.com"}
		rows = append(rows, types.BatchRequest{PayoutRequest: request})
	}
	asked, err := agent.Batch(ctx, rows)
	s.Must(nil, err)
	first := asked.Value[0].PayoutNo
	for _, row := range asked.Value {
		s.Payouts = append(s.Payouts, row.PayoutNo)
	}
	s.Must(s.Owner().Approve(ctx, first, ""))
	code, err := s.Code(ctx, first)
	s.Must(nil, err)
	_, err = agent.Confirm(ctx, first, code)
	s.Must(nil, err)
	s.AwaitStatus(first, "PAID")
}

// awaitReview publishes a policy with covers and reviews, and pays a small amount to a typed account.
func awaitReview(s *consoletest.FormSite) {
	ctx, agent := s.T.Context(), s.As(apitest.Agent).Merchant("m1")
	s.OpenShop()
	p := testpolicy.Plain("CNY")
	p.SMSCoverMax, p.PayeeReviewMax = &domain.Money{Minor: 200_000, Currency: "CNY"}, &domain.Money{Minor: 5_000, Currency: "CNY"}
	document := testpolicy.JSON(p)
	s.Must(s.As(apitest.Platform).PublishPolicy(ctx, "standard", document))
	s.Must(nil, s.Orders(ctx, "typed"))
	asked, err := agent.RequestPayout(ctx, types.PayoutRequest{Money: apitest.CNY("12.00"), Reason: "shipping", OrderNo: "typed", Payee: "alipay:bea@example.com, Bea"})
	s.Must(nil, err)
	no := asked.Value.PayoutNo
	code, err := s.Code(ctx, no)
	s.Must(nil, err)
	s.Must(agent.Confirm(ctx, no, code))
	s.Payouts = append(s.Payouts, no)
	s.AwaitStatus(no, "PAID")
}

// uploadPastPayouts keeps the result of an upload, which offers to undo it.
func uploadPastPayouts(s *consoletest.FormSite) {
	s.OpenShop()
	defer s.Refusal.Store(s.Refusal.Swap(nil))
	b := s.Session(apitest.Owner)
	preview := b.Upload(consoletest.PastPayoutsPath, "past.csv", []byte("order_no,amount,reason\no1,1.00,quality\n"))
	s.Results = map[client.Token]*consoletest.Document{apitest.Owner: consoletest.ReadDocument(s.T, b.PressOn(preview, "import"))}
}

const bankDay = "2099-12-31"

// storeBankStatement adds a statement with a credit of 7.00 and the shop's top-up.
func storeBankStatement(s *consoletest.FormSite) types.BankReconciliation {
	s.OpenShop()
	s.Must(s.As(apitest.Platform).StoreStatementFile(s.T.Context(), types.StatementFileInfo{
		Name: "bank.csv", Rail: sandbox.Name, Totals: []types.StatementTotals{{ClosingBalance: "1007"}},
		Movements: []types.StatementMovement{{Day: "2020-01-01", Amount: "7"}, {Day: "2020-01-02", Amount: "1000", Text: "充值"}},
	}, strings.NewReader("statement")))
	bank, err := s.As(apitest.Platform).BankReconciliation(s.T.Context(), bankDay, "CNY")
	s.Must(nil, err)
	return bank
}

// storeCredit adds a later statement with money that was sent back, and returns the ID of its line.
func storeCredit(s *consoletest.FormSite, amount string) string {
	s.Must(s.As(apitest.Platform).StoreStatementFile(s.T.Context(), types.StatementFileInfo{
		Name: "later.csv", Rail: sandbox.Name, Totals: []types.StatementTotals{{ClosingBalance: amount}},
		Movements: []types.StatementMovement{{Day: bankDay, Amount: amount, Text: "退汇"}},
	}, strings.NewReader("later statement")))
	bank, err := s.As(apitest.Platform).BankReconciliation(s.T.Context(), bankDay, "CNY")
	s.Must(nil, err)
	return bank.Differences[0].ID
}
