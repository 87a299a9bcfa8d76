package apitest

import (
	"context"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// tokens accepts the signed tokens of sessions and of the API, and plain ones that name their
// caller: "role:merchant:subject", with ":proved" appended after a second factor.
type tokens struct {
	signed *identity.Verifier
	clock  clock.Clock
}

func (t tokens) Verify(ctx context.Context, token string) (identity.Principal, error) {
	token, proved := strings.CutSuffix(token, ":proved")
	part := strings.Split(token, ":")
	if len(part) != 3 {
		return t.signed.Verify(ctx, token)
	}
	p := identity.Principal{Role: domain.Role(part[0]), Merchant: part[1], Subject: part[2]}
	if proved {
		p.SecondFactorAt = t.clock.Now()
	}
	return p, nil
}

// addUsers gives the options logins, and tokens of both kinds.
func addUsers(ctx context.Context, fs vfs.FS, o *api.Options) error {
	wall := o.Clock
	ring, err := identity.OpenRing(ctx, identity.RingOptions{Clock: wall, Path: "/identity.json", FS: fs})
	if err != nil {
		return err
	}
	signed, err := identity.NewVerifier(identity.Options{Clock: wall, Ring: ring})
	stores := api.UserStores{Ring: ring, Users: safefile.New(fs, "/users.json"), Attempts: safefile.New(fs, "/login-attempts.json")}
	o.Tokens, o.Users = tokens{signed, wall}, func(context.Context) (api.UserStores, error) { return stores, nil }
	o.StepUp = func(p identity.Principal) (string, time.Time, error) {
		if p.TokenID != "" {
			return ring.StepUp(p)
		}
		return string(p.Role) + ":" + p.Merchant + ":" + p.Subject + ":proved", wall.Now().Add(identity.StepUpTTL), nil
	}
	return err
}

func (t tokens) VerifyLogin(ctx context.Context, token string) ([]identity.Principal, error) {
	return t.signed.VerifyLogin(ctx, token)
}
