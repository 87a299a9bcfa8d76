package pasted

import (
	"strings"
	"testing"
)

const card = "6200 0000 0000 0013"

var accountMessages = map[string][2]string{
	"微信13812340001 张三":       {},
	"退货单号773100000039":       {},
	card + "，王五，工商银行":        {card, "王五"},
	"招商 " + card + " 张五":     {card, "张五"},
	"我叫张三 " + card:           {card, "张三"},
	card + "赵六工行":            {card, ""},
	card + " 张先生":            {card, ""},
	card + " 张三的":            {card, ""},
	card + " 谢谢老板":           {card, ""},
	"打这个卡 " + card:           {card, ""},
	"6200000000000013 12 李四": {},
	"卡号：" + card + " 张三":     {card, "张三"},
	"张三" + card:              {card, "张三"},
	"户名:欧阳小梅，卡号:" + card + "，开户行：工商银行杭州支行": {card, "欧阳小梅"},
	"你好，我的卡号是" + card + " 建行 张三 谢谢":        {card, "张三"},
	"帳號：" + card + " 戶名：王小茶":               {card, "王小茶"},
	card + " 阿依古丽·买买提":                     {card, "阿依古丽·买买提"},
	"支付宝：１３８１２３４０００１ 张三":                   {"13812340001", "张三"},
	"支付宝账号 li.lei@example.com 姓名 李雷":       {"li.lei@example.com", "李雷"},
	"卡号：" + card + " 谢谢":                   {card, ""},
	card + " 张三 李四":                        {card, ""},
	card + " 请尽快打给我":                       {card, ""},
	card + " 张三 13812340001":               {},
	card + " 张三 80元":                       {},
	"6200****000000000013 张三":              {},
	"DE89370400440532013000 张三":            {},
	"6.20000000000001E+15 张三":              {},
	"张三":                                   {},
}

func TestAccount(t *testing.T) {
	t.Parallel()
	for message, want := range accountMessages {
		number, holder := Account(message)
		if got := [2]string{number, holder}; got != want {
			t.Errorf("%s: got %q, want %q", message, got, want)
		}
	}
}

func FuzzAccount(f *testing.F) {
	for message := range accountMessages {
		f.Add(message)
	}
	f.Fuzz(func(t *testing.T, message string) {
		number, holder := Account(message)
		if !strings.Contains(Number(message), number) || !strings.Contains(Number(message), holder) {
			t.Errorf("%q does not contain %q and %q", message, number, holder)
		}
	})
}
