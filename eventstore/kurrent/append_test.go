package kurrent

import (
	"errors"
	"strings"
	"testing"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/kurrent/kurrenttest"
)

// These responses need events that Append would not send.
func TestAppendResponses(t *testing.T) {
	t.Parallel()
	f := kurrenttest.New(t, 1)
	r, err := newRemote(f.URL(), DefaultName, "")
	if err != nil {
		t.Fatal(err)
	}
	defer r.close()
	_, err = r.append(t.Context(), "large", -1, []wire{{id: uuid.New(), typ: "T", data: make([]byte, 1_000_001)}})
	if !errors.Is(err, eventstore.ErrTooLarge) || !strings.Contains(err.Error(), "MaxAppendEventSize") {
		t.Errorf("an event over the server's limit: got %v", err)
	}
	f.Write("deleted", "T", "{}")
	f.Delete("deleted")
	if _, err = r.append(t.Context(), "deleted", -1, []wire{{id: uuid.New(), typ: "T"}}); !errors.Is(err, eventstore.ErrUnknownOutcome) {
		t.Errorf("an event that was stored at another revision: got %v", err)
	}
}
