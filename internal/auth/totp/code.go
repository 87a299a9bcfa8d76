// Package totp is a second factor for owners, beside the SMS: codes that an
// authenticator app derives from a shared secret and the time (RFC 6238, with
// SHA-1, six digits and steps of 30 seconds, which is what every app knows).
//
// Secrets have to be readable to check a code, unlike passwords. They are stored
// sealed with a key that is kept elsewhere (Ring.Derive of package identity), each
// bound to its account: whoever gets the file alone gets no secret, and a record
// that is moved to another account opens nothing.
//
// A code counts once, tries are bounded, and both are durable before anybody is
// told whether a code was right: neither a crash nor a kill gives a try back, nor
// lets a code be used again.
package totp

import (
	"crypto/subtle"
	"encoding/base32"
	"time"

	"github.com/pquerna/otp"
	otphotp "github.com/pquerna/otp/hotp"
	otptotp "github.com/pquerna/otp/totp"
)

const (
	// Step is how long a code is shown (RFC 6238, 5.2).
	Step = 30 * time.Second
	// Digits of a code.
	Digits = 6
	// Skew is how many steps before and after the present one count: a phone's
	// clock may be off by as much, and a code may be typed as it changes.
	Skew = 1
	// SecretBytes is the length of a secret: that of the hash (RFC 4226, 4, R6).
	SecretBytes = 20
)

// hotp is the code of a counter (RFC 4226, 5.3).
func hotp(secret []byte, counter uint64, digits int) string {
	options := otphotp.ValidateOpts{Digits: otp.Digits(digits), Algorithm: otp.AlgorithmSHA1}
	code, err := otphotp.GenerateCodeCustom(letters.EncodeToString(secret), counter, options)
	if err != nil { // only for a secret that is not base32; an empty code would match an empty entry
		panic(err)
	}
	return code
}

// stepAt is the number of the step that an instant is in.
func stepAt(t time.Time) int64 { return t.Unix() / int64(Step/time.Second) }

// Code is the code at an instant, as an authenticator app shows it.
func Code(secret []byte, at time.Time) string {
	return hotp(secret, uint64(stepAt(at)), Digits)
}

// match tells for which step a code is right, if any. All steps that count are
// compared, each in constant time, whichever fits.
func match(secret []byte, code string, now time.Time) (step int64, ok bool) {
	present, found := stepAt(now), 0
	var at uint64
	for s := present - Skew; s <= present+Skew; s++ {
		if s < 0 {
			continue
		}
		equal := subtle.ConstantTimeCompare([]byte(hotp(secret, uint64(s), Digits)), []byte(code))
		// If two steps have the same code the later one is taken: the earlier
		// must not count again.
		at = uint64(equal)*uint64(s) + uint64(1-equal)*at
		found |= equal
	}
	return int64(at), found == 1
}

var letters = base32.StdEncoding.WithPadding(base32.NoPadding)

// key is the secret in the forms that authenticator apps read: as text, and as the URI of a QR code.
func key(issuer string, a Account, secret []byte) (*otp.Key, error) {
	return otptotp.Generate(otptotp.GenerateOpts{
		Issuer: issuer, AccountName: a.Owner + " " + a.Merchant, Secret: secret,
		Period: uint(Step / time.Second), Digits: Digits, Algorithm: otp.AlgorithmSHA1,
	})
}
