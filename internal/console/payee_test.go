package console

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// A payout whose customer has to confirm shows what they confirm with: a link, or a text that
// no browser takes for one.
func TestWaitsForTheCustomer(t *testing.T) {
	t.Parallel()
	var book *ledger.Ledger
	s := consoletest.NewSiteWith(t, func(o *api.Options) { book = o.Ledger }, nil)
	if err := s.Shop(t.Context()); err != nil {
		t.Fatal(err)
	}
	s.Bank.Script("", sandbox.Fault{Kind: sandbox.Hold})
	ctx, amy := t.Context(), s.As(apitest.Agent).Merchant("m1")
	asked, err := amy.RequestPayout(ctx, types.PayoutRequest{Money: apitest.CNY("5.00"), Reason: "shipping", OrderNo: "o1"})
	if err != nil {
		t.Fatal(err)
	}
	no := asked.Value.PayoutNo
	code, err := s.Code(ctx, no)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := amy.Confirm(ctx, no, code); err != nil {
		t.Fatal(err)
	}
	browser := s.BrowserAs(apitest.Agent)
	for i, want := range []string{`<a href="https://shop.example/c?a=1&amp;b=2"`, `<code>javascript:alert(1)</code>`} {
		link := []string{"https://shop.example/c?a=1&b=2", "javascript:alert(1)"}[i]
		for {
			receipt, err := book.Do(ctx, ledger.Request{
				Merchant: "m1", Key: link + asked.Value.EffectiveAt.String() + string(rune('a'+i)), Actor: domain.Actor{Role: domain.RoleProcessor},
				Command: domain.RecordPayeeAsked{Payout: no, Link: link},
			})
			if err != nil {
				t.Fatal(err)
			}
			if receipt.Refusal() == nil {
				break
			}
			i += 2 // it is not with its rail yet: another key
		}
		for _, at := range []string{"/console/pay/", "/console/records/"} {
			page := browser.Get(at + no)
			if !strings.Contains(page.HTML, consoletest.Fragment("step.PayeeAsked")) && !strings.Contains(page.HTML, consoletest.English("todo.customer")) {
				t.Errorf("%s%s does not say that it waits: %s", at, no, page.HTML)
			}
			if named := strings.Contains(page.HTML, "amends rails cancel"); named == strings.HasPrefix(link, "https://") {
				t.Errorf("%s with %s names the way out: %t", at, link, named)
			}
			if !strings.Contains(page.HTML, want) {
				t.Errorf("the page lacks %s: %s", want, page.HTML)
			}
		}
	}
}
