package pasted

import "testing"

func TestLabelledNameNeedsNoCommonSurname(t *testing.T) {
	for text, want := range map[string]string{
		"户名:禤小明": "禤小明", "户名 邝美": "邝美", "收款人:欧阳文静 工商银行": "欧阳文静", "姓名:阿依古丽·买买提": "阿依古丽·买买提", "户名:禤小明卡号": "禤小明",
		"禤小明": "", "户名:同上": "", "户名 不知道": "", "收款人:禤先生": "", "户名:工行": "", "持卡人 我妈": "",
	} {
		if got := holderIn(text); got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}
