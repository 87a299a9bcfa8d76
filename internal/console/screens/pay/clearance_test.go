package pay

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/ledger"
)

func TestOneCodeCoversASession(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	account := func(n int) []string { return []string{"payee", fmt.Sprintf("alipay:buyer%d@example.com, Li Lei", n)} }
	first := s.Ask(s.Amy, "6.00", account(0)...)
	s.Amy.Expect(first, "/console/records/", `id="covers"`)
	s.EnterCode(s.Amy, first)
	var last consoletest.Shown
	for n := 1; n < 7; n++ { // more than the phone's codes of an hour
		last = s.Amy.Confirmed(s.Ask(s.Amy, "6.00", account(n)...))
	}
	if c := s.ConclusionOf(last); c.CoveredBy != domain.ChallengeID(consoletest.PayoutAt(first), 1) || !c.NeedsReview || c.Reviewed != nil || c.Approved != nil {
		t.Errorf("a covered payout: %+v", c)
	}
	other := s.LogIn("amy")
	other.Expect(s.Ask(other, "6.00"), "/console/records/", `name="code"`)

	// A second customer's money to the same account waits for the owner, whose approval pays.
	diverted := s.Ask(s.Amy, "6.00", account(1)...)
	s.Amy.Expect(diverted, "/console/records/", consoletest.English("payment.approval.pays"))
	diverted.Has(t, consoletest.English("payment.approval.pays"))
	s.Wang.Confirmed(s.Wang.Post(diverted.At, "key", client.NewKey(), "do", "approve"))
	if c := s.ConclusionOf(diverted); c.Approved == nil || c.CoveredBy == "" || c.NeedsReview || c.State == domain.AwaitingSMS {
		t.Errorf("an approved payout: %+v", c)
	}

	reviews := func(page consoletest.Shown) int { return strings.Count(page.HTML, `name="reviewed"`) }
	before := reviews(s.Wang.Get("/console/todo"))
	after := reviews(s.Wang.Post("/console/todo", "key", client.NewKey(), "do", "review", "reviewed", consoletest.PayoutAt(last)))
	if before != 7 || after != 6 || s.ConclusionOf(last).Reviewed == nil {
		t.Errorf("%d payouts to review, then %d", before, after)
	}
	s.Audited(domain.PolicyAdopted{}, [2]string{"sms_cover_max", "unknown"}, [2]string{"payee_review_max", "unknown"})
	s.Audited(domain.SMSCoverOpened{}, [2]string{`"300.00"`, `"300.01"`}, [2]string{`"300.00"`, `"20.00"`}, [2]string{`"session":"`, `"session":"x`})
}

func TestSupervisorAndSelfApproval(t *testing.T) {
	t.Parallel()
	s, ctx := consoletest.NewClearingSite(t), t.Context()
	s.Must(s.Owner().SetSMSCover(ctx, types.SMSCover{Total: apitest.CNY("0.00")}))
	s.Must(s.Owner().AddAgent(ctx, types.Operator{ID: "sue", Phone: "+8613700137000"}))
	s.Wang.Post("/console/team/sue", "key", client.NewKey(), "do", "grant", "may", "view", "may", "approve")
	sue, _ := s.Join(s.ShownText(s.Wang.Post("/console/team/sue", "do", "invite"), "link"), "sue")

	approved, rejected := s.EnterCode(s.Amy, s.Ask(s.Amy, "100.00")), s.EnterCode(s.Amy, s.Ask(s.Amy, "100.00"))
	sue.Expect(sue.Get("/console/todo"), "/console/todo", consoletest.PayoutAt(approved))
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
	s := consoletest.NewClearingSite(t)
	s.PhoneFull.Store(true)
	page := s.Ask(s.Amy, "1.00")
	m, err := s.Owner().Get(t.Context())
	if err != nil || page.Status != http.StatusOK || !strings.Contains(page.HTML, `id="no-code"`) || m.Held != apitest.CNY("0.00") {
		t.Errorf("status %d at %s, held %v, %v", page.Status, page.At, m.Held, err)
	}
}

func TestExpiredPayoutStaysInToDo(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	no := consoletest.PayoutAt(s.EnterCode(s.Amy, s.Ask(s.Amy, "100.00")))
	_, err := s.Ledger.Do(t.Context(), ledger.Request{
		Merchant: "m1", Key: "expire", Actor: domain.Actor{Role: domain.RoleClock}, EffectiveAt: clocktest.Now().Add(48 * time.Hour), Command: domain.ExpirePayout{Payout: no},
	})
	s.Must(nil, err)
	s.Amy.Expect(s.Amy.Get("/console/todo"), "/console/todo", consoletest.English("todo.expired.AWAITING_APPROVAL"))
}

// Another approver's attempt records the larger excess, which this approver has not seen.
func TestApprovalFromAStalePageAsksAgain(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	no, platform := consoletest.PayoutAt(s.EnterCode(s.Amy, s.Ask(s.Amy, "100.00"))), s.As(apitest.Platform).Merchant("m1")
	stale := s.Wang.Post("/console/records/"+no, "key", client.NewKey(), "do", "approve")
	s.Must(platform.ObserveRefund(t.Context(), "n1", types.Refund{Money: apitest.CNY("100.00"), Reference: "r1"}))
	if _, err := platform.Approve(t.Context(), no, ""); !client.IsRefusal(err) {
		t.Fatalf("the first approval after the refund: %v", err)
	}
	again := s.Wang.Confirmed(stale)
	if before, now := consoletest.WordsAt(t, stale, "excess"), consoletest.WordsAt(t, again, "excess"); !strings.Contains(before, "90.00") || !strings.Contains(now, "60.00") {
		t.Errorf("the excess was %q and is %q", before, now)
	}
	s.Wang.Confirmed(again)
	if p, err := platform.Payout(t.Context(), no); err != nil || p.Status == "AWAITING_APPROVAL" {
		t.Errorf("after confirming the new figures: %s, %v", p.Status, err)
	}
}

func TestApprovalPageSaysThatTheOrderForbidsIt(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	at := "/console/records/" + consoletest.PayoutAt(s.EnterCode(s.Amy, s.Ask(s.Amy, "100.00")))
	s.Wang.Get(at).Lacks(t, `id="blocked"`)
	s.Must(s.As(apitest.Platform).Merchant("m1").ObserveRefund(t.Context(), "n1", types.Refund{Money: apitest.CNY("300.00"), Reference: "r1"}))
	page := s.Wang.Get(at)
	page.Has(t, `id="blocked"`)
	page.Lacks(t, consoletest.English("payment.approval.pays"), `value="approve"`)
}
