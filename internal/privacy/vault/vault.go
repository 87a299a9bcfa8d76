// Package vault keeps what must never enter the log in the clear: customer
// accounts and phones. The log has a pseudonym and a salted commitment instead
// (domain.Subject); value and salt are here, and can be erased.
//
// The same person gets the same pseudonym for as long as it is not erased, however the
// value is spelled (see internal/account/person), so events of one person can be joined. What is
// revealed is the value as it was typed first. Issue returns when the row is durable: an
// event must never name a pseudonym that a crash can take back.
//
// The methods of Vault see every value. What is done for one merchant goes through Vault.At, which
// respects that merchant's erasures.
//
// The rows are in one SQLite file, unencrypted: protect it as what it is. One
// process at a time may use it (the ledger's lock sees to that), with as many
// goroutines as it likes. Or they are in a PostgreSQL database that several nodes
// share, sealed, since others run that and keep copies of it: see OpenShared.
package vault

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"github.com/amends-ledger/amends/domain"
)

// Kind says what a value is. Values of different kinds never share a pseudonym.
type Kind string

const (
	Customer Kind = "customer" // a customer account (客戶賬號)
	Phone    Kind = "phone"    // an operator's phone
	Payee    Kind = "payee"    // an account that a customer is paid to; see IssuePayee
)

// prefixes let a reader tell pseudonyms apart.
var prefixes = map[Kind]string{Customer: "cu_", Phone: "ph_", Payee: "pa_"}

const (
	// MinKeyBytes is the least length of the vault's key: the strength of SHA-256.
	MinKeyBytes = 32
	// MaxValueBytes bounds a value: the longest e-mail address has 254.
	MaxValueBytes = 256
	// MaxValues bounds one Issue: a transaction of a few tens of megabytes.
	MaxValues = 100_000

	maxCached = 16_384 // values in each half of the cache, some 5 MB
	maxQueued = 1_024  // callers that wait for the writer
	maxBatch  = 4_096  // values of different callers in one transaction

	// maxCachedAtOnce keeps imports out of the cache. Their customers are rarely asked for
	// again soon, and would displace those who are.
	maxCachedAtOnce = 1_024
)

// Errors; wrapped with what was being done.
var (
	ErrUnknown = errors.New("pseudonym was never issued")
	ErrErased  = errors.New("personal value was erased")
	ErrInvalid = errors.New("invalid personal value")
	ErrKey     = errors.New("the vault was created with a different key")
	ErrClosed  = errors.New("vault is closed")
)

// Vault issues, reveals and erases. Its methods may be called concurrently.
type Vault struct {
	rows    rows
	erasers *erasers
}

func newVault(r rows) *Vault {
	return &Vault{rows: r, erasers: &erasers{known: newHalves[string, sighting]()}}
}

// rows are where a vault has what it knows. What is not there is ErrUnknown or ErrErased.
type rows interface {
	// issue finds or adds the rows of values, durably.
	issue(ctx context.Context, kind Kind, values []typed) ([]domain.Subject, error)
	// named is the row of a pseudonym.
	named(ctx context.Context, pseudonym string) (*entry, error)
	// values has those of the pseudonyms that are known and not erased.
	values(ctx context.Context, pseudonyms []string) (map[string]storedValue, error)
	// namesOf are the pseudonyms of a person.
	namesOf(ctx context.Context, p whom) ([]string, error)
	// erase forgets all rows of the person who has a pseudonym.
	erase(ctx context.Context, pseudonym string) error
	// eachPayee visits the accounts of a customer, or with "" all.
	eachPayee(ctx context.Context, customer string, visit func(pseudonym, account string)) error
	tombstoneTable
	// macKey is the key of the vault.
	macKey() []byte
	close() error
}

// entry is a row that is not erased. It never changes.
type entry struct {
	subject domain.Subject
	whom
	value string // as it was typed first
	salt  []byte
}

// whom is who a row is about.
type whom struct {
	kind Kind
	form string // of the value: see formOf
}

// Open opens the vault at path, or makes it. key keys the look-up of values: it
// is kept outside the vault, and another key is ErrKey. random is the source of
// pseudonyms and salts, crypto/rand's if nil.
func Open(path string, key []byte, random io.Reader) (*Vault, error) {
	f, err := newFile(key, random)
	if err == nil {
		err = f.openFile(path)
	}
	if err != nil {
		return nil, fmt.Errorf("open vault %s: %w", path, err)
	}
	go f.writeLoop()
	return newVault(f), nil
}

// OpenMemory is a vault that lives as long as the process, and writes nothing.
func OpenMemory(key []byte, random io.Reader) (*Vault, error) {
	f, err := newFile(key, random)
	if err == nil {
		err = f.openMemory()
	}
	if err != nil {
		return nil, fmt.Errorf("open vault in memory: %w", err)
	}
	go f.writeLoop()
	return newVault(f), nil
}

// Close answers the callers that wait, and closes the file or the connections.
func (v *Vault) Close() error {
	if err := v.rows.close(); err != nil {
		return fmt.Errorf("close vault: %w", err)
	}
	return nil
}

// Issue gives the subject of each value, a new one for a person who is not known.
// All rows are durable when it returns. One bad value (ErrInvalid) issues none.
// When ctx ends first, subjects may or may not have been issued: ask again.
func (v *Vault) Issue(ctx context.Context, kind Kind, values ...string) ([]domain.Subject, error) {
	return v.IssueIn(ctx, kind, "", values...)
}

