package audit

import (
	"context"
	"encoding/hex"
	"slices"

	"golang.org/x/mod/sumdb/tlog"

	"github.com/amends-ledger/amends/eventstore"
)

// eachRoot calls visit with the root, in hexadecimal, of every prefix of the tree and the position
// of its last event, until visit returns false.
func (t *Tree) eachRoot(ctx context.Context, visit func(root string, last eventstore.Position) bool) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	var subtrees []tlog.Hash // complete ones, the largest first
	for size := int64(0); size < t.size(); {
		leaves, err := t.leaves(ctx, size>>blockBits)
		if err != nil {
			return err
		}
		for _, leaf := range leaves {
			root := leaf.hash
			size++
			for n := size; n%2 == 0; n /= 2 {
				root, subtrees = tlog.NodeHash(subtrees[len(subtrees)-1], root), subtrees[:len(subtrees)-1]
			}
			subtrees = append(subtrees, root)
			for _, left := range slices.Backward(subtrees[:len(subtrees)-1]) {
				root = tlog.NodeHash(left, root)
			}
			if !visit(hex.EncodeToString(root[:]), leaf.position) {
				return nil
			}
		}
	}
	return nil
}
