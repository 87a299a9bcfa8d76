package statementfile

import "regexp"

const (
	// Words such as 费用 (expenses), 运费 (shipping) and Stripe's "charge" (a sale) are left out, since
	// payouts and sales have those types.
	chineseFees = `(?:手[续續]|服[务務]|[收扣]|[汇匯](?:[划劃款兑兌])?|[转轉][账帐賬帳]|[电電][报報讯訊]|[邮郵][电電]|工本|管理|[维維][护護]|短信|[简簡][讯訊]|年|跨行)[费費]` +
		`|(?:[银銀]行|[结結]算)[费費]用|[费費]用(?:外收|扣收|收取)`
	englishFees = `fees?|(?:bank|service|transfer|transaction|wire|handling|account|maintenance)[ _-]?(?:charges?|fees?)|commissions?|chgs?`

	chineseRefunds = `(?:退[还還回]?|返[还還]?)[费費]|[费費]用?(?:退|返|[冲沖])`
	englishRefunds = `(?:fee|charge)s?[ _-]?(?:refund|rebate|reversal|waiver)(?:s|ed)?|(?:refund|rebate|reversal) of charges?`
)

var (
	// feeKind matches the transaction type of a charge or its refund.
	feeKind = regexp.MustCompile(`(?i)` + chineseFees + `|(?:^|[^a-z])(?:` + englishFees + `)(?:[^a-z]|$)|^charges$`)
	// feeRefundKind matches types that mean a fee's refund only on a credit. On a debit, 退费 is a
	// refund to a customer.
	feeRefundKind = regexp.MustCompile(`(?i)^(?:[银銀]行)?(?:` + chineseRefunds + `)|退[费費]$|` + englishRefunds)
	// feeText matches free text that may describe a charge. A payout's own note may match too.
	feeText = regexp.MustCompile(`(?i)` + chineseFees + `|` + chineseRefunds + `|geb(?:ü|ue)hr|entgelt|kosten|(?:^|[^a-z0-9])(?:` + englishFees + `|` + englishRefunds + `|charges?|frais)(?:[^a-z0-9]|$)`)
)

// isFeeRefund reports whether the type of a credit says so. 退费退汇 is a customer's refund that came back.
func isFeeRefund(kind string) bool {
	return feeRefundKind.MatchString(kind) && !returnedTransfer.MatchString(kind)
}

var returnedTransfer = regexp.MustCompile(`退[汇匯票]|退[费費]退`)
