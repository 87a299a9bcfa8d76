package operate

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/console"
	"github.com/amends-ledger/amends/internal/demo"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/server"
)

// openDemo serves the demo's ledger until it is told to stop. It is for this machine
// alone, as serve is without TLS.
func (a *App) openDemo(ctx context.Context, listen string, tour demoTour) error {
	h := datadir.Home(a.Home)
	if err := demo.WriteLogins(ctx, h, a.Clock); err != nil {
		return err
	}
	if a.Settings.Source["log.level"] == "" { // what is normal needs no line between the demo's
		a.Settings.Set("log.level", "warn")
	}
	o := a.serving()
	o.Listen, o.NextPort, o.ClaimsAtListener = listen, true, true
	o.OwnOrigins = demo.Origins
	o.Front = func(s *server.Service, api http.Handler) (http.Handler, error) {
		pages, err := s.WithConsole(api, a.Settings.File.Logins, demo.Pages(h, s.Node))
		pages = demo.WithAfterSales(h, s.Node, s.Address, pages)
		return demo.WithCustomer(s.Node, s.Orders, demo.WithInbox(s.Node, pages)), err
	}
	o.Tell = func(ctx context.Context, s *server.Service) error {
		if s.Reopened {
			return nil
		}
		n, err := demo.NextOrder(ctx, s.Node)
		if err != nil {
			return err
		}
		a.tellService(h, s.Address, listen, tour, n)
		return nil
	}
	return a.serve(ctx, o)
}

// retailReport is about the merchant with most of the real data: its last six whole months, which
// have six before them. It is escaped as the value of a query parameter.
const retailReport = console.Root + "/report?merchant=United%2BKingdom%26from=2011-06-01%26to=2011-11-30%26by=item"

// tellService says where the service is and what to paste.
func (a *App) tellService(h datadir.Home, address, wanted string, tour demoTour, order int) {
	paint := a.Painter(a.Out)
	say := func(format string, args ...any) { fmt.Fprintf(a.Out, format+"\n", args...) }
	login := address + console.Root + "/demo?as="
	row := func(name string, width int, value string) {
		say("  %s%s%s", name, strings.Repeat(" ", max(width-print.Width(name), 1)), value)
	}
	const linkColumn, factColumn = 26, 11
	say("%s", paint.Bold(a.Words.Say("demo.open")))
	row(a.Words.Say("demo.open.owner"), linkColumn, login+"owner")
	row(a.Words.Say("demo.open.agent"), linkColumn, login+"agent")
	row(a.Words.Say("demo.open.ticket"), linkColumn, address+demo.AfterSalesPath)
	row(a.Words.Say("demo.open.customer"), linkColumn, address+demo.CustomerPath)
	pages := login + "platform&to=" + console.Root
	if payout := tour.disputed.Open; payout != "" {
		row(a.Words.Say("demo.open.dispute"), linkColumn, pages+"/cases/"+domain.DisputeID(payout, 1))
	}
	if payout := tour.disputed.Settled; payout != "" {
		row(a.Words.Say("demo.open.replay"), linkColumn, pages+"/records/"+payout+"/replay")
	}
	a.printTour(tour)
	say("  %s", login+"platform&to="+retailReport)
	say("\n%s", paint.Bold(a.Words.Say("demo.terminal")))
	for _, line := range payLines(h, order) {
		say("%s", line)
	}
	say("")
	row(a.Words.Say("demo.service"), factColumn, address)
	if !strings.HasSuffix(address, wanted) {
		row("", factColumn, a.Words.Say("demo.in_use", "address", wanted))
	}
	row(a.Words.Say("demo.inbox"), factColumn, address+demo.InboxPath)
	row("API", factColumn, a.Words.Say("demo.api", "address", address+"/docs", "directory", demo.LoginFolder(h)))
	say("%s", a.Words.Say("demo.stop"))
}

// payLines are the lines that pay something. amends --help has those of the first order; a
// test compares them.
func payLines(h datadir.Home, order int) []string {
	return []string{
		"export AMENDS_HOME=" + problem.Quoted(string(h)) + " AMENDS_MERCHANT=" + demo.Shop,
		"bin/amends request --order " + demo.Order(order) + " --amount 12.30 --reason shipping",
		"bin/amends inbox",
		"bin/amends confirm PAYOUT CODE",
	}
}

// demoOpen says of a ledger that is in use that the demo is open in another terminal.
func demoOpen(err error) error {
	var known *problem.Problem
	if err == nil || errors.As(err, &known) {
		return err
	}
	p := problem.Of(err)
	if p.Code != "LEDGER_IN_USE" {
		return err
	}
	p.Why, p.Try = "the demo is already running in another terminal", "use the running demo, or stop it with Ctrl-C"
	return p
}
