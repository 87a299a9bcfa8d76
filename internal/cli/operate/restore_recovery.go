package operate

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"slices"

	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/config/datadir"
)

// revokeTokens revokes all tokens in the restored directory if revocations may be lost: the ledger is in
// recovery mode, or events were discarded. It reports whether it did.
func (r *restorer) revokeTokens(ctx context.Context, made restored, work datadir.Home) (revoked bool, err error) {
	if !made.recovering && made.fork == nil {
		return false, nil
	}
	for _, h := range []datadir.Home{work, r.home} { // the directory's own key ring is kept if it has one
		if _, err := os.Stat(h.IdentityFile()); errors.Is(err, fs.ErrNotExist) {
			continue
		}
		ring, err := identity.OpenRing(ctx, identity.RingOptions{Path: h.IdentityFile(), Clock: r.a.WallClock()})
		if err == nil {
			err = r.noteTokenHolders(ring)
		}
		if err == nil {
			err = ring.RevokeUpTo(ctx, r.a.Now())
		}
		if err != nil {
			return false, err
		}
		revoked = true
	}
	return revoked || made.recovering, nil // a service revokes those of a key ring that arrives later
}

func (r *restorer) noteTokenHolders(ring *identity.Ring) error {
	all, err := ring.Tokens()
	for _, t := range all {
		if t.State == "live" && !slices.Contains(r.tokenHolders, t.Subject) {
			r.tokenHolders = append(r.tokenHolders, t.Subject)
		}
	}
	return err
}

// noteContinuousBackup points from a manual backup to the continuous one, which resuming would replace.
func (r *restorer) noteContinuousBackup() {
	state, err := backup.ReadState(r.home)
	isManual := err == nil && state.Restored == nil
	if isManual && state.Inherited != "" {
		r.a.Note("! %s", r.say("restore.continuous", "address", state.Inherited))
	}
}
