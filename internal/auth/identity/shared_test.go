package identity

import (
	"os"
	"sync"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

func TestMain(m *testing.M) {
	code := m.Run()
	projtest.StopPostgres()
	os.Exit(code)
}

// TestNodes: nodes that share a ring take each other's tokens, and a second after one of them
// has revoked a token, all refuse it.
func TestNodes(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several nodes on PostgreSQL")
	}
	w := newWorld(t)
	address := projtest.PostgresURL(t)
	var rings [3]*Ring
	var opening sync.WaitGroup
	for i := range rings {
		opening.Go(func() { // of all that begin the ring at once, one does
			db, err := pgsql.OpenShared(ctx, address)
			if err != nil {
				t.Error(err)
				return
			}
			t.Cleanup(func() { db.Close() })
			seal, err := pgsql.NewSeal([]byte("thirty-two bytes are a good key!"), "identity")
			if err != nil {
				t.Error(err)
				return
			}
			keeper, err := db.Document(ctx, "identity", seal)
			if err == nil {
				rings[i], err = OpenRing(ctx, RingOptions{Keeper: keeper, Clock: w.clock})
			}
			if err != nil {
				t.Error(err)
			}
		})
	}
	opening.Wait()
	if t.Failed() {
		return
	}
	var verifiers [len(rings)]*Verifier
	for i, r := range rings {
		var err error
		verifiers[i], err = NewVerifier(Options{Ring: r, Clock: w.clock})
		must(t, err)
	}
	token, issued, err := rings[0].Issue(ctx, amy)
	must(t, err)
	all := func(want Kind) {
		t.Helper()
		for i := range verifiers {
			w.verifier = verifiers[i]
			w.refused(token, want)
		}
	}
	all("")
	_, err = rings[1].RevokeToken(ctx, issued.ID)
	must(t, err)
	w.clock.Advance(RevocationDelay)
	all(Revoked)
	must(t, rings[2].RevokeAll(ctx, "bob", "m1"))
	w.clock.Advance(RevocationDelay)
	all(Revoked) // what one has changed takes nothing of the others' away
}
