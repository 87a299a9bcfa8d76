package audit

import (
	"bytes"
	"container/heap"
	"crypto/sha256"
	"fmt"
	"slices"
)

// Draw picks payouts for a sample that nobody can steer. Each payout's rank is the SHA-256
// of this text, and those with the smallest ranks are drawn:
//
//	amends sample v1
//	ORIGIN          of the ledger's checkpoints
//	SIZE            of the log that is drawn from
//	ROOT            of its Merkle tree, base64
//	MONTH           2026-12
//	SEED
//	PAYOUT NO.
//
// Who keeps the ledger signs size and root before the other side names the seed, and can't
// change either afterwards; the other side can't know what a seed leads to without the root.
// Anybody can draw again.
type Draw struct {
	Head        Checkpoint
	Month, Seed string
	N           int

	drawn ranks
}

// ranked is a payout with its rank.
type ranked struct {
	rank   [sha256.Size]byte
	payout string
}

// ranks is a heap with the largest rank on top.
type ranks []ranked

func (r ranks) Len() int           { return len(r) }
func (r ranks) Less(i, j int) bool { return bytes.Compare(r[i].rank[:], r[j].rank[:]) > 0 }
func (r ranks) Swap(i, j int)      { r[i], r[j] = r[j], r[i] }
func (r *ranks) Push(v any)        { *r = append(*r, v.(ranked)) }
func (r *ranks) Pop() any {
	last := (*r)[len(*r)-1]
	*r = (*r)[:len(*r)-1]
	return last
}

// Rank is that of a payout.
func (d *Draw) Rank(payout string) [sha256.Size]byte {
	return sha256.Sum256(fmt.Appendf(nil, "amends sample v1\n%s\n%d\n%s\n%s\n%s\n%s\n", d.Head.Origin, d.Head.Size, d.Head.Root, d.Month, d.Seed, payout))
}

// Add considers a payout. The order in which they come makes no difference.
func (d *Draw) Add(payout string) {
	heap.Push(&d.drawn, ranked{d.Rank(payout), payout})
	if len(d.drawn) > d.N {
		heap.Pop(&d.drawn)
	}
}

// Drawn are the payouts, by their rank.
func (d *Draw) Drawn() []string {
	all := slices.Clone(d.drawn)
	slices.SortFunc(all, func(a, b ranked) int { return bytes.Compare(a.rank[:], b.rank[:]) })
	out := make([]string, len(all))
	for i := range all {
		out[i] = all[i].payout
	}
	return out
}
