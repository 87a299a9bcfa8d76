package bundle_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/audit"
	"github.com/amends-ledger/amends/audit/bundle"
	"github.com/amends-ledger/amends/domain"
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
