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

// clearingSite is merchant m1 under the keys that the set-up turns on. wang is its owner and the
// administrator, and amy an agent; both are logged in.
type clearingSite struct {
	*formSite
	log       eventstore.Store
	ledger    *ledger.Ledger
	wang, amy *browser
	orders    int
	phoneFull atomic.Bool // no phone can get a code
}

func newClearingSite(t *testing.T, changes ...func(*api.Options)) *clearingSite {
	s, ctx := &clearingSite{}, t.Context()
	s.formSite = &formSite{site: newSiteWith(t, func(o *api.Options) {
		for _, change := range changes {
			change(o)
		}
		s.log, s.ledger = o.Store, o.Ledger
		o.NextSend = func(context.Context, string, domain.SMSChallengeIssued) (at time.Time, _ error) {
			if s.phoneFull.Load() {
				at = clocktest.Now().Add(time.Hour)
			}
			return at, nil
		}
	}, nil)}
	link, err := s.World.Server.SetUpPath(ctx)
	s.must(nil, err)
	admin, _ := s.join(link, "wang")
	s.must(nil, s.Shop(ctx))
	s.join(s.shownText(admin.post("/console/platform/people", "do", "invite", "role", "owner", "of", "m1"), "link"), "wang")
	s.wang = s.logIn("wang")
	s.amy, _ = s.join(s.shownText(s.wang.post("/console/team/amy", "do", "invite"), "link"), "amy")
	p := testpolicy.Plain("CNY")
	p.CodeBeforeApproval, p.OwnerSelfApproval = true, domain.SelfApprovalSole
	p.SMSCoverMax, p.PayeeReviewMax = &domain.Money{Minor: 200_000, Currency: "CNY"}, &domain.Money{Minor: 5_000, Currency: "CNY"}
	document := testpolicy.JSON(p)
	s.must(s.As(apitest.Platform).PublishPolicy(ctx, "standard", document))
	s.wang.expect(s.wang.post("/console/team", "key", client.NewKey(), "do", "cover", "cover_total", "300", "cover_minutes", "60"), "/console/team", `value="300.00"`)
	return s
}

func (s *clearingSite) logIn(name string) *browser {
	b := s.browser()
	b.post("/console/login", "name", name, "password", testPassword)
	return b
}

// ask sends the Pay form for a new order.
func (s *clearingSite) ask(b *browser, amount string, more ...string) shown {
	s.orders++
	order := fmt.Sprint("n", s.orders)
	s.must(nil, s.Orders(s.t.Context(), order))
	return b.post("/console/pay", append(more, "key", client.NewKey(), "do", "ask", "order", order, "amount", amount, "reason", "shipping")...)
}

func payoutAt(page shown) string {
	address, _, _ := strings.Cut(page.at, "?")
	return path.Base(address)
}

func (s *clearingSite) enterCode(b *browser, page shown) shown {
	s.t.Helper()
	b.expect(page, "/console/records/", `name="code"`)
	code, err := s.Code(s.t.Context(), payoutAt(page))
	s.must(nil, err)
	return b.post(page.at, "key", client.NewKey(), "do", "confirm", "code", code)
}

// conclusion also checks that the payout's decision can be recomputed.
func (s *clearingSite) conclusion(page shown) (c replay.Conclusion) {
	s.t.Helper()
	told, err := s.owner().Replay(s.t.Context(), payoutAt(page))
	s.must(nil, err)
	var story replay.Story
	s.must(nil, json.Unmarshal(told.Story, &story))
	s.must(nil, json.Unmarshal(told.Conclusion, &c))
	if !story.Decision.Again {
		s.t.Errorf("the decision on %s is not recomputed", story.Payout)
	}
	return c
}

// violations audits the log, with old replaced by new in the events of one type.
func (s *clearingSite) violations(of domain.Event, old, new string) []audit.Violation {
	checker := audit.NewChecker(audit.CheckOptions{})
	for e, err := range s.log.ReadAll(s.t.Context(), 0, eventstore.Filter{}, 0) {
		s.must(nil, err)
		if e.Type == domain.TypeName(of) {
			e.Data = bytes.ReplaceAll(e.Data, []byte(old), []byte(new))
		}
		s.must(nil, checker.Consume([]eventstore.Recorded{e}))
	}
	found, err := checker.Finish(s.t.Context(), s.log)
	s.must(nil, err)
	return found.First
}

