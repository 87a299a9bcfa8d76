package route

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"
	"syscall"
	"testing"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/ledger"
)

// unprintable is a value that must not be written out: it may be as large as the body.
type unprintable struct{ t *testing.T }

func (u unprintable) String() string {
	u.t.Error("the wrong value was written out")
	return ""
}

// A body that is wrong a thousand times costs no more than telling the first mistakes.
func TestManyMistakes(t *testing.T) {
	errs := make([]error, 4_000)
	for i := range errs {
		errs[i] = &huma.ErrorDetail{Message: "unexpected property", Location: "body.x", Value: unprintable{t}}
	}
	p := FromHuma(422, "validation failed", errs...)
	if n := len(p.Errors); n != mistakesTold+1 {
		t.Fatalf("%d mistakes are told, not %d and how many more there are", n, mistakesTold)
	}
	if got := p.Errors[mistakesTold].Message; got != "and 3950 more" {
		t.Errorf("at the end stands %q", got)
	}
}

// A full disk is told as one, whichever file had no room: callers come again.
func TestFullDisk(t *testing.T) {
	err := fmt.Errorf("change totp.json: %w", &os.PathError{Op: "write", Path: "totp.json.new", Err: syscall.ENOSPC})
	if p := problemOf(err); p.Status != http.StatusInsufficientStorage || p.Code != "DISK_FULL" || !p.Retryable || strings.Contains(p.Detail, "totp") {
		t.Errorf("it is told as %+v", p)
	}
}

// A worker drops its message after a final error, so no failure of the server may be one.
func TestOnlyTheRequestsOwnFaultsAreFinal(t *testing.T) {
	for _, f := range faults {
		want := errors.Is(f.is, ledger.ErrKeyReused) || errors.Is(f.is, vault.ErrInvalid)
		if client.IsFinal(&problemOf(f.is).Problem) != want {
			t.Errorf("%s (%v): want final %t", f.code, f.is, want)
		}
	}
}
