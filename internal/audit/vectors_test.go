package audit_test

import (
	"encoding/hex"
	"testing"

	"golang.org/x/mod/sumdb/tlog"
)

// The leaves and roots that implementations of RFC 6962 are tried on, from the tests of the
// Certificate Transparency project.
var (
	ctLeaves = []string{"", "00", "10", "2021", "3031", "40414243", "5051525354555657", "606162636465666768696a6b6c6d6e6f"}
	ctRoots  = []string{
		"6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d",
		"fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125",
		"aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77",
		"d37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7",
		"4e3bbb1f7b478dcfe71fb631631519a3bca12c9aefca1612bfce4c13a86264d4",
		"76e67dadbcdf1e10e1b74ddc608abd2f98dfb16fbce75277b5232a127f2087ef",
		"ddb89be403809e325750d3d263cd78929c2942b7942a34b77e122c9594a74c8c",
		"5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328",
	}
)

// What TestTreeIsRFC6962 compares the tree with has the roots of the vectors, and proofs
// between all of them.
func TestVectorsOfRFC6962(t *testing.T) {
	var ref reference
	var roots []tlog.Hash
	for i, text := range ctLeaves {
		leaf, err := hex.DecodeString(text)
		if err != nil {
			t.Fatal(err)
		}
		hashes, err := tlog.StoredHashes(int64(i), leaf, &ref)
		if err != nil {
			t.Fatal(err)
		}
		ref = append(ref, hashes...)
		root, err := tlog.TreeHash(int64(i+1), &ref)
		if err != nil || hex.EncodeToString(root[:]) != ctRoots[i] {
			t.Fatalf("root of %d leaves: %x, %v, want %s", i+1, root, err, ctRoots[i])
		}
		roots = append(roots, root)
		for index, text := range ctLeaves[:i+1] {
			leaf, _ := hex.DecodeString(text)
			p, err := tlog.ProveRecord(int64(i+1), int64(index), &ref)
			if err == nil {
				err = tlog.CheckRecord(p, int64(i+1), root, int64(index), tlog.RecordHash(leaf))
			}
			if err != nil {
				t.Errorf("leaf %d of %d: %v", index, i+1, err)
			}
			p2, err := tlog.ProveTree(int64(i+1), int64(index+1), &ref)
			if err == nil {
				err = tlog.CheckTree(p2, int64(i+1), root, int64(index+1), roots[index])
			}
			if err != nil {
				t.Errorf("%d leaves behind %d: %v", i+1, index+1, err)
			}
		}
	}
}
