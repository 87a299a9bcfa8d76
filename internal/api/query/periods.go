package query

import (
	"strings"

	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/report/period"
	"github.com/amends-ledger/amends/projections"
)

// During bounds a list in time. What has no offset is on the merchant's clock.
type During struct {
	From    string `query:"from" doc:"Start time, inclusive. Also accepts a date, or a time without an offset, in the merchant's time zone"`
	To      string `query:"to" doc:"End time, exclusive. A date without a time is refused: use through or before"`
	Through string `query:"through" maxLength:"10" doc:"Last day in the merchant's time zone, inclusive. Alternative to to"`
	Before  string `query:"before" maxLength:"64" doc:"First day or time that is left out. Alternative to to"`
	Month   string `query:"month" pattern:"^[0-9]{4}-[0-9]{2}$" maxLength:"7" doc:"Month in the merchant's time zone. Alternative to from and to" example:"2026-12"`
	Day     string `query:"day" pattern:"^[0-9]{4}-[0-9]{2}-[0-9]{2}$" maxLength:"10" doc:"Day in the merchant's time zone. Alternative to from and to" example:"2026-12-19"`
}

// Span parses the period.
func (d During) Span() (projections.Span, error) {
	end, err := period.End{To: RestorePlus(d.To), Through: d.Through, Before: RestorePlus(d.Before)}.Exclusive("")
	if err != nil {
		return projections.Span{}, route.BadRequest("query.to", err.Error())
	}
	d.From, d.To = RestorePlus(d.From), end
	for _, part := range []struct {
		name string
		projections.SpanText
	}{{"from", projections.SpanText{From: d.From}}, {"to", projections.SpanText{To: d.To}}, {"month", projections.SpanText{Month: d.Month}}, {"day", projections.SpanText{Day: d.Day}}} {
		if _, err := part.Read(); err != nil {
			return projections.Span{}, route.BadRequest("query."+part.name, err.Error())
		}
	}
	s, err := projections.SpanText{From: d.From, To: d.To, Month: d.Month, Day: d.Day}.Read()
	if err != nil {
		return s, route.BadRequest("query", err.Error())
	}
	return s, nil
}

// RestorePlus gives a time its sign back: a + that nobody escaped in a URL arrives as a blank.
func RestorePlus(text string) string {
	if strings.Contains(text, "T") {
		return strings.Replace(text, " ", "+", 1)
	}
	return text
}

// Bounds are the first and last day that a look at days is about.
func (d *Days) Bounds() (first, last string, err error) {
	if first, last, err = (projections.SpanText{From: d.From, To: d.To, Month: d.Month, Day: d.Day}).Days(); err != nil {
		return "", "", route.BadRequest("query", err.Error())
	}
	return first, last, nil
}

// Days bounds a look at days, in the merchant's own zone.
type Days struct {
	From  string `query:"from" pattern:"^[0-9]{4}-[0-9]{2}-[0-9]{2}$" maxLength:"10" doc:"First day in the merchant's time zone, inclusive" example:"2026-03-02"`
	To    string `query:"to" pattern:"^[0-9]{4}-[0-9]{2}-[0-9]{2}$" maxLength:"10" doc:"Last day in the merchant's time zone, inclusive"`
	Month string `query:"month" pattern:"^[0-9]{4}-[0-9]{2}$" maxLength:"7" doc:"A single month. Alternative to from and to" example:"2026-12"`
	Day   string `query:"day" pattern:"^[0-9]{4}-[0-9]{2}-[0-9]{2}$" maxLength:"10" doc:"A single day. Alternative to from and to" example:"2026-12-19"`
}
