package console

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// A double click, the back button and a reload send a form again, and a second tab asks
// for the same: the customer is paid once. Who means it twice says so.
func TestPayOnce(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	b := s.BrowserAs(apitest.Agent)
	ask := func(key string, more ...string) consoletest.Shown {
		return b.Post("/console/pay", append([]string{"key", key, "merchant", "m1", "order", "o1", "amount", "12.30", "reason", "shipping", "do", "ask"}, more...)...)
	}
	first, again := ask("one"), ask("one")
	if first.Status != http.StatusOK || !strings.HasPrefix(first.At, "/console/records/P") || again.At != first.At {
		t.Fatalf("%s, then %s", first.At, again.At)
	}
	no := strings.TrimPrefix(first.At, "/console/records/")
	tab := ask("two")
	if tab.Status < 400 || !strings.Contains(tab.HTML, `name="unpaid" value="`+parts.AdditionalPrefix+no+`"`) || !strings.Contains(tab.HTML, `value="12.30"`) {
		t.Errorf("a second tab: %d at %s: %s", tab.Status, tab.At, tab.HTML)
	}
	if all := consoletest.Listed(b.Get("/console/records?status=AWAITING_SMS")); len(all) != 1 {
		t.Errorf("%v wait for a code", all)
	}
	if meant := ask("three", "unpaid", parts.AdditionalPrefix+no); !strings.HasPrefix(meant.At, "/console/records/P") || meant.At == first.At {
		t.Errorf("meant twice: %d at %s: %s", meant.Status, meant.At, meant.HTML)
	}
}

// People copy the whole text message.
func TestPastedCode(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	b := s.BrowserAs(apitest.Agent)
	asked := b.Post("/console/pay", "key", "one", "merchant", "m1", "order", "o1", "amount", "12.30", "reason", "shipping", "do", "ask")
	code, err := s.Code(t.Context(), strings.TrimPrefix(asked.At, "/console/records/"))
	if err != nil {
		t.Fatal(err)
	}
	paid := b.Post(asked.At, "key", "two", "merchant", "m1", "do", "confirm", "code", "【小店】您正在确认一笔打款，验证码"+code)
	if paid.Status != http.StatusOK || strings.Contains(paid.HTML, `name="code"`) {
		t.Errorf("%d: %s", paid.Status, paid.HTML)
	}
}

func TestOrderSummarySeparatesPaidFromInProgress(t *testing.T) {
	t.Parallel()
	b := consoletest.NewSite(t).BrowserAs(apitest.Agent)
	b.Post("/console/pay", "key", "one", "order", "o1", "amount", "12.30", "reason", "shipping", "do", "ask")
	page := b.Get("/console/pay?order=o1")
	for name, amount := range map[string]string{"pay.given": "0.00", "records.group.open": "12.30"} {
		_, figure, _ := strings.Cut(page.HTML, "<dt>"+display.Say(explain.English, name)+"</dt>")
		if figure, _, _ = strings.Cut(figure, "</dd>"); !strings.Contains(figure, "¥"+amount) {
			t.Errorf("%s is %q, want %s", name, figure, amount)
		}
	}
}

// The hint's maximum is the largest amount that is not refused.
func TestAmountHintIncludesApproval(t *testing.T) {
	t.Parallel()
	b := consoletest.NewSite(t).BrowserAs(apitest.Agent)
	hint := regexp.MustCompile(`¥([\d,]+)\.00 with approval`).FindStringSubmatch(b.Get("/console/pay?order=o1").HTML)
	if hint == nil {
		t.Fatal("the hint names no maximum with approval")
	}
	for amount, want := range map[string]string{hint[1] + ".00": "pay.judged.approval", hint[1] + ".01": "pay.judged.no", "0": "pay.amount.positive"} {
		b.Post("/console/pay", "key", "k", "order", "o1", "amount", amount, "reason", "shipping", "do", "check").Has(t, display.Say(explain.English, want))
	}
}

func TestPayKeepsTheTicket(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	if err := s.Orders(t.Context(), "A-770012"); err != nil {
		t.Fatal(err)
	}
	b := s.BrowserAs(apitest.Agent)
	b.Get("/console/pay?external=T-1").Has(t, `name="external" value="T-1"`)
	b.Get("/console/pay?order=0012&external=T-1").Has(t, "&amp;external=T-1")
	form := b.Get("/console/pay?order=0012&find=yes&external=T-1")
	asked := b.PressOn(form, "ask", "amount", "12.30", "reason", "shipping")
	if found := consoletest.Listed(b.Get("/console/records?search=T-1")); len(found) != 1 {
		t.Errorf("the ticket finds %v after %d at %s", found, asked.Status, asked.At)
	}
}
