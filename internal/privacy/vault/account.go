package vault

import (
	"context"
	"encoding/base32"
	"fmt"
)

// accountIDText writes an account ID in the alphabet of pseudonyms.
var accountIDText = base32.NewEncoding(crockford).WithPadding(base32.NoPadding)

// AccountID is the identifier of an account within a merchant (domain.PayeeAccount.ID). account
// must be in a normal form that all its spellings share. The result is keyed with the vault's
// key, so it cannot be guessed from the log or joined across merchants. Nothing is stored.
func (v *Vault) AccountID(merchant, account string) string {
	return "ac_" + accountIDText.EncodeToString(mac(v.rows.macKey(), "account id", merchant+"\x00"+account)[:nameBytes])
}

// Committed returns the value behind a pseudonym and the commitment that an event records for
// it. ErrErased and ErrUnknown say why there is none.
func (v *Vault) Committed(ctx context.Context, pseudonym string) (value, commitment string, err error) {
	e, err := v.rows.named(ctx, pseudonym)
	if err != nil {
		return "", "", fmt.Errorf("read %s: %w", pseudonym, err)
	}
	return e.value, e.subject.Commitment, nil
}

func (v *file) macKey() []byte   { return v.key }
func (s *shared) macKey() []byte { return s.key }
