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

// formSite is a site whose forms name their place in the templates, and whose API counts
// the console's commands and can refuse them.
type formSite struct {
	*site
	ledger   *ledger.Ledger
	commands atomic.Int64
	last     atomic.Pointer[string]        // the latest command
	refusal  atomic.Pointer[types.Problem] // nil lets commands through
	payouts  []string                      // in the order of their creation
	batches  []string                      // their addresses, to which no page links
	sessions []client.Token                // of logins, to crawl as besides the usual callers
	results  map[client.Token]*document    // pages to which only an accepted command leads
}

// refusal has the shape of a problem that names no rule, such as a provider's veto.
var refusal = &types.Problem{Status: http.StatusConflict, Code: "REFUSED_IN_TEST", Detail: "the test refuses every command"}

// ledgerState brings a site into a state in which certain forms appear.
type ledgerState struct {
	name  string
	setUp func(*formSite)
}

var ledgerStates = []ledgerState{
	{"empty", func(*formSite) {}},
	{"policy only", func(s *formSite) {
		policy := testpolicy.JSON(testpolicy.Plain("CNY"))
		s.must(s.As(apitest.Platform).PublishPolicy(s.t.Context(), "standard", policy))
	}},
	{"not opened", func(s *formSite) { // before any empty wallet, since a debit is confirmed in the first state that offers it
		s.must(nil, s.Register(s.t.Context()))
		s.must(s.platform().Credit(s.t.Context(), types.Movement{Money: apitest.CNY("100.00"), Reference: "bank-1"}))
	}},
	{"registered", func(s *formSite) {
		s.must(nil, s.Register(s.t.Context()))
		s.addAdministrator()
	}},
	{"suspended by the platform", suspendWithWebhook},
	{"arrears", func(s *formSite) {
		s.openShop()
		s.must(s.owner().DisableQuota(s.t.Context(), "amy"))
		s.must(s.owner().SetCustomerMark(s.t.Context(), types.CustomerMarkChange{Marked: true, OrderNo: "o3"}))
		s.must(s.platform().SetOrderUploads(s.t.Context(), true))
		s.must(s.owner().RecordPaidElsewhere(s.t.Context(), "o1", types.PaidElsewhereRequest{Money: apitest.CNY("1.00"), Reason: "quality", External: "packet"}))
		s.addAdministrator()
		s.must(s.platform().RecordArrears(s.t.Context(), types.Movement{Money: apitest.CNY("5.00"), Reference: "bill-1"}))
	}},
	{"suspended", func(s *formSite) {
		s.openShop()
		s.must(s.owner().SuspendService(s.t.Context(), "holiday"))
		s.must(s.owner().AddAutomatedAgent(s.t.Context(), types.AutomatedAgent{ID: "bot", Quota: types.QuotaPut{DailyAmount: new(apitest.CNY("50.00"))}}))
		addSecondShop(s)
	}},
	{"claim", (*formSite).awaitClaim},
	{"bank row to book", func(s *formSite) {
		topUp := storeBankStatement(s).Items[1]
		s.must(s.As(apitest.Platform).DecideReconciliation(s.t.Context(), types.BankDecision{
			Action: "pair", Items: []string{topUp.ID, topUp.Suggestion.ID}, Day: bankDay, Currency: "CNY",
		}))
	}},
	{"bank row to pair", func(s *formSite) { storeBankStatement(s) }},
	{"busy", (*formSite).makeBusy},
	{"case", (*formSite).followUpCase},
	{"removed agent", func(s *formSite) {
		s.must(nil, s.Shop(s.t.Context()))
		s.request("2.00", "AWAITING_SMS")
		s.must(s.owner().SetSMSExemption(s.t.Context(), apitest.CNY("9.00")))
		s.must(s.owner().RemoveAgent(s.t.Context(), "amy"))
	}},
	{"underpaid", func(s *formSite) {
		s.openShop()
		no := s.request("2.00", "PAID")
		s.must(s.owner().Contest(s.t.Context(), no, types.DisputeOpen{Kind: domain.DisputeUnderpaid}))
		s.must(s.owner().ResolveDispute(s.t.Context(), no, domain.DisputeID(no, 1), types.DisputeResolve{Outcome: domain.DisputeUpheld}))
	}},
	{"not received", func(s *formSite) {
		s.openShop()
		no := s.request("2.00", "PAID")
		s.must(s.owner().Contest(s.t.Context(), no, types.DisputeOpen{Kind: domain.DisputeNotReceived}))
		s.must(s.owner().ResolveDispute(s.t.Context(), no, domain.DisputeID(no, 1), types.DisputeResolve{Outcome: domain.DisputeUpheld}))
		s.must(s.owner().SuspendService(s.t.Context(), "holiday")) // Pay again would wait for an approval, and so show no confirmation
	}},
	{"order used up", func(s *formSite) {
		s.openShop()
		s.must(nil, s.platform().PutOrder(s.t.Context(), "o1", types.OrderFacts{Customer: "buyer-o1", Total: apitest.CNY("2.00")}))
		s.send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("2.00"), Reason: "shipping"}, "PAID")
	}},
	{"review", awaitReview},
	{"batch and complaint", awaitDecisions},
	{"refund", func(s *formSite) {
		s.openShop()
		s.request("2.00", "PAID")
		facts := types.OrderFacts{State: "completed", Customer: "buyer-order-0", Total: apitest.CNY("300.00"), Refunded: new(apitest.CNY("20.00"))}
		s.must(nil, s.platform().PutOrder(s.t.Context(), "order-0", facts))
	}},
	{"past payouts", uploadPastPayouts},
	{"unpaid", leaveUnpaid},
	{"logins", (*formSite).addLogins},
	{"second factor", func(s *formSite) {
		s.openShop()
		s.refusal.Store(&types.Problem{Status: http.StatusForbidden, Code: secondFactorNeeded})
	}},
}

