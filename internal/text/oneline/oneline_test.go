package oneline

import "testing"

func TestOf(t *testing.T) {
	for text, want := range map[string]string{
		"🏃\u200d♀\ufe0f Kaffee\u00adbecher\u200b\u0085": "🏃\u200d♀\ufe0f Kaffee\u00adbecher\u200b\u0085",

		"Mug\r\n\u0085blue\x00": "Mug blue",
		"Mug\x7fblue":           "Mug blue",
		"紫砂\xe5\xa3":            "紫砂\ufffd",
	} {
		if got := Of(text); got != want || !Valid(got) || Valid(text) != (text == want) {
			t.Errorf("%+q gives %+q, want %+q", text, got, want)
		}
	}
}
