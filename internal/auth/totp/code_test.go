package totp

import (
	"encoding/base32"
	"net/url"
	"strings"
	"testing"
	"time"
)

// TestRFC4226 is Appendix D of RFC 4226.
func TestRFC4226(t *testing.T) {
	secret := []byte("12345678901234567890")
	for counter, want := range []string{"755224", "287082", "359152", "969429", "338314", "254676", "287922", "162583", "399871", "520489"} {
		if got := hotp(secret, uint64(counter), 6); got != want {
			t.Errorf("counter %d: %s, want %s", counter, got, want)
		}
	}
}

// TestRFC6238 is Appendix B of RFC 6238, for SHA-1. Its codes have eight digits.
func TestRFC6238(t *testing.T) {
	secret := []byte("12345678901234567890")
	for _, tt := range []struct {
		seconds int64
		want    string
	}{
		{59, "94287082"},
		{1111111109, "07081804"},
		{1111111111, "14050471"},
		{1234567890, "89005924"},
		{2000000000, "69279037"},
		{20000000000, "65353130"},
	} {
		at := time.Unix(tt.seconds, 0)
		if got := hotp(secret, uint64(stepAt(at)), 8); got != tt.want {
			t.Errorf("at %d: %s, want %s", tt.seconds, got, tt.want)
		}
		if got := Code(secret, at); got != tt.want[2:] {
			t.Errorf("at %d: %s, want the last six digits of %s", tt.seconds, got, tt.want)
		}
	}
}

func TestMatch(t *testing.T) {
	secret := []byte("12345678901234567890")
	now := time.Unix(1_700_000_010, 0)
	for offset := int64(-5); offset <= 5; offset++ {
		code := Code(secret, now.Add(time.Duration(offset)*Step))
		step, ok := match(secret, code, now)
		if want := offset >= -Skew && offset <= Skew; ok != want || ok && step != stepAt(now)+offset {
			t.Errorf("a code of %d steps away: %d, %v", offset, step, ok)
		}
	}
	if _, ok := match(secret, Code(secret, time.Unix(0, 0)), time.Unix(0, 0)); !ok {
		t.Error("the first step of all")
	}
}

func TestURI(t *testing.T) {
	secret := []byte("12345678901234567890")
	shown, err := key("Amends Test", Account{"m/1", "客 主"}, secret)
	if err != nil {
		t.Fatal(err)
	}
	text := shown.URL()
	u, err := url.Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	q := u.Query()
	back, err := base32.StdEncoding.DecodeString(q.Get("secret"))
	if err != nil || string(back) != string(secret) {
		t.Errorf("secret %q: %v", q.Get("secret"), err)
	}
	if u.Scheme != "otpauth" || u.Host != "totp" || u.Path != "/Amends Test:客 主 m/1" || strings.Contains(text, "+") ||
		q.Get("issuer") != "Amends Test" || q.Get("algorithm") != "SHA1" || q.Get("digits") != "6" || q.Get("period") != "30" {
		t.Errorf("%s\n%q", text, u.Path)
	}
}
