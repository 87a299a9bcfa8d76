package route

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/amends-ledger/amends/internal/storage/safefile"
)

// A login that runs out of time before it can write its file is worth a retry, and is no server fault.
func TestBusyFileIsRetryable(t *testing.T) {
	if p := problemOf(fmt.Errorf("change login-attempts.json: %w", safefile.ErrBusy)); p.Status != http.StatusServiceUnavailable || !p.Retryable {
		t.Errorf("got %+v", p)
	}
}
