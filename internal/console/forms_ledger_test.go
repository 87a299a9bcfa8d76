package console

import (
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"net/http"
	"path"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"testing/fstest"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// FormSite is a site whose forms name their place in the templates, and whose API counts
// the console's commands and can refuse them.
type FormSite struct {
	*Site
	Ledger   *ledger.Ledger
	Commands atomic.Int64
	Last     atomic.Pointer[string]        // the latest command
	Refusal  atomic.Pointer[types.Problem] // nil lets commands through
	Payouts  []string                      // in the order of their creation
	Batches  []string                      // their addresses, to which no page links
	Sessions []client.Token                // of logins, to crawl as besides the usual callers
	Results  map[client.Token]*Document    // pages to which only an accepted command leads
}

// refusal has the shape of a problem that names no rule, such as a provider's veto.
var refusal = &types.Problem{Status: http.StatusConflict, Code: "REFUSED_IN_TEST", Detail: "the test refuses every command"}

// LedgerState brings a site into a state in which certain forms appear.
type LedgerState struct {
	Name  string
	SetUp func(*FormSite)
}

var ledgerStates = []LedgerState{
	{Name: "empty", SetUp: func(*FormSite) {}},
	{Name: "policy only", SetUp: func(s *FormSite) {
		policy := testpolicy.JSON(testpolicy.Plain("CNY"))
		s.Must(s.As(apitest.Platform).PublishPolicy(s.T.Context(), "standard", policy))
	}},
	{Name: "not opened", SetUp: func(s *FormSite) { // before any empty wallet, since a debit is confirmed in the first state that offers it
		s.Must(nil, s.Register(s.T.Context()))
		s.Must(s.Platform().Credit(s.T.Context(), types.Movement{Money: apitest.CNY("100.00"), Reference: "bank-1"}))
	}},
	{Name: "registered", SetUp: func(s *FormSite) {
		s.Must(nil, s.Register(s.T.Context()))
		s.AddAdministrator()
	}},
	{Name: "suspended by the platform", SetUp: suspendWithWebhook},
	{Name: "arrears", SetUp: func(s *FormSite) {
		s.OpenShop()
		s.Must(s.Owner().DisableQuota(s.T.Context(), "amy"))
		s.Must(s.Owner().SetCustomerMark(s.T.Context(), types.CustomerMarkChange{Marked: true, OrderNo: "o3"}))
		s.Must(s.Platform().SetOrderUploads(s.T.Context(), true))
		s.Must(s.Owner().RecordPaidElsewhere(s.T.Context(), "o1", types.PaidElsewhereRequest{Money: apitest.CNY("1.00"), Reason: "quality", External: "packet"}))
		s.AddAdministrator()
		s.Must(s.Platform().RecordArrears(s.T.Context(), types.Movement{Money: apitest.CNY("5.00"), Reference: "bill-1"}))
	}},
	{Name: "suspended", SetUp: func(s *FormSite) {
		s.OpenShop()
		s.Must(s.Owner().SuspendService(s.T.Context(), "holiday"))
		s.Must(s.Owner().AddAutomatedAgent(s.T.Context(), types.AutomatedAgent{ID: "bot", Quota: types.QuotaPut{DailyAmount: new(apitest.CNY("50.00"))}}))
		addSecondShop(s)
	}},
	{Name: "claim", SetUp: (*FormSite).AwaitClaim},
	{Name: "bank row to book", SetUp: func(s *FormSite) {
		topUp := storeBankStatement(s).Items[1]
		s.Must(s.As(apitest.Platform).DecideReconciliation(s.T.Context(), types.BankDecision{
			Action: "pair", Items: []string{topUp.ID, topUp.Suggestion.ID}, Day: bankDay, Currency: "CNY",
		}))
	}},
	{Name: "bank row to pair", SetUp: func(s *FormSite) { storeBankStatement(s) }},
	{Name: "busy", SetUp: (*FormSite).MakeBusy},
	{Name: "case", SetUp: (*FormSite).FollowUpCase},
	{Name: "removed agent", SetUp: func(s *FormSite) {
		s.Must(nil, s.Shop(s.T.Context()))
		s.Request("2.00", "AWAITING_SMS")
		s.Must(s.Owner().SetSMSExemption(s.T.Context(), apitest.CNY("9.00")))
		s.Must(s.Owner().RemoveAgent(s.T.Context(), "amy"))
	}},
	{Name: "underpaid", SetUp: func(s *FormSite) {
		s.OpenShop()
		no := s.Request("2.00", "PAID")
		s.Must(s.Owner().Contest(s.T.Context(), no, types.DisputeOpen{Kind: domain.DisputeUnderpaid}))
		s.Must(s.Owner().ResolveDispute(s.T.Context(), no, domain.DisputeID(no, 1), types.DisputeResolve{Outcome: domain.DisputeUpheld}))
	}},
	{Name: "not received", SetUp: func(s *FormSite) {
		s.OpenShop()
		no := s.Request("2.00", "PAID")
		s.Must(s.Owner().Contest(s.T.Context(), no, types.DisputeOpen{Kind: domain.DisputeNotReceived}))
		s.Must(s.Owner().ResolveDispute(s.T.Context(), no, domain.DisputeID(no, 1), types.DisputeResolve{Outcome: domain.DisputeUpheld}))
		s.Must(s.Owner().SuspendService(s.T.Context(), "holiday")) // Pay again would wait for an approval, and so show no confirmation
	}},
	{Name: "order used up", SetUp: func(s *FormSite) {
		s.OpenShop()
		s.Must(nil, s.Platform().PutOrder(s.T.Context(), "o1", types.OrderFacts{Customer: "buyer-o1", Total: apitest.CNY("2.00")}))
		s.Send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("2.00"), Reason: "shipping"}, "PAID")
	}},
	{Name: "review", SetUp: awaitReview},
	{Name: "batch and complaint", SetUp: awaitDecisions},
	{Name: "refund", SetUp: func(s *FormSite) {
		s.OpenShop()
		s.Request("2.00", "PAID")
		facts := types.OrderFacts{State: "completed", Customer: "buyer-order-0", Total: apitest.CNY("300.00"), Refunded: new(apitest.CNY("20.00"))}
		s.Must(nil, s.Platform().PutOrder(s.T.Context(), "order-0", facts))
	}},
	{Name: "past payouts", SetUp: uploadPastPayouts},
	{Name: "unpaid", SetUp: leaveUnpaid},
	{Name: "logins", SetUp: (*FormSite).AddLogins},
	{Name: "second factor", SetUp: func(s *FormSite) {
		s.OpenShop()
		s.Refusal.Store(&types.Problem{Status: http.StatusForbidden, Code: SecondFactorNeeded})
	}},
}

