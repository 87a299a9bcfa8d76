package pasted

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/account/checkdigit"
)

const card = "6200 0000 0000 0013"

var accountMessages = map[string][2]string{
	"微信13812340001 张三":            {},
	card + "，张伟，运费12元":            {card, "张伟"},
	card + " 12":                  {},
	card + " 120 张三":              {},
	card + " 13812340001":         {card, ""},
	card + " 6200000000000021 张三": {},
	card + " 张三宁波银行 金华":           {card, ""},
	card + " 户名：张伟 开户行：中国工商银行杭州西湖支行": {card, "张伟"},
	card + " 户名：张伟 户名：李娜":            {card, ""},
	card + " 户名：张伟西湖支行":              {card, ""},
	card + " 江苏银行 张伟":                {card, "张伟"},
	card + " 马上转":                    {card, ""},
	card + " 方便吗":                    {card, ""},
	card + " 郑州":                     {card, ""},
	card + " 张三*":                    {card, ""},
	card + ", New York":              {card, ""},
	"bank:" + card + ", Lin Mei":     {card, "Lin Mei"},
	"bank:" + card + ", 张伟，工商银行":     {card, "张伟"},
	"支付宝 13812340001 张三 " + card:     {},
	"电话 13812340001 张三":              {},
	"6200000000000013LinMei":         {},
	"6200000000000014 张三":            {},
	"6200000000000014":               {"6200000000000014", ""},
	"12-34-56 12345678":              {"12-34-56 12345678", ""},
	"+86 138 1234 0001":              {"+86 138 1234 0001", ""},
	"DE89 3704 0044 0532 0130 00":    {"DE89 3704 0044 0532 0130 00", ""},
	"wechat-auth:A-17":               {"A-17", ""},
	"退货单号773100000039":               {},
	card + "，王五，工商银行":                {card, "王五"},
	"招商 " + card + " 张五":             {card, "张五"},
	"我叫张三 " + card:                   {card, "张三"},
	card + "赵六工行":                    {card, ""},
	card + " 张先生":                    {card, ""},
	card + " 张三的":                    {card, ""},
	card + " 谢谢老板":                   {card, ""},
	"打这个卡 " + card:                   {card, ""},
	"6200000000000013 12 李四":         {},
	"卡号：" + card + " 张三":             {card, "张三"},
	"张三" + card:                      {card, "张三"},
	"户名:欧阳小梅，卡号:" + card + "，开户行：工商银行杭州支行": {card, "欧阳小梅"},
	"你好，我的卡号是" + card + " 建行 张三 谢谢":        {card, "张三"},
	"帳號：" + card + " 戶名：王小茶":               {card, "王小茶"},
	card + " 阿依古丽·买买提":                     {card, ""},
	"支付宝：１３８１２３４０００１ 张三":                   {"13812340001", "张三"},
	"支付宝账号 li.lei@example.com 姓名 李雷":       {"li.lei@example.com", "李雷"},
	"卡号：" + card + " 谢谢":                   {card, ""},
	card + " 张三 李四":                        {card, ""},
	card + " 请尽快打给我":                       {card, ""},
	card + " 张三 13812340001":               {card, "张三"},
	card + " 张三 80元":                       {card, "张三"},
	"6200****000000000013 张三":              {},
	"DE89370400440532013000 张三":            {},
	"6.20000000000001E+15 张三":              {},
	"张三":                                   {},
}

func TestAccount(t *testing.T) {
	t.Parallel()
	for message, want := range accountMessages {
		a := ReadAccount(message)
		if got := [2]string{a.Number, a.Holder}; got != want {
			t.Errorf("%s: got %q, want %q", message, got, want)
		}
	}
}

func FuzzAccount(f *testing.F) {
	for message := range accountMessages {
		f.Add(message)
	}
	f.Fuzz(func(t *testing.T, message string) {
		a := ReadAccount(message)
		if !strings.Contains(plainSeparators(message), a.Number) || !strings.Contains(plainSeparators(message), a.Holder) {
			t.Errorf("%q does not contain %q and %q", message, a.Number, a.Holder)
		}
	})
}

var fourDigits = regexp.MustCompile(`\d{1,4}`)

// drawMessage also uses names, banks and cities that the reader does not know.
func drawMessage(r *rand.Rand) (message, number, holder string) {
	pick := func(choices string) string {
		all := strings.Split(choices, "|")
		return all[r.IntN(len(all))]
	}
	phone := func() string { return fmt.Sprintf("13%09d", r.IntN(1e9)) }
	extras := []string{
		pick("杭州|郑州|武汉|北京|深圳|江苏|金华|马鞍山"),
		pick("|电话|手机：") + phone(),
		fmt.Sprintf(pick("%d元|运费%d元|¥%d|%d.5元|%d块|运费%d| %d "), 1+r.IntN(200)),
		pick("谢谢|谢谢亲|麻烦了|多谢|谢啦|你好"),
	}
	var written string
	if r.IntN(5) == 0 {
		number = pick(phone() + "|li.lei88@example.com")
		written = pick("|支付宝|支付宝账号：") + number
	} else {
		for length := 16 + 3*r.IntN(2); number == "" || !checkdigit.Luhn(number); {
			number = fmt.Sprintf("62%017d", r.Int64N(1e17))[:length]
		}
		written = pick("|卡号|卡号：") + strings.Join(fourDigits.FindAllString(number, -1), pick("|| |-"))
		extras = append(extras, pick("工商银行|中国建设银行|农行|招行|开户行：中国银行苏州分行|宁波银行"))
	}
	holder = pick("张伟|王芳|李小龙|陈静|刘建设|谢娜|欧阳小梅|林平安|黄元|周杰|王中行|仇英|阿依古丽·买买提")
	parts := []string{written, pick("||户名：|姓名") + holder}
	for _, extra := range extras {
		if r.IntN(3) == 0 {
			parts = append(parts, extra)
		}
	}
	for _, i := range r.Perm(len(parts)) {
		message += parts[i] + pick(" | |，|，|,|、|；|。|\n|\t|/|-|　|")
	}
	return message, number, holder
}

func TestMessageIsNeverReadAsAnotherAccount(t *testing.T) {
	t.Parallel()
	const messages = 20_000
	r := rand.New(rand.NewPCG(1, 2))
	var whole, nameless int
	for range messages {
		message, number, holder := drawMessage(r)
		got := ReadAccount(message)
		switch [2]string{strings.NewReplacer(" ", "", "-", "").Replace(got.Number), got.Holder} {
		case [2]string{number, holder}:
			whole++
		case [2]string{number, ""}:
			nameless++
		case [2]string{}:
		default:
			t.Errorf("%q is read as %+v", message, got)
		}
	}
	t.Logf("of %d messages, %d are read whole and %d without the name", messages, whole, nameless)
	if whole < messages/2 {
		t.Error("the reader asks about most messages")
	}
}
