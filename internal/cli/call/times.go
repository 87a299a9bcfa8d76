package call

import (
	"time"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/report/period"
	"github.com/amends-ledger/amends/projections"
)

// TimeOf is a moment that may not be there.
func TimeOf(t *time.Time) time.Time {
	if t == nil {
		return time.Time{}
	}
	return *t
}

// TimeFlags is what the flags of a list say of time: --from and an end, or one --month or --day.
// All of them are on the merchant's clock, but for a time with an offset.
type TimeFlags struct{ projections.SpanText }

// Flags adds the flags; what says what happened then, such as "asked for ".
func (s *TimeFlags) Flags(cmd *cobra.Command, what string) {
	f := cmd.Flags()
	f.StringVar(&s.From, "from", "", what+"at or after this `time` (merchant's time zone): 2011-03-27, 2011-03-27T09:41 or 2011-03-27T09:41:00Z")
	EndFlags(cmd, &s.To, what)
	s.CalendarFlags(cmd, what)
}

// DayFlags are the flags of what is counted by day.
func (s *TimeFlags) DayFlags(cmd *cobra.Command, what string) {
	f := cmd.Flags()
	f.StringVar(&s.From, "from", "", what+"on or after this `day` (merchant's time zone), such as 2011-03-27")
	LastDayFlags(cmd, &s.To, what)
	s.CalendarFlags(cmd, what)
}

// CalendarFlags are --month and --day alone.
func (s *TimeFlags) CalendarFlags(cmd *cobra.Command, what string) {
	f := cmd.Flags()
	f.StringVar(&s.Month, "month", "", what+"in this `month` (merchant's time zone), such as 2011-03")
	f.StringVar(&s.Day, "day", "", what+"on this `day` (merchant's time zone), such as 2011-03-27")
}

// Span is the stretch of time that the flags name.
func (s *TimeFlags) Span() (projections.Span, error) {
	out, err := s.Read()
	if err != nil {
		return out, problem.Usage("%v", err)
	}
	if out.IsEmpty() {
		return out, problem.Usage("the time range from %s to before %s is empty: its end must be after --from", s.From, s.To)
	}
	return out, nil
}

// Bounds are the first and the last day that the flags name.
func (s *TimeFlags) Bounds() (first, last string, err error) {
	if first, last, err = s.Days(); err != nil {
		return "", "", problem.Usage("%v", err)
	}
	return first, last, checkDays(first, last)
}

// On is what the flags name for a server, which knows the merchant's clock.
func (s *TimeFlags) On() client.Days {
	on := client.Days{From: s.From, To: s.To, Month: s.Month, Day: s.Day}
	if day, bare := period.ParseDay(s.To); bare {
		on.To = period.Midnight(day)
	}
	return on
}

// checkDays is about local days, which have no time of day.
func checkDays(days ...string) error {
	for _, d := range days {
		if _, err := time.Parse(time.DateOnly, d); d != "" && err != nil {
			return problem.Usage("invalid date %q: use YYYY-MM-DD, such as 2011-03-27", d)
		}
	}
	return nil
}
