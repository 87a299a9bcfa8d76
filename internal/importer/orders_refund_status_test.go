package importer

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

func TestRefundStatusBecomesTheState(t *testing.T) {
	policy := testpolicy.Plain("CNY")
	policy.OrderStates = map[string]string{"refund status: 钱已退": "refunded", "refund status: 已换货": "completed", "refund status: 待仲裁": "refund_open"}
	for _, test := range []struct {
		name     string
		rows     []string // state, refund status and refunded amount of items of 10.00
		state    string
		refunded string
		named    bool
	}{
		{"none", []string{"已完成,-,"}, "已完成", "", false},
		{"withdrawn", []string{"已完成,已取消,"}, "已完成", "", false},
		{"paid", []string{"已完成,已全额退款,"}, "已完成", "10.00", false},
		{"paid, with a dash as its amount", []string{"已完成,退款成功,-"}, "已完成", "10.00", false},
		{"paid, with an amount", []string{"已完成,退款成功,4.00"}, "已完成", "4.00", false},
		{"a part, with its amount", []string{"已完成,部分退款,4.00"}, "已完成", "4.00", false},
		{"a part without one", []string{"已完成,部分退款,"}, "refund status: 部分退款", "", true},
		{"unknown", []string{"已完成,平台介入,4.00"}, "refund status: 平台介入", "4.00", true},
		{"a payable order state", []string{"已完成,已完成,"}, "refund status: 已完成", "", true},
		{"mapped to a refund", []string{"已完成,钱已退,"}, "refund status: 钱已退", "10.00", false},
		{"mapped to a request", []string{"已完成,待仲裁,4.00"}, "refund_open", "", false},
		{"mapped to none", []string{"已完成,已换货,"}, "refund status: 已换货", "", false},
		{"mapped to none, on a blocked order", []string{"待付款,已换货,"}, "待付款", "", false},
		{"beside an unknown state", []string{"S3,平台介入,"}, "S3; refund status: 平台介入", "", true},
		{"on later items", []string{"已完成,售后中,", "已完成,b,", "已完成,a,", "已完成,b,"}, "refund status: a; b", "", true},
		{"in progress", []string{"已完成,-,", "已完成,退款中,"}, "refund_open", "", false},
		{"in progress, on a cancelled order", []string{"已取消,售后中,"}, "已取消", "", false},
	} {
		t.Run(test.name, func(t *testing.T) {
			const item = "\nS,A,10.00,"
			in, err := Open(strings.NewReader("子订单编号,主订单编号,买家实付金额,订单状态,退款状态,退款金额"+item+strings.Join(test.rows, item)), OrderForm, Options{Say: sayKey})
			if err != nil {
				t.Fatal(err)
			}
			defer in.Close()
			r := &Orders{in: in, Zone: time.UTC, policies: []domain.Policy{policy}}
			if err := r.check(); err != nil {
				t.Fatal(err)
			}
			var result OrderResult
			got := make([]string, 2)
			err = r.requests(&result, func(o types.OrderPut) error {
				got[0] = o.State
				if o.Refunded != nil && o.Refunded.Amount != "0.00" {
					got[1] = o.Refunded.Amount
				}
				return nil
			})
			want := []string{test.state, test.refunded}
			if test.named {
				want = append(want, test.state)
			}
			if diff := cmp.Diff(want, append(got, result.UnknownRefunds...)); err != nil || diff != "" {
				t.Error(err, diff)
			}
		})
	}
}

func TestLongRefundStatusesStayApart(t *testing.T) {
	long := refundStatusPrefix + strings.Repeat("退", 60)
	a, b := fitState(long+"a"), fitState(long+"b")
	if a == b || len(a) > domain.MaxReferenceBytes || len([]rune(a)) > 64 {
		t.Errorf("%q and %q", a, b)
	}
}
