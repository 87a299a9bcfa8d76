package report

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

const (
	glassTeapot = "高硼硅耐热玻璃茶壶家用泡茶壶过滤花茶壶电陶炉煮茶器套装 600ml"
	teaTin      = "2026 新茶明前特级西湖龙井绿茶 250g 罐装"
)

// teaShop has sold 8 teapots, each with another article, and 200 tins. It has paid for four
// teapots' orders and three tins.
func teaShop(s *consoletest.Site) {
	placed := clocktest.Now().Add(-time.Minute)
	var all []types.OrderPut
	for i := range 208 {
		articles := []string{teaTin}
		if i < 8 {
			articles = []string{glassTeapot, []string{"Bamboo tray", "Tea towel", "Strainer", "Coaster"}[i%4]}
		} else if i%4 == 0 {
			articles = append(articles, "Tea towel")
		}
		all = append(all, types.OrderPut{OrderNo: fmt.Sprint("tea-", i), OrderFacts: types.OrderFacts{
			State: "completed", Customer: fmt.Sprint("buyer", i), Articles: &articles, Total: apitest.CNY("100.00"), PlacedAt: &placed,
		}})
	}
	if _, err := s.As(apitest.Platform).Merchant("m1").PutOrders(s.T.Context(), all); err != nil {
		s.T.Fatal(err)
	}
	for _, i := range []int{0, 1, 2, 3, 4, 9, 10, 11} {
		s.Pay(fmt.Sprint("tea-", i), "10.00")
	}
}

func TestReportNamesTheUnusualArticle(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	teaShop(s)
	b := s.BrowserAs(apitest.Owner)
	page := b.Get(shell.Root + "/report?by=item")
	named := consoletest.LinksOf(page, `<ol><li>`, "")
	if len(named) != 1 || strings.Count(page.HTML, "above the shop") != 1 || !strings.Contains(s.ShownText(page, "unusual"), glassTeapot) {
		t.Fatalf("it names %q: %s", named, s.ShownText(page, "unusual"))
	}
	page.Has(t, "62.50", "3.85", "23.46")
	list := b.Get(named[0])
	if list.Has(t, "25.00"); len(consoletest.Listed(list)) != 5 {
		t.Errorf("the teapot's list has %v", consoletest.Listed(list))
	}
	for sort, first := range map[string]string{"net": teaTin, "orders": teaTin, "payouts": glassTeapot, "rate": glassTeapot} {
		_, rows, _ := strings.Cut(b.Get(shell.Root+"/report?by=item&sort="+sort).HTML, "<tbody>")
		if row, _, _ := strings.Cut(rows, "</tr>"); !strings.Contains(row, first) {
			t.Errorf("by %s, the first row is %s", sort, row)
		}
	}
	if found := consoletest.Listed(b.Get(shell.Root + "/records?item_part=BAMBOO")); len(found) != 2 {
		t.Errorf("a part of a name finds %v", found)
	}
}

func TestAgentChoosesTheArticle(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	teaShop(s)
	b, shop := s.BrowserAs(apitest.Agent), s.As(apitest.Platform).Merchant("m1")
	b.Get(shell.Root+"/pay?order=tea-13").Lacks(t, `name="article"`)
	asked := b.PressOn(b.Get(shell.Root+"/pay?order=tea-7"), "ask", "amount", "30.00", "reason", "quality", "article", "Coaster")
	disputed := s.Send(types.PayoutRequest{OrderNo: "tea-3", Money: apitest.CNY("1.00"), Reason: "other", Article: "Coaster"}, "PAID")
	if _, err := shop.Contest(t.Context(), disputed, types.DisputeOpen{Why: "too little"}); err != nil {
		t.Fatal(err)
	}
	b.Get(shell.Root+"/pay?order=tea-3&case="+disputed+"-D1").Has(t, `value="Coaster" checked`)
	no := consoletest.PayoutAt(asked)
	if got := s.Payout(no).Article; got != "Coaster" {
		t.Fatalf("the payout is for %q", got)
	}
	if slices.Contains(consoletest.Listed(b.Get(shell.Root+"/records?item_part=600ml")), no) {
		t.Error("the payout counts for the teapot too")
	}
	story, err := shop.PayoutEvents(t.Context(), no)
	text, _ := json.Marshal(story)
	if err != nil || strings.Contains(string(text), "Coaster") || !strings.Contains(string(text), `"article"`) {
		t.Errorf("the log has %s: %v", text, err)
	}

	q := types.PayoutRequest{OrderNo: "tea-6", Money: apitest.CNY("3.00"), Reason: "quality", Article: "Coaster"}
	_, err = s.As(apitest.Agent).Merchant("m1").RequestPayout(t.Context(), q, client.WithKey("other"))
	if p, ok := errors.AsType[*types.Problem](err); !ok || p.Status != http.StatusBadRequest {
		t.Errorf("another order's article: %v", err)
	}
}
