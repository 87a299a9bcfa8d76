package server

import (
	"fmt"
	"html"
	"net/http"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/health/conditions"
	"github.com/amends-ledger/amends/internal/storage/bucket/s3test"
	"github.com/amends-ledger/amends/internal/text/texts"
)

const (
	untilStart = 61 * time.Second
	untilEnd   = 301 * time.Second
)

// Each condition is raised and cleared in a running service, and shows everywhere.
func TestConditions(t *testing.T) {
	t.Parallel()
	for _, row := range conditions.Table {
		t.Run(row.Name, func(t *testing.T) {
			c, ok := conditionCases[row.Name]
			if !ok {
				t.Fatal("add a case to conditionCases")
			}
			if testing.Short() {
				t.Skip("long: waits for real timeouts")
			}
			t.Parallel()
			defer failOnPanic(t)
			c.run(t, row)
		})
	}
}

// failOnPanic keeps valueOf from ending the other tests too.
func failOnPanic(t *testing.T) {
	if cause := recover(); cause != nil {
		t.Errorf("%v\n%s", cause, debug.Stack())
	}
}

func (c conditionCase) run(t *testing.T, row *conditions.Row) {
	w := newWatched(t)
	if c.prepare != nil {
		c.prepare(w)
	}
	w.openShop()
	w.addOwner()
	w.await(row.Name, false, 0)
	scraper := w.issue("platform", "", "prometheus", "read-metrics")
	shows := func(detail string) (doctor, metric bool) {
		checks := valueOf(w.api.Checkup(t.Context())).Checks
		start, _, _ := strings.Cut(detail, ":") // a cause may differ between two calls
		doctor = slices.ContainsFunc(checks, func(c types.Checked) bool { return (!c.OK || c.Warning) && strings.HasPrefix(c.What, start) })
		series := fmt.Sprintf("amends_condition{condition=%q,severity=%q,stops=%q} 1\n", row.Name, row.Severity(), row.Stops)
		status, page := w.scrape(scraper.Token)
		restores := row.Name == "recovery" || strings.HasPrefix(row.Name, "restore_")
		if restores && status == http.StatusUnauthorized { // a restore ends every token
			scraper = w.issue("platform", "", "prometheus", "read-metrics")
			status, page = w.scrape(scraper.Token)
		}
		if status != http.StatusOK {
			t.Errorf("the metrics answer %d: %s", status, page)
		}
		return doctor, strings.Contains(page, series)
	}

	c.raise(w)
	found := w.await(row.Name, true, c.step)
	w.pass(untilStart)
	w.pass(untilStart)
	if doctor, metric := shows(found.Detail); !doctor || !metric || found.Detail == "" {
		t.Errorf("%+v: in doctor %t, in the metric %t", found, doctor, metric)
	}
	if got := w.told(row.Name); got != [2]int{1, 0} {
		t.Errorf("starts and ends: %v in %q", got, w.messages())
	}
	if row.ForStaff() {
		c.checkHome(w, row)
	}

	if c.clear == nil {
		w.undo()
	} else {
		c.clear(w)
	}
	w.await(row.Name, false, c.step)
	w.pass(untilEnd)
	if w.told(row.Name)[1] == 0 { // a new process waits for what only its predecessor knew
		w.pass(2 * time.Hour)
	}
	w.pass(untilEnd)
	if doctor, metric := shows(found.Detail); doctor || metric {
		t.Errorf("after its end: in doctor %t, in the metric %t", doctor, metric)
	}
	if got := w.told(row.Name); got != [2]int{1, 1} {
		t.Errorf("starts and ends: %v in %q", got, w.messages())
	}
}

func (c conditionCase) checkHome(w *watched, row *conditions.Row) {
	want := texts.In("en").Say("condition." + row.Name)
	page := w.get("/console/home")
	if strings.Contains(page, `name="password"`) {
		w.logIn()
		page = w.get("/console/home")
	}
	_, page, _ = strings.Cut(html.UnescapeString(page), "<main")
	refused := c.problem != "" && strings.Contains(page, texts.In("en").Say("problem."+c.problem))
	explained := refused || strings.Contains(page, want)
	if !explained || strings.Contains(page, texts.In("en").Say("todo.empty")) {
		w.t.Errorf("Home lacks %q: %.900s", want, page)
	}
}

