package claims

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestTokens(t *testing.T) {
	s := newSigner([]byte("a secret of the ledger"))
	for _, merchant := range []string{"m", "店.2", strings.Repeat("m", domain.MaxIDBytes)} {
		want := link{merchant, "P2V7K9M4X1QRT8WY6ZJ3N", 20}
		token := s.token(want)
		if got, ok := s.verify(token); !ok || got != want {
			t.Errorf("the token of %+v verifies as %+v, %v", want, got, ok)
		}
		wrong := []string{"", token[:len(token)-1], token + "A", token + "\n", token + "=", strings.Repeat(token, 100), newSigner([]byte("another")).token(want)}
		for i := range token {
			for _, c := range "AB" {
				if changed := token[:i] + string(c) + token[i+1:]; changed != token {
					wrong = append(wrong, changed)
				}
			}
		}
		for _, w := range wrong {
			if got, ok := s.verify(w); ok {
				t.Errorf("%q verifies as %+v", w, got)
			}
		}
	}
}
