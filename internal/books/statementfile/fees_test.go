package statementfile

import (
	"strings"
	"testing"
)

func TestTypesOfFees(t *testing.T) {
	t.Parallel()
	const fees = "手续费,手續費,服務費,收費,汇划费,匯費,电报费,工本费,账户管理费,银行费用,Fee,Bank charges,SERVICE_CHARGE,Commission"
	const refunds = "退费,退費,退手续费,手續費退回,费用退回,費用返還,退还费用,费用冲正,返费,Fee refund,FeeRefund,Charge reversal,Refund of charges"
	for _, c := range []struct{ kinds, amounts, want string }{
		{fees, "12.30,", ""},
		{fees + "," + refunds, ",12.30", ""},
		{"退费,退运费,费用报销,转账", "12.30,", "$P paid CNY 12.30 12-01"},
		{"退汇,退费退汇,退费退回,运费退回,Return", ",12.30", "$P returned CNY 12.30 12-01"},
	} {
		for kind := range strings.SplitSeq(c.kinds, ",") {
			got := readStatement(t, "交易日期,交易类型,用途,借方发生额,贷方发生额\n2026-12-01,"+kind+",$P,"+c.amounts+"\n")
			if got := strings.Join(got[:len(got)-1], "; "); got != c.want {
				t.Errorf("%s %s: got %q, want %q", kind, c.amounts, got, c.want)
			}
		}
	}
}