// audited checks that the log passes the audit, and would not with each of these changes.
func (s *clearingSite) audited(of domain.Event, changes ...[2]string) {
	s.t.Helper()
	if found := s.violations(of, "", ""); len(found) > 0 {
		s.t.Errorf("violations: %+v", found)
	}
	for _, c := range changes {
		if len(s.violations(of, c[0], c[1])) == 0 {
			s.t.Errorf("the audit accepts %s in place of %s", c[1], c[0])
		}
	}
}

func TestOneCodeCoversASession(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	account := func(n int) []string { return []string{"payee", fmt.Sprintf("alipay:buyer%d@example.com, Li Lei", n)} }
	first := s.ask(s.amy, "6.00", account(0)...)
	s.amy.expect(first, "/console/records/", `id="covers"`)
	s.enterCode(s.amy, first)
	var last shown
	for n := 1; n < 7; n++ { // more than the phone's codes of an hour
		last = s.amy.confirmed(s.ask(s.amy, "6.00", account(n)...))
	}
	if c := s.conclusion(last); c.CoveredBy != domain.ChallengeID(payoutAt(first), 1) || !c.NeedsReview || c.Reviewed != nil || c.Approved != nil {
		t.Errorf("a covered payout: %+v", c)
	}
	other := s.logIn("amy")
	other.expect(s.ask(other, "6.00"), "/console/records/", `name="code"`)

	// A second customer's money to the same account waits for the owner, whose approval pays.
	diverted := s.ask(s.amy, "6.00", account(1)...)
	s.amy.expect(diverted, "/console/records/", english("payment.approval.pays"))
	diverted.has(t, english("payment.approval.pays"))
	s.wang.confirmed(s.wang.post(diverted.at, "key", client.NewKey(), "do", "approve"))
	if c := s.conclusion(diverted); c.Approved == nil || c.CoveredBy == "" || c.NeedsReview || c.State == domain.AwaitingSMS {
		t.Errorf("an approved payout: %+v", c)
	}

	reviews := func(page shown) int { return strings.Count(page.html, `name="reviewed"`) }
	before := reviews(s.wang.get("/console/todo"))
	after := reviews(s.wang.post("/console/todo", "key", client.NewKey(), "do", "review", "reviewed", payoutAt(last)))
	if before != 7 || after != 6 || s.conclusion(last).Reviewed == nil {
		t.Errorf("%d payouts to review, then %d", before, after)
	}
	s.audited(domain.PolicyAdopted{}, [2]string{"sms_cover_max", "unknown"}, [2]string{"payee_review_max", "unknown"})
	s.audited(domain.SMSCoverOpened{}, [2]string{`"300.00"`, `"300.01"`}, [2]string{`"300.00"`, `"20.00"`}, [2]string{`"session":"`, `"session":"x`})
}

