package importer

import "testing"

func TestOnlyAWholeStatusSkipsARow(t *testing.T) {
	t.Parallel()
	for want, statuses := range map[string][]string{
		"paid":    {"PAID", "已打款", "打款成功", "已转", "转好了", "✔️", "Ｙ", "退差价成功", "部分退款成功", "微信红包发放成功"},
		"skipped": {"Failed", "AWAITING_SMS", "not paid", "打款失败", "已取消", "待打款", "未到帳", "还没转", "否"},
		"listed":  {"不退货退款成功", "Returnless refund paid", "credit note sent", "已打款(待确认)", "撤销成功", "未成功", "approved", "审核成功", "申请成功", "已补发", "x"},
	} {
		for _, status := range statuses {
			got := [...]string{statusUnclear: "listed", statusPaid: "paid", statusUnpaid: "skipped"}[statusOf("状态", status)]
			if got != want {
				t.Errorf("a row with the status %q is %s, want %s", status, got, want)
			}
		}
	}
}

func TestOneAndZeroAnswerOnlyAQuestion(t *testing.T) {
	t.Parallel()
	answers, codes := [2]status{statusPaid, statusUnpaid}, [2]status{statusUnclear, statusUnclear}
	for heading, want := range map[string][2]status{"是否打款": answers, "返了": answers, "Paid?": answers, "打款状态": codes, "是否审核": codes, "Unpaid": codes} {
		if got := [2]status{statusOf(heading, "1"), statusOf(heading, "0")}; got != want {
			t.Errorf("under %s, 1 and 0 are %v, want %v", heading, got, want)
		}
	}
}

func TestYesUnderAnotherQuestionIsUnclear(t *testing.T) {
	t.Parallel()
	if statusOf("是否审核", "是") != statusUnclear || statusOf("Unpaid", "yes") != statusUnclear || statusOf("审核", "已打款") != statusPaid {
		t.Error("the heading is misjudged")
	}
}

func TestAPaymentThatWaitsToBeRepeatedIsUnpaid(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]bool{"账号错误被退汇，待重打": true, "待重新打款": true, "已重新打款": false, "待重新发货": false} {
		if saysUnpaid.MatchString(text) != want {
			t.Errorf("%s: want %t", text, want)
		}
	}
}
