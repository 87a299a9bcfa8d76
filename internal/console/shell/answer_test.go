package shell

import (
	"net/http"
	"net/url"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/console/display"
)

func TestRetryableErrorKeepsTheKey(t *testing.T) {
	t.Parallel()
	for retryable, want := range map[bool]string{true: "sent", false: "new"} {
		v := &Visit{Request: &http.Request{PostForm: url.Values{"key": {"sent"}}}, form: &display.Form{Key: "new"}}
		v.keepKey(&types.Problem{Retryable: retryable})
		if v.form.Key != want {
			t.Errorf("retryable %t: the key is %q, want %q", retryable, v.form.Key, want)
		}
	}
}
