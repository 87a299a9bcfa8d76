package console

import (
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/ledger"
)

// addShop registers a merchant whose owner has no login.
func addShop(s *clearingSite, id string) client.Merchant {
	m := s.As(apitest.Platform).Merchant(id)
	s.must(m.Put(s.t.Context(), types.MerchantPut{
		Profile: types.MerchantProfile{Name: "Shop " + id, Mode: "POP-SOP", SelfAfterSales: true, WalletOpen: true, Zone: "UTC", Currency: "CNY", Policy: "standard"},
		Owner:   &types.Operator{ID: "other", Phone: "+8613600136000"},
	}))
	return m
}

func addOwnShop(s *clearingSite, id string) client.Merchant {
	m := addShop(s, id)
	s.wang.expect(s.wang.get("/console/platform/merchants/"+id), "/console/platform/merchants/", `value="own"`)
	s.wang.confirmed(s.wang.post("/console/platform/merchants/"+id, "key", client.NewKey(), "do", "own"))
	return m
}

func TestRightsFollowTheOwnerOfAllShops(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	s.must(s.owner().SetSMSCover(t.Context(), types.SMSCover{Total: apitest.CNY("0.00")}))
	link, err := s.owner().InviteMember(t.Context(), types.MemberInvite{Role: "finance", Account: "fay"})
	s.must(nil, err)
	fay, _ := s.join(link.Path, "fay")
	ask := func() shown { return s.ask(s.wang, "100.00", "merchant", "m1") }
	check := func(when string, code shown, sole bool) {
		t.Helper()
		page := s.enterCode(s.wang, code)
		if c := s.conclusion(page); c.SelfApproved != sole || (c.State == domain.AwaitingApproval) == sole {
			t.Errorf("%s, the owner's payout is %s", when, c.State)
		}
		todo := s.wang.get("/console/todo?merchant=m1")
		if strings.Contains(page.html, `value="approve"`) || !sole && strings.Contains(todo.html, `value="approve"`) {
			t.Errorf("%s, the owner is offered an approval", when)
		}
		if upload := fay.get("/console/upload/statement?merchant=m1"); (upload.status == http.StatusOK) != sole {
			t.Errorf("%s, the accountant's upload has status %d", when, upload.status)
		}
		if wallet := fay.get("/console/wallet?merchant=m2"); strings.Contains(wallet.html, "Shop m2") != sole {
			t.Errorf("%s, the accountant sees the other shop: %t", when, !sole)
		}
	}
	addOwnShop(s, "m2")
	check("with two shops of their own", ask(), true)

	requested := ask()
	addShop(s, "m3")
	check("after a shop without a login", requested, false)
	s.wang.confirmed(s.wang.post("/console/platform/merchants/m3", "key", client.NewKey(), "do", "own"))
	check("after taking that shop", ask(), true)

	warned := s.wang.post("/console/platform/people", "key", client.NewKey(), "do", "invite", "role", "owner", "of", "m3")
	s.wang.expect(warned, "/console/platform/people", "So far wang owns every shop")
	s.join(s.shownText(s.wang.confirmed(warned), "link"), "li")
	check("after handing it over", ask(), false)
	s.audited(domain.PayoutApproved{}, [2]string{`"administrator":"sole"`, `"administrator":"shared"`})
}

func TestOrderIsFoundInAnyShopOfThePerson(t *testing.T) {
	t.Parallel()
	s, ctx := newClearingSite(t), t.Context()
	for _, id := range []string{"m2", "m3"} {
		s.must(addOwnShop(s, id).PutOrders(ctx, []types.OrderPut{{OrderNo: id + "-7001", OrderFacts: types.OrderFacts{Total: apitest.CNY("80.00")}}}))
	}
	s.wang.post("/console/team?merchant=m2", "merchant", "m2", "key", client.NewKey(), "do", "add", "id", "amy", "phone", "+8613900139000", "pays", "yes", "daily", "100")
	link, err := s.As(apitest.Platform).Merchant("m2").InviteMember(ctx, types.MemberInvite{Role: "agent", Account: "amy"})
	s.must(nil, err)
	s.join(link.Path, "amy")
	amy := s.logIn("amy")
	amy.post("/console/roles", "do", "switch", "as", "agent/m1")
	for _, at := range []string{"/console/pay?find=1&order=7001", "/console/search?q=7001"} {
		page := amy.get(at)
		if !strings.Contains(page.html, `value="agent/m2/amy"`) || strings.Contains(page.html, "m3-7001") {
			t.Errorf("the agent at %s: %s", at, page.html)
		}
		page = s.wang.get(at + "&merchant=m1")
		if !strings.Contains(page.html, "m2-7001") || !strings.Contains(page.html, "m3-7001") || strings.Contains(page.html, `value="switch"`) {
			t.Errorf("the owner at %s: %s", at, page.html)
		}
	}
}

