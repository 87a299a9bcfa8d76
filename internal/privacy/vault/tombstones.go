package vault

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
)

// tombstone records that a merchant has erased a pseudonym. The JSON names are those of the columns.
type tombstone struct {
	Merchant   string `json:"merchant"`
	Pseudonym  string `json:"pseudonym"`
	Lookup     string `json:"lookup"` // of the value's base form; "" if the value was gone before
	Generation int    `json:"generation"`
	At         int64  `json:"at"` // microseconds since 1970
}

// tombstoneTable stores tombstones.
type tombstoneTable interface {
	// addTombstones is durable, and keeps the tombstones that exist.
	addTombstones(ctx context.Context, all []tombstone) error
	// tombstones returns a merchant's that have one of the keys as their pseudonym or look-up. One may be repeated.
	tombstones(ctx context.Context, merchant string, keys []string) ([]tombstone, error)
	// someTombstones returns up to limit of a merchant's.
	someTombstones(ctx context.Context, merchant string, limit int) ([]tombstone, error)
	hasTombstones(ctx context.Context, merchant string) (bool, error)
	// lease is how long a process may assume that a merchant still has none; 0 if no other process writes.
	lease() time.Duration
}

// A value that is restored after an erasure has its generation behind its form. No form of a
// typed value has a line break or a capital.
const generationMark = "\nGeneration "

func formInGeneration(base string, n int) string { return base + generationMark + strconv.Itoa(n) }

func baseForm(form string) string {
	base, _, _ := strings.Cut(form, generationMark)
	return base
}

func generationOf(form string) int {
	_, text, _ := strings.Cut(form, generationMark)
	n, _ := strconv.Atoi(text) // 0 without a mark
	return n
}

// owner is the customer that a payee account belongs to, or "".
func (e *entry) owner() string {
	if e.kind != Payee {
		return ""
	}
	return strings.TrimSuffix(strings.TrimSuffix(baseForm(e.form), e.value), " ")
}

// erasures returns the merchant's erasure of each value, or nil if it has erased none of them.
func (s Scope) erasures(ctx context.Context, kind Kind, values []typed) ([]*Erasure, error) {
	var keys []string // two for each value
	found, err := s.tombstones(ctx, func() []string {
		for _, t := range values {
			key := lookupWith(s.v.rows.macKey(), whom{kind, t.form})
			if keys = append(keys, key, key); t.bare != "" {
				keys[len(keys)-1] = lookupWith(s.v.rows.macKey(), whom{kind, t.bare})
			}
		}
		return slices.Compact(slices.Clone(keys))
	})
	if err != nil || len(found) == 0 {
		return nil, err
	}
	byLookup := map[string][]tombstone{}
	for _, t := range found {
		byLookup[t.Lookup] = append(byLookup[t.Lookup], t)
	}
	all := make([]*Erasure, len(values))
	for i, value := range values {
		if of := slices.Concat(byLookup[keys[2*i]], byLookup[keys[2*i+1]]); len(of) > 0 {
			all[i] = s.erasure(kind, value, of)
		}
	}
	return all, nil
}

func (s Scope) erasure(kind Kind, value typed, of []tombstone) *Erasure {
	slices.SortFunc(of, func(a, b tombstone) int {
		return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.Pseudonym, b.Pseudonym))
	})
	of = slices.Compact(of)
	last := of[len(of)-1]
	e := &Erasure{Pseudonym: last.Pseudonym, At: time.UnixMicro(last.At).UTC(), kind: kind, next: value, dry: s.dry}
	for _, t := range of {
		e.earlier, e.generation = append(e.earlier, t.Pseudonym), max(e.generation, t.Generation+1)
	}
	if s.merchant != "" { // a shared order must have the pseudonym that any merchant would get
		e.next = value.inGeneration(e.generation)
	}
	return e
}

// erasers caches which merchants have tombstones, so that the others' payouts and imports need no look-up.
type erasers struct {
	mu    sync.Mutex
	known halves[string, sighting]
	added int // tells a reader that its answer may be outdated
}

type sighting struct {
	has bool
	at  time.Time // before the table was read
}

func (s Scope) tombstones(ctx context.Context, keys func() []string) (found []tombstone, err error) {
	seen, err := s.sighting(ctx)
	if err == nil && seen.has {
		found, err = s.v.rows.tombstones(ctx, s.merchant, keys())
	}
	if err != nil {
		return nil, fmt.Errorf("look up erasures: %w", err)
	}
	return found, nil
}

func (s Scope) sighting(ctx context.Context) (sighting, error) {
	cache, lease := s.v.erasers, s.v.rows.lease()
	cache.mu.Lock()
	seen, ok := cache.known.get(s.merchant)
	added := cache.added
	cache.mu.Unlock()
	if ok && (seen.has || lease == 0 || time.Since(seen.at) < lease) {
		return seen, nil
	}
	var err error
	seen.at = time.Now()
	if seen.has, err = s.v.rows.hasTombstones(ctx, s.merchant); err != nil {
		return seen, err
	}
	cache.mu.Lock()
	defer cache.mu.Unlock()
	if cache.added == added {
		cache.known.put(s.merchant, seen)
	}
	return seen, nil
}

// addTombstones returns when every node sees them. After a merchant's first, that is when the
// leases of the other nodes have expired.
func (s Scope) addTombstones(ctx context.Context, all []tombstone) error {
	err := s.v.rows.addTombstones(ctx, all)
	cache := s.v.erasers
	cache.mu.Lock()
	if seen, _ := cache.known.get(s.merchant); !seen.has { // also after an error: they may have been stored
		cache.added++
		cache.known.remove(s.merchant)
	}
	cache.mu.Unlock()
	if err != nil {
		return err
	}
	seen, err := s.sighting(ctx)
	wait := s.v.rows.lease() - time.Since(seen.at)
	if err != nil || wait <= 0 {
		return err
	}
	return clock.Sleep(ctx, wait)
}