// MarkedTemplates are the templates with a data-source attribute on each form that is not
// a plain query, and the values of these attributes.
func MarkedTemplates(t testing.TB) (files fstest.MapFS, sources []string) {
	all := AllTemplates(t)
	names, err := fs.Glob(all, "templates/*.html")
	if err != nil {
		t.Fatal(err)
	}
	files = fstest.MapFS{}
	tag := regexp.MustCompile(`(?i)<form\b( method="get")?`)
	for _, name := range names {
		text, err := all.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		lines := strings.Split(string(text), "\n")
		for i := range lines {
			lines[i] = tag.ReplaceAllStringFunc(lines[i], func(found string) string {
				if len(found) > len("<form") {
					return found
				}
				sources = append(sources, fmt.Sprintf("%s:%d#%d", path.Base(name), i+1, len(sources)))
				return found + ` data-source="` + sources[len(sources)-1] + `"`
			})
		}
		files[name] = &fstest.MapFile{Data: []byte(strings.Join(lines, "\n"))}
	}
	return files, sources
}

// NewFormSite sets up a ledger in a state.
func NewFormSite(t *testing.T, state LedgerState) *FormSite {
	t.Helper()
	s := &FormSite{}
	// The API cannot reach the rail, so no provider contradicts an outcome that is entered by hand.
	s.Site = NewSiteWith(t, func(o *api.Options) {
		o.Upkeep.DemoRail, o.ClaimURL, s.Ledger = nil, TestClaimURL, o.Ledger
		WithProviders(o, &FakeMessaging{})
		o.Upkeep.Health = func(ctx context.Context) (types.Health, error) { // the conditions that have a button
			all := []types.Condition{{Name: "funds_short"}, {Name: "rail_blocked"}}
			registered, err := workflow.Registered(ctx, s.Ledger, "m1")
			if registered {
				all = append(all, types.Condition{Name: "tests_not_voided", Subject: "m1"})
			}
			return types.Health{Conditions: all}, err
		}
		o.Upkeep.VoidTests = func(ctx context.Context, by ledger.Request) (int, error) { // like a node, it records something only once
			by.Key, by.Command = "void", domain.VoidPayout{Payout: domain.PayoutNo(uuid.Nil)}
			_, err := s.Ledger.Do(ctx, by)
			return 0, err
		}
	}, func(o *Options) { o.API = s.intercept(o.API) })
	files, _ := MarkedTemplates(t)
	for _, c := range s.Consoles {
		s.Must(nil, c.ParseTemplates(files, files, nil))
	}
	s.Refusal.Store(refusal)
	state.SetUp(s)
	return s
}

