package bankwords

const (
	// Words such as 费用 (expenses), 运费 (shipping) and Stripe's "charge" (a sale) are left out, since
	// payouts and sales have those types.
	chineseFees = `(?:手[续續]|服[务務]|[收扣]|[汇匯](?:[划劃款兑兌])?|[转轉][账帐賬帳]|[电電][报報讯訊]|[邮郵][电電]|工本|管理|[维維][护護]|短信|[简簡][讯訊]|年|跨行)[费費]` +
		`|(?:[银銀]行|[结結]算)[费費]用|[费費]用(?:外收|扣收|收取)`
	englishFees = `fees?|(?:bank|service|transfer|transaction|wire|handling|account|maintenance)[ _-]?(?:charges?|fees?)|commissions?|chgs?`

	chineseRefunds = `(?:退[还還回]?|返[还還]?)[费費]|[费費]用?(?:退|返|[冲沖])`
	englishRefunds = `(?:fee|charge)s?[ _-]?(?:refund|rebate|reversal|waiver)(?:s|ed)?|(?:refund|rebate|reversal) of charges?`
)

// table has regular expressions that ignore case.
var table = []struct {
	meaning Meaning
	words   string
	code    string // of a Cause
}{
	{Return | ReturnedType, `退[汇匯票]`, ""},
	{Return, `\b(?:R?RTN|undeliverable)\b`, ""},
	{Return | Reversal, `[冲沖]正|\breversal\b`, ""},
	{Reversal, `冲账|冲销|抹账|reversal|storno`, ""},
	{SentBack | Refund, `已(?:全[额額])?退款|refunded`, ""},
	{SentBack, `退[回还還]|return|reversed|reject|\b(?:rtrn|retoure?)\b|r(?:ü|ue)ck(?:buchung|(?:ü|ue)berweisung)`, ""},
	{Refund, `退[款货貨]|refund`, ""},
	{SaleRefund, `(?:交易|[订訂][单單])退款`, ""},
	{Repaid, `[还還][款回]|[返归歸][还還]|有[误誤]|拒[收绝絕]|repa[iy]|(?:paid|pay|sent) ?back`, ""},
	{Cause, `[销銷][户戶]|[户戶卡]已?[注註][销銷]|account (?:is )?closed|closed account`, "account_closed"},
	{Cause, `[冻凍][结結]|account (?:is )?frozen`, "account_frozen"},
	{Cause, `名[称稱]?(?:[与與和].{2})?(?:不符|不一致|有[误誤]|[错錯][误誤])|name mismatch`, "name_mismatch"},
	{Cause, `[号號户戶]不存在|[无無]此[账帐賬帳]|no such account`, "account_not_exist"},
	{Cause, `[账帐賬帳卡][号號](?:有[误誤]|[错錯][误誤]|[无無]效)|invalid account`, "invalid_account"},
	{Cause, `不符|不存在|[异異]常|失[败敗]|closed|invalid`, ""},
	{ShopsOwn, `退[税稅库庫]|佣金|保[证證]金|押金|[积積]分`, ""},
	{Deduction, `扣|[费費]|\b(?:fees?|charges?|chgs?|less)\b`, ""},
	{Summed, `批量|[汇匯彙][总總]|\b(?:batch|bulk)\b`, ""},

	{Unsettled, `^(?:PDNG|INFO|FUTR|CHANGE)$|pending|processing|transit|fail|denied|cancel|closed|unclaimed|removed|expired|held|hold|placed|void|blocked`, ""},
	{Unsettled | Undone, `reversed|refunded|rejected|[冲沖]正`, ""},
	{Unsettled, `returned|失败|不成功|关闭|撤销|退还|未|待|中$`, ""},
	{Settled, `^(?:BOOK|booked|completed|success|succeeded|paid|posted|processed|cleared|settled|正常)$|成功|已`, ""},

	{Sale, `[货貨]款|[销銷]售|在[线線]支付|交易[付收]款|\bsales?\b`, ""},
	{TopUp, `充值|[储儲]值|[备備][付用]金|top.?up`, ""},
	{Total, `[笔筆][数數]|[总總].{0,4}[额額]|[总總](?:收入|支出)|[合累总總][计計]|\btotals?\b`, ""},
	{Intermediary, `[银銀][行联聯]|清算|[过過]渡|[内內]部|[暂暫][收付挂]|[挂掛][账帳]|待[处處]理|[应應][解付]|代[发發付]|批量|[备備]付金|支付|[财財]付通|收入|退[汇匯]|\b(?:bank|clearing|suspense)\b`, ""},

	// The IDs of rows, which decisions store, depend on the three meanings of types.
	{FeeType | FeeMention, chineseFees, ""},
	{FeeType, `(?:^|[^a-z])(?:` + englishFees + `)(?:[^a-z]|$)|^charges$`, ""},
	{FeeRefundType, `^(?:[银銀]行)?(?:` + chineseRefunds + `)|退[费費]$|` + englishRefunds, ""},
	{ReturnedType, `退[费費]退`, ""},
	{FeeMention, chineseRefunds + `|geb(?:ü|ue)hr|entgelt|kosten|(?:^|[^a-z0-9])(?:` + englishFees + `|` + englishRefunds + `|charges?|frais)(?:[^a-z0-9]|$)`, ""},
	{Fee | BankFee, `(?:手[续續]|[汇匯][划劃款]?|[转轉][账帐賬帳]|跨行)[费費]|(?:^|\s|[转轉][账帐賬帳]|[银銀]行)服[务務][费費]`, ""},
	{Fee | BankFee, `(?:^|\b(?:bank|service|transfer|transaction|payment|payout|wire|handling) )(?:fees?|charges?|commissions?)\b`, ""},
	{Fee, `服[务務][费費]|\b(?:fees?|charges?|commissions?)\b`, ""},
	{FeeIncluded, `含.{0,6}[费費]|\bincl`, ""},
	{OfAccount, `管理|[维維][护護]|[年月][费費]|短信|[简簡][讯訊]|工本|account|maintenance|monthly|annual`, ""},
	{OfSales, `收[款单單钱錢](?:$|[^人方账帐賬帳行户戶])|[货貨]款|佣金|(?:[软軟]件|支付)服[务務]|花[呗唄]|扣除交易|\b(?:sales?|acquiring)\b`, ""},
	{OfTransfers, `[转轉][账帐賬帳]|[付打]款|代[发發付]|[汇匯]|跨行|transfer|payout|wire`, ""},
}
