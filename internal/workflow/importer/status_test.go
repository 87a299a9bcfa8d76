package importer

import "testing"

func TestOnlyAWholeStatusSkipsARow(t *testing.T) {
	t.Parallel()
	for want, statuses := range map[string][]string{
		"paid":    {"PAID", "已打款", "打款成功"},
		"skipped": {"Failed", "AWAITING_SMS", "not paid", "打款失败", "已取消", "待打款", "未到帳"},
		"listed":  {"不退货退款成功", "Returnless refund paid", "credit note sent", "已打款(待确认)", "撤销成功", "未成功"},
	} {
		for _, status := range statuses {
			got := "listed"
			switch {
			case isUnpaid(status):
				got = "skipped"
			case isPaid(status):
				got = "paid"
			}
			if got != want {
				t.Errorf("a row with the status %q is %s, want %s", status, got, want)
			}
		}
	}
}
