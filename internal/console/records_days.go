package console

import (
	"cmp"
	"time"

	"github.com/amends-ledger/amends/client"
)

// On returns a moment for a row that counts on a day. After a change of time zone, the merchant's clock may put
// the moment on another day: the row then shows only the day, under which it is listed.
func On(m *Moment, day string) *Moment {
	if m == nil || day == "" || m.Text[:len(time.DateOnly)] == day {
		return m
	}
	return &Moment{ISO: m.ISO, Text: day}
}

// CheckDays rejects the fields from and to unless they are days, in that order. Either may be empty.
func CheckDays(v *Visit, from, to string) error {
	for _, day := range []KeyValue{{Key: "from", Value: from}, {Key: "to", Value: to}} {
		if _, err := time.Parse(time.DateOnly, day.Value); err != nil && day.Value != "" {
			return v.WrongField(day.Key, "records.day", "day", day.Value)
		}
	}
	if to != "" && from > to {
		return v.WrongField("to", "records.days.reversed", "from", from, "to", to)
	}
	return nil
}

// days returns the filter's period. A month and dates both apply, as any two filters do.
func (f *RecordFilter) days(v *Visit) (client.Days, error) {
	if err := CheckDays(v, f.From, f.To); err != nil {
		return client.Days{}, err
	}
	if f.From+f.To == "" {
		return client.Days{Month: f.Month}, nil
	}
	from, to := f.From, f.To
	if f.Month != "" {
		first, err := time.Parse(MonthLayout, f.Month)
		if err != nil {
			return client.Days{}, v.WrongField("month", "report.month", "text", f.Month)
		}
		month := MonthsUpTo(first, 1)
		from, to = max(from, month.From()), min(cmp.Or(to, month.To()), month.To())
		if from > to {
			return client.Days{}, v.WrongField("month", "records.days.outside", "month", f.Month)
		}
	}
	before, err := DayAfter(to)
	return client.Days{From: from, Before: before}, err
}
