package identity

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
)

var ctx = context.Background()

func TestGrants(t *testing.T) {
	w := newWorld(t)
	for name, tt := range map[string]struct {
		grant Grant
		ok    bool
	}{
		"agent":                {amy, true},
		"owner":                {Grant{Subject: "boss", Role: domain.RoleOwner, Merchant: "m1"}, true},
		"platform":             {Grant{Subject: "ops", Role: domain.RolePlatform}, true},
		"auditor of one":       {Grant{Subject: "eve", Role: domain.RoleAuditor, Merchant: "m1"}, true},
		"processor":            {Grant{Subject: "rail-1", Role: domain.RoleProcessor, TTL: MaxTTL}, true},
		"agent of none":        {Grant{Subject: "amy", Role: domain.RoleAgent}, false},
		"owner of none":        {Grant{Subject: "boss", Role: domain.RoleOwner}, false},
		"nobody":               {Grant{Role: domain.RolePlatform}, false},
		"no role":              {Grant{Subject: "amy", Merchant: "m1"}, false},
		"a part of ours":       {Grant{Subject: "amy", Role: domain.RoleClock}, false},
		"for ever":             {Grant{Subject: "ops", Role: domain.RolePlatform, TTL: MaxTTL + time.Second}, false},
		"for no time":          {Grant{Subject: "ops", Role: domain.RolePlatform, TTL: time.Millisecond}, false},
		"backwards":            {Grant{Subject: "ops", Role: domain.RolePlatform, TTL: -time.Hour}, false},
		"unprintable":          {Grant{Subject: "a\x00b", Role: domain.RolePlatform}, false},
		"unprintable merchant": {Grant{Subject: "amy", Role: domain.RoleAgent, Merchant: "m\n1"}, false},
		"another script":       {Grant{Subject: "客服一", Role: domain.RoleAgent, Merchant: "小店"}, true},
	} {
		token, issued, err := w.ring.Issue(ctx, tt.grant)
		if tt.ok != (err == nil) || err != nil && !errors.Is(err, ErrGrant) {
			t.Errorf("%s: %v", name, err)
			continue
		}
		if err != nil {
			continue
		}
		p, err := w.verifier.Verify(ctx, token)
		must(t, err)
		if p.Subject != tt.grant.Subject || p.Role != tt.grant.Role || p.Merchant != tt.grant.Merchant || p.TokenID != issued.ID || !p.ExpiresAt.Equal(issued.Expires) {
			t.Errorf("%s: %+v of %+v", name, p, tt.grant)
		}
	}
}

func TestRevokeToken(t *testing.T) {
	w := newWorld(t)
	token, issued := w.issue(amy)
	other, _ := w.issue(amy)
	w.refused(token, "")
	news, err := w.ring.RevokeToken(ctx, issued.ID)
	if must(t, err); !news {
		t.Error("it was revoked before")
	}
	w.refused(token, Revoked) // at once, in the process that did it
	w.refused(other, "")
	if news, err := w.ring.RevokeToken(ctx, issued.ID); news || err != nil {
		t.Errorf("again: %v, %v", news, err)
	}
	// A provider's token by its jti.
	w.refused(w.good(), "")
	_, err = w.ring.RevokeToken(ctx, "j1")
	must(t, err)
	w.refused(w.good(), Revoked)
	if _, err := w.ring.RevokeToken(ctx, ""); !errors.Is(err, ErrUnknown) {
		t.Errorf("no id: %v", err)
	}
}

// TestUnrelatedChange: a change of the file that does not concern a key makes its
// tokens not be verified again.
func TestUnrelatedChange(t *testing.T) {
	w := newWorld(t)
	_, issued := w.issue(amy)
	before, _ := w.ring.find(ctx, w.clock.Now(), issued.Key)
	w.issue(amy)
	if after, _ := w.ring.find(ctx, w.clock.Now(), issued.Key); after != before {
		t.Errorf("%p and %p", before, after)
	}
}

// TestRevokedElsewhere: what another process revokes counts a second later.
func TestRevokedElsewhere(t *testing.T) {
	w := newWorld(t)
	token, issued := w.issue(amy)
	w.refused(token, "")
	_, err := w.openRing().RevokeToken(ctx, issued.ID)
	must(t, err)
	w.clock.Advance(RevocationDelay - 1)
	w.refused(token, "")
	w.clock.Advance(1)
	w.refused(token, Revoked)
	w.clock.Advance(-10 * time.Second) // a clock that jumps back brings nothing back
	w.refused(token, Revoked)
}

