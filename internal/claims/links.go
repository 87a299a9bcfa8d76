package claims

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"math"

	"github.com/amends-ledger/amends/domain"
)

// PathPrefix comes between the base URL and the token of a link.
const PathPrefix = "/claim/"

const (
	macBytes    = 16 // 128 bits
	payoutBytes = 21 // the length of a payout number
	// A number that does not fit one byte is written as a zero byte and wideBytes more.
	wideBytes = 4
)

// tokenText is strict, so that a link has one spelling.
var tokenText = base64.RawURLEncoding.Strict()

// link identifies a claim link. Its token is these fields and their MAC, so a wrong token is
// rejected without any lookup and nothing has to be stored.
type link struct {
	merchant, payout string
	number           int
}

// signer makes and verifies tokens.
type signer struct{ key []byte }

// newSigner derives a key of its own from a secret of the ledger.
func newSigner(secret []byte) signer {
	h := hmac.New(sha256.New, secret)
	h.Write([]byte("claim links"))
	return signer{h.Sum(nil)}
}

func (s signer) mac(fields []byte) []byte {
	h := hmac.New(sha256.New, s.key)
	h.Write(fields)
	return h.Sum(nil)[:macBytes]
}

// token starts with the MAC, so that two links differ at a glance.
func (s signer) token(l link) string {
	fields := []byte{byte(l.number)}
	if l.number < 1 || l.number > math.MaxUint8 {
		fields = binary.BigEndian.AppendUint32([]byte{0}, uint32(l.number))
	}
	fields = append(fields, l.payout+l.merchant...)
	return tokenText.EncodeToString(append(s.mac(fields), fields...))
}

func (s signer) verify(token string) (l link, ok bool) {
	const shortest = macBytes + 1 + payoutBytes + 1
	if len(token) > tokenText.EncodedLen(shortest+wideBytes+domain.MaxIDBytes) {
		return l, false
	}
	raw, err := tokenText.DecodeString(token)
	// The decoder skips line breaks, which the length reveals.
	if err != nil || len(raw) < shortest || tokenText.EncodedLen(len(raw)) != len(token) || !hmac.Equal(raw[:macBytes], s.mac(raw[macBytes:])) {
		return l, false
	}
	number, fields := int(raw[macBytes]), raw[macBytes+1:]
	if number == 0 {
		if len(raw) < shortest+wideBytes {
			return l, false
		}
		number, fields = int(binary.BigEndian.Uint32(fields)), fields[wideBytes:]
	}
	return link{number: number, payout: string(fields[:payoutBytes]), merchant: string(fields[payoutBytes:])}, true
}
