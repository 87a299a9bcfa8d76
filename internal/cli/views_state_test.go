//go:build long

package cli

import (
	"bufio"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/problem"
)

// poison appends an event to a ledger that no payout is there for: only the records
// read its type.
func poison(t *testing.T, home, stream string) {
	t.Helper()
	log, err := segment.Open(t.Context(), segment.Options{Dir: filepath.Join(home, "log"), MustExist: true})
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	head, err := log.Head(t.Context(), stream)
	if err != nil {
		t.Fatal(err)
	}
	now := time.Now()
	meta := domain.Meta{ID: uuid.New(), Key: "k", Fingerprint: "f", Actor: domain.Actor{Role: domain.RoleSender}, EffectiveAt: now, RecordedAt: now}
	e, err := domain.Encode(domain.SMSSent{Payout: "P0000000000000000000X", Challenge: "c", Send: 1, Provider: "inbox"}, meta, 0, 1)
	if err != nil {
		t.Fatal(err)
	}
	_, err = log.Append(t.Context(), eventstore.Write{Stream: stream, Expect: eventstore.At(head), Events: []eventstore.Event{{
		ID: meta.EventID(0), Type: e.Type, Version: e.Version, RecordedAt: now, Data: e.Data, Meta: e.Meta,
	}}})
	if err != nil {
		t.Fatal(err)
	}
}

// viewsOf is what projections ls tells, by view.
// listedView is a view as scripts read it.
type listedView struct {
	View, State, Why string
	Position, Tail   uint64
	Lag              uint64 `json:"lag_events"`
	Generation       int64
}

func viewsOf(t *testing.T, home string) map[string]listedView {
	t.Helper()
	var all []listedView
	if out := succeed(t, nil, "projections", "ls", "--home", home, "-o", "json"); json.Unmarshal([]byte(out), &all) != nil {
		t.Fatalf("projections ls says %s", out)
	}
	by := map[string]listedView{}
	for _, v := range all {
		by[v.View] = v
	}
	return by
}

// An event that a view can't apply stops that view: it says where and why, verbs that
// read it say so, and everything else goes on.
func TestStoppedView(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	home := filepath.Join(t.TempDir(), "h")
	succeed(t, nil, "backfill", viewsPlan(t), "--home", home)
	tail := viewsOf(t, home)["wallet"].Tail
	poison(t, home, domain.MerchantStream("東京店"))
	for _, verb := range []string{"wallet show", "wallet entries", "quota ls", "orders ls", "refusals ls", "stats", "events ls", "export wallet -f -", "export events -f -"} {
		succeed(t, nil, append(strings.Fields(verb), "--home", home)...)
	}
	for _, verb := range []string{"payouts ls", "payouts show r2", "export payouts -f -"} {
		_, errs, exit := runAmends(t, nil, append(strings.Fields(verb), "--home", home)...)
		if exit != problem.ExitIntegrity || !strings.Contains(errs, "✗ VIEW_STOPPED  view records ") || !strings.Contains(errs, "(SMSSent, merchant-") {
			t.Errorf("%s: exit %d, %s", verb, exit, errs)
		}
	}
	for name, v := range viewsOf(t, home) {
		switch {
		case v.Tail != tail+1:
			t.Errorf("the log ends at %d, not %d", v.Tail, tail+1)
		case name == "records" && (v.State != "stopped" || v.Lag == 0 || v.Position > tail || !strings.Contains(v.Why, "SMSSent")):
			t.Errorf("the view that met it: %+v", v)
		case name != "records" && (v.State != "idle" || v.Lag != 0 || v.Why != ""):
			t.Errorf("another view: %+v", v)
		}
	}
	if _, errs, exit := runAmends(t, nil, "projections", "rebuild", "records", "--home", home); exit != problem.ExitIntegrity || !strings.Contains(errs, "VIEW_STOPPED") {
		t.Errorf("a rebuild: exit %d, %s", exit, errs)
	}
	succeed(t, nil, "projections", "rebuild", "wallet", "--home", home)
}

// While a process serves the ledger, the verbs about views work on its own: they are
// live, and are rebuilt and compared while it goes on.
func TestProjectionsServed(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	home := filepath.Join(t.TempDir(), "h")
	succeed(t, nil, "backfill", viewsPlan(t), "--home", home)
	cmd := exec.CommandContext(t.Context(), "amends", "serve", "--home", home, "--listen", "127.0.0.1:0")
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=/nowhere", "LANG=C"}
	says, err := cmd.StderrPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		cmd.Process.Signal(syscall.SIGTERM)
		cmd.Wait()
	})
	lines := bufio.NewScanner(says)
	for ready := false; !ready; ready = strings.Contains(lines.Text(), "serves") || strings.Contains(lines.Text(), "serving") {
		if !lines.Scan() {
			t.Fatal("it ended before it served")
		}
	}
	go func() { // or it would stand still when the pipe is full
		for lines.Scan() {
		}
	}()
	for name, v := range viewsOf(t, home) {
		if v.State != "live" || v.Lag != 0 || v.Generation != 1 {
			t.Errorf("view %s: %+v", name, v)
		}
	}
	if out := succeed(t, nil, "projections", "verify", "--home", home, "-o", "csv"); strings.Count(out, ",true,") != 6 {
		t.Errorf("not all six are good:\n%s", out)
	}
	if out := succeed(t, nil, "projections", "rebuild", "--home", home, "-o", "csv"); strings.Count(out, ",2,") < 6 {
		t.Errorf("not all six have a second generation:\n%s", out)
	}
	for name, v := range viewsOf(t, home) {
		if v.State != "live" || v.Generation != 2 {
			t.Errorf("after its rebuild view %s: %+v", name, v)
		}
	}
	succeed(t, nil, "payouts", "ls", "--home", home, "--min-position", "1")
	if _, errs, exit := runAmends(t, nil, "payouts", "ls", "--home", home, "--min-position", "1000000"); exit != problem.ExitUnavailable || !strings.Contains(errs, "view records is at position ") {
		t.Errorf("a position that does not come: exit %d, %s", exit, errs)
	}
}
