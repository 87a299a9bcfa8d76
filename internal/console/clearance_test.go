package console

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"path"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/ledger"
)

// ClearingSite is merchant m1 under the keys that the set-up turns on. wang is its owner and the
// administrator, and amy an agent; both are logged in.
type ClearingSite struct {
	*FormSite
	log       eventstore.Store
	Ledger    *ledger.Ledger
	Wang, Amy *Browser
	orders    int
	PhoneFull atomic.Bool // no phone can get a code
}

// NewClearingSite has an open shop whose people have logins.
func NewClearingSite(t *testing.T, changes ...func(*api.Options)) *ClearingSite {
	s, ctx := &ClearingSite{}, t.Context()
	s.FormSite = &FormSite{Site: NewSiteWith(t, func(o *api.Options) {
		for _, change := range changes {
			change(o)
		}
		s.log, s.Ledger = o.Store, o.Ledger
		o.NextSend = func(context.Context, string, domain.SMSChallengeIssued) (at time.Time, _ error) {
			if s.PhoneFull.Load() {
				at = clocktest.Now().Add(time.Hour)
			}
			return at, nil
		}
	}, nil)}
	link, err := s.World.Server.SetUpPath(ctx)
	s.Must(nil, err)
	admin, _ := s.Join(link, "wang")
	s.Must(nil, s.Shop(ctx))
	s.Join(s.ShownText(admin.Post("/console/platform/people", "do", "invite", "role", "owner", "of", "m1"), "link"), "wang")
	s.Wang = s.LogIn("wang")
	s.Amy, _ = s.Join(s.ShownText(s.Wang.Post("/console/team/amy", "do", "invite"), "link"), "amy")
	p := testpolicy.Plain("CNY")
	p.CodeBeforeApproval, p.OwnerSelfApproval = true, domain.SelfApprovalSole
	p.SMSCoverMax, p.PayeeReviewMax = &domain.Money{Minor: 200_000, Currency: "CNY"}, &domain.Money{Minor: 5_000, Currency: "CNY"}
	document := testpolicy.JSON(p)
	s.Must(s.As(apitest.Platform).PublishPolicy(ctx, "standard", document))
	s.Wang.Expect(s.Wang.Post("/console/team", "key", client.NewKey(), "do", "cover", "cover_total", "300", "cover_minutes", "60"), "/console/team", `value="300.00"`)
	return s
}

// LogIn returns a browser that is logged in by password.
func (s *ClearingSite) LogIn(name string) *Browser {
	b := s.Browser()
	b.Post("/console/login", "name", name, "password", TestPassword)
	return b
}

// Ask sends the Pay form for a new order.
func (s *ClearingSite) Ask(b *Browser, amount string, more ...string) Shown {
	s.orders++
	order := fmt.Sprint("n", s.orders)
	s.Must(nil, s.Orders(s.T.Context(), order))
	return b.Post("/console/pay", append(more, "key", client.NewKey(), "do", "ask", "order", order, "amount", amount, "reason", "shipping")...)
}

// PayoutAt is the number in a payout's address.
func PayoutAt(page Shown) string {
	address, _, _ := strings.Cut(page.At, "?")
	return path.Base(address)
}

// EnterCode confirms the payout of a page.
func (s *ClearingSite) EnterCode(b *Browser, page Shown) Shown {
	s.T.Helper()
	b.Expect(page, "/console/records/", `name="code"`)
	code, err := s.Code(s.T.Context(), PayoutAt(page))
	s.Must(nil, err)
	return b.Post(page.At, "key", client.NewKey(), "do", "confirm", "code", code)
}

// ConclusionOf also checks that the payout's decision can be recomputed.
func (s *ClearingSite) ConclusionOf(page Shown) (c replay.Conclusion) {
	s.T.Helper()
	told, err := s.Owner().Replay(s.T.Context(), PayoutAt(page))
	s.Must(nil, err)
	var story replay.Story
	s.Must(nil, json.Unmarshal(told.Story, &story))
	s.Must(nil, json.Unmarshal(told.Conclusion, &c))
	if !story.Decision.Again {
		s.T.Errorf("the decision on %s is not recomputed", story.Payout)
	}
	return c
}

// violations audits the log, with old replaced by new in the events of one type.
func (s *ClearingSite) violations(of domain.Event, old, new string) []audit.Violation {
	checker := audit.NewChecker(audit.CheckOptions{})
	for e, err := range s.log.ReadAll(s.T.Context(), 0, eventstore.Filter{}, 0) {
		s.Must(nil, err)
		if e.Type == domain.TypeName(of) {
			e.Data = bytes.ReplaceAll(e.Data, []byte(old), []byte(new))
		}
		s.Must(nil, checker.Consume([]eventstore.Recorded{e}))
	}
	found, err := checker.Finish(s.T.Context(), s.log)
	s.Must(nil, err)
	return found.First
}

