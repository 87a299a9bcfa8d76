package operate

import (
	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
)

// keyFacts is a key of the built-in issuer.
type keyFacts struct {
	Key   string `json:"key" col:"key"`
	State string `json:"state" col:"state"` // signs, retired or revoked
	Made  string `json:"made_at" col:"created"`
	Since string `json:"since" col:"since"`
}

func (a *App) keysList() *cobra.Command {
	return &cobra.Command{
		Use: "ls", Short: "List signing keys", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			ring, err := a.openRing(cmd.Context())
			if err != nil {
				return err
			}
			keys, err := ring.Keys()
			if err != nil {
				return err
			}
			var rows []keyFacts
			for _, k := range keys {
				rows = append(rows, keyFacts{k.ID, k.State, print.Moment(k.Made), print.Moment(k.Since)})
			}
			return print.Listing[keyFacts]{Name: "keys", Rows: print.Each(rows)}.Show(&a.Printer)
		},
	}
}

func (a *App) keysRotate() *cobra.Command {
	return &cobra.Command{
		Use: "rotate", Short: "Rotate the signing key; existing tokens remain valid", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			ctx, cancel := a.Bounded(cmd.Context())
			defer cancel()
			ring, err := a.openRing(ctx)
			if err != nil {
				return err
			}
			id, err := ring.RotateKey(ctx)
			if err != nil {
				return err
			}
			a.recordDone(ctx, types.AccessRecord{Action: string(domain.AccessKeyRotated), ID: id})
			return a.Done("new tokens are signed with key %s", id)
		},
	}
}

func (a *App) keysRevoke() *cobra.Command {
	return &cobra.Command{
		Use: "revoke KEY…", Short: "Revoke signing keys and every token they signed", Args: cobra.MinimumNArgs(1),
		Long: "Revoke signing keys and every token they signed, for example after a key is leaked. Revoking the\n" +
			"active key replaces it with a new one.",
		RunE: func(cmd *cobra.Command, ids []string) error {
			ctx, cancel := a.Bounded(cmd.Context())
			defer cancel()
			ring, err := a.openRing(ctx)
			if err != nil {
				return err
			}
			var changes []types.AccessRecord
			defer func() { a.recordDone(ctx, changes...) }()
			for _, id := range ids {
				if err := ring.RevokeKey(ctx, id); err != nil {
					return err
				}
				changes = append(changes, types.AccessRecord{Action: string(domain.AccessKeyRevoked), ID: id})
				if err := a.Done("revoked key %s and all its tokens", problem.OneLine(id)); err != nil {
					return err
				}
			}
			return nil
		},
	}
}