// markedTemplates are the templates with a data-source attribute on each form that is not
// a plain query, and the values of these attributes.
func markedTemplates(t testing.TB) (files fstest.MapFS, sources []string) {
	all := allTemplates(t)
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

func newFormSite(t *testing.T, state ledgerState) *formSite {
	t.Helper()
	s := &formSite{}
	// The API cannot reach the rail, so no provider contradicts an outcome that is entered by hand.
	s.site = newSiteWith(t, func(o *api.Options) {
		o.Upkeep.DemoRail, o.ClaimURL, s.ledger = nil, testClaimURL, o.Ledger
		withProviders(o, &fakeMessaging{})
		o.Upkeep.Health = func(ctx context.Context) (types.Health, error) { // the conditions that have a button
			all := []types.Condition{{Name: "funds_short"}, {Name: "rail_blocked"}}
			registered, err := workflow.Registered(ctx, s.ledger, "m1")
			if registered {
				all = append(all, types.Condition{Name: "tests_not_voided", Subject: "m1"})
			}
			return types.Health{Conditions: all}, err
		}
		o.Upkeep.VoidTests = func(ctx context.Context, by ledger.Request) (int, error) { // like a node, it records something only once
			by.Key, by.Command = "void", domain.VoidPayout{Payout: domain.PayoutNo(uuid.Nil)}
			_, err := s.ledger.Do(ctx, by)
			return 0, err
		}
	}, func(o *Options) { o.API = s.intercept(o.API) })
	files, _ := markedTemplates(t)
	for _, c := range s.consoles {
		s.must(nil, c.parse(files, files, nil))
	}
	s.refusal.Store(refusal)
	state.setUp(s)
	return s
}

func (s *formSite) intercept(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		enrols := strings.HasSuffix(r.URL.Path, "/second-factor") // changes nothing until its confirmation
		joins := strings.HasSuffix(r.URL.Path, ":switch")         // every page does, for an owner who is the administrator
		if r.Method != http.MethodGet && !enrols && !joins && r.URL.Query().Get("dry_run") != "true" && !strings.HasSuffix(r.URL.Path, ":check") && !strings.HasSuffix(r.URL.Path, ":find") {
			s.commands.Add(1)
			s.last.Store(new(commandOf(r)))
			if p := s.refusal.Load(); p != nil {
				w.Header().Set("Content-Type", "application/problem+json")
				w.WriteHeader(p.Status)
				_ = json.NewEncoder(w).Encode(p) // the client reports a broken response
				return
			}
		}
		next.ServeHTTP(w, r)
	})
}

func (s *formSite) must(_ any, err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *formSite) owner() client.Merchant { return s.As(apitest.Owner).Merchant("m1") }

func (s *formSite) platform() client.Merchant { return s.As(apitest.Platform).Merchant("m1") }

// openShop exempts the amounts that the test types, so that no SMS code stands in for their
// confirmation.
func (s *formSite) openShop() {
	s.must(nil, s.Shop(s.t.Context()))
	s.must(s.owner().SetSMSExemption(s.t.Context(), apitest.CNY("9.00")))
}

