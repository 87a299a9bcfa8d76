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

func TestRenumberedLinksKeepTheirNumber(t *testing.T) {
	s := newSigner([]byte("secret"))
	for _, number := range []int{1, 255, 256, 257, 1_000_000_040} {
		want := link{"m1", "P0123456789ABCDEFGHJK", number}
		if got, ok := s.verify(s.token(want)); !ok || got != want {
			t.Errorf("link %d is read as %+v, %v", number, got, ok)
		}
	}
}
