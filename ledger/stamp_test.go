package ledger

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"testing"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/eventlog/commandid"
)

// TestStamp: ids and fingerprints are remembered for ever, so they must come out as
// ever, also when the stamper was used before.
func TestStamp(t *testing.T) {
	key := []byte("a key of thirty-two bytes, or so")
	s := newStamper(key)
	for _, r := range []Request{
		payout("m1", "k1", 5_00),
		payout("m1", "k2", 5_00),
		{Merchant: "m2", Key: "k1", Actor: domain.Actor{Role: domain.RolePlatform}, Command: domain.CreditWallet{Money: cny(1), Reference: "r"}},
		{Key: "k3", Actor: platform, Command: domain.PublishPolicy{Name: "p"}},
	} {
		stream := route(r)
		if got, want := s.id(stream, r.Key), uuid.NewSHA1(commandid.Space, []byte(stream+"\x00"+r.Key)); got != want {
			t.Errorf("%s: id %s, want %s", r.Key, got, want)
		}
		mac := hmac.New(sha256.New, key)
		content, err := domain.AppendFingerprint([]byte(r.Actor.String()+"\x00"), r.Command)
		if err != nil {
			t.Fatal(err)
		}
		mac.Write(content)
		want := base64.RawURLEncoding.EncodeToString(mac.Sum(nil)[:16])
		if got, err := s.fingerprint(&r); got != want || err != nil {
			t.Errorf("%s: fingerprint %s, %v, want %s", r.Key, got, err, want)
		}
	}
	r := payout("m1", "k1", 5_00)
	if n := testing.AllocsPerRun(100, func() {
		s.id("merchant-m1", r.Key)
		if _, err := s.fingerprint(&r); err != nil {
			t.Fatal(err)
		}
	}); n > 1 { // the fingerprint itself
		t.Errorf("a stamp allocates %v times", n)
	}
}
