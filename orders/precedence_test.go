package orders

import (
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
)

func TestClosedAfterShipmentIsRefunded(t *testing.T) {
	for _, c := range []struct{ known, stated, want string }{
		{"卖家已发货", "交易关闭", "refunded"},
		{"completed", "TRADE_CLOSED", "refunded"},
		{"refunded", "交易关闭", "refunded"},
		{"等待买家付款", "交易关闭", "交易关闭"},
		{"paid", "交易关闭", "交易关闭"},
		{"未发货，退款成功", "交易关闭", "交易关闭"},
		{"shipped", "cancelled", "cancelled"},
	} {
		got := Latest(&domain.OrderFacts{State: c.stated}, &domain.OrderFacts{State: c.known}, time.Time{}, nil)
		if got.State != c.want {
			t.Errorf("%s, then %s: got %s, want %s", c.known, c.stated, got.State, c.want)
		}
	}
}
