package vault

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// Scope is the vault as one merchant sees it. Merchants share a person's pseudonym, so a merchant's
// erasure leaves a tombstone that hides the value from that merchant alone. The tombstone has a keyed
// hash of the value, by which later input is recognized.
type Scope struct {
	v        *Vault
	merchant string
	dry      bool
}

// At returns the scope of a merchant. "" is the scope of the orders that all merchants share.
func (v *Vault) At(merchant string) Scope { return Scope{v: v, merchant: merchant} }

// DryRun returns a scope that stores no value. One that has no pseudonym gets a stand-in, which must not be stored.
func (s Scope) DryRun() Scope {
	s.dry = true
	return s
}

// Erasure is a merchant's erasure of a value.
type Erasure struct {
	Pseudonym string // that the value had
	At        time.Time

	kind       Kind
	next       typed    // the row that the value gets if it is restored
	earlier    []string // all erased pseudonyms of the value
	generation int      // that follows the erased ones
	dry        bool     // a dry run has met it, so Restore stores nothing
}

// Issued is the subject of a value or, if the merchant has erased the value, that erasure.
type Issued struct {
	domain.Subject
	Erased *Erasure
}

// Reveal is Vault.Reveal, and ErrErased for what the merchant has erased.
func (s Scope) Reveal(ctx context.Context, pseudonym string) (value string, salt []byte, err error) {
	e, err := s.named(ctx, pseudonym)
	if err != nil {
		return "", nil, fmt.Errorf("reveal %s: %w", pseudonym, err)
	}
	return e.value, bytes.Clone(e.salt), nil
}

// Forgotten reports whether the merchant can no longer reveal a pseudonym.
func (s Scope) Forgotten(ctx context.Context, pseudonym string) (bool, error) {
	_, err := s.named(ctx, pseudonym)
	if errors.Is(err, ErrErased) || errors.Is(err, ErrUnknown) {
		return true, nil
	}
	return false, err
}

// Committed is Vault.Committed, and ErrErased for what the merchant has erased.
func (s Scope) Committed(ctx context.Context, pseudonym string) (value, commitment string, err error) {
	e, err := s.named(ctx, pseudonym)
	if err != nil {
		return "", "", fmt.Errorf("read %s: %w", pseudonym, err)
	}
	return e.value, e.subject.Commitment, nil
}

// named hides the accounts of an erased customer with them.
func (s Scope) named(ctx context.Context, pseudonym string) (*entry, error) {
	e, err := s.v.rows.named(ctx, pseudonym)
	if err != nil {
		return nil, err
	}
	found, err := s.tombstones(ctx, func() []string { return []string{pseudonym, cmp.Or(e.owner(), pseudonym)} })
	if err == nil && len(found) > 0 {
		err = ErrErased
	}
	return e, err
}

// SubjectOf is Vault.SubjectOf. For someone who came back after an erasure, it lists their
// earlier pseudonyms, so that limits count those too.
func (s Scope) SubjectOf(ctx context.Context, pseudonym string) (domain.Subject, error) {
	e, err := s.named(ctx, pseudonym)
	if err != nil {
		return domain.Subject{}, fmt.Errorf("find the person of %s: %w", pseudonym, err)
	}
	erased, err := s.erasures(ctx, e.kind, []typed{{form: baseForm(e.form), value: e.value}})
	if err != nil {
		return domain.Subject{}, err
	}
	if erased != nil {
		erased[0].earlier = append(erased[0].earlier, pseudonym)
		return s.Restore(ctx, erased[0])
	}
	return s.v.issueOne(ctx, e.kind, typed{form: e.form, value: e.value})
}

// Issue is Vault.IssueIn, but does not store a value that the merchant has erased.
func (s Scope) Issue(ctx context.Context, kind Kind, country string, values ...string) ([]Issued, error) {
	all, err := typedValues(kind, country, values)
	if err != nil {
		return nil, err
	}
	return s.issue(ctx, kind, all)
}

// IssuePayees is Vault.IssuePayees, but does not store an account that the merchant has erased.
func (s Scope) IssuePayees(ctx context.Context, paid ...Paid) ([]Issued, error) {
	all, err := typedPayees(paid)
	if err != nil {
		return nil, err
	}
	return s.issue(ctx, Payee, all)
}

func (s Scope) issue(ctx context.Context, kind Kind, values []typed) ([]Issued, error) {
	erased, err := s.erasures(ctx, kind, values)
	if err != nil {
		return nil, err
	}
	all := make([]Issued, len(values))
	if erased != nil {
		kept := make([]typed, 0, len(values))
		for i := range values {
			if all[i].Erased = erased[i]; erased[i] == nil {
				kept = append(kept, values[i])
			}
		}
		values = kept
	}
	issue := s.v.rows.issue
	if s.dry {
		issue = s.v.knownOrStandIns
	}
	subjects, err := issue(ctx, kind, values)
	if err != nil {
		return nil, err
	}
	for i := range all {
		if all[i].Erased == nil {
			all[i].Subject, subjects = subjects[0], subjects[1:]
		}
	}
	return all, nil
}

// Restore stores a value that Issue reported as erased. It gets a new pseudonym, whether or not
// another merchant still has the old one, so what was erased stays erased. The old pseudonyms
// are in Subject.Also.
func (s Scope) Restore(ctx context.Context, e *Erasure) (domain.Subject, error) {
	if e.dry {
		return s.v.knownOrStandIn(ctx, e.kind, e.next)
	}
	subject, err := s.v.issueOne(ctx, e.kind, e.next)
	if err != nil {
		return subject, err
	}
	also := slices.DeleteFunc(slices.Clone(e.earlier), func(name string) bool { return name == subject.Pseudonym })
	subject.Also = strings.Join(also[max(0, len(also)-maxAlso):], " ")
	return subject, nil
}