// The shop's bank offers no daily statements, five customers have closed their accounts, and the bank and
// the bucket pause now and then. The run is long enough to depend on the upload of the month's statement.
func TestHealthyMonthRaisesNoCondition(t *testing.T) {
	if testing.Short() {
		t.Skip("long: 48 days")
	}
	t.Parallel()
	defer failOnPanic(t)
	w := newWatched(t)
	w.uploadsOnly, w.bucket = true, s3test.New(t)
	w.env["AMENDS_BACKUP_TO"] = w.bucket.Address("shop")
	w.write("notices/wecom.yaml", w.read("notices/wecom.yaml")+"about: rail,sms,statement,funds,backup,recovery,store,server\n")
	began := w.now().UTC().Truncate(24 * time.Hour)
	w.openShop()
	pass := func(d time.Duration) {
		t.Helper()
		w.pass(d)
		if found := valueOf(w.api.Health(t.Context())).Conditions; len(found) > 0 {
			t.Fatalf("after %v: %+v", w.now().Sub(began), found)
		}
	}
	for day := range 48 {
		switch {
		case day%10 == 9:
			w.restart()
		case day >= 2 && day < 7:
			no := w.request("5.00", "bank:"+closedAccount+", Lin Yu")
			w.awaitStatus(no, "FAILED")
			pass(untilStart)
		case day%10 == 7:
			w.bucket.SetDown(true)
			valueOf(w.m1.Credit(t.Context(), types.Movement{Money: yuan("1.00"), Reference: fmt.Sprint("day-", day)}))
			poll.Until(t, "a failed upload", func() bool { return w.service.BackupGate.State().Error != "" })
			pass(time.Second)
			w.bucket.SetDown(false)
		case day%10 == 8:
			w.fail("/bank/payments", http.StatusBadGateway, "")
			no := w.request("5.00", somePayee)
			w.awaitStatus(no, "UNKNOWN")
			w.repair()
			pass(time.Second)
			w.awaitStatus(no, "PAID")
		case day == 33:
			w.uploadStatement(began, began.AddDate(0, 0, 31))
		}
		w.pay()
		for range 4 {
			pass(6 * time.Hour)
		}
	}
	if got := w.messages(); len(got) > 0 {
		t.Errorf("notifications: %q", got)
	}
	// The checks do work: nobody uploads the second month.
	w.await("statement_missing", true, 24*time.Hour)
	w.pass(untilStart)
	w.pass(untilStart)
	if got := w.told("statement_missing"); got[0] == 0 {
		t.Errorf("notifications of a missing statement: %q", w.messages())
	}
}

// uploadStatement imports what the bank has paid in a period.
func (w *watched) uploadStatement(from, to time.Time) {
	statement := types.StatementImport{Statement: "month", Rail: "http", From: from, To: to}
	w.mu.Lock()
	for day := from; day.Before(to); day = day.AddDate(0, 0, 1) {
		for row := range strings.Lines(w.days[day.Format(time.DateOnly)]) {
			cells := strings.Split(row, ",")
			statement.Lines = append(statement.Lines, types.StatementLine{Reference: cells[0], Outcome: cells[1], Money: yuan(cells[2]), RailID: cells[4]})
		}
	}
	w.mu.Unlock()
	if breaks := valueOf(w.m1.ImportStatement(w.t.Context(), statement)).Value.Breaks; len(breaks) > 0 {
		w.t.Errorf("breaks: %+v", breaks)
	}
}

func TestThreeNodesNotifyOnce(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several servers")
	}
	t.Parallel()
	defer failOnPanic(t)
	db := newDatabase(t)
	a := newWatched(t)
	a.options.Open.Store, a.options.Open.Views = datadir.Engine{Address: natstest.New(t).URL}, db.url
	a.openShop()
	b, c := a.node(t, a.env), a.node(t, a.env)
	nodes := []*watched{a, b, c}
	for _, n := range nodes[1:] {
		n.options = a.options
		n.write("secrets.json", a.read("secrets.json"))
		n.start()
	}
	everywhere := func(name string, present bool, d time.Duration, want [2]int) {
		t.Helper()
		for _, n := range nodes {
			poll.Until(t, "the cluster", func() bool { return name == "database_unavailable" || len(n.service.Members.Live()) == 3 })
			n.await(name, present, 0)
		}
		a.pass(d, b, c)
		a.pass(d, b, c)
		if got := a.told(name); got != want {
			t.Errorf("starts and ends of %s: %v, want %v", name, got, want)
		}
	}

	for _, n := range nodes { // all see it
		n.free.Store(500 << 20)
	}
	everywhere("disk_low", true, untilStart, [2]int{1, 0})
	b.restart()
	everywhere("disk_low", true, untilStart, [2]int{1, 0})
	for _, n := range nodes {
		n.free.Store(100 << 30)
	}
	everywhere("disk_low", false, untilEnd, [2]int{1, 1})

	a.fail("/bank/payments", http.StatusUnauthorized, "") // only the merchant's node meets it
	a.request("5.00", somePayee)
	everywhere("rail_blocked", true, untilStart, [2]int{1, 0})
	a.repair()
	a.pay()
	everywhere("rail_blocked", false, untilEnd, [2]int{1, 1})

	db.setDown(true) // they share no record
	everywhere("database_unavailable", true, untilStart, [2]int{1, 0})
	db.setDown(false)
	everywhere("database_unavailable", false, untilEnd, [2]int{1, 1})
}
