package continuous

import (
	"bufio"
	"bytes"
	"context"
	"crypto/hkdf"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"filippo.io/age"
	"github.com/klauspost/compress/zstd"

	"github.com/amends-ledger/amends/internal/backup/fileset"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/bucket"
)

const (
	markerObject = "ledger"
	markerFormat = "amends continuous backup 1\n"
	// workFactor is scrypt's minimum: the passphrase is a random key, so stretching adds nothing.
	workFactor = 1
)

var (
	errOtherLedger = problem.Sentinel("the backup and the secrets belong to different ledgers", problem.ExitConflict, "OTHER_LEDGER",
		"a backup address holds one ledger, and only that ledger's secrets.json decrypts it",
		"give each ledger its own prefix or directory; to restore, pass the ledger's own secrets.json with --secrets")
	errKey = problem.Sentinel("cannot decrypt: wrong key or corrupt data", problem.ExitIntegrity, "BACKUP_KEY",
		"the backup is encrypted with a key derived from the ledger's secrets.json", "pass the ledger's unmodified secrets.json with --secrets")
	errDamaged = problem.Sentinel(fileset.ErrDamaged.Error(), problem.ExitIntegrity, "BACKUP_DAMAGED",
		"objects of the continuous backup are missing or corrupt",
		"put the objects back, or choose an earlier restore point with --at TIME --accept-loss: docs/operating/recover.md")
)

// Archive is the continuous backup of one ledger in a bucket.
type Archive struct {
	bucket    bucket.Bucket
	ledger    string
	recipient *age.ScryptRecipient
	identity  *age.ScryptIdentity
	encoders  sync.Pool
	uploaded  atomic.Int64
	relist    []time.Duration // pauses before a stream with a gap is listed again
}

// Open returns the backup of the ledger with this ID, encrypted with a key derived from secret.
func Open(b bucket.Bucket, ledger string, secret []byte) (*Archive, error) {
	key, err := hkdf.Key(sha256.New, secret, nil, "amends continuous backup", sha256.Size)
	if err != nil {
		return nil, err
	}
	a := &Archive{bucket: b, ledger: ledger}
	if bucket.IsURL(b.String()) { // a directory's listing is never late
		a.relist = []time.Duration{time.Second, 2 * time.Second, 4 * time.Second, 8 * time.Second, 15 * time.Second}
	}
	if a.recipient, err = age.NewScryptRecipient(hex.EncodeToString(key)); err != nil {
		return nil, err
	}
	if a.identity, err = age.NewScryptIdentity(hex.EncodeToString(key)); err != nil {
		return nil, err
	}
	a.recipient.SetWorkFactor(workFactor)
	a.identity.SetMaxWorkFactor(workFactor)
	return a, nil
}

// String is the address, without credentials.
func (a *Archive) String() string { return a.bucket.String() }

func (a *Archive) address() string { return bucket.Address(a.bucket, false) }

// IsAt reports whether an address is that of a continuous backup, and not a directory of sets.
func IsAt(ctx context.Context, address string) bool {
	if bucket.IsURL(address) {
		return true
	}
	dir, err := bucket.Open(address, nil)
	if err != nil {
		return false
	}
	marker, _ := dir.Get(ctx, markerObject) // whoever opens the directory reports its errors
	series, _ := listSeries(ctx, dir)
	return bytes.HasPrefix(marker, []byte(markerFormat)) || len(series) > 0
}

// MarksBackup reports whether a directory with this entry holds a continuous backup.
func MarksBackup(e bucket.Entry) bool { return e.Name == markerObject || e.Name == seriesDir }