// addSecondShop adds an administrator who owns m2 and is an agent of m1, whose owner has no login.
// They may take m1 over, and must switch roles for its orders.
func addSecondShop(s *formSite) {
	ctx := s.t.Context()
	s.must(s.As(apitest.Platform).Merchant("m2").Put(ctx, types.MerchantPut{
		Profile: types.MerchantProfile{Name: "Second", Zone: "UTC", Currency: "CNY", Policy: "standard"}, Owner: &types.Operator{ID: "other", Phone: "+8613600136000"},
	}))
	s.addAdministrator()
	s.must(s.As(s.sessions[len(s.sessions)-1]).Merchant("m2").AssumeOwnership(ctx))
	link, err := s.owner().InviteMember(ctx, types.MemberInvite{Role: "agent", Account: "amy"})
	s.must(nil, err)
	s.must(s.As("").AcceptInvitation(ctx, types.InvitationAccept{Code: link.Code, Name: "wang", Password: testPassword}))
	s.batches = append(s.batches, "/console/search?q=o1&merchant=m2")
}

// request makes a payout for a new order and waits until it has a status.
func (s *formSite) request(amount, status string) string {
	s.t.Helper()
	ctx, order := s.t.Context(), fmt.Sprint("order-", len(s.payouts))
	s.must(nil, s.Orders(ctx, order))
	asked, err := s.As(apitest.Agent).Merchant("m1").RequestPayout(ctx, types.PayoutRequest{Money: apitest.CNY(amount), Reason: "shipping", OrderNo: order})
	s.must(nil, err)
	s.payouts = append(s.payouts, asked.Value.PayoutNo)
	s.awaitStatus(asked.Value.PayoutNo, status)
	return asked.Value.PayoutNo
}

func (s *formSite) awaitStatus(no, status string) {
	s.t.Helper()
	poll.For(s.t, func() error {
		p, err := s.owner().Payout(s.t.Context(), no)
		s.must(nil, err)
		if p.Status != status {
			return fmt.Errorf("the payout of %s is %s, want %s", p.Money.Amount, p.Status, status)
		}
		return nil
	})
}

func (s *formSite) requestBatch(amounts ...string) {
	key := fmt.Sprint("batch-", len(s.batches))
	var rows []types.BatchRequest
	for _, amount := range amounts {
		s.must(nil, s.Orders(s.t.Context(), key+amount))
		rows = append(rows, types.BatchRequest{PayoutRequest: types.PayoutRequest{Money: apitest.CNY(amount), Reason: "shipping", OrderNo: key + amount}})
	}
	batch, err := s.As(apitest.Agent).Merchant("m1").Batch(s.t.Context(), rows, client.WithKey(key))
	s.must(nil, err)
	for _, row := range batch.Value {
		s.payouts = append(s.payouts, row.PayoutNo)
	}
	s.batches = append(s.batches, fmt.Sprintf("/console/several/%s?rows=%d", key, len(rows)))
}

// followUpCase adds a customer's case, and a later payout on its order.
func (s *formSite) followUpCase() {
	s.openShop()
	no := s.request("1.00", "PAID")
	s.addCase(no)
	asked, err := s.owner().RequestPayout(s.t.Context(), types.PayoutRequest{Money: apitest.CNY("8.00"), Reason: "shipping", OrderNo: "order-0", Earlier: no})
	s.must(nil, err)
	s.payouts = append(s.payouts, asked.Value.PayoutNo)
	s.awaitStatus(asked.Value.PayoutNo, "PAID")
}

// awaitDecisions has a complaint about a payout's arrival, and a batch of which one payout is approved and paid.
func awaitDecisions(s *formSite) {
	ctx, agent := s.t.Context(), s.As(apitest.Agent).Merchant("m1")
	s.openShop()
	s.must(s.owner().Contest(ctx, s.request("2.00", "PAID"), types.DisputeOpen{Kind: domain.DisputeNotReceived}))
	var rows []types.BatchRequest
	for _, order := range []string{"b1", "b2", "b3"} {
		s.must(nil, s.Orders(ctx, order))
		// The account needs the approval. With a large amount, the crawl's payout on this order would need a code.
		request := types.PayoutRequest{OrderNo: order, Money: apitest.CNY("1.00"), Reason: "shipping", Entry: "batch", Payee: "alipay:" + order + "@example.com"}
		rows = append(rows, types.BatchRequest{PayoutRequest: request})
	}
	asked, err := agent.Batch(ctx, rows)
	s.must(nil, err)
	first := asked.Value[0].PayoutNo
	for _, row := range asked.Value {
		s.payouts = append(s.payouts, row.PayoutNo)
	}
	s.must(s.owner().Approve(ctx, first, ""))
	code, err := s.Code(ctx, first)
	s.must(nil, err)
	_, err = agent.Confirm(ctx, first, code)
	s.must(nil, err)
	s.awaitStatus(first, "PAID")
}

