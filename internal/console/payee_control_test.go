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
	s := NewSite(t)
	asked, err := s.As(apitest.Agent).Merchant("m1").RequestPayout(t.Context(), types.PayoutRequest{
		Money: apitest.CNY("5.00"), Reason: "shipping", OrderNo: "o1", Payee: "bank:6222021111229876, Fu Friend",
	})
	if err != nil {
		t.Fatal(err)
	}
	no := asked.Value.PayoutNo
	owner := s.BrowserAs(apitest.Owner)
	owner.Get(Root+"/records").Lacks(t, English("records.other_account")) // it replaces none
	for _, path := range []string{"/pay/" + no, "/records/" + no} {
		page := owner.Get(Root + path).HTML
		if !strings.Contains(page, `Bank ****9876, F** <span class="badge wait">`) || strings.Contains(page, "Fu Friend") {
			t.Errorf("%s does not show the masked and marked account:\n%s", path, page)
		}
	}
	const marked = "Bank ****9876, F** (not on the order)"
	if page := owner.Get(Root + "/records/" + no + "/replay").HTML; !strings.Contains(page, marked) {
		t.Errorf("the replay does not show the account:\n%s", page)
	} else if lead, folded, _ := strings.Cut(page, "<details><summary>"); !strings.Contains(lead, Say("en", "requires.PAYEE_NOT_ON_ORDER")) || !strings.Contains(folded, Say("en", "requires.INSUFFICIENT_BALANCE")) {
		t.Errorf("the replay does not lead with the deciding rule and fold the passed checks:\n%s", page)
	}
	if page := owner.Post(Root+"/records/"+no, "do", "approve", "payout", no).HTML; !strings.Contains(page, `id="effect"`) || !strings.Contains(page, `Bank ****9876, F** <span class="badge wait">`) || strings.Count(page, "****9876") != 1 {
		t.Errorf("the confirmation of the approval does not show the account:\n%s", page)
	}
}

// Two cards with the same mask.
const (
	orderCard     = "bank:6222020000001234, 王小明"
	LookalikeCard = "bank:6222029999991234, 王大锤"
	MaskedCard    = "Bank ****1234, 王**"
)

var replacedMark = ` <span class="badge wait">` + Heading("label.payee_origin.replaced") + "</span>"

// NewCardShop has the orders c1 to c3 of different customers, which all name orderCard.
func NewCardShop(t *testing.T) *FormSite {
	s := NewFormSite(t, OpenShop)
	for _, no := range []string{"c1", "c2", "c3"} {
		s.Must(nil, s.Platform().PutOrder(t.Context(), no, types.OrderFacts{State: "completed", Customer: "buyer-" + no, Payee: orderCard, Total: apitest.CNY("300.00")}))
	}
	return s
}

func TestApproverComparesAccounts(t *testing.T) {
	t.Parallel()
	s := NewCardShop(t)
	var no string
	for _, order := range []string{"c1", "c2"} {
		asked, err := s.As(apitest.Agent).Merchant("m1").RequestPayout(t.Context(), types.PayoutRequest{Money: apitest.CNY("5.00"), Reason: "shipping", OrderNo: order, Payee: LookalikeCard})
		s.Must(nil, err)
		no = asked.Value.PayoutNo
	}
	// The comparison is with the order as it was at the request.
	s.Must(nil, s.Platform().PutOrder(t.Context(), "c2", types.OrderFacts{State: "completed", Customer: "buyer-c2", Payee: "wechat:oLater", Total: apitest.CNY("300.00")}))
	owner := s.Session(apitest.Owner)
	want := []string{MaskedCard + replacedMark, English("payee.of_order", "account", MaskedCard), English("payee.lookalike"), English("payee.others", "n", 1) + "<"}
	owner.Get(Root+"/records/"+no).Has(t, want...)
	owner.Post(Root+"/records/"+no, "do", "approve", "payout", no).Has(t, want...)
	owner.Get(Root+"/todo").Has(t, MaskedCard+replacedMark)
	owner.Get(Root+"/records").Has(t, English("records.other_account"))
}

func TestPayeeBeforePaying(t *testing.T) {
	t.Parallel()
	owner := NewCardShop(t).Session(apitest.Owner)
	owner.Get(Root+"/pay?order=c1").Has(t, MaskedCard)
	owner.Post(Root+"/pay", "do", "ask", "order", "c1", "amount", "1.00", "reason", "shipping").Has(t, `id="effect"`, "<dd>"+MaskedCard+"</dd>")

	added := `Alipay fri****@example.com, 李** <span class="badge wait">` + Heading("label.payee_origin.added") + "</span>"
	table := "order_no\tamount\treason\tpayee\nc1\t1.00\tshipping\t\nc2\t2.00\tshipping\t" + LookalikeCard + "\no1\t3.00\tshipping\talipay:friendly@example.com, 李四\n"
	judged := ReadDocument(t, owner.Post(Root+"/several", "do", "judge", "table", table))
	count := English("several.not_on_order") + "</dt><dd>2</dd>"
	judged.Has(t, "<small>"+MaskedCard+"</small>", MaskedCard+replacedMark, added, count)
	for _, f := range judged.Forms {
		if Attribute(f.Node, "id") == "several" {
			judged = owner.Submit(f, With(f.Values(func(*html.Node) bool { return true }), "do", "ask"))
		}
	}
	judged.Has(t, `id="effect"`, MaskedCard+replacedMark, added, count)
}
