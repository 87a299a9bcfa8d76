package fsck

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
)

// checkIdentity reads the API's keys and what was revoked.
func (f *inspection) checkIdentity(ctx context.Context) error {
	if f.shares {
		return nil
	}
	const try = "restore identity.json from a copy; or move it away and run amends anew identity.json, after which all tokens must be reissued and second factors enrolled again"
	b, err := os.ReadFile(f.home.IdentityFile())
	switch {
	case errors.Is(err, fs.ErrNotExist):
		if err = f.home.KeepsIdentity(ctx); err == nil {
			if f.of.LostKeys() {
				f.found(Check{"identity", Noted, f.home.IdentityFile(), datadir.KeysLost, "restore the file from a copy"})
			}
			return nil
		}
	case err == nil:
		err = identity.Inspect(b)
	}
	if err != nil {
		f.found(Check{"identity", Damaged, f.home.IdentityFile(), err.Error(), try})
		return nil
	}
	f.sound("identity", "the API's keys and revocations are readable")
	return nil
}

// checkFactors reads owners' second factors, opens each with the key that it is sealed
// with, and looks for those that are gone.
func (f *inspection) checkFactors(ctx context.Context) error {
	wrong := func(err error, try string) error {
		f.found(Check{"factors", Damaged, f.home.FactorsFile(), err.Error(), try})
		return nil
	}
	known, err := f.home.Enrolled()
	if err != nil {
		f.found(Check{"factors", Damaged, f.home.HadPath(), err.Error(), "restore the file from a backup; or delete it, if orders.db and totp.json are current"})
		return nil
	}
	if f.shares {
		return nil
	}
	const try = "restore totp.json from a backup; or run amends anew totp.json, after which owners must enroll again"
	b, err := os.ReadFile(f.home.FactorsFile())
	if errors.Is(err, fs.ErrNotExist) {
		if len(known) > 0 {
			return wrong(fmt.Errorf("the file is missing, but %s had a second factor", datadir.SomeOf(known)), try)
		}
		if _, err := os.Stat(f.home.FactorsFile() + ".lock"); err == nil { // which is never taken away
			f.found(Check{"factors", Noted, f.home.FactorsFile(), "the file is missing, but its lock file exists: owners may have had second factors", "if they had, restore totp.json from a copy"})
		}
		return nil
	}
	if err != nil {
		return wrong(err, try)
	}
	key, err := f.factorKey(ctx)
	if err != nil {
		return wrong(err, "restore identity.json from a copy")
	}
	there, err := totp.Inspect(b, key)
	if err != nil {
		return wrong(err, try)
	}
	if lost := without(known, there); len(lost) > 0 {
		return wrong(fmt.Errorf("the file is an outdated copy: it lacks the second factor of %s", datadir.SomeOf(lost)), try)
	}
	f.sound("factors", problem.Counted(len(there), "second factor")+" can be decrypted")
	return nil
}

// factorKey is what second factors are sealed with; nil where there are no keys, which
// checkIdentity tells.
func (f *inspection) factorKey(ctx context.Context) ([]byte, error) {
	if b, err := os.ReadFile(f.home.IdentityFile()); err != nil || identity.Inspect(b) != nil {
		return nil, nil //nolint:nilerr // as above
	}
	ring, err := identity.OpenRing(ctx, identity.RingOptions{Path: f.home.IdentityFile()}) // which is there: it writes nothing
	if err != nil {
		return nil, err
	}
	return ring.Derive(totp.KeyPurpose)
}

// without are those of all that are not among some.
func without(all, some []totp.Account) (rest []totp.Account) {
	there := map[totp.Account]bool{}
	for _, a := range some {
		there[a] = true
	}
	for _, a := range all {
		if !there[a] {
			rest = append(rest, a)
		}
	}
	return rest
}
