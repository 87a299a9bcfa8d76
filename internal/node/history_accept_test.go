package node

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/restore/rollback"
)

var errCrashed = errors.New("crashed")

// crashingStore fails after a number of appends has been stored.
type crashingStore struct {
	eventstore.Store
	appends int
}

func (s *crashingStore) Append(ctx context.Context, w eventstore.Write) (eventstore.Commit, error) {
	commit, err := s.Store.Append(ctx, w)
	if s.appends--; s.appends == 0 {
		err = errCrashed
	}
	return commit, err
}

// rolledBackLiveLedger returns a live ledger whose log has lost its last event.
func rolledBackLiveLedger(t *testing.T) datadir.Home {
	t.Helper()
	h, earlier := datadir.Home(t.TempDir()), filepath.Join(t.TempDir(), "log")
	provider := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(provider.Close)
	noError(t, os.WriteFile(h.Path("sms.secret"), []byte("whsec_MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE="), 0o600),
		os.WriteFile(h.Texting(), []byte("kind: webhook\naddress: "+provider.URL+"\nsecret: file:"+h.Path("sms.secret")+"\n"), 0o600))
	with(t, h, Options{}, func(m *Node) { noError(t, publish(m, "kept")) })
	noError(t, os.CopyFS(earlier, os.DirFS(h.Log())))
	with(t, h, Options{}, func(m *Node) { noError(t, publish(m, "lost")) })
	noError(t, os.RemoveAll(h.Log()), os.Rename(earlier, h.Log()))
	return h
}

func TestInterruptedAcceptEndsInRecoveryMode(t *testing.T) {
	t.Parallel()
	for appends, code := range map[int]string{1: "CHECKPOINT_MISMATCH", 2: "DIRECTORY_OTHER_EPOCH"} {
		t.Run(fmt.Sprint("after append ", appends), func(t *testing.T) {
			h := rolledBackLiveLedger(t)
			log, err := segment.Open(t.Context(), segment.Options{Dir: h.Log(), MustExist: true})
			noError(t, err)
			common, err := log.Tail(t.Context())
			noError(t, err)
			if _, err := rollback.AcceptLog(t.Context(), h, &crashingStore{log, appends}, rollback.Options{Now: time.Now()}); !errors.Is(err, errCrashed) {
				t.Errorf("the first run ended with %v", err)
			}
			noError(t, log.Close())
			refuses(t, h, Options{}, code)

			if epoch := acceptStopped(t, h, Options{}).Epoch; epoch.Cause != string(domain.EpochLogRolledBack) || epoch.Common != common {
				t.Errorf("the epoch is %+v, want a rollback to position %d", epoch, common)
			}
			with(t, h, Options{}, func(m *Node) {
				if state, err := m.Ledger.Recovery(t.Context()); err != nil || !state.Active {
					t.Errorf("the ledger is not in recovery mode: %+v, %v", state, err)
				}
			})
		})
	}
}