// checkOwner fails if the bucket belongs to another ledger. found is false if it has no marker.
func (a *Archive) checkOwner(ctx context.Context) (found bool, err error) {
	marker, err := a.bucket.Get(ctx, markerObject)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	ledger, known := strings.CutPrefix(string(marker), markerFormat)
	if !known {
		return true, a.damaged(markerObject, errors.New("unknown format"))
	}
	if ledger = strings.TrimSpace(ledger); ledger != a.ledger {
		return true, fmt.Errorf("%s holds ledger %.64q, not %q: %w", a, ledger, a.ledger, errOtherLedger)
	}
	return true, nil
}

// checkKey is checkOwner for a reader. Going live changes the ledger's ID, and not its key.
func (a *Archive) checkKey(ctx context.Context) error {
	_, other := a.checkOwner(ctx)
	if !errors.Is(other, errOtherLedger) {
		return other
	}
	all, err := a.allSeries(ctx)
	if err != nil || slices.ContainsFunc(all, func(s Series) bool { return s.Err == nil }) {
		return err
	}
	return other
}

func (a *Archive) writeMarker(ctx context.Context) error {
	return a.bucket.Put(ctx, markerObject, []byte(markerFormat+a.ledger+"\n"))
}

func (a *Archive) damaged(name string, why error) error {
	return fmt.Errorf("%s/%s: %w: %v", a, name, errDamaged, why)
}

// put uploads what write produces, and returns the object's size. The content starts with the
// object's name, so that one object cannot be substituted for another.
func (a *Archive) put(ctx context.Context, name string, write func(io.Writer) error) (size int64, err error) {
	var object bytes.Buffer
	encrypted, err := age.Encrypt(&object, a.recipient)
	if err != nil {
		return 0, err
	}
	z, pooled := a.encoders.Get().(*zstd.Encoder)
	if !pooled {
		if z, err = zstd.NewWriter(nil, zstd.WithEncoderLevel(zstd.SpeedFastest), zstd.WithEncoderConcurrency(1), zstd.WithWindowSize(1<<20), zstd.WithEncoderCRC(false)); err != nil {
			return 0, err
		}
	}
	defer a.encoders.Put(z)
	z.Reset(encrypted)
	_, err = io.WriteString(z, name+"\n")
	if err = errors.Join(err, write(z), z.Close(), encrypted.Close()); err != nil {
		return 0, err
	}
	if err := a.checkMounted(ctx); err != nil {
		return 0, err
	}
	if err := a.bucket.Put(ctx, name, object.Bytes()); err != nil {
		return 0, err
	}
	a.uploaded.Add(int64(object.Len()))
	return int64(object.Len()), nil
}

func (a *Archive) putBytes(ctx context.Context, name string, content []byte) (int64, error) {
	return a.put(ctx, name, func(w io.Writer) error {
		_, err := w.Write(content)
		return err
	})
}

// get downloads and authenticates an object that must exist, and passes its content to read.
func (a *Archive) get(ctx context.Context, name string, read func(*bufio.Reader) error) error {
	object, err := a.bucket.Get(ctx, name)
	if errors.Is(err, fs.ErrNotExist) {
		return a.damaged(name, errors.New("the object is missing"))
	}
	if err != nil {
		return err
	}
	decrypted, err := age.Decrypt(bytes.NewReader(object), a.identity)
	if wrongKey := (*age.NoIdentityMatchError)(nil); errors.As(err, &wrongKey) {
		return fmt.Errorf("%s/%s: %w", a, name, errKey)
	}
	if err == nil {
		object, err = io.ReadAll(decrypted)
	}
	if err != nil {
		return a.damaged(name, err)
	}
	z, err := zstd.NewReader(bytes.NewReader(object), zstd.WithDecoderConcurrency(1))
	if err != nil {
		return err
	}
	defer z.Close()
	content := bufio.NewReader(z)
	if line, err := content.ReadString('\n'); err != nil || line != name+"\n" {
		return a.damaged(name, errors.New("the object was written under another name"))
	}
	return read(content)
}

// unreadable reports whether an error is about stored data, so that a retry will not help.
func unreadable(err error) bool { return errors.Is(err, errDamaged) || errors.Is(err, errKey) }
