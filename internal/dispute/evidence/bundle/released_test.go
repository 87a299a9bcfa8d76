package bundle_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/dispute/evidence/bundle"
)

// Release 8e65822 wrote these files for a merchant with more than 100 events, so they have
// openings. Its history of a refused request has no state after a further refused command.
func TestReleasedBundles(t *testing.T) {
	read := func(name string) []byte {
		content, err := os.ReadFile(filepath.Join("testdata", "8e65822", name))
		if err != nil {
			t.Fatal(err)
		}
		return content
	}
	key, err := audit.ParsePublic(strings.TrimSpace(string(read("audit.key"))))
	if err != nil {
		t.Fatal(err)
	}
	for name, state := range map[string]domain.PayoutState{"openings.txt": domain.Cancelled, "refused.txt": domain.Refused} {
		b, err := bundle.Open(read(name), key)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		c, err := b.Check()
		if err != nil || c.Story.Story == nil || c.Story.State != state || c.Replayed {
			t.Errorf("%s: %v, %+v", name, err, c)
		}
	}
}

// Release 47fad20e applied the quota per payout to each of an order's payouts alone.
func TestBundleDecidedByEarlierRules(t *testing.T) {
	file, err := os.ReadFile("testdata/47fad20e/split.txt")
	public, keyErr := os.ReadFile("testdata/47fad20e/audit.key")
	key, parseErr := audit.ParsePublic(strings.TrimSpace(string(public)))
	if err = errors.Join(err, keyErr, parseErr); err != nil {
		t.Fatal(err)
	}
	b, err := bundle.Open(file, key)
	if err != nil {
		t.Fatal(err)
	}
	if c, err := b.Check(); err != nil || c.Story.State != domain.Paid || c.Story.Decision.Again {
		t.Errorf("%v, %+v", err, c)
	}
}
