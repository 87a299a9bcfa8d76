package importer

import (
	"slices"
	"strings"
)

// unpaidWords are in the status of a payment that the customer does not have.
var unpaidWords = strings.Fields(`fail cancel reject refus declin expir return unpaid void pending await not
	失败 失敗 取消 拒绝 拒絕 驳回 駁回 过期 過期 退回 关闭 關閉 撤销 撤銷 作废 作廢 未 待 不`)

// paidWords are whole statuses of a payment that the customer has.
var paidWords = strings.Fields(`paid success succeeded successful complete completed done sent refunded settled ok yes
	完成 已完成 已付 已付款 已支付 已打款 已赔付 已賠付 已补偿 已補償 已到账 已到帳 已领取 已領取 已转账 已轉帳 已发放 已發放 已退款 是`)

func isUnpaid(status string) bool {
	status = strings.ToLower(status)
	return slices.ContainsFunc(unpaidWords, func(word string) bool { return strings.Contains(status, word) })
}

// isPaid is for a status that is not unpaid. One that is neither is left to a person.
func isPaid(status string) bool {
	return strings.HasSuffix(status, "成功") || slices.Contains(paidWords, strings.ToLower(status))
}
