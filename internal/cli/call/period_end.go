package call

import (
	"errors"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/report/period"
)

// endFlag is one of the flags that end a period. They share their result.
type endFlag struct {
	text  *string
	store func() error
}

func (f endFlag) String() string { return *f.text }
func (endFlag) Type() string     { return "string" }

func (f endFlag) Set(text string) error {
	*f.text = text
	return f.store()
}

// EndFlags adds --through, --before and --to for a time range, and stores the first day or time that it leaves out
// in end. what is as in TimeFlags.Flags.
func EndFlags(cmd *cobra.Command, end *string, what string) {
	var given period.End
	store := func() error {
		exclusive, err := given.Exclusive("--")
		*end = strings.TrimSuffix(exclusive, period.StartOfDay)
		return err
	}
	f := cmd.Flags()
	f.Var(endFlag{&given.Through, store}, "through", what+"on or before this `day`")
	f.Var(endFlag{&given.Before, store}, "before", what+"before this day or `time`")
	f.Var(endFlag{&given.To, store}, "to", what+"before this `time`; for a day, use --through or --before")
}

// LastDayFlags is EndFlags for what is counted by day. It stores the last day, which --to names too.
func LastDayFlags(cmd *cobra.Command, last *string, what string) {
	var to string
	var given period.End
	store := func() error {
		exclusive, err := given.Exclusive("--")
		switch {
		case err != nil || exclusive == "":
			*last = to
			return err
		case to != "":
			return errors.New("give only one of --to, --through and --before")
		}
		next, ok := period.ParseDay(strings.TrimSuffix(exclusive, period.StartOfDay))
		if !ok {
			return errors.New("these totals are by day: give a day, such as 2026-03-31")
		}
		*last = next.AddDate(0, 0, -1).Format(time.DateOnly)
		return nil
	}
	f := cmd.Flags()
	f.Var(endFlag{&given.Through, store}, "through", what+"on or before this `day`")
	f.Var(endFlag{&given.Before, store}, "before", what+"before this `day`")
	f.Var(endFlag{&to, store}, "to", "the last `period` to include, like --through")
}
