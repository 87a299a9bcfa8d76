package person

import "testing"

func TestIdentifies(t *testing.T) {
	t.Parallel()
	for want, names := range map[bool][]string{
		false: {"", "t**", "张＊三", "微信用户", "未设置昵称", "momo", " 微信用戶\u200b", "QQ用户", "匿名买家", "（匿名）", "该用户已注销", "游客", "张先生", "WeChat User", "Guest", "noreply@example.com", "--", "0"},
		true:  {"张三", "lily", "微信用户8a3f", "游客1024", "爱喝茶的兔小姐", "未知的旅途", "guesthouse", "13812340001", "10"},
	} {
		for _, name := range names {
			if Identifies(name) != want {
				t.Errorf("%q: want %t", name, want)
			}
		}
	}
}
