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
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/ledger"
)

// addShop registers a merchant whose owner has no login.
func addShop(s *consoletest.ClearingSite, id string) client.Merchant {
	m := s.As(apitest.Platform).Merchant(id)
	s.Must(m.Put(s.T.Context(), types.MerchantPut{
		Profile: types.MerchantProfile{Name: "Shop " + id, Mode: "POP-SOP", SelfAfterSales: true, WalletOpen: true, Zone: "UTC", Currency: "CNY", Policy: "standard"},
		Owner:   &types.Operator{ID: "other", Phone: "+8613600136000"},
	}))
	return m
}

func addOwnShop(s *consoletest.ClearingSite, id string) client.Merchant {
	m := addShop(s, id)
	s.Wang.Expect(s.Wang.Get("/console/platform/merchants/"+id), "/console/platform/merchants/", `value="own"`)
	s.Wang.Confirmed(s.Wang.Post("/console/platform/merchants/"+id, "key", client.NewKey(), "do", "own"))
	return m
}

func TestRightsFollowTheOwnerOfAllShops(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	s.Must(s.Owner().SetSMSCover(t.Context(), types.SMSCover{Total: apitest.CNY("0.00")}))
	link, err := s.Owner().InviteMember(t.Context(), types.MemberInvite{Role: "finance", Account: "fay"})
	s.Must(nil, err)
	fay, _ := s.Join(link.Path, "fay")
	ask := func() consoletest.Shown { return s.Ask(s.Wang, "100.00", "merchant", "m1") }
	check := func(when string, code consoletest.Shown, sole bool) {
		t.Helper()
		page := s.EnterCode(s.Wang, code)
		if c := s.ConclusionOf(page); c.SelfApproved != sole || (c.State == domain.AwaitingApproval) == sole {
			t.Errorf("%s, the owner's payout is %s", when, c.State)
		}
		todo := s.Wang.Get("/console/todo?merchant=m1")
		if strings.Contains(page.HTML, `value="approve"`) || !sole && strings.Contains(todo.HTML, `value="approve"`) {
			t.Errorf("%s, the owner is offered an approval", when)
		}
		if upload := fay.Get("/console/upload/statement?merchant=m1"); (upload.Status == http.StatusOK) != sole {
			t.Errorf("%s, the accountant's upload has status %d", when, upload.Status)
		}
		if wallet := fay.Get("/console/wallet?merchant=m2"); strings.Contains(wallet.HTML, "Shop m2") != sole {
			t.Errorf("%s, the accountant sees the other shop: %t", when, !sole)
		}
	}
	addOwnShop(s, "m2")
	check("with two shops of their own", ask(), true)

	requested := ask()
	addShop(s, "m3")
	check("after a shop without a login", requested, false)
	s.Wang.Confirmed(s.Wang.Post("/console/platform/merchants/m3", "key", client.NewKey(), "do", "own"))
	check("after taking that shop", ask(), true)

	warned := s.Wang.Post("/console/platform/people", "key", client.NewKey(), "do", "invite", "role", "owner", "of", "m3")
	s.Wang.Expect(warned, "/console/platform/people", "So far wang owns every shop")
	s.Join(s.ShownText(s.Wang.Confirmed(warned), "link"), "li")
	check("after handing it over", ask(), false)
	s.Audited(domain.PayoutApproved{}, [2]string{`"administrator":"sole"`, `"administrator":"shared"`})
}

func TestOrderIsFoundInAnyShopOfThePerson(t *testing.T) {
	t.Parallel()
	s, ctx := consoletest.NewClearingSite(t), t.Context()
	for _, id := range []string{"m2", "m3"} {
		s.Must(addOwnShop(s, id).PutOrders(ctx, []types.OrderPut{{OrderNo: id + "-7001", OrderFacts: types.OrderFacts{Total: apitest.CNY("80.00")}}}))
	}
	s.Wang.Post("/console/team?merchant=m2", "merchant", "m2", "key", client.NewKey(), "do", "add", "id", "amy", "phone", "+8613900139000", "pays", "yes", "daily", "100")
	link, err := s.As(apitest.Platform).Merchant("m2").InviteMember(ctx, types.MemberInvite{Role: "agent", Account: "amy"})
	s.Must(nil, err)
	s.Join(link.Path, "amy")
	amy := s.LogIn("amy")
	amy.Post("/console/roles", "do", "switch", "as", "agent/m1")
	for _, at := range []string{"/console/pay?find=1&order=7001", "/console/search?q=7001"} {
		page := amy.Get(at)
		if !strings.Contains(page.HTML, `value="agent/m2/amy"`) || strings.Contains(page.HTML, "m3-7001") {
			t.Errorf("the agent at %s: %s", at, page.HTML)
		}
		page = s.Wang.Get(at + "&merchant=m1")
		if !strings.Contains(page.HTML, "m2-7001") || !strings.Contains(page.HTML, "m3-7001") || strings.Contains(page.HTML, `value="switch"`) {
			t.Errorf("the owner at %s: %s", at, page.HTML)
		}
	}
}

