package cell

import "testing"

func TestPlainTextsNeedNoNormalizing(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"爱喝茶的兔子", "Lily 的店🐰", "【包邮】龙井，250g", "さくら", "José"} {
		if !plain(text) {
			t.Errorf("%q is normalized on every read", text)
		}
	}
	pieces := []string{"", "e", "1", "兔", "🐰", "か", " ", "\t", "\x7f", "\xff", "=", "＝", `"`, "'", "`", "\u3000", "\u200b", "\u0301", "\u3099", "\uf900"}
	for _, first := range pieces {
		for _, second := range pieces {
			for _, third := range pieces {
				c := Cell{Text: first + second + third}
				got, gotMeant := c.Said()
				want, wantMeant := c.normalized()
				if got != want || gotMeant != wantMeant {
					t.Errorf("%+q: got %+q, %t; want %+q, %t", c.Text, got, gotMeant, want, wantMeant)
				}
			}
		}
	}
}
