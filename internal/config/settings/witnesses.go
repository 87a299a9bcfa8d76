package settings

import (
	"fmt"
	"strings"

	"github.com/amends-ledger/amends/internal/audit/witness"
)

// ParseWitnesses reads who countersigns checkpoints: an address and a key for each.
func ParseWitnesses(text string) (all []*witness.Asker, err error) {
	for one := range strings.SplitSeq(text, ",") {
		words := strings.Fields(one)
		if len(words) == 0 {
			continue
		}
		if len(words) != 2 {
			return nil, fmt.Errorf("witness %d is invalid; use a URL followed by a public key", len(all)+1) // the URL may have a password
		}
		key, err := witness.ParseKey(words[1])
		if err != nil {
			return nil, fmt.Errorf("witness %d: %w", len(all)+1, err)
		}
		for _, other := range all {
			if other.Key.Name() == key.Name() {
				return nil, fmt.Errorf("duplicate witness name %s", key.Name())
			}
		}
		a, err := witness.NewAsker(words[0], key)
		if err != nil {
			return nil, err
		}
		all = append(all, a)
	}
	return all, nil
}
