package vault

import (
	"context"

	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// lookups are the reads of a payout request, which concurrent requests share.
type lookups struct {
	persons  pgsql.Lookup[sealedPerson] // by pseudonym
	erasures pgsql.Lookup[tombstone]    // by pseudonym or look-up
	erasers  pgsql.Lookup[bool]         // has a row if the merchant has a tombstone
}

type sealedPerson struct {
	kind   string
	sealed []byte // nil if erased
}

func newLookups(db *pgsql.Shared) lookups {
	const erasures = `SELECT ` + tombstoneColumns + ` FROM ~erasures WHERE merchant = asked.merchant AND `
	return lookups{
		persons: pgsql.NewLookup(db, `SELECT kind, sealed FROM ~persons WHERE pseudonym = asked.key`,
			func(p *sealedPerson) []any { return []any{&p.kind, &p.sealed} }),
		erasures: pgsql.NewLookup(db, erasures+`pseudonym = asked.key UNION ALL `+erasures+`lookup = asked.key`, (*tombstone).fields),
		erasers: pgsql.NewLookup(db, `SELECT true FROM ~erasures WHERE merchant = asked.merchant ORDER BY pseudonym LIMIT 1`,
			func(has *bool) []any { return []any{has} }),
	}
}

func (s *shared) named(ctx context.Context, pseudonym string) (*entry, error) {
	found, err := s.persons.Rows(ctx, "", pseudonym)
	switch {
	case err != nil:
		return nil, err
	case len(found) == 0:
		return nil, ErrUnknown
	case found[0].sealed == nil:
		return nil, ErrErased
	}
	value, salt, form, err := s.open(pseudonym, found[0].sealed)
	if err != nil {
		return nil, err
	}
	e := &entry{whom: whom{Kind(found[0].kind), form}, value: value}
	return e, e.fill(pseudonym, salt)
}

func (s *shared) tombstones(ctx context.Context, merchant string, keys []string) ([]tombstone, error) {
	return s.erasures.Rows(ctx, merchant, keys...)
}

func (s *shared) hasTombstones(ctx context.Context, merchant string) (bool, error) {
	found, err := s.erasers.Rows(ctx, merchant, "")
	return len(found) > 0, err
}