// Audited checks that the log passes the audit, and would not with each of these changes.
func (s *ClearingSite) Audited(of domain.Event, changes ...[2]string) {
	s.T.Helper()
	if found := s.violations(of, "", ""); len(found) > 0 {
		s.T.Errorf("violations: %+v", found)
	}
	for _, c := range changes {
		if len(s.violations(of, c[0], c[1])) == 0 {
			s.T.Errorf("the audit accepts %s in place of %s", c[1], c[0])
		}
	}
}

func TestOneCodeCoversASession(t *testing.T) {
	t.Parallel()
	s := NewClearingSite(t)
	account := func(n int) []string { return []string{"payee", fmt.Sprintf("alipay:buyer%d@example.com, Li Lei", n)} }
	first := s.Ask(s.Amy, "6.00", account(0)...)
	s.Amy.Expect(first, "/console/records/", `id="covers"`)
	s.EnterCode(s.Amy, first)
	var last Shown
	for n := 1; n < 7; n++ { // more than the phone's codes of an hour
		last = s.Amy.Confirmed(s.Ask(s.Amy, "6.00", account(n)...))
	}
	if c := s.ConclusionOf(last); c.CoveredBy != domain.ChallengeID(PayoutAt(first), 1) || !c.NeedsReview || c.Reviewed != nil || c.Approved != nil {
		t.Errorf("a covered payout: %+v", c)
	}
	other := s.LogIn("amy")
	other.Expect(s.Ask(other, "6.00"), "/console/records/", `name="code"`)

	// A second customer's money to the same account waits for the owner, whose approval pays.
	diverted := s.Ask(s.Amy, "6.00", account(1)...)
	s.Amy.Expect(diverted, "/console/records/", English("payment.approval.pays"))
	diverted.Has(t, English("payment.approval.pays"))
	s.Wang.Confirmed(s.Wang.Post(diverted.At, "key", client.NewKey(), "do", "approve"))
	if c := s.ConclusionOf(diverted); c.Approved == nil || c.CoveredBy == "" || c.NeedsReview || c.State == domain.AwaitingSMS {
		t.Errorf("an approved payout: %+v", c)
	}

	reviews := func(page Shown) int { return strings.Count(page.HTML, `name="reviewed"`) }
	before := reviews(s.Wang.Get("/console/todo"))
	after := reviews(s.Wang.Post("/console/todo", "key", client.NewKey(), "do", "review", "reviewed", PayoutAt(last)))
	if before != 7 || after != 6 || s.ConclusionOf(last).Reviewed == nil {
		t.Errorf("%d payouts to review, then %d", before, after)
	}
	s.Audited(domain.PolicyAdopted{}, [2]string{"sms_cover_max", "unknown"}, [2]string{"payee_review_max", "unknown"})
	s.Audited(domain.SMSCoverOpened{}, [2]string{`"300.00"`, `"300.01"`}, [2]string{`"300.00"`, `"20.00"`}, [2]string{`"session":"`, `"session":"x`})
}

func TestSupervisorAndSelfApproval(t *testing.T) {
	t.Parallel()
	s, ctx := NewClearingSite(t), t.Context()
	s.Must(s.Owner().SetSMSCover(ctx, types.SMSCover{Total: apitest.CNY("0.00")}))
	s.Must(s.Owner().AddAgent(ctx, types.Operator{ID: "sue", Phone: "+8613700137000"}))
	s.Wang.Post("/console/team/sue", "key", client.NewKey(), "do", "grant", "may", "view", "may", "approve")
	sue, _ := s.Join(s.ShownText(s.Wang.Post("/console/team/sue", "do", "invite"), "link"), "sue")

	approved, rejected := s.EnterCode(s.Amy, s.Ask(s.Amy, "100.00")), s.EnterCode(s.Amy, s.Ask(s.Amy, "100.00"))
	sue.Expect(sue.Get("/console/todo"), "/console/todo", PayoutAt(approved))
	sue.Confirmed(sue.Post(approved.At, "key", client.NewKey(), "do", "approve"))
	if c := s.ConclusionOf(approved); c.Approved == nil || c.Approved.By != "agent/sue" || c.Confirmed == nil || c.Confirmed.By != "agent/amy" || len(c.Excess) != 1 {
		t.Errorf("approved by a supervisor: %+v", c)
	}
	sue.Confirmed(sue.Post(rejected.At, "key", client.NewKey(), "do", "reject", "why", "refund it instead"))
	for _, at := range []string{"/console/todo", rejected.At} {
		s.Amy.Expect(s.Amy.Get(at), at, "refund it instead")
	}

	own := s.EnterCode(s.Wang, s.Ask(s.Wang, "100.00"))
	if c := s.ConclusionOf(own); !c.SelfApproved || slices.Contains([]domain.PayoutState{domain.AwaitingSMS, domain.AwaitingApproval}, c.State) {
		t.Errorf("the administrator's own request: %+v", c)
	}
	s.Must(s.As(apitest.Platform).Merchant("m2").Put(ctx, types.MerchantPut{
		Profile: types.MerchantProfile{Zone: "UTC", Currency: "CNY", Policy: "standard"}, Owner: &types.Operator{ID: "other", Phone: "+8613600136000"},
	}))
	s.Wang.Post("/console/roles", "do", "switch", "as", "owner/m1")
	if c := s.ConclusionOf(s.EnterCode(s.Wang, s.Ask(s.Wang, "100.00"))); c.State != domain.AwaitingApproval {
		t.Errorf("with a second merchant: %+v", c)
	}
	s.Audited(domain.PolicyAdopted{}, [2]string{"owner_self_approval", "unknown"})
	s.Audited(domain.PermissionsGranted{}, [2]string{`"approve"`, `"view"`})
}

