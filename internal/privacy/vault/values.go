package vault

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// Ref is a pseudonym in a merchant's records.
type Ref struct{ Merchant, Pseudonym string }

// maxReadAtOnce keeps each query short, since an erasure waits for the readers of the file.
const maxReadAtOnce = 1_024

// storedValue is what a list needs of a row.
type storedValue struct {
	value string
	owner string // see entry.owner
}

// Values returns the value of each ref as its merchant sees it, or "" if it is unknown or erased.
// It reads many rows with one query, so lists and exports use it instead of Scope.Reveal.
func (v *Vault) Values(ctx context.Context, refs []Ref) ([]string, error) {
	all := make([]string, 0, len(refs))
	for batch := range slices.Chunk(refs, maxReadAtOnce) {
		values, err := v.batchValues(ctx, batch)
		if err != nil {
			return nil, fmt.Errorf("read personal values: %w", err)
		}
		all = append(all, values...)
	}
	return all, nil
}

func (v *Vault) batchValues(ctx context.Context, refs []Ref) ([]string, error) {
	pseudonyms, byMerchant := make([]string, len(refs)), map[string][]int{}
	for i, ref := range refs {
		pseudonyms[i] = ref.Pseudonym
		byMerchant[ref.Merchant] = append(byMerchant[ref.Merchant], i)
	}
	stored, err := v.rows.values(ctx, pseudonyms)
	if err != nil {
		return nil, err
	}
	values := make([]string, len(refs))
	for merchant, indexes := range byMerchant {
		// The accounts of an erased customer are hidden with them.
		keys := make([]string, 0, 2*len(indexes))
		for _, i := range indexes {
			keys = append(keys, pseudonyms[i], cmp.Or(stored[pseudonyms[i]].owner, pseudonyms[i]))
		}
		erased, err := v.At(merchant).Erased(ctx, keys)
		if err != nil {
			return nil, err
		}
		for n, i := range indexes {
			if !erased[2*n] && !erased[2*n+1] {
				values[i] = stored[pseudonyms[i]].value
			}
		}
	}
	return values, nil
}

// values adds nothing to the cache: an export would displace the customers who are being paid.
func (v *file) values(ctx context.Context, pseudonyms []string) (map[string]storedValue, error) {
	found := make(map[string]storedValue, len(pseudonyms))
	var missing []string
	v.mu.Lock()
	for _, pseudonym := range pseudonyms {
		e := v.inMemory(pseudonym)
		if e == nil {
			missing = append(missing, pseudonym)
			continue
		}
		found[pseudonym] = storedValue{e.value, e.owner()}
	}
	v.mu.Unlock()
	if len(missing) == 0 {
		return found, nil
	}
	slices.Sort(missing)
	missing = slices.Compact(missing)
	list, err := json.Marshal(missing)
	if err != nil {
		return nil, err
	}
	rows, err := v.readMany.QueryContext(ctx, string(list))
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	var index int64
	var e entry
	for rows.Next() {
		if err := rows.Scan(&index, (*string)(&e.kind), &e.value, &e.form); err != nil {
			return nil, err
		}
		found[missing[index]] = storedValue{e.value, e.owner()}
	}
	return found, rows.Err()
}

func (s *shared) values(ctx context.Context, pseudonyms []string) (map[string]storedValue, error) {
	found := make(map[string]storedValue, len(pseudonyms))
	var pseudonym string
	var sealed []byte
	var e entry
	err := s.db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
		clear(found)
		return l.Each(ctx, []any{&pseudonym, (*string)(&e.kind), &sealed}, func() (err error) {
			e.value, _, e.form, err = s.open(pseudonym, sealed)
			found[pseudonym] = storedValue{e.value, e.owner()}
			return err
		}, `SELECT pseudonym, kind, sealed FROM ~persons WHERE pseudonym = ANY ($1) AND sealed IS NOT NULL`, pseudonyms)
	})
	return found, err
}
