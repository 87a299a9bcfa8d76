package importer

import (
	"regexp"
	"strings"

	"golang.org/x/text/width"
)

// status is what a cell says about a payment.
type status uint8

const (
	statusEmpty   status = iota
	statusUnclear        // left to a person
	statusPaid
	statusUnpaid
)

// Parts of the patterns, which match what foldCell returns.
const (
	payVerb   = `([打转轉付返退赔賠汇匯][款账帳賬钱錢现現]|支付|[赔賠][付偿償]|[补補][偿償]|到[账帳賬]|[领領]取|[发發]放|[发發]?[红紅]包)`
	shortVerb = `(` + payVerb + `|[打转轉付返赔賠])` // 已退 and 已发 may be about goods
	notYet    = `([还還尚暂暫]?[未没沒]有?|等?待)`
	yesWord   = `yes|y|true|是|[√✓✔☑✅]`
	noWord    = `no|n|false|否|[×✗✘✕✖❌☐]` // x is a tick for some, and a cross for others
)

// These match a whole status, because a part must not decide: 不退货退款成功 was paid, and 审核成功 was not.
var (
	unpaidStatus = regexp.MustCompile(`^(failed|failure|cancell?ed|rejected|refused|declined|expired|returned|unpaid|not paid|not yet|void|voided|pending|awaiting[ _]\w+` +
		`|\p{Han}{0,2}失[败敗]|已?(取消|拒[绝絕]|[驳駁]回|[过過]期|退回|关闭|關閉|撤[销銷]|作[废廢])|` + notYet + `(` + shortVerb + `|[审審][核批])|` + noWord + `)$`)
	paidStatus = regexp.MustCompile(`^(paid|success|succeeded|successful|completed?|done|sent|refunded|settled|ok|已?完成|已?成功|(交易|[处處]理|部分退款|[退补補](差[价價额額]|[运運邮郵][费費]))成功` +
		`|(支付[宝寶]|微信|[银銀]行卡?|[线線]下|小[额額]|[红紅]包|[仅僅]){0,2}(已[经經]?` + shortVerb + `|已?` + shortVerb + `([好过過完]?了|完成|完[毕畢]|成功))|` + yesWord + `)$`)
	yesOrNo = regexp.MustCompile(`^(` + yesWord + `|` + noWord + `)$`)
	// paidQuestion matches a heading under which 1 and 0 are yes and no. Elsewhere they may be a system's codes.
	paidQuestion = regexp.MustCompile(`^((是否已?|已)` + shortVerb + `|` + shortVerb + `(了[吗嗎没沒]?|否)|(is[ _])?(paid|refunded|sent))\??$`)
	// saysUnpaid and saysPaid also find a payment within a name or a sentence.
	saysUnpaid = regexp.MustCompile(`(` + notYet + `|不用?)(重新?)?(` + payVerb + `|` + shortVerb + `($|\P{Han}))|` + payVerb + `失[败敗]|\bunpaid|\bnot (yet )?(paid|refunded)`)
	saysPaid   = regexp.MustCompile(`已[^\P{Han}待未没沒意准诺諾请請]{0,3}` + payVerb + `|已` + shortVerb + `($|\P{Han})|` + shortVerb + `([好过過完]?了$|成功)|^(already )?(paid|refunded)\b`)
	// otherQuestion matches a heading under which yes does not mean paid.
	otherQuestion = regexp.MustCompile(`[未待欠需]|[审審][核批]|同意|unpaid|not\b|pending|outstanding|owed|due|approv`)
)

func foldCell(text string) string {
	return strings.TrimRight(strings.ToLower(width.Fold.String(text)), "\ufe0f") // which makes a tick an emoji
}

func statusOf(heading, text string) status {
	text = foldCell(text)
	switch {
	case text == "":
		return statusEmpty
	case text == "1" && paidQuestion.MatchString(foldCell(heading)):
		return statusPaid
	case text == "0" && paidQuestion.MatchString(foldCell(heading)):
		return statusUnpaid
	case yesOrNo.MatchString(text) && otherQuestion.MatchString(foldCell(heading)):
		return statusUnclear
	case unpaidStatus.MatchString(text):
		return statusUnpaid
	case paidStatus.MatchString(text):
		return statusPaid
	}
	return statusUnclear
}

// status reads the row's status column.
func (r Row) status() status {
	text := r.Text("status")
	s, known := r.of.statuses[text]
	if !known {
		s = statusOf(r.of.Heading("status"), text)
		r.of.statuses[text] = s
	}
	return s
}
