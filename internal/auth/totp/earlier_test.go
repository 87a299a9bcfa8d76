package totp

import (
	"errors"
	"os"
	"testing"

	"github.com/amends-ledger/amends/internal/storage/safefile"
)

// Release 0.11.0 enrolled the authenticator, and computed its codes and its URI.
func TestAuthenticatorOfAnEarlierRelease(t *testing.T) {
	w := newWorld(t)
	stored, err := os.ReadFile("testdata/0.11.0/totp.json")
	if err == nil {
		err = safefile.Write(w.fs, "/home/totp.json", stored)
	}
	if err != nil {
		t.Fatal(err)
	}
	w.open()
	w.clock.Advance(Step)
	for _, c := range []struct {
		name, code string
		want       error
	}{
		{"the code that confirmed it", "396199", ErrUsed},
		{"a code of an hour later", "320044", ErrWrong},
		{"the present code", "661363", nil},
		{"the same again", "661363", ErrUsed},
	} {
		if err := w.guard.Verify(ctx, boss, c.code); !errors.Is(err, c.want) {
			t.Errorf("%s: got %v, want %v", c.name, err, c.want)
		}
	}

	const text = "L6YQUSPQYIMMTDYUQNKY66FR75JMRLGF"
	secret, err := letters.DecodeString(text)
	if err != nil {
		t.Fatal(err)
	}
	const uri = "otpauth://totp/Amends:boss%20m1?algorithm=SHA1&digits=6&issuer=Amends&period=30&secret=" + text
	if shown, err := key("Amends", boss, secret); err != nil || shown.URL() != uri || shown.Secret() != text {
		t.Errorf("got %v, %v, want %s", shown, err, uri)
	}
}
