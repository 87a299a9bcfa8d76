package consoletest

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
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// TestClaimURL is the claim link of tests.
func TestClaimURL(_, payout string, number int) string {
	return fmt.Sprintf("https://pay.example/claim/%s-%d", payout, number)
}

// AwaitClaim opens the shop under a policy that shows links to staff, with an agent's payout that
// waits for its customer.
func (s *FormSite) AwaitClaim() {
	ctx, limits := s.T.Context(), testpolicy.Plain("CNY")
	s.OpenShop()
	limits.ClaimLinksToStaff, limits.OrderRequired, limits.CustomerRequired = true, false, false
	policy := testpolicy.JSON(limits)
	s.Must(s.As(apitest.Platform).PublishPolicy(ctx, "standard", policy))
	receipt, err := s.Ledger.Do(ctx, ledger.Request{
		Merchant: "m1", Key: "claim", Actor: domain.Actor{Role: domain.RoleAgent, ID: "amy"},
		Command: domain.RequestPayout{PayoutTerms: domain.PayoutTerms{Money: domain.Money{Minor: 500, Currency: "CNY"}, Reason: "shipping", Entry: "api", Claim: domain.ClaimAccount}},
	})
	s.Must(nil, err)
	s.Payouts = append(s.Payouts, receipt.Payout())
}

// OwnerLogin is a browser in which the owner has logged in with a password.
func (s *FormSite) OwnerLogin() *Browser {
	link, err := s.As(apitest.Platform).Merchant("m1").InviteMember(s.T.Context(), types.MemberInvite{Role: "owner"})
	s.Must(nil, err)
	b, _ := s.Join(link.Path, "wang")
	return b
}

// The usual states of a ledger.
var (
	OpenShop = LedgerState{"open", func(s *FormSite) { s.OpenShop(); s.Refusal.Store(nil) }}
	BusyShop = LedgerState{"busy", func(s *FormSite) { s.MakeBusy(); s.Refusal.Store(nil) }}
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
	}, func(o *shell.Options) { o.API = s.intercept(o.API) })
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
	r, err := http.NewRequest(http.MethodGet, s.URL+shell.Root, nil)
	s.Must(nil, err)
	b.Jar.SetCookies(r.URL, []*http.Cookie{shell.Cookie(r, shell.TokenCookie, string(token))})
	return b
}

// The pages for money that was paid elsewhere.
const (
	ElsewherePath   = shell.Root + "/paid-elsewhere"
	PastPayoutsPath = "/upload/paid-elsewhere"
)

// RecordsOf lists what an order was paid elsewhere.
func (s *FormSite) RecordsOf(orderNo string) []types.PaidElsewhere {
	s.T.Helper()
	o, err := s.Owner().Order(s.T.Context(), orderNo)
	s.Must(nil, err)
	return o.PaidElsewhere
}

// AllowTypedOrders adds typed_orders to the shop's policy.
func (s *FormSite) AllowTypedOrders() {
	published, err := s.As(apitest.Platform).Policy(s.T.Context(), "standard")
	s.Must(nil, err)
	var policy domain.Policy
	policy, err = shell.PolicyIn(&published)
	s.Must(nil, err)
	policy.TypedOrders = true
	document := testpolicy.JSON(policy)
	s.Must(s.As(apitest.Platform).PublishPolicy(s.T.Context(), "standard", document))
}

// WithAllowance is the default policy, under the agreement that the test's shop has accepted.
func WithAllowance() domain.Policy {
	p := domain.DefaultPolicy("CNY")
	p.AgreementVersion = "1"
	return p
}

// sandboxRails is a sandbox, which needs an account under a policy with a payee_source.
type sandboxRails struct{ payout.Rails }

func (sandboxRails) InSandbox() bool      { return true }
func (sandboxRails) SandboxBarred() error { return nil }

// RouteToSandbox lets the API check accounts against the sandbox rail.
func RouteToSandbox(o *api.Options) {
	o.PayoutRouter = &payout.Router{
		Ledger: o.Ledger, RailsOf: func(string) payout.Rails { return sandboxRails{} },
		ReadAccount: func(ctx context.Context, pseudonym string) (account rails.Account, wrong, err error) {
			value, _, err := o.Vault.Reveal(ctx, pseudonym)
			account, _ = rails.ReadAccount(value) // a customer's name is no account
			return account, nil, err
		},
	}
}

// Two cards with the same mask.
const (
	orderCard     = "bank:6222020000001234, 王小明"
	LookalikeCard = "bank:6222029999991234, 王大锤"
	MaskedCard    = "Bank ****1234, 王**"
)

// NewCardShop has the orders c1 to c3 of different customers, which all name orderCard.
func NewCardShop(t *testing.T) *FormSite {
	s := NewFormSite(t, OpenShop)
	for _, no := range []string{"c1", "c2", "c3"} {
		s.Must(nil, s.Platform().PutOrder(t.Context(), no, types.OrderFacts{State: "completed", Customer: "buyer-" + no, Payee: orderCard, Total: apitest.CNY("300.00")}))
	}
	return s
}

// LatestPolicy is the latest version of the policy standard.
func (s *FormSite) LatestPolicy() domain.Policy {
	s.T.Helper()
	published, err := s.As(apitest.Platform).Policy(s.T.Context(), "standard")
	s.Must(nil, err)
	p, err := shell.PolicyIn(&published)
	s.Must(nil, err)
	return p
}

// AddAdministrator adds a password session, for the forms with which it acts as the owner.
func (s *FormSite) AddAdministrator() {
	link, err := s.As(apitest.Platform).InviteMember(s.T.Context(), types.MemberInvite{Role: "platform", Account: "admin"})
	s.Must(nil, err)
	session, err := s.As("").AcceptInvitation(s.T.Context(), types.InvitationAccept{Code: link.Code, Name: "wang", Password: TestPassword})
	s.Must(nil, err)
	s.Sessions = append(s.Sessions, client.Token(session.Token))
}
