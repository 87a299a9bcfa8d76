package node

import (
	"errors"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/kurrent/kurrenttest"
	"github.com/amends-ledger/amends/internal/cluster/logcopy"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
)

// logWith opens a log, and appends an event with each data to one stream. Their IDs are the same in every log.
func logWith(t *testing.T, address string, data ...string) eventstore.Store {
	t.Helper()
	log, err := datadir.OpenAnywhere(t.Context(), datadir.Engine{Address: address}, false)
	noError(t, err)
	t.Cleanup(func() { noError(t, log.Close()) })
	for i, d := range data {
		_, err := log.Append(t.Context(), eventstore.Write{Stream: "s", Expect: eventstore.At(int64(i) - 1), Events: []eventstore.Event{{
			ID: uuid.UUID{byte(i + 1)}, Type: "Noted", Version: 1, RecordedAt: time.Unix(1, 0), Data: []byte(d), Meta: []byte("{}"),
		}}})
		noError(t, err)
	}
	return log
}

func TestCopyRefusesAnotherLogWithTheSameIDs(t *testing.T) {
	from, to := logWith(t, t.TempDir(), `{"n":1}`, `{"n":2}`), logWith(t, t.TempDir(), `{"n":9}`)
	if added, err := logcopy.Copy(t.Context(), from, to, func(int64) {}); added != 0 || err == nil || problem.Of(err).Code != "OTHER_LOG" {
		t.Errorf("added %d events, %v", added, err)
	}
}

func TestCopyRefusesADamagedDestination(t *testing.T) {
	fake := kurrenttest.NewWithoutTLS(t, 1)
	from, to := logWith(t, t.TempDir(), `{"n":1}`), logWith(t, fake.URL())
	_, err := logcopy.Copy(t.Context(), from, to, func(int64) {})
	noError(t, err)
	fake.Delete("amends-s")
	_, err = logcopy.Copy(t.Context(), from, to, func(int64) {})
	if p, ok := errors.AsType[*problem.Problem](err); !ok || p.Code != "LOG_CORRUPT" {
		t.Errorf("got %v", err)
	}
}
