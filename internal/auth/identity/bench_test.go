package identity

import (
	"fmt"
	"testing"
)

// BenchmarkVerify: a token that was seen before, and one that is new each time.
func BenchmarkVerify(b *testing.B) {
	w := newWorld(b)
	own, _ := w.issue(amy)
	b.Run("seen", func(b *testing.B) {
		b.ReportAllocs()
		for b.Loop() {
			if _, err := w.verifier.Verify(ctx, own); err != nil {
				b.Fatal(err)
			}
		}
	})
	header, claims, key := w.ours()
	var fresh []string
	for i := range 4096 {
		fresh = append(fresh, forge(header, claims.with(o{"jti": fmt.Sprint(i)}), withEd25519(key)))
	}
	b.Run("new", func(b *testing.B) {
		b.ReportAllocs()
		i := 0
		for b.Loop() {
			if i%len(fresh) == 0 {
				w.verifier.cache = cache{}
			}
			if _, err := w.verifier.Verify(ctx, fresh[i%len(fresh)]); err != nil {
				b.Fatal(err)
			}
			i++
		}
	})
}
