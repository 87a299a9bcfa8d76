package consoletest

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"path"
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
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/orders/purchase"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
)

const FirstCard, SecondCard = "6200000000000013", "6200000000000021" // Two valid card numbers.

// ResendTo pays 10.00 to FirstCard, and has the agent request it again to a card.
func (s *ClearingSite) ResendTo(card string) (first, resend string) {
	s.T.Helper()
	first = s.SendToCard("", "r1", "10.00", FirstCard, "PAID")
	again := types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("10.00"), Reason: "quality", Replaces: first, Because: "not_received", Payee: "bank:" + card + ", 林梅"}
	return first, s.Send(again, "AWAITING_APPROVAL")
}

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

// NewTypingShop pays to bank cards that its staff type.
func NewTypingShop(t *testing.T) *ClearingSite {
	s := NewClearingSite(t, RouteToSandbox, func(o *api.Options) {
		o.PayeeKinds = func(string) []string { return []string{rails.KindBank} }
	})
	s.Wang.Confirmed(s.Wang.Act(StandardPolicy, "payee", "payee_source", "typed"))
	return s
}

// AddOrderWithoutAccount adds an order of a shop whose staff type accounts.
func (s *ClearingSite) AddOrderWithoutAccount(no, customer string) {
	s.T.Helper()
	s.AddOrderIn("", no, customer)
}

// AddOrderIn stores an order whose customer is of a namespace.
func (s *ClearingSite) AddOrderIn(namespace, no, customer string) {
	s.T.Helper()
	facts := types.OrderFacts{CustomerNamespace: namespace, State: "completed", Customer: customer, Total: apitest.CNY("300.00"), Item: "景德镇陶瓷茶杯 青花手绘主人杯 高档功夫茶具 单杯个人专用品茗杯 礼盒装送长辈 家用办公室"}
	s.Must(nil, s.Platform().PutOrder(s.T.Context(), no, facts))
}

// SendToCard requests a payout to a typed card, on a new order.
func (s *ClearingSite) SendToCard(namespace, order, amount, card, status string) string {
	s.T.Helper()
	s.AddOrderIn(namespace, order, "lily")
	return s.Send(types.PayoutRequest{OrderNo: order, Money: apitest.CNY(amount), Reason: "quality", Payee: "bank:" + card + ", 林梅"}, status)
}

// RecheckOrders has an approval read its order again, as in a server.
func (s *Site) RecheckOrders() {
	for _, l := range s.ledgers {
		l.LookAgain(purchase.Finder{Orders: s.Options.Orders, Ledger: l}.OfPayout)
	}
}

// TypedRequest is a request with an account that is not the order's.
func TypedRequest(order, amount, account, holder string) types.PayoutRequest {
	return types.PayoutRequest{OrderNo: order, Money: apitest.CNY(amount), Reason: "shipping", Payee: "alipay:" + account + "@example.com, " + holder}
}

// AddReviews pays four small amounts to typed accounts. The first two have the same holder, and the last comes back.
func (s *ClearingSite) AddReviews() (payouts []string) {
	for i, holder := range []string{"王芳", "王芳", "林梅", "陈静"} {
		order := fmt.Sprint("202612290000", i)
		facts := types.OrderFacts{State: "completed", Customer: fmt.Sprint("buyer-", i), Total: apitest.CNY("88.00"), Item: "景德镇手绘青花瓷茶具套装 一壶四杯 礼盒装"}
		s.Must(nil, s.Platform().PutOrder(s.T.Context(), order, facts))
		q := types.PayoutRequest{OrderNo: order, Money: apitest.CNY("8.00"), Reason: "shipping", Payee: fmt.Sprintf("alipay:1381234000%d, %s", i, holder)}
		payouts = append(payouts, s.Send(q, "PAID"))
	}
	s.GiveBack(payouts[3])
	return payouts
}

// UploadOrder stores a completed order.
func (s *ClearingSite) UploadOrder(no, customer, total string) {
	s.Must(nil, s.Platform().PutOrder(s.T.Context(), no, types.OrderFacts{State: "completed", Customer: customer, Item: "明前龙井", Total: apitest.CNY(total)}))
}

// RequestOnTyped requests 8.00 on an order of 128.00 that the agent types.
func (s *ClearingSite) RequestOnTyped(order, customer, account string) string {
	return s.Send(types.PayoutRequest{
		OrderNo: order, Money: apitest.CNY("8.00"), Reason: "shipping", Payee: "bank:" + account,
		Order: &types.OrderFacts{Customer: customer, Total: apitest.CNY("128.00")},
	}, "AWAITING_APPROVAL")
}

// AddLongNumbers stores as many similar orders as Pay lists.
func (s *ClearingSite) AddLongNumbers() {
	for i := range shell.PayMatches {
		s.AddOrderWithoutAccount(fmt.Sprint(5123456789012342000+int64(i)), "somebody")
	}
}