func TestHomeOfAllShopsHasTheOwnersReviews(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	s.EnterCode(s.Amy, s.Ask(s.Amy, "6.00", "payee_kind", "alipay", "payee", "13812340001", "payee_name", "Li Lei"))
	addOwnShop(s, "m2")
	const review = `href="/console/todo?merchant=m1#review"`
	s.Wang.Get(shell.Root+"/home?merchant=").Has(t, review, consoletest.English("todo.review"))
	addShop(s, "m3")
	s.Wang.Get(shell.Root+"/home?merchant=").Lacks(t, review)
}

func TestReportOfAllShopsNamesAnAddedReason(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	s.Wang.Confirmed(s.Wang.PressOn(s.Wang.Get(consoletest.StandardPolicy), "reasons", "new_reason", "Crushed parcel"))
	reasons := s.LatestPolicy().ReasonsAllowed
	code := reasons[len(reasons)-1]
	s.Must(nil, s.Orders(t.Context(), "crushed"))
	s.EnterCode(s.Amy, s.Amy.Act(shell.Root+"/pay", "ask", "order", "crushed", "amount", "6", "reason", code))
	addOwnShop(s, "m2")
	for _, page := range []string{"/report", "/records"} {
		s.Wang.Get(shell.Root+page+"?currency=CNY").Has(t, ">Crushed parcel<")
	}
}

// addWaitingShop gives wang a second shop, where amy's request awaits approval.
func addWaitingShop(s *consoletest.ClearingSite) (payoutNo string) {
	ctx := s.T.Context()
	shop := addOwnShop(s, "m2")
	s.Must(shop.PutOrders(ctx, []types.OrderPut{{OrderNo: "7001", OrderFacts: types.OrderFacts{State: "completed", Customer: "lily", Total: apitest.CNY("300.00")}}}))
	s.Wang.Confirmed(s.Wang.Post("/console/wallet", "merchant", "m2", "key", client.NewKey(), "do", "credit", "amount", "500", "reference", "r1"))
	s.Wang.Post("/console/team", "merchant", "m2", "key", client.NewKey(), "do", "add", "id", "amy", "phone", "+8613900139000", "pays", "yes", "per_payout", "20")
	owner := domain.Actor{Role: domain.RoleOwner}
	s.Must(s.Ledger.Do(ctx, ledger.Request{Merchant: "m2", Key: "open", Actor: owner, Command: domain.OpenService{Agreement: s.LatestPolicy().AgreementVersion}}))
	link, err := shop.InviteMember(ctx, types.MemberInvite{Role: "agent", Account: "amy"})
	s.Must(nil, err)
	s.Join(link.Path, "amy")
	amy := s.LogIn("amy")
	amy.Post("/console/roles", "do", "switch", "as", "agent/m2")
	asked := amy.PressOn(amy.Get(shell.Root+"/pay?order=7001"), "ask", "amount", "30", "reason", "quality")
	poll.Until(s.T, "the code is sent", func() bool {
		asked = amy.Get(asked.At)
		return strings.Contains(asked.HTML, `id="sandbox-code"`)
	})
	code := s.ShownText(asked, "sandbox-code")
	return consoletest.PayoutAt(amy.PressOn(asked, "confirm", "code", code))
}

func TestToDoCoversAllOwnShops(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	s.EnterCode(s.Amy, s.Ask(s.Amy, "150.00"))
	elsewhere := addWaitingShop(s)

	home := s.Wang.Get(shell.Root + "/home?merchant=")
	home.Has(t, `<b class="count">2</b>`, consoletest.English("home.all.own"))
	if got := menuOf(t, home); got != "home* todo pay orders records report wallet settings" {
		t.Errorf("the menu is %q", got)
	}
	list := consoletest.ReadDocument(t, s.Wang.Get(shell.TodoAddress+"?merchant=m1"))
	approval := list.Forms[slices.IndexFunc(list.Forms, func(f *consoletest.HtmlForm) bool { return f.Filled().Get("payout") == elsewhere })]
	s.Wang.Submit(approval, consoletest.With(approval.Filled(), "do", "approve")).Has(t, `<b class="count">1</b>`, "¥150.00")
	poll.Until(t, "the other shop's payout is paid", func() bool {
		p, err := s.As(apitest.Platform).Merchant("m2").Payout(t.Context(), elsewhere)
		return err == nil && p.Status == "PAID"
	})

	s.Must(s.As(apitest.Platform).Merchant("m2").ResolvePayout(t.Context(), elsewhere, types.Outcome{Outcome: "returned", Evidence: "a letter"}))
	s.Wang.Get(shell.TodoAddress+"?merchant=m1").Has(t, "from="+elsewhere+"&amp;merchant=m2")
	amy := s.LogIn("amy")
	amy.Post("/console/roles", "do", "switch", "as", "agent/m1")
	amy.Get(shell.TodoAddress).Has(t, `<b class="count">1</b>`, `value="agent/m2/amy"`)
}