// awaitReview publishes a policy with covers and reviews, and pays a small amount to a typed account.
func awaitReview(s *formSite) {
	ctx, agent := s.t.Context(), s.As(apitest.Agent).Merchant("m1")
	s.openShop()
	p := testpolicy.Plain("CNY")
	p.SMSCoverMax, p.PayeeReviewMax = &domain.Money{Minor: 200_000, Currency: "CNY"}, &domain.Money{Minor: 5_000, Currency: "CNY"}
	document := testpolicy.JSON(p)
	s.must(s.As(apitest.Platform).PublishPolicy(ctx, "standard", document))
	s.must(nil, s.Orders(ctx, "typed"))
	asked, err := agent.RequestPayout(ctx, types.PayoutRequest{Money: apitest.CNY("12.00"), Reason: "shipping", OrderNo: "typed", Payee: "alipay:bea@example.com, Bea"})
	s.must(nil, err)
	no := asked.Value.PayoutNo
	code, err := s.Code(ctx, no)
	s.must(nil, err)
	s.must(agent.Confirm(ctx, no, code))
	s.payouts = append(s.payouts, no)
	s.awaitStatus(no, "PAID")
}

// uploadPastPayouts keeps the result of an upload, which offers to undo it.
func uploadPastPayouts(s *formSite) {
	s.openShop()
	defer s.refusal.Store(s.refusal.Swap(nil))
	b := s.session(apitest.Owner)
	preview := b.upload(pastPayoutsPath, "past.csv", []byte("order_no,amount,reason\no1,1.00,quality\n"))
	s.results = map[client.Token]*document{apitest.Owner: readDocument(s.t, b.pressOn(preview, "import"))}
}

const bankDay = "2099-12-31"

// storeBankStatement adds a statement with a credit of 7.00 and the shop's top-up.
func storeBankStatement(s *formSite) types.BankReconciliation {
	s.openShop()
	s.must(s.As(apitest.Platform).StoreStatementFile(s.t.Context(), types.StatementFileInfo{
		Name: "bank.csv", Rail: sandbox.Name, Totals: []types.StatementTotals{{ClosingBalance: "1007"}},
		Movements: []types.StatementMovement{{Day: "2020-01-01", Amount: "7"}, {Day: "2020-01-02", Amount: "1000", Text: "充值"}},
	}, strings.NewReader("statement")))
	bank, err := s.As(apitest.Platform).BankReconciliation(s.t.Context(), bankDay, "CNY")
	s.must(nil, err)
	return bank
}

// storeCredit adds a later statement with money that was sent back, and returns the ID of its line.
func storeCredit(s *formSite, amount string) string {
	s.must(s.As(apitest.Platform).StoreStatementFile(s.t.Context(), types.StatementFileInfo{
		Name: "later.csv", Rail: sandbox.Name, Totals: []types.StatementTotals{{ClosingBalance: amount}},
		Movements: []types.StatementMovement{{Day: bankDay, Amount: amount, Text: "退汇"}},
	}, strings.NewReader("later statement")))
	bank, err := s.As(apitest.Platform).BankReconciliation(s.t.Context(), bankDay, "CNY")
	s.must(nil, err)
	return bank.Differences[0].ID
}

// makeBusy adds a payout in each state that has a form, batches, breaks and findings.
func (s *formSite) makeBusy() {
	ctx := s.t.Context()
	s.openShop()
	paid := s.request("1.00", "PAID")
	s.must(s.owner().OpenDispute(ctx, s.request("2.00", "PAID"), "wrong customer"))
	s.request("150.00", "AWAITING_APPROVAL")
	s.must(s.Code(ctx, s.request("30.00", "AWAITING_SMS")))
	s.Bank.Script("", sandbox.Fault{Kind: sandbox.Hold})
	s.request("3.00", "SUBMITTED")

	s.requestBatch("21.00", "22.00")
	s.requestBatch("23.00")

	now := clocktest.Now()
	s.must(s.platform().ImportStatement(ctx, types.StatementImport{
		Statement: "s1", Rail: sandbox.Name, From: now.Add(-time.Hour), To: now, Expected: &[]string{},
		Lines: []types.StatementLine{{Reference: paid, Money: apitest.CNY("1.10"), Outcome: "paid"}, {Reference: "foreign", Money: apitest.CNY("4.00"), Outcome: "paid"}},
	}))
	for _, id := range []string{"F-1", "F-2"} {
		s.must(s.As(apitest.Auditor).Merchant("m1").RaiseFinding(ctx, types.FindingRaise{Finding: id, About: "wallet", Why: "unexplained entry"}))
	}
}

// session is a browser that is logged in, looks at m1 and sees everything done so far. Each
// submission gets its own, since some forms log out or change the language.
func (s *formSite) session(token client.Token) *browser {
	b := s.browser()
	r, err := http.NewRequest(http.MethodGet, s.URL+Root, nil)
	s.must(nil, err)
	b.Jar.SetCookies(r.URL, []*http.Cookie{cookie(r, tokenCookie, string(token))})
	return b
}