func (s *FormSite) intercept(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		enrols := strings.HasSuffix(r.URL.Path, "/second-factor") // changes nothing until its confirmation
		joins := strings.HasSuffix(r.URL.Path, ":switch")         // every page does, for an owner who is the administrator
		if r.Method != http.MethodGet && !enrols && !joins && r.URL.Query().Get("dry_run") != "true" && !strings.HasSuffix(r.URL.Path, ":check") && !strings.HasSuffix(r.URL.Path, ":find") {
			s.Commands.Add(1)
			s.Last.Store(new(commandOf(r)))
			if p := s.Refusal.Load(); p != nil {
				w.Header().Set("Content-Type", "application/problem+json")
				w.WriteHeader(p.Status)
				_ = json.NewEncoder(w).Encode(p) // the client reports a broken response
				return
			}
		}
		next.ServeHTTP(w, r)
	})
}

// Must fails the test on an error.
func (s *FormSite) Must(_ any, err error) {
	s.T.Helper()
	if err != nil {
		s.T.Fatal(err)
	}
}

// Owner is merchant m1 as its owner.
func (s *FormSite) Owner() client.Merchant { return s.As(apitest.Owner).Merchant("m1") }

// Platform is merchant m1 as the platform.
func (s *FormSite) Platform() client.Merchant { return s.As(apitest.Platform).Merchant("m1") }

// OpenShop exempts the amounts that the test types, so that no SMS code stands in for their
// confirmation.
func (s *FormSite) OpenShop() {
	s.Must(nil, s.Shop(s.T.Context()))
	s.Must(s.Owner().SetSMSExemption(s.T.Context(), apitest.CNY("9.00")))
}

// addSecondShop adds an administrator who owns m2 and is an agent of m1, whose owner has no login.
// They may take m1 over, and must switch roles for its orders.
func addSecondShop(s *FormSite) {
	ctx := s.T.Context()
	s.Must(s.As(apitest.Platform).Merchant("m2").Put(ctx, types.MerchantPut{
		Profile: types.MerchantProfile{Name: "Second", Zone: "UTC", Currency: "CNY", Policy: "standard"}, Owner: &types.Operator{ID: "other", Phone: "+8613600136000"},
	}))
	s.AddAdministrator()
	s.Must(s.As(s.Sessions[len(s.Sessions)-1]).Merchant("m2").AssumeOwnership(ctx))
	link, err := s.Owner().InviteMember(ctx, types.MemberInvite{Role: "agent", Account: "amy"})
	s.Must(nil, err)
	s.Must(s.As("").AcceptInvitation(ctx, types.InvitationAccept{Code: link.Code, Name: "wang", Password: TestPassword}))
	s.Batches = append(s.Batches, "/console/search?q=o1&merchant=m2")
}

// Request makes a payout for a new order and waits until it has a status.
func (s *FormSite) Request(amount, status string) string {
	s.T.Helper()
	ctx, order := s.T.Context(), fmt.Sprint("order-", len(s.Payouts))
	s.Must(nil, s.Orders(ctx, order))
	asked, err := s.As(apitest.Agent).Merchant("m1").RequestPayout(ctx, types.PayoutRequest{Money: apitest.CNY(amount), Reason: "shipping", OrderNo: order})
	s.Must(nil, err)
	s.Payouts = append(s.Payouts, asked.Value.PayoutNo)
	s.AwaitStatus(asked.Value.PayoutNo, status)
	return asked.Value.PayoutNo
}

// AwaitStatus waits until a payout has a status.
func (s *FormSite) AwaitStatus(no, status string) {
	s.T.Helper()
	poll.For(s.T, func() error {
		p, err := s.Owner().Payout(s.T.Context(), no)
		s.Must(nil, err)
		if p.Status != status {
			return fmt.Errorf("the payout of %s is %s, want %s", p.Money.Amount, p.Status, status)
		}
		return nil
	})
}

