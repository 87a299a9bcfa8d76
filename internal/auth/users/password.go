package users

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"golang.org/x/crypto/argon2"
	"golang.org/x/text/unicode/norm"
)

const (
	minPasswordChars = 12
	// minDistinctChars rejects passwords such as 111111111111 and abcabcabcabc.
	minDistinctChars = 5
	maxNameChars     = 64

	saltBytes, hashBytes = 16, 32
	// maxHashing limits the memory of concurrent hashes to 38 MiB, and leaves processors for payouts.
	maxHashing = 2
	// maxWaiting and hashWait limit the queue: a flood of logins is refused, not stored.
	maxWaiting = 64
	hashWait   = 10 * time.Second
)

// Errors of passwords.
var (
	ErrCredentials = errors.New("incorrect login name or password")
	ErrName        = errors.New("must have 1 to 64 characters, without spaces")
	ErrWeak        = errors.New("must have at least 12 characters, 5 of them different, and must not be the login name")
	ErrBusy        = errors.New("too many logins are in progress")
)

// cost holds the parameters of argon2id.
type cost struct {
	memoryKiB, passes uint32
}

// defaultCost is the configuration that OWASP's Password Storage Cheat Sheet gives as its minimum.
var defaultCost = cost{memoryKiB: 19 << 10, passes: 2}

// UseMinimalCost makes the directories that are opened afterwards hash new passwords at no
// noticeable cost. It is for TestMain only.
func UseMinimalCost() { defaultCost = cost{memoryKiB: 8, passes: 1} }

// hashFormat is the PHC string format, up to the salt.
const hashFormat = "$argon2id$v=19$m=%d,t=%d,p=1$"

// hasher limits how many passwords are hashed at once.
type hasher struct {
	cost            cost
	running, queued chan struct{}
}

func newHasher(c cost) *hasher {
	return &hasher{c, make(chan struct{}, maxHashing), make(chan struct{}, maxHashing+maxWaiting)}
}

// acquire waits for a slot. Call hash and matches only while holding one.
func (h *hasher) acquire(ctx context.Context) (release func(), err error) {
	select {
	case h.queued <- struct{}{}:
	default:
		return nil, ErrBusy
	}
	ctx, cancel := context.WithTimeout(ctx, hashWait)
	defer cancel()
	select {
	case h.running <- struct{}{}:
		return func() { <-h.running; <-h.queued }, nil
	case <-ctx.Done():
		<-h.queued
		return nil, ErrBusy
	}
}

func (c cost) encode(password string, salt []byte) string {
	// Input methods produce different code points for the same characters.
	key := argon2.IDKey([]byte(norm.NFKC.String(password)), salt, c.passes, c.memoryKiB, 1, hashBytes)
	b64 := base64.RawStdEncoding.EncodeToString
	return fmt.Sprintf(hashFormat, c.memoryKiB, c.passes) + b64(salt) + "$" + b64(key)
}

func (h *hasher) hash(password string) string {
	salt := make([]byte, saltBytes)
	_, _ = rand.Read(salt) // it never fails
	return h.cost.encode(password, salt)
}

// matches compares a password with a stored hash. It does the same work if there is none.
func (h *hasher) matches(stored, password string) bool {
	var c cost
	var rest string
	_, err := fmt.Sscanf(stored, hashFormat+"%s", &c.memoryKiB, &c.passes, &rest)
	encodedSalt, _, _ := strings.Cut(rest, "$")
	salt, saltErr := base64.RawStdEncoding.DecodeString(encodedSalt)
	if err != nil || saltErr != nil || c.passes == 0 {
		h.hash(password)
		return false
	}
	return subtle.ConstantTimeCompare([]byte(c.encode(password, salt)), []byte(stored)) == 1
}

// canonicalName ignores case, character width and surrounding spaces, which phone keyboards add.
func canonicalName(name string) string {
	return strings.ToLower(strings.TrimSpace(norm.NFKC.String(name)))
}

func checkName(name string) error {
	// Dots alone cannot be a segment of a URL.
	if strings.Trim(name, ".") == "" || utf8.RuneCountInString(name) > maxNameChars || strings.ContainsFunc(name, func(r rune) bool { return r == ' ' || !unicode.IsPrint(r) }) {
		return ErrName
	}
	return nil
}

// newPassword validates and hashes a password.
func (d *Directory) newPassword(ctx context.Context, name, password string) (string, error) {
	chars := []rune(password)
	slices.Sort(chars)
	if len(chars) < minPasswordChars || len(slices.Compact(chars)) < minDistinctChars || canonicalName(password) == name {
		return "", ErrWeak
	}
	release, err := d.hasher.acquire(ctx)
	if err != nil {
		return "", err
	}
	defer release()
	return d.hasher.hash(password), nil
}

// authenticate checks a login's password, subject to throttling, and returns the stored hash. For
// an unknown name it does the same work and returns the same errors.
func (d *Directory) authenticate(ctx context.Context, name, password string, from source) (string, error) {
	release, err := d.hasher.acquire(ctx)
	if err != nil {
		return "", err
	}
	defer release()
	c, err := d.read(0)
	if err != nil {
		return "", err
	}
	stored := c.Passwords[name]
	// Counting first keeps concurrent guesses, on any node, within the limit.
	if err := d.countAttempt(ctx, name, from, stored != ""); err != nil {
		return "", err
	}
	if !d.hasher.matches(stored, password) {
		return "", ErrCredentials
	}
	return stored, d.clearAttempts(ctx, name, from, false)
}

// CheckPassword verifies the password of somebody who is logged in, before a sensitive change.
func (d *Directory) CheckPassword(ctx context.Context, s Session, password string) error {
	_, err := d.authenticate(ctx, s.User, password, source{session: s.ID})
	return err
}

// ChangePassword replaces the password of a session's login, and ends its other sessions.
func (d *Directory) ChangePassword(ctx context.Context, s Session, current, next string) error {
	old, err := d.authenticate(ctx, s.User, current, source{session: s.ID})
	if err != nil {
		return err
	}
	hash, err := d.newPassword(ctx, s.User, next)
	if err != nil {
		return err
	}
	return d.change(ctx, func(c *content) error {
		if c.Passwords[s.User] != old {
			return ErrCredentials
		}
		c.setPassword(s.User, hash, s.ID)
		return nil
	})
}

// setPassword also ends the login's reset links, and all its sessions but one.
func (c *content) setPassword(name, hash, keepSession string) {
	c.Passwords[name] = hash
	c.Links = slices.DeleteFunc(c.Links, func(l Link) bool { return l.User == name })
	c.Sessions = slices.DeleteFunc(c.Sessions, func(s Session) bool { return s.User == name && s.ID != keepSession })
}
