package orders

import (
	"context"
	"database/sql"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/internal/pgsql"
)

// Spelling returns the number of a customer's order that differs from a number at most in a leading #, leading
// zeros or case. It is "" if there is none. customer is a pseudonym.
func (f *File) Spelling(ctx context.Context, merchant, customer, number string) (string, error) {
	stored, err := f.kept.spelling(ctx, merchant, customer, shortNumber(number))
	if err != nil {
		return "", fmt.Errorf("look up the spelling of order %s: %w", number, err)
	}
	return stored, nil
}

// spellingQuery reads the index by customer. Appending to the merchant rules out that by merchant.
func (d dialect) spellingQuery() string {
	return fmt.Sprintf(`SELECT order_no FROM %s WHERE %s = %[3]s2 AND (merchant || '' = %[3]s1 OR merchant || '' = '')
		AND upper(ltrim(order_no, '#0')) = upper(%[3]s3) LIMIT 1`, d.table, d.customer, d.marker)
}

func (f *sqliteTable) spelling(ctx context.Context, merchant, customer, short string) (stored string, err error) {
	if !f.some.Load() {
		return "", nil
	}
	err = f.spell.QueryRowContext(ctx, merchant, customer, short).Scan(&stored)
	if errors.Is(err, sql.ErrNoRows) {
		return "", nil
	}
	return stored, err
}

func (s *shared) spelling(ctx context.Context, merchant, customer, short string) (stored string, err error) {
	err = s.db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
		_, err := l.One(ctx, []any{&stored}, postgres.spellingQuery(), merchant, customer, short)
		return err
	})
	return stored, err
}
