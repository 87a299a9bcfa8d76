package feed

import (
	"net/http"
	"testing"

	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/identity"
)

// One merchant's feeds leave room for those of others, and a feed that ends gives its
// place back.
func TestFeedsOfOne(t *testing.T) {
	f := newFeeds()
	one := &identity.Principal{Role: "owner", Merchant: "m1", Subject: "a"}
	var leave func()
	for range maxFeedsEach {
		var no *route.Problem
		if leave, no = f.enter(one); no != nil {
			t.Fatal(no.Detail)
		}
	}
	if _, no := f.enter(&identity.Principal{Role: "owner", Merchant: "m1", Subject: "b"}); no == nil || no.Status != http.StatusTooManyRequests || no.RetryAfter == 0 {
		t.Errorf("one more: %+v", no)
	}
	if _, no := f.enter(&identity.Principal{Role: "platform", Subject: "m1"}); no != nil {
		t.Errorf("somebody else: %+v", no)
	}
	leave()
	leave()
	if _, no := f.enter(one); no != nil {
		t.Errorf("after one ended: %+v", no)
	}
	if _, no := f.enter(one); no == nil {
		t.Error("a place was given back twice")
	}
}
