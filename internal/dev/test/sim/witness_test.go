package sim

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/audit"
)

// The roots are those of the test vectors that Certificate Transparency's own
// implementations share: trees of the same eight leaves.
func TestRoot(t *testing.T) {
	var w witness
	for n, c := range []struct{ leaf, root string }{
		{"", "6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d"},
		{"00", "fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125"},
		{"10", "aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77"},
		{"2021", "d37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7"},
		{"3031", "4e3bbb1f7b478dcfe71fb631631519a3bca12c9aefca1612bfce4c13a86264d4"},
		{"40414243", "76e67dadbcdf1e10e1b74ddc608abd2f98dfb16fbce75277b5232a127f2087ef"},
		{"5051525354555657", "ddb89be403809e325750d3d263cd78929c2942b7942a34b77e122c9594a74c8c"},
		{"606162636465666768696a6b6c6d6e6f", "5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328"},
	} {
		leaf, err := hex.DecodeString(c.leaf)
		if err != nil {
			t.Fatal(err)
		}
		w.add(leaf)
		got := root(w.leaves)
		if hex.EncodeToString(got[:]) != c.root {
			t.Errorf("%d leaves: %x, want %s", n+1, got, c.root)
		}
	}
	if root(nil) != sha256.Sum256(nil) {
		t.Error("the root of nothing")
	}
}

// The witness says nothing of checkpoints that go on from each other, and what is
// wrong with each that does not.
func TestWitnessSees(t *testing.T) {
	var w witness
	for n := range byte(9) {
		w.add([]byte{n})
	}
	over := func(n int64) audit.Checkpoint { return audit.Checkpoint{Size: n, Root: root(w.leaves[:n])} }
	other := over(7)
	other.Root[0] ^= 1
	longer := over(9)
	longer.Size = 10
	for n, c := range []struct {
		shown, signed audit.Checkpoint
		want          string
	}{
		{over(1), over(1), ""},
		{over(6), over(6), ""},
		{over(6), over(6), ""},
		{over(7), over(6), "what is signed"},
		{over(5), over(5), "comes after one over 6"},
		{other, other, "another root"},
		{longer, longer, "of which 9 were shown"},
		{over(9), over(9), ""},
	} {
		if got := w.wrong(c.shown, c.signed); c.want == "" && got != "" || !strings.Contains(got, c.want) {
			t.Errorf("%d: %q, want %q", n, got, c.want)
		}
	}
}
