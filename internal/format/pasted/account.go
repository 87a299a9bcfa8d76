package pasted

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

var (
	accountInMessage = regexp.MustCompile(`[\w.+-]+@[\w.-]+\w|\d([ -]?\d){10,}`)
	partOfANumber = regexp.MustCompile(`[\w*]`)
	// accountWords are what customers write around an account and its holder.
	accountWords = regexp.MustCompile(`(我的)?(银行|銀行|收款|支付宝|支付寶)?(卡号|卡號|账号|帳號|帐号|账户|帳戶)[是为為]?|支付[宝寶]|[银銀]行卡|` +
		`(收款人|持卡人|开户人|開戶人)?(姓名|名字)[是为為]?|[开開]?[户戶]名[是为為]?|收款人|持卡人|[开開][户戶][人行]|[谢謝]{2}|[你您]好|好的|麻[烦煩][你您]?了?`)
	bankName   = regexp.MustCompile(`[银銀支分]行|^[工建农農中招交]行$|信用社|[邮郵][政储儲]|[储儲]蓄`)
	holderName = regexp.MustCompile(`^(\p{Han}{2,4}|\p{Han}+(·\p{Han}+)+)$`)
)

// Account reads an account from a customer's message in Chinese, such as "卡号：6222 0212 0000 0047 张三".
// It guesses nothing: number is "" unless the message has exactly one and no other digits, and holder
// is "" unless exactly one name remains.
func Account(message string) (number, holder string) {
	message = Number(message)
	at := accountInMessage.FindStringIndex(message)
	if at == nil {
		return "", ""
	}
	rest := message[:at[0]] + " " + message[at[1]:]
	if partOfANumber.MatchString(rest) {
		return "", ""
	}
	number = message[at[0]:at[1]]
	words := strings.FieldsFunc(accountWords.ReplaceAllString(rest, " "), func(c rune) bool { return !unicode.IsLetter(c) && c != '·' })
	words = slices.DeleteFunc(words, bankName.MatchString)
	if len(words) == 1 && holderName.MatchString(words[0]) {
		holder = words[0]
	}
	return number, holder
}