func (s *FormSite) requestBatch(amounts ...string) {
	key := fmt.Sprint("batch-", len(s.Batches))
	var rows []types.BatchRequest
	for _, amount := range amounts {
		s.Must(nil, s.Orders(s.T.Context(), key+amount))
		rows = append(rows, types.BatchRequest{PayoutRequest: types.PayoutRequest{Money: apitest.CNY(amount), Reason: "shipping", OrderNo: key + amount}})
	}
	batch, err := s.As(apitest.Agent).Merchant("m1").Batch(s.T.Context(), rows, client.WithKey(key))
	s.Must(nil, err)
	for _, row := range batch.Value {
		s.Payouts = append(s.Payouts, row.PayoutNo)
	}
	s.Batches = append(s.Batches, fmt.Sprintf("/console/several/%s?rows=%d", key, len(rows)))
}

// FollowUpCase adds a customer's case, and a later payout on its order.
func (s *FormSite) FollowUpCase() {
	s.OpenShop()
	no := s.Request("1.00", "PAID")
	s.AddCase(no)
	asked, err := s.Owner().RequestPayout(s.T.Context(), types.PayoutRequest{Money: apitest.CNY("8.00"), Reason: "shipping", OrderNo: "order-0", Earlier: no})
	s.Must(nil, err)
	s.Payouts = append(s.Payouts, asked.Value.PayoutNo)
	s.AwaitStatus(asked.Value.PayoutNo, "PAID")
}

// awaitDecisions has a complaint about a payout's arrival, and a batch of which one payout is approved and paid.
func awaitDecisions(s *FormSite) {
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
func awaitReview(s *FormSite) {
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
func uploadPastPayouts(s *FormSite) {
	s.OpenShop()
	defer s.Refusal.Store(s.Refusal.Swap(nil))
	b := s.Session(apitest.Owner)
	preview := b.Upload(PastPayoutsPath, "past.csv", []byte("order_no,amount,reason\no1,1.00,quality\n"))
	s.Results = map[client.Token]*Document{apitest.Owner: ReadDocument(s.T, b.PressOn(preview, "import"))}
}

const bankDay = "2099-12-31"

// storeBankStatement adds a statement with a credit of 7.00 and the shop's top-up.
func storeBankStatement(s *FormSite) types.BankReconciliation {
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
func storeCredit(s *FormSite, amount string) string {
	s.Must(s.As(apitest.Platform).StoreStatementFile(s.T.Context(), types.StatementFileInfo{
		Name: "later.csv", Rail: sandbox.Name, Totals: []types.StatementTotals{{ClosingBalance: amount}},
		Movements: []types.StatementMovement{{Day: bankDay, Amount: amount, Text: "退汇"}},
	}, strings.NewReader("later statement")))
	bank, err := s.As(apitest.Platform).BankReconciliation(s.T.Context(), bankDay, "CNY")
	s.Must(nil, err)
	return bank.Differences[0].ID
}

// MakeBusy adds a payout in each state that has a form, batches, breaks and findings.
func (s *FormSite) MakeBusy() {
	ctx := s.T.Context()
	s.OpenShop()
	paid := s.Request("1.00", "PAID")
	s.Must(s.Owner().OpenDispute(ctx, s.Request("2.00", "PAID"), "wrong customer"))
	s.Request("150.00", "AWAITING_APPROVAL")
	s.Must(s.Code(ctx, s.Request("30.00", "AWAITING_SMS")))
	s.Bank.Script("", sandbox.Fault{Kind: sandbox.Hold})
	s.Request("3.00", "SUBMITTED")

	s.requestBatch("21.00", "22.00")
	s.requestBatch("23.00")

	now := clocktest.Now()
	s.Must(s.Platform().ImportStatement(ctx, types.StatementImport{
		Statement: "s1", Rail: sandbox.Name, From: now.Add(-time.Hour), To: now, Expected: &[]string{},
		Lines: []types.StatementLine{{Reference: paid, Money: apitest.CNY("1.10"), Outcome: "paid"}, {Reference: "foreign", Money: apitest.CNY("4.00"), Outcome: "paid"}},
	}))
	for _, id := range []string{"F-1", "F-2"} {
		s.Must(s.As(apitest.Auditor).Merchant("m1").RaiseFinding(ctx, types.FindingRaise{Finding: id, About: "wallet", Why: "unexplained entry"}))
	}
}

// Session is a browser that is logged in, looks at m1 and sees everything done so far. Each
// submission gets its own, since some forms log out or change the language.
func (s *FormSite) Session(token client.Token) *Browser {
	b := s.Browser()
	r, err := http.NewRequest(http.MethodGet, s.URL+Root, nil)
	s.Must(nil, err)
	b.Jar.SetCookies(r.URL, []*http.Cookie{Cookie(r, TokenCookie, string(token))})
	return b
}
