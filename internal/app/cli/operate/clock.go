package operate

import (
	"encoding/json"
	"errors"
	"time"

	"github.com/google/uuid"
	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/app/cli/call"
	"github.com/amends-ledger/amends/internal/app/cli/print"
	"github.com/amends-ledger/amends/internal/app/datadir"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/vfs"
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
			"the last event. Check the clock and correct it first. A running server resumes within a second or\n" +
			"two.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			h, err := a.existingHome(datadir.CreateLedger)
			if err != nil {
				return err
			}
			ctx, cancel := a.Bounded(cmd.Context())
			defer cancel()
			c := datadir.Confirmation{ID: uuid.NewString(), At: a.Now().UTC()}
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
			b, err := json.MarshalIndent(c, "", "  ")
			if err != nil {
				return err
			}
			if err := safefile.New(vfs.OS, h.ClockFile()).Change(ctx, func([]byte) ([]byte, error) { return append(b, '\n'), nil }); err != nil {
				return err
			}
			return a.Facts(f)
		},
	}
}
