package pasted

import "testing"

func TestHolderAmongOtherWords(t *testing.T) {
	t.Parallel()
	for rest, want := range map[string]string{
		"亲, ,名字叫王芳,麻烦啦":  "王芳",
		"工商银行 杭州西湖支行 王芳": "王芳",
		" 阚伟":            "阚伟",
		"我叫禤伟,尽快哦":       "禤伟",
		"杭州西湖支行":         "",
		"名字叫什么都行吗":       "",
		"王芳 李娜":          "",
	} {
		if got := holderIn(rest); got != want {
			t.Errorf("%q: got %q, want %q", rest, got, want)
		}
	}
}
