package orders

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestOrderByHand(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	b, m := s.BrowserAs(apitest.Platform), s.As(apitest.Platform).Merchant("m1")
	want := func(total, refunded, state string) {
		t.Helper()
		o, err := m.Order(t.Context(), "H1")
		if err != nil || o.Paid.Amount != total || o.Refunded.Amount != refunded || o.State != state || o.Item != "Mug" || o.Customer == "" || !strings.Contains(o.Payee, "1111") || o.PlacedAt == nil {
			t.Fatalf("got %+v, %v; want %s, %s refunded, %s", o, err, total, refunded, state)
		}
	}
	add := b.Get(shell.Root + "/edit/order?merchant=m1")
	b.PressOn(add, "save", "order_no", "o1", "total", "80").Has(t, `id="e-order_no"`)
	b.PressOn(add, "save", "order_no", "H1", "total", "80", "item", "Mug", "customer_account", "lily",
		"payee_kind", "bank", "payee", "4111111111111111", "payee_name", "Lily Chen")
	want("80.00", "0.00", "completed")

	edit := b.Get(shell.Root + "/edit/order?merchant=m1&order=H1")
	refund := apitest.CNY("30.00") // arrives while the form is open
	update := types.OrderPut{OrderNo: "H1", OrderFacts: types.OrderFacts{Total: refund, Refunded: &refund}, Merge: &types.OrderMerge{Keep: []string{"total", "state", "customer", "payee", "placed_at"}}}
	if _, err := m.PutOrders(t.Context(), []types.OrderPut{update}); err != nil {
		t.Fatal(err)
	}
	b.PressOn(edit, "save", "total", "90")
	want("90.00", "30.00", "completed")
	b.PressOn(b.Get(edit.At), "save", "refunded", "90.01").Has(t, `id="e-refunded"`)
	b.PressOn(add, "save", "order_no", "H2", "total", "80", "refunded", "81").Has(t, `id="e-refunded"`)
	want("90.00", "30.00", "completed")
	b.PressOn(b.Get(edit.At), "save", "refunded", "3", "state", "cancelled")
	want("90.00", "3.00", "cancelled")

	update.State, update.Merge.Keep = "completed", []string{"total", "customer", "payee", "placed_at"}
	update.Version = "2" // newer, but it says nothing new
	if _, err := m.PutOrders(t.Context(), []types.OrderPut{update}); err != nil {
		t.Fatal(err)
	}
	want("90.00", "3.00", "cancelled")
}

func TestUploadAsksAndRemembers(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	b := s.BrowserAs(apitest.Platform)
	const header = "订单号,实付金额,当前状态,退款合计\n"
	page := b.Upload("/upload/orders", "a.csv", []byte(header+"U1,80,已取消,0\n"))
	if asked := consoletest.ErrorsOn(t, page); !strings.Contains(asked, "当前状态") || !strings.Contains(asked, "退款合计") || strings.Contains(page.HTML, `value="import"`) {
		t.Fatalf("the upload does not ask: %s", page.HTML)
	}
	b.PressOn(b.PressOn(page, "preview", "column_2", "state", "column_3", "-"), "import").Has(t, `id="uploaded"`)

	page = b.Upload("/upload/orders", "b.csv", []byte(header+"U2,80,已取消,0\n"))
	page.Has(t, `id="recalled"`)
	b.PressOn(page, "import").Has(t, `id="uploaded"`)
	if o, err := s.As(apitest.Owner).Merchant("m1").Order(t.Context(), "U2"); err != nil || o.StateRead != "cancelled" {
		t.Errorf("%+v, %v", o, err)
	}
}
