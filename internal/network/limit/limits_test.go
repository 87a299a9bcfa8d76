package limit

import (
	"testing"
	"time"
)

func TestLimits(t *testing.T) {
	per := func(burst int) Rate { return Rate{Count: 1, Per: time.Hour, Burst: burst} }
	l := New(Config{Person: per(3), System: per(10), Merchant: per(5), Routes: map[string]Rate{"confirm": per(1)}})
	amy, bob := Request{Actor: "amy", Merchant: "m1"}, Request{Actor: "bob", Merchant: "m1"}
	confirm := amy
	confirm.Operation = "confirm"
	for i, tt := range []struct {
		r    Request
		want string
	}{
		{confirm, ""},
		{confirm, ByRoute},
		{confirm, ByRoute}, // takes nothing from the others
		{amy, ""},
		{amy, ""},
		{amy, ByActor},
		{bob, ""},
		{bob, ""},
		{bob, ByMerchant},
		{bob, ByMerchant},
		{Request{Actor: "bob", Merchant: "m2", Cost: 2}, ByActor}, // bob has one left: ByMerchant gave it back
		{Request{Actor: "bob", Merchant: "m2"}, ""},
		{Request{Actor: "bob"}, ByActor},
		{Request{Actor: "bob", System: true, Cost: 10}, ""}, // another name space
		{Request{Actor: "bob", System: true}, ByActor},
		{Request{Actor: "carl", Operation: "confirm", Merchant: "m1"}, ByMerchant},
		{Request{Actor: "carl", Operation: "confirm", Merchant: "m2"}, ""}, // the route was given back too
	} {
		wait, by := l.Allow(tt.r, start)
		if by != tt.want || (wait > 0) != (tt.want != "") {
			t.Errorf("%d: %+v: wait %v by %q, want %q", i, tt.r, wait, by, tt.want)
		}
	}
	only := New(Config{Merchant: per(1)}) // there is nothing to give back
	for _, want := range []string{"", ByMerchant} {
		if _, by := only.Allow(amy, start); by != want {
			t.Errorf("with one limit: %q, want %q", by, want)
		}
	}
	for range 10_000 {
		if wait, _ := New(Config{}).Allow(amy, start); wait != 0 {
			t.Fatal("no limits say no")
		}
	}
}

func TestDefaults(t *testing.T) {
	rates := map[string]Rate{"person": Defaults.Person, "system": Defaults.System, "merchant": Defaults.Merchant, "failed": Defaults.Failed}
	for operation, r := range Defaults.Routes {
		rates[operation] = r
	}
	for name, r := range rates {
		if r.none() || r.Burst < 1 {
			t.Errorf("%s has no limit: %+v", name, r)
		}
	}
	if BatchCost(0) != 1 || BatchCost(1000) != 51 {
		t.Errorf("%d, %d", BatchCost(0), BatchCost(1000))
	}
}

func TestRefusedTokens(t *testing.T) {
	l := New(Config{Failed: Rate{Count: 1, Per: time.Minute, Burst: 2}})
	for range 5 {
		if l.Refused("192.0.2.1:4711", start) != 0 {
			t.Fatal("who sent no wrong token waits")
		}
	}
	for range 4 { // more than the burst: the debt does not grow for ever
		l.CountRefused("192.0.2.1:4711", start)
	}
	for address, waits := range map[string]bool{"192.0.2.1:99": true, "192.0.2.1": true, "[::ffff:192.0.2.1]:1": true, "192.0.2.2:4711": false} {
		if wait := l.Refused(address, start); (wait > 0) != waits || wait > time.Minute {
			t.Errorf("%s waits %v", address, wait)
		}
	}
	l.CountRefused("[2001:db8:1:2::1]:443", start)
	l.CountRefused("[2001:db8:1:2:ffff::9%eth0]:443", start)
	if l.Refused("[2001:db8:1:2:3::]:1", start) == 0 || l.Refused("[2001:db8:1:3::1]:1", start) != 0 {
		t.Error("a network of 64 bits is one")
	}
	if network("@") != "" || network("[2001:db8:1:2::1]:443") != "2001:db8:1:2::/64" {
		t.Errorf("%q, %q", network("@"), network("[2001:db8:1:2::1]:443"))
	}
}
