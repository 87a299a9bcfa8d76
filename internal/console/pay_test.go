package console

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// A double click, the back button and a reload send a form again, and a second tab asks
// for the same: the customer is paid once. Who means it twice says so.
func TestPayOnce(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	b := s.as(apitest.Agent)
	ask := func(key string, more ...string) shown {
		return b.post("/console/pay", append([]string{"key", key, "merchant", "m1", "order", "o1", "amount", "12.30", "reason", "shipping", "do", "ask"}, more...)...)
	}
	first, again := ask("one"), ask("one")
	if first.status != http.StatusOK || !strings.HasPrefix(first.at, "/console/records/P") || again.at != first.at {
		t.Fatalf("%s, then %s", first.at, again.at)
	}
	no := strings.TrimPrefix(first.at, "/console/records/")
	tab := ask("two")
	if tab.status < 400 || !strings.Contains(tab.html, `name="unpaid" value="`+additionalPrefix+no+`"`) || !strings.Contains(tab.html, `value="12.30"`) {
		t.Errorf("a second tab: %d at %s: %s", tab.status, tab.at, tab.html)
	}
	if all := listed(b.get("/console/records?status=AWAITING_SMS")); len(all) != 1 {
		t.Errorf("%v wait for a code", all)
	}
	if meant := ask("three", "unpaid", additionalPrefix+no); !strings.HasPrefix(meant.at, "/console/records/P") || meant.at == first.at {
		t.Errorf("meant twice: %d at %s: %s", meant.status, meant.at, meant.html)
	}
}

// People copy the whole text message.
func TestPastedCode(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	b := s.as(apitest.Agent)
	asked := b.post("/console/pay", "key", "one", "merchant", "m1", "order", "o1", "amount", "12.30", "reason", "shipping", "do", "ask")
	code, err := s.Code(t.Context(), strings.TrimPrefix(asked.at, "/console/records/"))
	if err != nil {
		t.Fatal(err)
	}
	paid := b.post(asked.at, "key", "two", "merchant", "m1", "do", "confirm", "code", "【小店】您正在确认一笔打款，验证码"+code)
	if paid.status != http.StatusOK || strings.Contains(paid.html, `name="code"`) {
		t.Errorf("%d: %s", paid.status, paid.html)
	}
}

func TestOrderSummarySeparatesPaidFromInProgress(t *testing.T) {
	t.Parallel()
	b := newSite(t).as(apitest.Agent)
	b.post("/console/pay", "key", "one", "order", "o1", "amount", "12.30", "reason", "shipping", "do", "ask")
	page := b.get("/console/pay?order=o1")
	for name, amount := range map[string]string{"pay.given": "0.00", "records.group.open": "12.30"} {
		_, figure, _ := strings.Cut(page.html, "<dt>"+say(explain.English, name)+"</dt>")
		if figure, _, _ = strings.Cut(figure, "</dd>"); !strings.Contains(figure, "¥"+amount) {
			t.Errorf("%s is %q, want %s", name, figure, amount)
		}
	}
}

// The hint's maximum is the largest amount that is not refused.
func TestAmountHintIncludesApproval(t *testing.T) {
	t.Parallel()
	b := newSite(t).as(apitest.Agent)
	hint := regexp.MustCompile(`¥([\d,]+)\.00 with approval`).FindStringSubmatch(b.get("/console/pay?order=o1").html)
	if hint == nil {
		t.Fatal("the hint names no maximum with approval")
	}
	for amount, want := range map[string]string{hint[1] + ".00": "pay.judged.approval", hint[1] + ".01": "pay.judged.no", "0": "pay.amount.positive"} {
		b.post("/console/pay", "key", "k", "order", "o1", "amount", amount, "reason", "shipping", "do", "check").has(t, say(explain.English, want))
	}
}

func TestPayKeepsTheTicket(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	if err := s.Orders(t.Context(), "A-770012"); err != nil {
		t.Fatal(err)
	}
	b := s.as(apitest.Agent)
	b.get("/console/pay?external=T-1").has(t, `name="external" value="T-1"`)
	b.get("/console/pay?order=0012&external=T-1").has(t, "&amp;external=T-1")
	form := b.get("/console/pay?order=0012&find=yes&external=T-1")
	asked := b.pressOn(form, "ask", "amount", "12.30", "reason", "shipping")
	if found := listed(b.get("/console/records?search=T-1")); len(found) != 1 {
		t.Errorf("the ticket finds %v after %d at %s", found, asked.status, asked.at)
	}
}
