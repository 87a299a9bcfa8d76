package rails

import (
	"crypto/sha256"
	"encoding/hex"
)

// Sourced is a Rail that tells its account at the provider from others there. Another account
// knows nothing of what this one paid, and would pay it again: what was submitted from one is
// neither asked for nor paid from another, whatever the rail's name.
type Sourced interface {
	// Source is SourceOf the account. It stays the same as keys change.
	Source() string
}

// SourceOf is a short hash of what a provider calls an account by: the log keeps it for ever,
// and merchants read it, who need not know whose account it is.
func SourceOf(kind, account string) string {
	sum := sha256.Sum256([]byte(kind + "\x00" + account))
	return hex.EncodeToString(sum[:8])
}

// SourceFrom is the account that a rail pays from, "" if it doesn't tell.
func SourceFrom(r Rail) string {
	if s, ok := As[Sourced](r); ok {
		return s.Source()
	}
	return ""
}

// CheckSource is a Trouble where a payment was submitted from another account than the rail's.
// "" stands for one that nobody told, and fits all.
func CheckSource(r Rail, submitted string) error {
	if has := SourceFrom(r); submitted == "" || has == "" || has == submitted {
		return nil
	}
	return &Trouble{Code: "OTHER_ACCOUNT", Do: "the payment was given to another account at the provider than rail " + r.Name() +
		" has now: set the former one again until such payments have ended, and connect the new one under a name of its own"}
}

// Closed is a Rail that gets no new payouts while no other one does: they wait.
type Closed interface {
	// Closed says why, and what to do.
	Closed() error
}