func TestSupervisorAndSelfApproval(t *testing.T) {
	t.Parallel()
	s, ctx := newClearingSite(t), t.Context()
	s.must(s.owner().SetSMSCover(ctx, types.SMSCover{Total: apitest.CNY("0.00")}))
	s.must(s.owner().AddAgent(ctx, types.Operator{ID: "sue", Phone: "+8613700137000"}))
	s.wang.post("/console/team/sue", "key", client.NewKey(), "do", "grant", "may", "view", "may", "approve")
	sue, _ := s.join(s.shownText(s.wang.post("/console/team/sue", "do", "invite"), "link"), "sue")

	approved, rejected := s.enterCode(s.amy, s.ask(s.amy, "100.00")), s.enterCode(s.amy, s.ask(s.amy, "100.00"))
	sue.expect(sue.get("/console/todo"), "/console/todo", payoutAt(approved))
	sue.confirmed(sue.post(approved.at, "key", client.NewKey(), "do", "approve"))
	if c := s.conclusion(approved); c.Approved == nil || c.Approved.By != "agent/sue" || c.Confirmed == nil || c.Confirmed.By != "agent/amy" || len(c.Excess) != 1 {
		t.Errorf("approved by a supervisor: %+v", c)
	}
	sue.confirmed(sue.post(rejected.at, "key", client.NewKey(), "do", "reject", "why", "refund it instead"))
	for _, at := range []string{"/console/todo", rejected.at} {
		s.amy.expect(s.amy.get(at), at, "refund it instead")
	}

	own := s.enterCode(s.wang, s.ask(s.wang, "100.00"))
	if c := s.conclusion(own); !c.SelfApproved || slices.Contains([]domain.PayoutState{domain.AwaitingSMS, domain.AwaitingApproval}, c.State) {
		t.Errorf("the administrator's own request: %+v", c)
	}
	s.must(s.As(apitest.Platform).Merchant("m2").Put(ctx, types.MerchantPut{
		Profile: types.MerchantProfile{Zone: "UTC", Currency: "CNY", Policy: "standard"}, Owner: &types.Operator{ID: "other", Phone: "+8613600136000"},
	}))
	s.wang.post("/console/roles", "do", "switch", "as", "owner/m1")
	if c := s.conclusion(s.enterCode(s.wang, s.ask(s.wang, "100.00"))); c.State != domain.AwaitingApproval {
		t.Errorf("with a second merchant: %+v", c)
	}
	s.audited(domain.PolicyAdopted{}, [2]string{"owner_self_approval", "unknown"})
	s.audited(domain.PermissionsGranted{}, [2]string{`"approve"`, `"view"`})
}

func TestNoMoneyIsHeldForACodeThatCannotCome(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	s.phoneFull.Store(true)
	page := s.ask(s.amy, "1.00")
	m, err := s.owner().Get(t.Context())
	if err != nil || page.status != http.StatusOK || !strings.Contains(page.html, `id="no-code"`) || m.Held != apitest.CNY("0.00") {
		t.Errorf("status %d at %s, held %v, %v", page.status, page.at, m.Held, err)
	}
}

func TestExpiredPayoutStaysInToDo(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	no := payoutAt(s.enterCode(s.amy, s.ask(s.amy, "100.00")))
	_, err := s.ledger.Do(t.Context(), ledger.Request{
		Merchant: "m1", Key: "expire", Actor: domain.Actor{Role: domain.RoleClock}, EffectiveAt: clocktest.Now().Add(48 * time.Hour), Command: domain.ExpirePayout{Payout: no},
	})
	s.must(nil, err)
	s.amy.expect(s.amy.get("/console/todo"), "/console/todo", english("todo.expired.AWAITING_APPROVAL"))
}

// Another approver's attempt records the larger excess, which this approver has not seen.
func TestApprovalFromAStalePageAsksAgain(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	no, platform := payoutAt(s.enterCode(s.amy, s.ask(s.amy, "100.00"))), s.As(apitest.Platform).Merchant("m1")
	stale := s.wang.post("/console/records/"+no, "key", client.NewKey(), "do", "approve")
	s.must(platform.ObserveRefund(t.Context(), "n1", types.Refund{Money: apitest.CNY("100.00"), Reference: "r1"}))
	if _, err := platform.Approve(t.Context(), no, ""); !client.IsRefusal(err) {
		t.Fatalf("the first approval after the refund: %v", err)
	}
	again := s.wang.confirmed(stale)
	if before, now := wordsAt(t, stale, "excess"), wordsAt(t, again, "excess"); !strings.Contains(before, "90.00") || !strings.Contains(now, "60.00") {
		t.Errorf("the excess was %q and is %q", before, now)
	}
	s.wang.confirmed(again)
	if p, err := platform.Payout(t.Context(), no); err != nil || p.Status == "AWAITING_APPROVAL" {
		t.Errorf("after confirming the new figures: %s, %v", p.Status, err)
	}
}

func TestApprovalPageSaysThatTheOrderForbidsIt(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	at := "/console/records/" + payoutAt(s.enterCode(s.amy, s.ask(s.amy, "100.00")))
	s.wang.get(at).lacks(t, `id="blocked"`)
	s.must(s.As(apitest.Platform).Merchant("m1").ObserveRefund(t.Context(), "n1", types.Refund{Money: apitest.CNY("300.00"), Reference: "r1"}))
	page := s.wang.get(at)
	page.has(t, `id="blocked"`)
	page.lacks(t, english("payment.approval.pays"), `value="approve"`)
}
