package pasted

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

var (
	accountInMessage = regexp.MustCompile(`[\w.+-]+@[\w.-]+\w|\d{11,}|\d{4}([ -]\d{4}){2,}([ -]\d{1,3})?|\d{3}[ -]\d{4}[ -]\d{4}`)
	// otherNumber finds the signs that the number is incomplete, or no account at all.
	otherNumber = regexp.MustCompile(`[\w*]|微信|电话|電話|手机|手機|收[货貨]|[单單][号號]`)
	// accountWords are what customers write around an account and its holder.
	accountWords = regexp.MustCompile(`(我的)?(银行|銀行|收款|支付宝|支付寶)?(卡号|卡號|账号|帳號|帐号|账户|帳戶)[是为為]?|支付[宝寶]|[银銀]行卡|` +
		`(收款人|持卡人|开户人|開戶人)?(姓名|名字)[是为為叫]?|我[叫是]|[开開]?[户戶]名[是为為]?|收款人|持卡人|[开開][户戶][人行]|[谢謝]{2}|[你您]好|好的|麻[烦煩][你您]?了?`)
	bankName = regexp.MustCompile(`[银銀支分]行|[工建农農中招交]行$|^(工商|建[设設]|[农農][业業]|招商|交通)$|信用社|[邮郵][政储儲]|[储儲]蓄`)
	// holderName needs a common surname, because most other words of its length are not names.
	holderName = regexp.MustCompile(`^([` + surnames + `]\p{Han}{1,2}|(欧阳|歐陽|司马|司馬|上官|诸葛|諸葛)\p{Han}{1,2}|\p{Han}+(·\p{Han}+)+)$`)
	notAName   = regexp.MustCompile(`(先生|女士|小姐|老师|老師|[的收卡总總姐哥了吧])$`)
)

const surnames = "王李张刘陈杨黄赵吴周徐孙马朱胡郭何林罗高郑梁谢宋唐许邓韩冯曹彭曾肖田董潘袁蔡蒋余于杜叶程魏苏吕丁任卢姚沈钟姜崔谭陆范汪廖石金韦贾夏付傅方邹熊白孟秦邱侯江尹薛闫段雷龙黎史陶贺毛郝顾龚邵万覃武钱戴严莫孔向常汤赖康易乔文庄洪施游詹柯萧温颜" +
	"張劉陳楊黃趙吳孫馬羅鄭謝許鄧韓馮蔣葉蘇呂盧鍾譚陸韋賈鄒龍賀顧龔萬錢嚴湯賴喬莊蕭溫顏簡"

// Account reads an account from a customer's message in Chinese, such as "卡号：6222 0212 0000 0047 张三".
// It guesses nothing: number is "" unless the message has exactly one and no other digits, and holder
// is "" unless exactly one word remains, which looks like a name.
func Account(message string) (number, holder string) {
	message = Number(message)
	at := accountInMessage.FindStringIndex(message)
	if at == nil {
		return "", ""
	}
	rest := message[:at[0]] + " " + message[at[1]:]
	if otherNumber.MatchString(rest) {
		return "", ""
	}
	number = message[at[0]:at[1]]
	words := strings.FieldsFunc(accountWords.ReplaceAllString(rest, " "), func(c rune) bool { return !unicode.IsLetter(c) && c != '·' })
	words = slices.DeleteFunc(words, bankName.MatchString)
	if len(words) == 1 && holderName.MatchString(words[0]) && !notAName.MatchString(words[0]) {
		holder = words[0]
	}
	return number, holder
}
