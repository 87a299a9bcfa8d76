package pay

import (
	"strings"
	"testing"

	"golang.org/x/net/html"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// The approver, and whoever reads the records, sees the masked account and that it is not the order's.
func TestPayeeIsShown(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	asked, err := s.As(apitest.Agent).Merchant("m1").RequestPayout(t.Context(), types.PayoutRequest{
		Money: apitest.CNY("5.00"), Reason: "shipping", OrderNo: "o1", Payee: "bank:6222021111229876, Fu Friend",
	})
	if err != nil {
		t.Fatal(err)
	}
	no := asked.Value.PayoutNo
	owner := s.BrowserAs(apitest.Owner)
	owner.Get(shell.Root+"/records").Lacks(t, consoletest.English("records.other_account")) // it replaces none
	for _, path := range []string{"/pay/" + no, "/records/" + no} {
		page := owner.Get(shell.Root + path).HTML
		if !strings.Contains(page, `Bank ****9876, F** <span class="badge wait">`) || strings.Contains(page, "Fu Friend") {
			t.Errorf("%s does not show the masked and marked account:\n%s", path, page)
		}
	}
	const marked = "Bank ****9876, F** (not on the order)"
	if page := owner.Get(shell.Root + "/records/" + no + "/replay").HTML; !strings.Contains(page, marked) {
		t.Errorf("the replay does not show the account:\n%s", page)
	} else if lead, folded, _ := strings.Cut(page, "<details><summary>"); !strings.Contains(lead, display.Say("en", "requires.PAYEE_NOT_ON_ORDER")) || !strings.Contains(folded, display.Say("en", "requires.INSUFFICIENT_BALANCE")) {
		t.Errorf("the replay does not lead with the deciding rule and fold the passed checks:\n%s", page)
	}
	if page := owner.Post(shell.Root+"/records/"+no, "do", "approve", "payout", no).HTML; !strings.Contains(page, `id="effect"`) || !strings.Contains(page, `Bank ****9876, F** <span class="badge wait">`) || strings.Count(page, "****9876") != 1 {
		t.Errorf("the confirmation of the approval does not show the account:\n%s", page)
	}
}

var replacedMark = ` <span class="badge wait">` + consoletest.Heading("label.payee_origin.replaced") + "</span>"

func TestApproverComparesAccounts(t *testing.T) {
	t.Parallel()
	s := consoletest.NewCardShop(t)
	var no string
	for _, order := range []string{"c1", "c2"} {
		asked, err := s.As(apitest.Agent).Merchant("m1").RequestPayout(t.Context(), types.PayoutRequest{Money: apitest.CNY("5.00"), Reason: "shipping", OrderNo: order, Payee: consoletest.LookalikeCard})
		s.Must(nil, err)
		no = asked.Value.PayoutNo
	}
	// The comparison is with the order as it was at the request.
	s.Must(nil, s.Platform().PutOrder(t.Context(), "c2", types.OrderFacts{State: "completed", Customer: "buyer-c2", Payee: "wechat:oLater", Total: apitest.CNY("300.00")}))
	owner := s.Session(apitest.Owner)
	want := []string{consoletest.MaskedCard + replacedMark, consoletest.English("payee.of_order", "account", consoletest.MaskedCard), consoletest.English("payee.lookalike"), consoletest.English("payee.others", "n", 1) + "<"}
	owner.Get(shell.Root+"/records/"+no).Has(t, want...)
	owner.Post(shell.Root+"/records/"+no, "do", "approve", "payout", no).Has(t, want...)
	owner.Get(shell.Root+"/todo").Has(t, consoletest.MaskedCard+replacedMark)
	owner.Get(shell.Root+"/records").Has(t, consoletest.English("records.other_account"))
}

func TestPayeeBeforePaying(t *testing.T) {
	t.Parallel()
	owner := consoletest.NewCardShop(t).Session(apitest.Owner)
	owner.Get(shell.Root+"/pay?order=c1").Has(t, consoletest.MaskedCard)
	owner.Post(shell.Root+"/pay", "do", "ask", "order", "c1", "amount", "1.00", "reason", "shipping").Has(t, `id="effect"`, "<dd>"+consoletest.MaskedCard+"</dd>")

	added := `Alipay fri****@example.com, 李** <span class="badge wait">` + consoletest.Heading("label.payee_origin.added") + "</span>"
	table := "order_no\tamount\treason\tpayee\nc1\t1.00\tshipping\t\nc2\t2.00\tshipping\t" + consoletest.LookalikeCard + "\no1\t3.00\tshipping\talipay:friendly@example.com, 李四\n"
	judged := consoletest.ReadDocument(t, owner.Post(shell.Root+"/several", "do", "judge", "table", table))
	count := consoletest.English("several.not_on_order") + "</dt><dd>2</dd>"
	judged.Has(t, "<small>"+consoletest.MaskedCard+"</small>", consoletest.MaskedCard+replacedMark, added, count)
	for _, f := range judged.Forms {
		if htmlform.Attribute(f.Node, "id") == "several" {
			judged = owner.Submit(f, consoletest.With(f.Values(func(*html.Node) bool { return true }), "do", "ask"))
		}
	}
	judged.Has(t, `id="effect"`, consoletest.MaskedCard+replacedMark, added, count)
}