func TestRevokeUpTo(t *testing.T) {
	w := newWorld(t)
	before, _ := w.issue(amy)
	foreign := w.good()
	restored := w.clock.Now()
	must(t, w.ring.RevokeUpTo(ctx, restored))
	after, _ := w.issue(amy)
	must(t, w.ring.RevokeUpTo(ctx, restored)) // every start of a service repeats it
	w.refused(before, Revoked)
	w.refused(foreign, Revoked)
	w.refused(after, "")
}

func TestRevokeAll(t *testing.T) {
	for name, tt := range map[string]struct{ subject, merchant, spared string }{
		"a subject":               {"amy", "", "bob@m1 bob@m2"},
		"a merchant":              {"", "m1", "amy@m2 bob@m2"},
		"a subject of a merchant": {"amy", "m1", "amy@m2 bob@m1 bob@m2"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			tokens := map[string]string{}
			for _, subject := range []string{"amy", "bob"} {
				for _, merchant := range []string{"m1", "m2"} {
					tokens[subject+"@"+merchant], _ = w.issue(Grant{Subject: subject, Role: domain.RoleAgent, Merchant: merchant})
				}
			}
			ops, _ := w.issue(Grant{Subject: "ops", Role: domain.RolePlatform})
			must(t, w.ring.RevokeAll(ctx, tt.subject, tt.merchant))
			for who, token := range tokens {
				want := Revoked
				if slices.Contains(strings.Fields(tt.spared), who) {
					want = ""
				}
				w.refused(token, want)
			}
			w.refused(ops, "")
			// What is issued afterwards counts, even in the same second.
			again, _ := w.issue(amy)
			w.refused(again, "")
			must(t, w.ring.RevokeAll(ctx, tt.subject, tt.merchant)) // nor is it spared for that
			w.refused(again, Revoked)
			again, _ = w.issue(amy)
			w.refused(again, "")
			w.clock.Advance(time.Minute)
			w.refused(again, "")
			must(t, w.ring.RevokeAll(ctx, tt.subject, tt.merchant))
			if tt.merchant != "m2" {
				w.refused(again, Revoked)
			}
			// A clock that was set back does not shorten what was revoked.
			w.clock.Advance(-time.Hour)
			must(t, w.ring.RevokeAll(ctx, tt.subject, tt.merchant))
			w.clock.Advance(time.Hour)
			w.refused(again, Revoked)
		})
	}
	w := newWorld(t)
	ahead := forge(headerRSA, w.claims().with(o{"iat": monday.Add(Leeway).Unix()}), withRSA(theirs().rsa))
	p, err := w.verifier.Verify(ctx, ahead)
	must(t, err)
	up, _, err := w.ring.StepUp(p)
	must(t, err)
	w.refused(up, "")
	must(t, w.ring.RevokeAll(ctx, "u-17", ""))
	for _, token := range []string{w.good(), ahead, up} { // a provider's tokens too, by its own clock
		w.refused(token, Revoked)
	}
	w.clock.Advance(Leeway + time.Second)
	w.refused(w.good(), "")
	w.refused(ahead, Revoked)
	// Others' tokens have the time at which they are issued, whatever was revoked.
	_, issued := w.issue(amy)
	if !issued.Issued.Equal(w.clock.Now()) {
		t.Errorf("issued at %v", issued.Issued)
	}
	w.clock.Advance(time.Hour)
	must(t, w.ring.RevokeAll(ctx, "carl", "m1"))
	w.clock.Advance(-30 * time.Minute)
	must(t, w.ring.RevokeAll(ctx, "amy", "m1"))
	w.clock.Advance(time.Minute)
	later, issued := w.issue(amy)
	if !issued.Issued.Equal(w.clock.Now()) {
		t.Errorf("issued at %v", issued.Issued)
	}
	must(t, w.ring.RevokeAll(ctx, "dora", "m1"))
	w.refused(later, "")
	if err := w.ring.RevokeAll(ctx, "", ""); !errors.Is(err, ErrGrant) {
		t.Errorf("everybody: %v", err)
	}
}

