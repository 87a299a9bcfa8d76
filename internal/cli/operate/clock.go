package operate

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/google/uuid"
	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
)

// ClockCommand is about the clock that decisions go by.
func (a *App) ClockCommand() *cobra.Command {
	return call.Group("clock", "Recover from a system clock jump", a.clockConfirm())
}

// confirmedFacts is a confirmation as scripts read it.
type confirmedFacts struct {
	ConfirmedAt  string `json:"confirmed_at"`
	LastRecorded string `json:"last_recorded_at"` // of the log; empty: another process has it
	Behind       string `json:"behind"`           // how far the clock is behind that
}

func (a *App) clockConfirm() *cobra.Command {
	return &cobra.Command{
		Use: "confirm", Short: "Confirm that the system clock is correct after a jump", Args: cobra.NoArgs,
		Long: "Confirm that the system clock is correct. The ledger stops making decisions if the clock jumps by\n" +
			"more than a minute relative to the monotonic clock, or if at startup it is more than a minute behind\n" +
			"the last event, or if it disagrees with the bucket, providers or database. Correct the clock first.\n" +
			"The ledger then takes merchants that a fast clock left in the future back to today, and resumes.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			h, err := a.existingHome(datadir.CreateLedger)
			if err != nil {
				return err
			}
			ctx, cancel := a.Bounded(cmd.Context())
			defer cancel()
			c := datadir.Confirmation{ID: uuid.NewString(), At: a.Now().UTC(), Pending: true}
			f := confirmedFacts{ConfirmedAt: print.Moment(c.At)}
			last, tail, err := datadir.LastOfLog(ctx, h)
			switch {
			case errors.Is(err, eventstore.ErrLocked): // a process that runs has it, and takes the confirmation
			case err != nil:
				return err
			default:
				c.Position, f.LastRecorded = tail, print.Moment(last)
				if behind := last.Sub(c.At); behind > 0 {
					f.Behind = behind.Round(time.Second).String()
				}
			}
			err = h.ChangeConfirmation(ctx, func(stored *datadir.Confirmation) {
				c.Accepted = cmp.Or(stored.Skew, stored.Accepted)
				*stored = c
			})
			if err != nil {
				return err
			}
			a.noteTokensAhead(ctx, h)
			return a.Facts(f)
		},
	}
}

// noteTokensAhead names what a confirmation cannot correct.
func (a *App) noteTokensAhead(ctx context.Context, h datadir.Home) {
	ring, err := h.OpenRing(ctx, a.Clock)
	var refused []identity.Issued
	var revokedUntil time.Time
	if err == nil {
		refused, revokedUntil, err = ring.DatedAhead()
	}
	if err != nil {
		a.Note("cannot check for tokens that are dated in the future: %v", err)
	}
	for _, t := range refused {
		a.Note("token %s of %s is dated in the future, and refused until %s: replace it with amends token issue, and run amends token revoke %s",
			t.ID, problem.OneLine(t.Subject), print.Moment(t.Issued), t.ID)
	}
	if !revokedUntil.IsZero() {
		a.Note("a revocation is dated in the future: until %s, the accounts that it covers cannot log in or use an identity provider; "+
			"tokens and API keys from amends token issue work at once", print.Moment(revokedUntil))
	}
}
