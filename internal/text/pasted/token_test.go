package pasted

import "testing"

func TestToken(t *testing.T) {
	const token = "aZ0-_9"
	for _, text := range []string{token, " " + token + " ", "\u3000" + token, token + ".", token + ").", token + "。", token + "请在12/31前领取", token + " thanks"} {
		if got := Token(text); got != token {
			t.Errorf("Token(%q) = %q", text, got)
		}
	}
}
