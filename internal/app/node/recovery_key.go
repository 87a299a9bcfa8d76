package node

import (
	"bytes"
	"crypto/hkdf"
	"crypto/sha256"

	"github.com/amends-ledger/amends/audit"
)

// checkpointKeySeed is more random bytes than audit.NewKey reads.
const checkpointKeySeed = 128

// Live returns the secrets of the ledger that replaces a sandbox. Its checkpoint key is new, and
// derived from the sandbox's, so that the recovery key can be downloaded before going live.
func (s Secrets) Live() (Secrets, error) {
	seed, err := hkdf.Key(sha256.New, []byte(s.Checkpoint), s.Vault, "amends/1 live checkpoint key", checkpointKeySeed)
	if err != nil {
		return s, err
	}
	if s.Checkpoint, err = audit.NewKey(bytes.NewReader(seed)); err != nil {
		return s, err
	}
	s.Sum = s.Checksum()
	return s, nil
}
