package identity

import (
	"strings"
	"testing"
)

// FuzzToken changes tokens. None but those that were issued is ever accepted, in
// that very text, and nothing makes the verifier panic.
func FuzzToken(f *testing.F) {
	w := newWorld(f)
	own, _ := w.issue(amy)
	theirToken := w.good()
	header, claims, key := w.ours()
	for _, seed := range []string{
		own, theirToken, own[:len(own)-1], "", "..", "a.b.c", strings.Repeat(".", 10),
		forge(header.with(o{"alg": "none"}), claims, unsigned), forge(`{"alg":"EdDSA","alg":"none"}`, claims, withEd25519(key)),
		forge(header, `{"exp":1e9,"sub":{"a":[[[1]]]}}`, withEd25519(key)), forge(headerRSA, "{\"iss\":\"\\ud800\"}", unsigned),
		forge(header, "\ufeff{}", withHMAC(nil)),
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, token string) {
		p, err := w.verifier.Verify(ctx, token)
		switch {
		case err == nil && token != own && token != theirToken:
			t.Fatalf("accepted as %v", p)
		case err != nil && (token == own || token == theirToken):
			t.Fatalf("a good token is refused: %s", describe(err))
		case err != nil && (KindOf(err) == "" || err.Error() != PublicText && err.Error() != UnavailableText):
			t.Fatalf("not a refusal: %v", err)
		}
	})
}