func TestKeys(t *testing.T) {
	w := newWorld(t)
	first, _ := w.issue(Grant{Subject: "ops", Role: domain.RolePlatform, TTL: MaxTTL})
	old := w.ring.latest.Load().file.signer()
	seed := encoded(old.Seed)
	if !bytes.Contains(w.fs.Bytes("/home/identity.json"), seed) {
		t.Fatal("the test does not find the private key where it is")
	}
	id, err := w.ring.RotateKey(ctx)
	must(t, err)
	if bytes.Contains(w.fs.Bytes("/home/identity.json"), seed) {
		t.Error("the private part of a retired key is still in the file")
	}
	second, issued := w.issue(Grant{Subject: "ops", Role: domain.RolePlatform, TTL: MaxTTL})
	if issued.Key != id || id == old.ID {
		t.Errorf("signed with %s, the new key is %s", issued.Key, id)
	}
	w.refused(first, "")
	w.refused(second, "")
	states := func() (all []string) {
		keys, err := w.ring.Keys()
		must(t, err)
		for _, k := range keys {
			all = append(all, k.State)
		}
		return all
	}
	if diff := cmp.Diff([]string{"retired", "signs"}, states()); diff != "" {
		t.Error(diff)
	}
	must(t, w.ring.RevokeKey(ctx, old.ID))
	w.refused(first, Revoked)
	w.refused(second, "")
	must(t, w.ring.RevokeKey(ctx, id)) // the one that signs
	w.refused(second, Revoked)
	third, _ := w.issue(amy)
	w.refused(third, "")
	if diff := cmp.Diff([]string{"revoked", "revoked", "signs"}, states()); diff != "" {
		t.Error(diff)
	}
	if err := w.ring.RevokeKey(ctx, "k_none"); !errors.Is(err, ErrUnknown) {
		t.Errorf("unknown key: %v", err)
	}
	// What another process rotated is followed.
	_, err = w.openRing().RotateKey(ctx)
	must(t, err)
	w.clock.Advance(RevocationDelay)
	fourth, _ := w.issue(amy)
	w.refused(fourth, "")
	w.refused(third, "")
	// A retired key's time is over when none of its tokens can live any more, even
	// for one that claims to.
	header, claims, key := w.ours()
	_, err = w.ring.RotateKey(ctx)
	must(t, err)
	w.clock.Advance(MaxTTL + Leeway + time.Second)
	now := w.clock.Now().Unix()
	w.refused(forge(header, claims.with(o{"iat": now, "exp": now + 60}), withEd25519(key)), UnknownKey)
}

// encoded is how the file writes bytes.
func encoded(b []byte) []byte {
	text, err := (&ringFile{Seal: b}).encode()
	if err != nil {
		panic(err)
	}
	_, after, _ := bytes.Cut(text, []byte(`"seal": "`))
	before, _, _ := bytes.Cut(after, []byte(`"`))
	return before
}

func TestStepUp(t *testing.T) {
	w := newWorld(t)
	token, issued := w.issue(Grant{Subject: "boss", Role: domain.RoleOwner, Merchant: "m1", TTL: time.Hour})
	w.clock.Advance(time.Minute)
	base, err := w.verifier.Verify(ctx, token)
	must(t, err)
	up, expires, err := w.ring.StepUp(base)
	must(t, err)
	got, err := w.verifier.Verify(ctx, up)
	must(t, err)
	want := base
	want.SecondFactorAt, want.ExpiresAt = w.clock.Now(), w.clock.Now().Add(StepUpTTL)
	if diff := cmp.Diff(want, got); diff != "" || !expires.Equal(want.ExpiresAt) {
		t.Errorf("expires %v (-want +got):\n%s", expires, diff)
	}
	// It can't be made to live longer by itself.
	w.clock.Advance(5 * time.Minute)
	upper, _, err := w.ring.StepUp(got)
	must(t, err)
	again, err := w.verifier.Verify(ctx, upper)
	must(t, err)
	if !again.ExpiresAt.Equal(got.ExpiresAt) {
		t.Errorf("it lives until %v, the one it was made of until %v", again.ExpiresAt, got.ExpiresAt)
	}
	// Revoking the original voids it.
	_, err = w.ring.RevokeToken(ctx, issued.ID)
	must(t, err)
	w.refused(up, Revoked)
	// Nor does one of a provider outlive its original, and a revoked subject has none.
	p, err := w.verifier.Verify(ctx, w.good())
	must(t, err)
	p.ExpiresAt, p.TokenID = w.clock.Now().Add(time.Minute), ""
	up, expires, err = w.ring.StepUp(p)
	must(t, err)
	w.refused(up, "")
	if !expires.Equal(p.ExpiresAt) {
		t.Errorf("it lives until %v", expires)
	}
	w.clock.Advance(time.Second)
	must(t, w.ring.RevokeAll(ctx, "u-17", "m1"))
	w.refused(up, Revoked)
}
