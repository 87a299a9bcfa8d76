package bundle

import "github.com/amends-ledger/amends/internal/audit/witness"

// CheckOnly is Check without the story, which is all that the page can do.
func (b *Bundle) CheckOnly(keys ...*witness.Key) (*Checked, error) { return b.structure(keys) }