// IssueIn is Issue for values that were typed in country, an ISO 3166 code: a phone may
// stand there without its country code. "" is China.
func (v *Vault) IssueIn(ctx context.Context, kind Kind, country string, values ...string) ([]domain.Subject, error) {
	all, err := typedValues(kind, country, values)
	if err != nil {
		return nil, err
	}
	return v.rows.issue(ctx, kind, all)
}

func typedValues(kind Kind, country string, values []string) ([]typed, error) {
	if err := check(kind, values); err != nil {
		return nil, fmt.Errorf("issue pseudonym: %w", err)
	}
	all := make([]typed, len(values))
	for i, value := range values { // before the lock: some take their time
		all[i] = typedIn(kind, country, value)
	}
	return all, nil
}

// Paid is an account, and who is paid to it.
type Paid struct {
	Customer string // pseudonym; "" is nobody's
	Account  string
}

// IssuePayees gives the pseudonyms of accounts that people are paid to. Each is of its customer
// and erased with them. Unlike other values an account is the same only if it is written the
// same.
func (v *Vault) IssuePayees(ctx context.Context, all ...Paid) ([]string, error) {
	values, err := typedPayees(all)
	if err != nil {
		return nil, err
	}
	subjects, err := v.rows.issue(ctx, Payee, values)
	if err != nil {
		return nil, err
	}
	names := make([]string, len(all))
	for i := range subjects {
		names[i] = subjects[i].Pseudonym
	}
	return names, nil
}

func typedPayees(all []Paid) ([]typed, error) {
	accounts, values := make([]string, len(all)), make([]typed, len(all))
	for i, p := range all {
		accounts[i], values[i] = p.Account, typed{form: ownedBy(p.Customer) + p.Account, value: p.Account}
	}
	if err := check(Payee, accounts); err != nil {
		return nil, fmt.Errorf("issue pseudonym: %w", err)
	}
	return values, nil
}

// IssuePayee is IssuePayees of one.
func (v *Vault) IssuePayee(ctx context.Context, customer, account string) (pseudonym string, err error) {
	all, err := v.IssuePayees(ctx, Paid{customer, account})
	if err != nil {
		return "", err
	}
	return all[0], nil
}

func check(kind Kind, values []string) error {
	if prefixes[kind] == "" {
		return fmt.Errorf("kind %q: %w", kind, ErrInvalid)
	}
	if len(values) > MaxValues {
		return fmt.Errorf("%d values at once, at most %d: %w", len(values), MaxValues, ErrInvalid)
	}
	for i, value := range values {
		if value == "" || len(value) > MaxValueBytes {
			return fmt.Errorf("value %d of %d has %d bytes, not 1 to %d: %w", i+1, len(values), len(value), MaxValueBytes, ErrInvalid)
		}
		if strings.TrimSpace(value) == "" {
			return fmt.Errorf("value %d of %d is blank: %w", i+1, len(values), ErrInvalid)
		}
		if !utf8.ValidString(value) || strings.ContainsRune(value, 0) { // JSON and SQLite would store another value
			return fmt.Errorf("value %d of %d is not UTF-8 text: %w", i+1, len(values), ErrInvalid)
		}
	}
	return nil
}

// Reveal is the value behind a pseudonym, with the salt that proves it against
// the commitment. ErrErased and ErrUnknown say why there is none.
func (v *Vault) Reveal(ctx context.Context, pseudonym string) (value string, salt []byte, err error) {
	e, err := v.rows.named(ctx, pseudonym)
	if err != nil {
		return "", nil, fmt.Errorf("reveal %s: %w", pseudonym, err)
	}
	return e.value, bytes.Clone(e.salt), nil
}

// SubjectOf is the subject that Issue gives for the person behind a pseudonym, which may
// be one of several. ErrErased and ErrUnknown say why there is none.
func (v *Vault) SubjectOf(ctx context.Context, pseudonym string) (domain.Subject, error) {
	e, err := v.rows.named(ctx, pseudonym)
	if err != nil {
		return domain.Subject{}, fmt.Errorf("find the person of %s: %w", pseudonym, err)
	}
	return v.issueOne(ctx, e.kind, typed{form: e.form, value: e.value})
}

// Forgotten tells whether there is no value behind a pseudonym any more: it was erased, or
// this vault never had it.
func (v *Vault) Forgotten(ctx context.Context, pseudonym string) (bool, error) {
	_, _, err := v.Reveal(ctx, pseudonym)
	if errors.Is(err, ErrErased) || errors.Is(err, ErrUnknown) {
		return true, nil
	}
	return false, err
}

// Erase forgets value and salt of a pseudonym for ever, and those of all other pseudonyms
// of the person; events that carry them stay as they are. The same value gets a new
// pseudonym afterwards. Erasing twice is
// not an error. When it returns nil, the value is in no page of the vault's files; of a
// database that nodes share, see OpenShared.
func (v *Vault) Erase(ctx context.Context, pseudonym string) error {
	if err := v.rows.erase(ctx, pseudonym); err != nil {
		return fmt.Errorf("erase %s: %w", pseudonym, err)
	}
	return nil
}
