package person

import "testing"

func TestIdentifies(t *testing.T) {
	t.Parallel()
	for want, names := range map[bool][]string{
		false: {"", "t**", "张＊三", "微信用户", "未设置昵称", "momo", " 微信用戶\u200b", "QQ用户", "匿名买家", "（匿名）", "该用户已注销", "游客", "张先生", "WeChat User", "Guest", "noreply@example.com", "--", "0", "【Guest】", "guest@例子.cn", "guest@163.com", "-1", "——", "無"},
		true:  {"张三", "lily", "微信用户8a3f", "游客1024", "爱喝茶的兔小姐", "未知的旅途", "guesthouse", "13812340001", "10"},
	} {
		for _, name := range names {
			if Identifies(name) != want {
				t.Errorf("%q: want %t", name, want)
			}
		}
	}
}

// A zero-width space sends a text through the full normalization, which drops it.
func TestFoldOfChineseNames(t *testing.T) {
	t.Parallel()
	names := []string{"兔子Lily", " 兔  子\t", "兔子Ｌ", "兔\uf900", "兔e\u0301"}
	for c := rune(0x4e00); commonHan(c); c++ {
		names = append(names, string(c))
	}
	for _, name := range names {
		got, want := Fold(name), Fold(name+"\u200b")
		if got != want {
			t.Errorf("%+q: got %+q, want %+q", name, got, want)
		}
	}
}
