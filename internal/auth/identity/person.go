package identity

import (
	"crypto/hmac"
	"crypto/sha256"
	"fmt"
)

// Claims of built-in tokens that fill Principal.Person and Principal.Credential. They are in the
// token and not in the ring's file, because earlier releases refuse a file with an unknown field.
const (
	claimPerson     = "person"
	claimCredential = "credential"
)

// PersonID returns a stable ID for a name that may be personal data. prefix is domain.PersonLogin or
// domain.PersonProvider. The ID is a keyed hash, so the log alone cannot confirm a guessed name.
func (r *Ring) PersonID(prefix, name string) (string, error) {
	s := r.look(r.clock.Now())
	if s.err != nil {
		return "", &Refusal{Kind: Unavailable, Detail: "cannot read the key ring", Err: fmt.Errorf("derive person ID: %w", s.err)}
	}
	mac := hmac.New(sha256.New, s.file.Seal)
	mac.Write([]byte("amends/1 person " + prefix + name))
	return prefix + lowercase.EncodeToString(mac.Sum(nil)[:10]), nil
}
