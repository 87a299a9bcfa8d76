package totp

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"time"

	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// Record is what is stored of an account. Secrets in it are sealed.
type Record struct {
	Secret       []byte    `json:"secret,omitempty"`
	Since        time.Time `json:"since,omitzero"`
	Pending      []byte    `json:"pending,omitempty"`
	PendingUntil time.Time `json:"pending_until,omitzero"`
	LastStep     int64     `json:"last_step,omitempty"` // of the last code that was right
	Wrong        int       `json:"wrong,omitempty"`     // codes in a row
	LockedUntil  time.Time `json:"locked_until,omitzero"`
}

func (r Record) empty() bool { return r.Secret == nil && r.Pending == nil }

// Entry is a stored record with its account.
type Entry struct {
	Account
	Record
}

// Store keeps records. Its methods may be called concurrently.
type Store interface {
	// Change calls change with the account's record, a zero one if there is none,
	// and stores what it made of it. No other Change of the account, in any
	// process, comes between. What is stored is durable when Change returns nil.
	// change may be called again, with another record, if it came too late; its
	// error ends it, and nothing is stored. A zero record is none.
	Change(ctx context.Context, a Account, change func(*Record) error) error
	// Get is the account's record, a zero one if there is none.
	Get(ctx context.Context, a Account) (Record, error)
	// List is all records, sorted by account.
	List(ctx context.Context) ([]Entry, error)
}

// maxAccounts bounds the file: 3 MB, written whole when a code is checked.
const maxAccounts = 10_000

// ErrFull: the file holds as many accounts as it can.
var ErrFull = errors.New("too many second factors to store in a file")

// File is a Store of one file, which its owner alone can read.
type File struct{ file *safefile.File }

// OpenFile names the file. It need not exist; its folder must. A nil fs is the
// machine's.
func OpenFile(fsys vfs.FS, path string) *File {
	if fsys == nil {
		fsys = vfs.OS
	}
	return &File{safefile.New(fsys, path)}
}

const fileVersion = 1

// content is the file: by merchant, then owner.
type content struct {
	Version  int                          `json:"version"`
	Accounts map[string]map[string]Record `json:"accounts"`
	// Sum is of everything else: a letter that rots in an owner's name would take the
	// second factor away. Files of the first releases have none.
	Sum string `json:"sum,omitempty"`
}

// ErrDamaged says that the file is not what was written.
var ErrDamaged = errors.New("the second factor file is corrupt")

func decode(b []byte) (c content, err error) {
	if b == nil { // no file yet
		return content{Version: fileVersion, Accounts: map[string]map[string]Record{}}, nil
	}
	dec := json.NewDecoder(bytes.NewReader(b))
	dec.DisallowUnknownFields()
	if err := dec.Decode(&c); err != nil {
		return c, fmt.Errorf("read second factors: %w: %w", ErrDamaged, err)
	}
	if c.Version != fileVersion || c.Accounts == nil {
		return c, fmt.Errorf("read second factors: %w: unsupported file version %d; this release reads version %d", ErrDamaged, c.Version, fileVersion)
	}
	if c.Sum != "" && c.Sum != c.sum() {
		return c, fmt.Errorf("read second factors: %w: checksum mismatch", ErrDamaged)
	}
	return c, nil
}

func (c content) sum() string {
	c.Sum = ""
	b, err := json.Marshal(c)
	if err != nil {
		panic("totp: cannot encode second factors: " + err.Error())
	}
	h := sha256.Sum256(b)
	return hex.EncodeToString(h[:8])
}

// Inspect reads a file of second factors, opens every secret in it with the key, and
// tells whose they are. A nil key opens none.
func Inspect(file, key []byte) (enrolled []Account, err error) {
	c, err := decode(file)
	if err != nil {
		return nil, err
	}
	var s sealer
	if key != nil {
		if s, err = newSealer(key, nil); err != nil {
			return nil, err
		}
	}
	for _, e := range c.entries() {
		if e.Secret == nil {
			continue
		}
		if key != nil {
			if _, err := s.open(e.Account, e.Secret); err != nil {
				return nil, fmt.Errorf("second factor of %s: %w", e.Account, err)
			}
		}
		enrolled = append(enrolled, e.Account)
	}
	return enrolled, nil
}

// Change replaces the file as a whole.
func (f *File) Change(ctx context.Context, a Account, change func(*Record) error) error {
	return f.file.Change(ctx, func(old []byte) ([]byte, error) {
		c, err := decode(old)
		if err != nil {
			return nil, err
		}
		r, known := c.Accounts[a.Merchant][a.Owner]
		if err := change(&r); err != nil {
			return nil, err
		}
		switch {
		case r.empty() && !known:
			return nil, nil
		case r.empty():
			delete(c.Accounts[a.Merchant], a.Owner)
		case !known && c.count() >= maxAccounts:
			return nil, ErrFull
		default:
			if c.Accounts[a.Merchant] == nil {
				c.Accounts[a.Merchant] = map[string]Record{}
			}
			c.Accounts[a.Merchant][a.Owner] = r
		}
		c.Sum = c.sum()
		return json.Marshal(c)
	})
}

func (c content) count() (n int) {
	for _, owners := range c.Accounts {
		n += len(owners)
	}
	return n
}

func (f *File) read() (content, error) {
	b, err := f.file.Read()
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return content{}, err
	}
	return decode(b)
}

// Get reads the file.
func (f *File) Get(_ context.Context, a Account) (Record, error) {
	c, err := f.read()
	return c.Accounts[a.Merchant][a.Owner], err
}

// List reads the file.
func (f *File) List(context.Context) ([]Entry, error) {
	c, err := f.read()
	return c.entries(), err
}

// entries are sorted by account.
func (c content) entries() (all []Entry) {
	for merchant, owners := range c.Accounts {
		for owner, r := range owners {
			all = append(all, Entry{Account{merchant, owner}, r})
		}
	}
	slices.SortFunc(all, func(x, y Entry) int {
		return cmp.Or(cmp.Compare(x.Merchant, y.Merchant), cmp.Compare(x.Owner, y.Owner))
	})
	return all
}
