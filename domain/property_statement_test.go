package domain

import (
	"fmt"
	"slices"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"
)

// books is what a platform does about statements.
func (g *generator) books() (Command, Actor) {
	return rapid.SampledFrom([]func() (Command, Actor){
		g.statement, g.statement, g.statement,
		func() (Command, Actor) {
			id := fmt.Sprintf("S%d-B%d", rapid.IntRange(1, 6).Draw(g.t, "statement"), rapid.IntRange(1, 3).Draw(g.t, "break"))
			return CloseBreak{Break: id, Resolution: rapid.SampledFrom(Resolutions).Draw(g.t, "resolution")}, byPlatform
		},
		func() (Command, Actor) {
			day := g.now.AddDate(0, 0, rapid.IntRange(-2, 0).Draw(g.t, "day")).In(g.zone).Format(time.DateOnly)
			return SealStatement{Day: day, Head: "x", Position: 1}, byClock
		},
	}).Draw(g.t, "books")()
}

// statement lists some of the payouts, mostly as they are.
func (g *generator) statement() (Command, Actor) {
	from := g.now.AddDate(0, 0, -rapid.IntRange(0, 3).Draw(g.t, "days"))
	c := ImportStatement{
		Statement: fmt.Sprint("S", rapid.IntRange(1, 6).Draw(g.t, "statement")), Currency: "CNY", From: from,
		To:   from.Add(time.Duration(rapid.IntRange(1, 72).Draw(g.t, "hours")) * time.Hour),
		Rail: rapid.SampledFrom([]string{"sandbox", "sandbox", "sandbox", "other"}).Draw(g.t, "rail"),
	}
	for range rapid.IntRange(0, 4).Draw(g.t, "lines") {
		l := StatementLine{
			Reference: "X1", Money: Money{500, "CNY"},
			Outcome: rapid.SampledFrom([]string{LinePaid, LinePaid, LineFailed, LineReturned}).Draw(g.t, "outcome"),
		}
		if p := g.anyPayout(); p != nil {
			l.Reference, l.Money = p.No, p.Money
		}
		l.RailID = g.railID()
		switch rapid.IntRange(0, 9).Draw(g.t, "off") {
		case 0:
			l.Money.Minor++
		case 1:
			l.Money.Currency = "USD"
		}
		c.Lines = append(c.Lines, l)
	}
	for range rapid.IntRange(0, 2).Draw(g.t, "expected") {
		if p := g.anyPayout(); p != nil {
			c.Expected = append(c.Expected, p.No)
		}
	}
	return c, byPlatform
}

// railID is a payment's number: most have one, and few have two.
func (g *generator) railID() string {
	return rapid.SampledFrom([]string{"", "", "R1", "R1", "R1", "R1", "R2"}).Draw(g.t, "rail id")
}

// expectStatement is what the model says a new statement leads to.
func (g *generator) expectStatement(c Command) (want []string, known bool) {
	s, ok := c.(ImportStatement)
	if !ok {
		return nil, false
	}
	if g.model.books.statements[s.Statement] {
		return nil, true
	}
	at := g.now
	if at.Before(g.m.At) {
		at = g.m.At
	}
	return g.model.statement(s, at, DefaultReturnDays), false
}

// withoutSecondPayments leaves out the breaks about two payouts of one order. The model knows single payouts only,
// so the exhaustive test judges when such a break is due.
func (g *generator) withoutSecondPayments(events []Event) []Event {
	return slices.DeleteFunc(slices.Clone(events), func(e Event) bool {
		opened, ok := e.(BreakOpened)
		if !ok || opened.Kind != BreakPaidTwice {
			return false
		}
		order := g.model.find(opened.Payout).order
		return order != "" && opened.Other != opened.Payout && g.model.find(opened.Other).order == order
	})
}

// checkStatement compares a statement's events with what the model expects.
func (g *generator) checkStatement(events []Event, want []string, known bool) {
	if known {
		if len(events) > 0 && failuresOf(events) == nil {
			g.t.Fatalf("a statement counts twice: %v", events)
		}
		return
	}
	if diff := cmp.Diff(want, told(g.withoutSecondPayments(events))); diff != "" {
		g.t.Fatalf("the statement leads to something else:\n%s", diff)
	}
	sum, ok := events[0].(StatementImported)
	breaks := 0
	for _, line := range want {
		if len(line) > 5 && line[:5] == "break" {
			breaks++
		}
	}
	if !ok || sum.Breaks != breaks {
		g.t.Fatalf("%d breaks are announced, want %d", sum.Breaks, breaks)
	}
}