func TestHomeOfAllShopsHasTheOwnersReviews(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	s.enterCode(s.amy, s.ask(s.amy, "6.00", "payee_kind", "alipay", "payee", "13812340001", "payee_name", "Li Lei"))
	addOwnShop(s, "m2")
	const review = `href="/console/todo?merchant=m1#review"`
	s.wang.get(Root+"/home?merchant=").has(t, review, english("todo.review"))
	addShop(s, "m3")
	s.wang.get(Root+"/home?merchant=").lacks(t, review)
}

func TestReportOfAllShopsNamesAnAddedReason(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	s.wang.confirmed(s.wang.pressOn(s.wang.get(standardPolicy), "reasons", "new_reason", "Crushed parcel"))
	reasons := s.latestPolicy().ReasonsAllowed
	code := reasons[len(reasons)-1]
	s.must(nil, s.Orders(t.Context(), "crushed"))
	s.enterCode(s.amy, s.amy.act(Root+"/pay", "ask", "order", "crushed", "amount", "6", "reason", code))
	addOwnShop(s, "m2")
	for _, page := range []string{"/report", "/records"} {
		s.wang.get(Root+page+"?currency=CNY").has(t, ">Crushed parcel<")
	}
}

// addWaitingShop gives wang a second shop, where amy's request awaits approval.
func addWaitingShop(s *clearingSite) (payoutNo string) {
	ctx := s.t.Context()
	shop := addOwnShop(s, "m2")
	s.must(shop.PutOrders(ctx, []types.OrderPut{{OrderNo: "7001", OrderFacts: types.OrderFacts{State: "completed", Customer: "lily", Total: apitest.CNY("300.00")}}}))
	s.wang.confirmed(s.wang.post("/console/wallet", "merchant", "m2", "key", client.NewKey(), "do", "credit", "amount", "500", "reference", "r1"))
	s.wang.post("/console/team", "merchant", "m2", "key", client.NewKey(), "do", "add", "id", "amy", "phone", "+8613900139000", "pays", "yes", "per_payout", "20")
	owner := domain.Actor{Role: domain.RoleOwner}
	s.must(s.ledger.Do(ctx, ledger.Request{Merchant: "m2", Key: "open", Actor: owner, Command: domain.OpenService{Agreement: s.latestPolicy().AgreementVersion}}))
	link, err := shop.InviteMember(ctx, types.MemberInvite{Role: "agent", Account: "amy"})
	s.must(nil, err)
	s.join(link.Path, "amy")
	amy := s.logIn("amy")
	amy.post("/console/roles", "do", "switch", "as", "agent/m2")
	asked := amy.pressOn(amy.get(Root+"/pay?order=7001"), "ask", "amount", "30", "reason", "quality")
	poll.Until(s.t, "the code is sent", func() bool {
		asked = amy.get(asked.at)
		return strings.Contains(asked.html, `id="sandbox-code"`)
	})
	code := s.shownText(asked, "sandbox-code")
	return payoutAt(amy.pressOn(asked, "confirm", "code", code))
}

func TestToDoCoversAllOwnShops(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	s.enterCode(s.amy, s.ask(s.amy, "150.00"))
	elsewhere := addWaitingShop(s)

	home := s.wang.get(Root + "/home?merchant=")
	home.has(t, `<b class="count">2</b>`, english("home.all.own"))
	if got := menuOf(t, home); got != "home* todo pay orders records report wallet settings" {
		t.Errorf("the menu is %q", got)
	}
	list := readDocument(t, s.wang.get(todoAddress+"?merchant=m1"))
	approval := list.forms[slices.IndexFunc(list.forms, func(f *htmlForm) bool { return f.filled().Get("payout") == elsewhere })]
	s.wang.submit(approval, with(approval.filled(), "do", "approve")).has(t, `<b class="count">1</b>`, "¥150.00")
	poll.Until(t, "the other shop's payout is paid", func() bool {
		p, err := s.As(apitest.Platform).Merchant("m2").Payout(t.Context(), elsewhere)
		return err == nil && p.Status == "PAID"
	})

	s.must(s.As(apitest.Platform).Merchant("m2").ResolvePayout(t.Context(), elsewhere, types.Outcome{Outcome: "returned", Evidence: "a letter"}))
	s.wang.get(todoAddress+"?merchant=m1").has(t, "from="+elsewhere+"&amp;merchant=m2")
	amy := s.logIn("amy")
	amy.post("/console/roles", "do", "switch", "as", "agent/m1")
	amy.get(todoAddress).has(t, `<b class="count">1</b>`, `value="agent/m2/amy"`)
}

