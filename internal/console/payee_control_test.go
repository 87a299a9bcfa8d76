package console

import (
	"strings"
	"testing"

	"golang.org/x/net/html"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

// The approver, and whoever reads the records, sees the masked account and that it is not the order's.
func TestPayeeIsShown(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	asked, err := s.As(apitest.Agent).Merchant("m1").RequestPayout(t.Context(), types.PayoutRequest{
		Money: apitest.CNY("5.00"), Reason: "shipping", OrderNo: "o1", Payee: "bank:6222021111229876, Fu Friend",
	})
	if err != nil {
		t.Fatal(err)
	}
	no := asked.Value.PayoutNo
	owner := s.as(apitest.Owner)
	owner.get(Root+"/records").lacks(t, english("records.other_account")) // it replaces none
	for _, path := range []string{"/pay/" + no, "/records/" + no} {
		page := owner.get(Root + path).html
		if !strings.Contains(page, `Bank ****9876, F** <span class="badge wait">`) || strings.Contains(page, "Fu Friend") {
			t.Errorf("%s does not show the masked and marked account:\n%s", path, page)
		}
	}
	const marked = "Bank ****9876, F** (not on the order)"
	if page := owner.get(Root + "/records/" + no + "/replay").html; !strings.Contains(page, marked) {
		t.Errorf("the replay does not show the account:\n%s", page)
	} else if lead, folded, _ := strings.Cut(page, "<details><summary>"); !strings.Contains(lead, say("en", "requires.PAYEE_NOT_ON_ORDER")) || !strings.Contains(folded, say("en", "requires.INSUFFICIENT_BALANCE")) {
		t.Errorf("the replay does not lead with the deciding rule and fold the passed checks:\n%s", page)
	}
	if page := owner.post(Root+"/records/"+no, "do", "approve", "payout", no).html; !strings.Contains(page, `id="effect"`) || !strings.Contains(page, `Bank ****9876, F** <span class="badge wait">`) || strings.Count(page, "****9876") != 1 {
		t.Errorf("the confirmation of the approval does not show the account:\n%s", page)
	}
}

const (
	orderCard     = "bank:6222020000001234, 王小明"
	lookalikeCard = "bank:6222029999991234, 王大锤"
	maskedCard    = "Bank ****1234, 王**"
)

var replacedMark = ` <span class="badge wait">` + heading("label.payee_origin.replaced") + "</span>"

// newCardShop has the orders c1 to c3 of different customers, which all name orderCard.
func newCardShop(t *testing.T) *formSite {
	s := newFormSite(t, openShop)
	for _, no := range []string{"c1", "c2", "c3"} {
		s.must(nil, s.platform().PutOrder(t.Context(), no, types.OrderFacts{State: "completed", Customer: "buyer-" + no, Payee: orderCard, Total: apitest.CNY("300.00")}))
	}
	return s
}

func TestApproverComparesAccounts(t *testing.T) {
	t.Parallel()
	s := newCardShop(t)
	var no string
	for _, order := range []string{"c1", "c2"} {
		asked, err := s.As(apitest.Agent).Merchant("m1").RequestPayout(t.Context(), types.PayoutRequest{Money: apitest.CNY("5.00"), Reason: "shipping", OrderNo: order, Payee: lookalikeCard})
		s.must(nil, err)
		no = asked.Value.PayoutNo
	}
	// The comparison is with the order as it was at the request.
	s.must(nil, s.platform().PutOrder(t.Context(), "c2", types.OrderFacts{State: "completed", Customer: "buyer-c2", Payee: "wechat:oLater", Total: apitest.CNY("300.00")}))
	owner := s.session(apitest.Owner)
	want := []string{maskedCard + replacedMark, english("payee.of_order", "account", maskedCard), english("payee.lookalike"), english("payee.others", "n", 1) + "<"}
	owner.get(Root+"/records/"+no).has(t, want...)
	owner.post(Root+"/records/"+no, "do", "approve", "payout", no).has(t, want...)
	owner.get(Root+"/todo").has(t, maskedCard+replacedMark)
	owner.get(Root+"/records").has(t, english("records.other_account"))
}

func TestPayeeBeforePaying(t *testing.T) {
	t.Parallel()
	owner := newCardShop(t).session(apitest.Owner)
	owner.get(Root+"/pay?order=c1").has(t, maskedCard)
	owner.post(Root+"/pay", "do", "ask", "order", "c1", "amount", "1.00", "reason", "shipping").has(t, `id="effect"`, "<dd>"+maskedCard+"</dd>")

	added := `Alipay fri****@example.com, 李** <span class="badge wait">` + heading("label.payee_origin.added") + "</span>"
	table := "order_no\tamount\treason\tpayee\nc1\t1.00\tshipping\t\nc2\t2.00\tshipping\t" + lookalikeCard + "\no1\t3.00\tshipping\talipay:friendly@example.com, 李四\n"
	judged := readDocument(t, owner.post(Root+"/several", "do", "judge", "table", table))
	count := english("several.not_on_order") + "</dt><dd>2</dd>"
	judged.has(t, "<small>"+maskedCard+"</small>", maskedCard+replacedMark, added, count)
	for _, f := range judged.forms {
		if attribute(f.node, "id") == "several" {
			judged = owner.submit(f, with(f.values(func(*html.Node) bool { return true }), "do", "ask"))
		}
	}
	judged.has(t, `id="effect"`, maskedCard+replacedMark, added, count)
}