// Known is Vault.Known without the pseudonyms that the merchant has erased. It also returns the
// merchant's latest erasure of the value, or nil. The shared scope also finds the pseudonyms that
// merchants have restored since the value was overwritten.
func (s Scope) Known(ctx context.Context, kind Kind, country, value string) ([]string, *Erasure, error) {
	names, err := s.v.Known(ctx, kind, country, value)
	if err != nil {
		return nil, nil, err
	}
	t := typedIn(kind, country, value)
	erased, err := s.erasures(ctx, kind, []typed{t})
	if err != nil || erased == nil {
		return names, nil, err
	}
	first := erased[0].generation
	if s.merchant == "" {
		first = 1
	}
	for n := first; n <= erased[0].generation; n++ {
		restored, err := s.v.namesUnder(ctx, kind, t.inGeneration(n))
		if err != nil {
			return nil, nil, err
		}
		names = append(restored, names...)
	}
	return slices.DeleteFunc(names, func(name string) bool { return slices.Contains(erased[0].earlier, name) }), erased[0], nil
}

// HasErasures reports whether the merchant has erased anything.
func (s Scope) HasErasures(ctx context.Context) (bool, error) {
	seen, err := s.sighting(ctx)
	return seen.has, err
}

// ErasedAt is when the merchant erased a pseudonym; zero if it has not.
func (s Scope) ErasedAt(ctx context.Context, pseudonym string) (time.Time, error) {
	found, err := s.tombstones(ctx, func() []string { return []string{pseudonym} })
	if err != nil || len(found) == 0 {
		return time.Time{}, err
	}
	return time.UnixMicro(found[0].At).UTC(), nil
}

// Erased reports for each pseudonym whether the merchant has erased it.
func (s Scope) Erased(ctx context.Context, pseudonyms []string) ([]bool, error) {
	erased := make([]bool, len(pseudonyms))
	if some, err := s.HasErasures(ctx); err != nil || !some {
		return erased, err
	}
	few := len(pseudonyms) / 4 // reading so many takes less than looking each pseudonym up
	found, err := s.v.rows.someTombstones(ctx, s.merchant, few)
	if err == nil && len(found) == few {
		found, err = s.v.rows.tombstones(ctx, s.merchant, pseudonyms)
	}
	set := map[string]bool{}
	for _, t := range found {
		set[t.Pseudonym] = true
	}
	for i, pseudonym := range pseudonyms {
		erased[i] = set[pseudonym]
	}
	return erased, err
}

// Erase hides values from the merchant for ever, and a customer's accounts with them. It is
// idempotent. The values stay in the vault until Vault.Erase, which must follow once no merchant
// holds them.
func (s Scope) Erase(ctx context.Context, at time.Time, pseudonyms ...string) error {
	all := make([]tombstone, len(pseudonyms))
	for i, pseudonym := range pseudonyms {
		all[i] = tombstone{Merchant: s.merchant, Pseudonym: pseudonym, At: at.UnixMicro()}
		switch e, err := s.v.rows.named(ctx, pseudonym); {
		case err == nil:
			all[i].Lookup, all[i].Generation = lookupWith(s.v.rows.macKey(), whom{e.kind, baseForm(e.form)}), generationOf(e.form)
		case !errors.Is(err, ErrErased) && !errors.Is(err, ErrUnknown):
			return fmt.Errorf("erase %s: %w", pseudonym, err)
		}
	}
	if err := s.addTombstones(ctx, all); err != nil {
		return fmt.Errorf("record an erasure: %w", err)
	}
	return nil
}

// Aliases lists all pseudonyms of the value behind a pseudonym, which Vault.Erase erases together.
// There are several only if an early release issued one for each spelling.
func (v *Vault) Aliases(ctx context.Context, pseudonym string) ([]string, error) {
	e, err := v.rows.named(ctx, pseudonym)
	if err != nil {
		return nil, fmt.Errorf("find the person of %s: %w", pseudonym, err)
	}
	names, err := v.rows.namesOf(ctx, e.whom)
	if !slices.Contains(names, pseudonym) {
		names = append(names, pseudonym)
	}
	return names, err
}

// CustomerOf is the pseudonym of the customer whom a payee account belongs to, or "".
func (v *Vault) CustomerOf(ctx context.Context, payee string) (string, error) {
	e, err := v.rows.named(ctx, payee)
	if err != nil {
		return "", fmt.Errorf("find the customer of %s: %w", payee, err)
	}
	return e.owner(), nil
}

// Payees lists the pseudonyms of a customer's accounts that match. With "" as the customer it
// reads every account in the vault. match must not call the vault.
func (v *Vault) Payees(ctx context.Context, customer string, match func(account string) bool) (names []string, err error) {
	err = v.rows.eachPayee(ctx, customer, func(pseudonym, account string) {
		if match(account) {
			names = append(names, pseudonym)
		}
	})
	if err != nil {
		return nil, fmt.Errorf("list payee accounts: %w", err)
	}
	return names, nil
}

func (v *Vault) issueOne(ctx context.Context, kind Kind, t typed) (domain.Subject, error) {
	all, err := v.rows.issue(ctx, kind, []typed{t})
	if err != nil {
		return domain.Subject{}, err
	}
	return all[0], nil
}