func TestOwnerSavesLimitsWithoutAPlatform(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	page := s.wang.get(Root + "/limits")
	page.has(t, `id="advanced"><summary>`, `href="/console/marks"`)
	asked := s.wang.pressOn(page, "limits", "amount_max", "250")
	asked.has(t, english("confirm.save_limits.effect"))
	asked.lacks(t, english("confirm.publish"))
	s.wang.confirmed(asked)
	if got := s.latestPolicy().AmountMax.Minor; got != 250_00 {
		t.Errorf("the limit is %d", got)
	}
	s.wang.get(Root+"/platform").lacks(t, ">standard</td>")
	s.wang.get(Root+"/upload/orders").lacks(t, `value="allow"`)
	addShop(s, "m2")
	s.wang.get(standardPolicy).lacks(t, `id="advanced"`)
}

func TestAuthenticatorProtectsEveryShopOfALogin(t *testing.T) {
	t.Parallel()
	s, ctx := newClearingSite(t), t.Context()
	no := addWaitingShop(s)
	code := enrolFactor(s, s.owner())
	for _, shop := range []string{"", "m2"} {
		s.wang.get(Root+"/account?merchant="+shop).has(t, english("account.factor.replace"))
	}
	s.wang.post(Root+"/account", "merchant", "m2", "do", "enrol", ownerPasswordField, testPassword).hasStatus(t, http.StatusConflict)

	proveFactor(s, t, s.wang.pressOn(s.wang.get(todoAddress+"?merchant=m1"), "approve"), code)
	poll.Until(t, "the other shop's payout is paid", func() bool {
		p, err := s.As(apitest.Platform).Merchant("m2").Payout(ctx, no)
		return err == nil && p.Status == "PAID"
	})
}

func TestHomeAndLimitsNameBothShops(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	addWaitingShop(s)
	s.wang.pressOn(s.wang.get(Root+"/service?merchant=m2"), "suspend")
	s.wang.get(Root+"/home?merchant=").has(t, "¥470.00", "Shop m2: "+english("home.suspended"))
	limits := s.wang.get(Root + "/limits?merchant=")
	limits.has(t, english("limits.shops"), ", Shop m2", `href="/console/home?merchant="><svg`)
	s.wang.pressOn(limits, "limits", "amount_max", "250").has(t, english("limits.shops"), ", Shop m2")
}

func TestUnreadableShopIsNamed(t *testing.T) {
	t.Parallel()
	var down atomic.Bool
	s := newClearingSite(t)
	for _, c := range s.consoles {
		api := c.o.API
		c.o.API = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if down.Load() && strings.HasSuffix(r.URL.Path, "/m2/tasks") {
				w.WriteHeader(http.StatusConflict)
				return
			}
			api.ServeHTTP(w, r)
		})
	}
	addOwnShop(s, "m2")
	notice := english("todo.unread", "shop", "Shop m2")
	s.wang.get(todoAddress+"?merchant=m1").lacks(t, notice)
	down.Store(true)
	s.wang.get(todoAddress+"?merchant=m1").has(t, notice)
	s.wang.get(Root+"/home?merchant=").has(t, notice)
}

func TestExportInTheWrongShopIsNoticed(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	addWaitingShop(s) // with a payout on 7001
	for order, want := range map[string]bool{"7001": true, "7002": false} {
		preview := s.wang.upload("/upload/orders", "orders.csv", []byte("order_no,total,customer\n"+order+",300.00,lily\n"))
		s.wang.pressOn(preview, "import").has(t, `id="uploaded"`)
		for _, page := range []shown{preview, s.amy.get(Root + "/pay?order=" + order)} {
			if got := strings.Contains(page.html, `id="other-shop"`); got != want {
				t.Errorf("order %s at %s: warned %t, want %t", order, page.at, got, want)
			}
		}
	}
}

func TestOwnerRepliesAsHerShop(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	no := payoutAt(s.ask(s.amy, "6.00"))
	addOwnShop(s, "m2")
	ctx, id := t.Context(), domain.DisputeID(no, 1)
	s.must(s.owner().Cancel(ctx, no, "a typo"))
	s.must(s.platform().Contest(ctx, no, types.DisputeOpen{Kind: domain.DisputeOther, Side: domain.SideCustomer, Why: "too slow"}))
	page := s.wang.act(caseAddress(id), "reply", "merchant", "m1", "text", "sorry")
	page.has(t, "sorry", `<span class="badge">Merchant</span>`)
}
