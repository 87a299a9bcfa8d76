package vault

import (
	"context"
	"fmt"
	"strings"

	"github.com/amends-ledger/amends/domain"
)

// Known lists the pseudonyms of the person whom a value names, typed in country as IssueIn
// has it; none for somebody who has no pseudonym. It adds nothing: who searches for a
// customer makes nobody known. Rows that a crash left without their places are not found
// before something is issued.
func (v *Vault) Known(ctx context.Context, kind Kind, country, value string) ([]string, error) {
	if err := check(kind, []string{value}); err != nil {
		return nil, fmt.Errorf("look up a pseudonym: %w", err)
	}
	return v.namesUnder(ctx, kind, typedIn(kind, country, value))
}

// namesUnder lists the pseudonyms that have either form of a value.
func (v *Vault) namesUnder(ctx context.Context, kind Kind, t typed) ([]string, error) {
	var all []string
	for _, form := range []string{t.form, t.bare} {
		if form == "" {
			continue
		}
		names, err := v.rows.namesOf(ctx, whom{kind, form})
		if err != nil {
			return nil, fmt.Errorf("look up a pseudonym: %w", err)
		}
		all = append(all, names...)
	}
	return all, nil
}

// knownOrStandIns is rows.issue for a dry run.
func (v *Vault) knownOrStandIns(ctx context.Context, kind Kind, values []typed) (all []domain.Subject, err error) {
	all = make([]domain.Subject, len(values))
	for i := 0; err == nil && i < len(values); i++ {
		all[i], err = v.knownOrStandIn(ctx, kind, values[i])
	}
	return all, err
}

func (v *Vault) knownOrStandIn(ctx context.Context, kind Kind, t typed) (domain.Subject, error) {
	names, err := v.namesUnder(ctx, kind, t)
	if len(names) == 0 {
		return domain.Subject{Pseudonym: prefixes[kind] + lookupWith(v.rows.macKey(), whom{kind, t.form})}, err
	}
	return domain.Subject{Pseudonym: names[0]}, nil
}

func (v *file) namesOf(ctx context.Context, p whom) ([]string, error) {
	v.mu.Lock()
	e, ok := v.byValue.get(p)
	if !ok {
		e = v.value(p)
	}
	v.mu.Unlock()
	if e != nil {
		return append([]string{e.subject.Pseudonym}, strings.Fields(e.subject.Also)...), nil
	}
	lookup := lookupWith(v.key, p) // the writer has the other one
	rows, err := v.read.QueryContext(ctx, `SELECT pseudonym FROM places CROSS JOIN persons USING (id) WHERE key = substr(?1, 1, 11) AND lookup = ?1`, lookup)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	var names []string
	for rows.Next() {
		var name string
		if err := rows.Scan(&name); err != nil {
			return nil, err
		}
		names = append(names, name)
	}
	return names, rows.Err()
}