func TestNoMoneyIsHeldForACodeThatCannotCome(t *testing.T) {
	t.Parallel()
	s := NewClearingSite(t)
	s.PhoneFull.Store(true)
	page := s.Ask(s.Amy, "1.00")
	m, err := s.Owner().Get(t.Context())
	if err != nil || page.Status != http.StatusOK || !strings.Contains(page.HTML, `id="no-code"`) || m.Held != apitest.CNY("0.00") {
		t.Errorf("status %d at %s, held %v, %v", page.Status, page.At, m.Held, err)
	}
}

func TestExpiredPayoutStaysInToDo(t *testing.T) {
	t.Parallel()
	s := NewClearingSite(t)
	no := PayoutAt(s.EnterCode(s.Amy, s.Ask(s.Amy, "100.00")))
	_, err := s.Ledger.Do(t.Context(), ledger.Request{
		Merchant: "m1", Key: "expire", Actor: domain.Actor{Role: domain.RoleClock}, EffectiveAt: clocktest.Now().Add(48 * time.Hour), Command: domain.ExpirePayout{Payout: no},
	})
	s.Must(nil, err)
	s.Amy.Expect(s.Amy.Get("/console/todo"), "/console/todo", English("todo.expired.AWAITING_APPROVAL"))
}

// Another approver's attempt records the larger excess, which this approver has not seen.
func TestApprovalFromAStalePageAsksAgain(t *testing.T) {
	t.Parallel()
	s := NewClearingSite(t)
	no, platform := PayoutAt(s.EnterCode(s.Amy, s.Ask(s.Amy, "100.00"))), s.As(apitest.Platform).Merchant("m1")
	stale := s.Wang.Post("/console/records/"+no, "key", client.NewKey(), "do", "approve")
	s.Must(platform.ObserveRefund(t.Context(), "n1", types.Refund{Money: apitest.CNY("100.00"), Reference: "r1"}))
	if _, err := platform.Approve(t.Context(), no, ""); !client.IsRefusal(err) {
		t.Fatalf("the first approval after the refund: %v", err)
	}
	again := s.Wang.Confirmed(stale)
	if before, now := WordsAt(t, stale, "excess"), WordsAt(t, again, "excess"); !strings.Contains(before, "90.00") || !strings.Contains(now, "60.00") {
		t.Errorf("the excess was %q and is %q", before, now)
	}
	s.Wang.Confirmed(again)
	if p, err := platform.Payout(t.Context(), no); err != nil || p.Status == "AWAITING_APPROVAL" {
		t.Errorf("after confirming the new figures: %s, %v", p.Status, err)
	}
}

func TestApprovalPageSaysThatTheOrderForbidsIt(t *testing.T) {
	t.Parallel()
	s := NewClearingSite(t)
	at := "/console/records/" + PayoutAt(s.EnterCode(s.Amy, s.Ask(s.Amy, "100.00")))
	s.Wang.Get(at).Lacks(t, `id="blocked"`)
	s.Must(s.As(apitest.Platform).Merchant("m1").ObserveRefund(t.Context(), "n1", types.Refund{Money: apitest.CNY("300.00"), Reference: "r1"}))
	page := s.Wang.Get(at)
	page.Has(t, `id="blocked"`)
	page.Lacks(t, English("payment.approval.pays"), `value="approve"`)
}