func TestOwnerSavesLimitsWithoutAPlatform(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	page := s.Wang.Get(shell.Root + "/limits")
	page.Has(t, `id="advanced"><summary>`, `href="/console/marks"`)
	asked := s.Wang.PressOn(page, "limits", "amount_max", "250")
	asked.Has(t, consoletest.English("confirm.save_limits.effect"))
	asked.Lacks(t, consoletest.English("confirm.publish"))
	s.Wang.Confirmed(asked)
	if got := s.LatestPolicy().AmountMax.Minor; got != 250_00 {
		t.Errorf("the limit is %d", got)
	}
	s.Wang.Get(shell.Root+"/platform").Lacks(t, ">standard</td>")
	s.Wang.Get(shell.Root+"/upload/orders").Lacks(t, `value="allow"`)
	addShop(s, "m2")
	s.Wang.Get(consoletest.StandardPolicy).Lacks(t, `id="advanced"`)
}

func TestAuthenticatorProtectsEveryShopOfALogin(t *testing.T) {
	t.Parallel()
	s, ctx := consoletest.NewClearingSite(t), t.Context()
	no := addWaitingShop(s)
	code := enrolFactor(s, s.Owner())
	for _, shop := range []string{"", "m2"} {
		s.Wang.Get(shell.Root+"/account?merchant="+shop).Has(t, consoletest.English("account.factor.replace"))
	}
	s.Wang.Post(shell.Root+"/account", "merchant", "m2", "do", "enrol", parts.OwnerPasswordField, consoletest.TestPassword).HasStatus(t, http.StatusConflict)

	proveFactor(s, t, s.Wang.PressOn(s.Wang.Get(shell.TodoAddress+"?merchant=m1"), "approve"), code)
	poll.Until(t, "the other shop's payout is paid", func() bool {
		p, err := s.As(apitest.Platform).Merchant("m2").Payout(ctx, no)
		return err == nil && p.Status == "PAID"
	})
}

func TestHomeAndLimitsNameBothShops(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	addWaitingShop(s)
	s.Wang.PressOn(s.Wang.Get(shell.Root+"/service?merchant=m2"), "suspend")
	s.Wang.Get(shell.Root+"/home?merchant=").Has(t, "¥470.00", "Shop m2: "+consoletest.English("home.suspended"))
	limits := s.Wang.Get(shell.Root + "/limits?merchant=")
	limits.Has(t, consoletest.English("limits.shops"), ", Shop m2", `href="/console/home?merchant="><svg`)
	s.Wang.PressOn(limits, "limits", "amount_max", "250").Has(t, consoletest.English("limits.shops"), ", Shop m2")
}

func TestUnreadableShopIsNamed(t *testing.T) {
	t.Parallel()
	var down atomic.Bool
	s := consoletest.NewClearingSite(t)
	for _, c := range s.Consoles {
		api := c.Options.API
		c.Options.API = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if down.Load() && strings.HasSuffix(r.URL.Path, "/m2/tasks") {
				w.WriteHeader(http.StatusConflict)
				return
			}
			api.ServeHTTP(w, r)
		})
	}
	addOwnShop(s, "m2")
	notice := consoletest.English("todo.unread", "shop", "Shop m2")
	s.Wang.Get(shell.TodoAddress+"?merchant=m1").Lacks(t, notice)
	down.Store(true)
	s.Wang.Get(shell.TodoAddress+"?merchant=m1").Has(t, notice)
	s.Wang.Get(shell.Root+"/home?merchant=").Has(t, notice)
}

func TestExportInTheWrongShopIsNoticed(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	addWaitingShop(s) // with a payout on 7001
	for order, want := range map[string]bool{"7001": true, "7002": false} {
		preview := s.Wang.Upload("/upload/orders", "orders.csv", []byte("order_no,total,customer\n"+order+",300.00,lily\n"))
		s.Wang.PressOn(preview, "import").Has(t, `id="uploaded"`)
		for _, page := range []consoletest.Shown{preview, s.Amy.Get(shell.Root + "/pay?order=" + order)} {
			if got := strings.Contains(page.HTML, `id="other-shop"`); got != want {
				t.Errorf("order %s at %s: warned %t, want %t", order, page.At, got, want)
			}
		}
	}
}

func TestOwnerRepliesAsHerShop(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	no := consoletest.PayoutAt(s.Ask(s.Amy, "6.00"))
	addOwnShop(s, "m2")
	ctx, id := t.Context(), domain.DisputeID(no, 1)
	s.Must(s.Owner().Cancel(ctx, no, "a typo"))
	s.Must(s.Platform().Contest(ctx, no, types.DisputeOpen{Kind: domain.DisputeOther, Side: domain.SideCustomer, Why: "too slow"}))
	page := s.Wang.Act(parts.CaseAddress(id), "reply", "merchant", "m1", "text", "sorry")
	page.Has(t, "sorry", `<span class="badge">Merchant</span>`)
}
