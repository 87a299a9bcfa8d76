package conditions

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/feed/notices"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// bench is a single node with one channel, whose disk and channel can fail.
type bench struct {
	follow.Memory
	t        *testing.T
	clock    *clock.Manual
	notifier *Notifier
	options  notices.Options

	diskFull, channelDown bool
	sent                  []notices.Message
}

func newBench(t *testing.T, o notices.Options) *bench {
	b := &bench{t: t, clock: clock.NewManual(time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC)), options: o}
	b.options.Name, b.options.Channel = "ops", b
	b.restart()
	return b
}

func (b *bench) restart() {
	b.notifier = &Notifier{Journal: NewJournal(b, b.clock), Options: b.options}
}

func (b *bench) Save(data []byte) error {
	if b.diskFull {
		return errors.New("no space left on device")
	}
	return b.Memory.Save(data)
}

func (b *bench) Send(_ context.Context, m notices.Message) error {
	if b.channelDown {
		return errors.New("connection refused")
	}
	b.sent = append(b.sent, m)
	return nil
}

// during makes rounds with the same findings, and returns what was sent.
func (b *bench) during(d time.Duration, found ...Finding) []notices.Message {
	b.sent = nil
	for end := b.clock.Now().Add(d); b.clock.Now().Before(end); b.clock.Advance(checkEvery) {
		b.notifier.Journal.Observe(b.t.Context(), found)
		if err := b.notifier.Deliver(b.t.Context()); err != nil && !b.channelDown {
			b.t.Fatal(err)
		}
	}
	return b.sent
}

func (b *bench) want(sent []notices.Message, titles ...string) {
	b.t.Helper()
	if !slices.EqualFunc(sent, titles, func(m notices.Message, title string) bool { return m.Title == title }) {
		b.t.Errorf("sent %q, want %q", sent, titles)
	}
}

func start(f Finding) string { return texts.In("en").Say("condition." + f.Name) }

func end(f Finding) string { return texts.In("en").Say("condition.cleared", "what", start(f)) }

var (
	noMoney = Finding{Name: "rail_blocked", Rail: "wechat", Value: "NOT_ENOUGH", Cause: "funds", Detail: "rail wechat: NOT_ENOUGH: top up"}
	noBill  = Finding{Name: "statement_missing", Rail: "own", Subject: "2026-12-20", Merchants: []string{"m1"}, Detail: "line 2: Lin Yu"}
	full    = Finding{Name: "disk_full"}
)

func TestFlappingIsNotifiedOnce(t *testing.T) {
	b := newBench(t, notices.Options{})
	for range 3 {
		b.want(b.during(50*time.Second, noMoney))
		b.want(b.during(10 * time.Second))
	}
	b.want(b.during(2*time.Hour, noMoney), start(noMoney))
	b.want(b.during(4 * time.Minute))
	b.want(b.during(time.Hour, noMoney))
	b.want(b.during(6*time.Minute), end(noMoney))
	b.want(b.during(time.Hour))
	b.want(b.during(2*time.Minute, noMoney), start(noMoney))
}

func TestRestartNeitherRepeatsNorEnds(t *testing.T) {
	b := newBench(t, notices.Options{})
	b.want(b.during(2*time.Minute, noMoney), start(noMoney))
	b.clock.Advance(48 * time.Hour)
	b.restart()
	b.want(b.during(15 * time.Minute)) // the dispatcher meets it again with the next retry
	b.want(b.during(time.Hour, noMoney))
	b.restart()
	b.want(b.during(25*time.Minute), end(noMoney))
	b.restart()
	b.want(b.during(time.Hour))
}

func TestFullDiskIsNotifiedOnce(t *testing.T) {
	b := newBench(t, notices.Options{})
	b.diskFull = true
	b.want(b.during(time.Hour, full), start(full))
	b.diskFull = false
	b.want(b.during(time.Minute))
	b.restart()
	b.want(b.during(time.Hour), end(full))
}

func TestFailedDeliveryIsRepeated(t *testing.T) {
	b := newBench(t, notices.Options{})
	for _, step := range []struct {
		found []Finding
		title string
	}{{[]Finding{full}, start(full)}, {nil, end(full)}} {
		b.channelDown = true
		b.want(b.during(time.Hour, step.found...))
		b.channelDown = false
		b.want(b.during(time.Hour, step.found...), step.title)
	}
}

func TestUrgentConditionDoesNotWait(t *testing.T) {
	b := newBench(t, notices.Options{})
	b.want(b.during(30*time.Second, Finding{Name: "backup_failing", Early: true}))
	overdue := Finding{Name: "backup_failing"}
	b.want(b.during(checkEvery, overdue), start(overdue))
}

func TestRecoveryModeNotifiesOnlyItself(t *testing.T) {
	b := newBench(t, notices.Options{})
	recovery, replaced := Finding{Name: "recovery"}, Finding{Name: "replaced"}
	b.want(b.during(time.Hour, recovery, replaced), start(recovery))
	b.want(b.during(checkEvery, replaced), start(replaced))
	b.want(b.during(time.Hour, replaced), end(recovery))
}

func TestCertificateIsNotifiedAtEachStage(t *testing.T) {
	b := newBench(t, notices.Options{})
	expiry := b.clock.Now().AddDate(0, 0, 40)
	s := Source{Now: b.clock.Now, Certificates: func(now time.Time) []types.Certificate {
		return []types.Certificate{{Name: "a", ExpiresAt: expiry, Expiring: expiry.Sub(now) < 30*24*time.Hour}, {Name: "b"}}
	}}
	var days []int
	for day := range 45 {
		found, _ := s.certificateExpiring(t.Context())
		for i := range found {
			found[i].Name = "certificate_expiring"
		}
		for range b.during(2*time.Minute, found...) {
			days = append(days, day)
		}
		b.clock.Advance(24 * time.Hour)
	}
	if want := []int{10, 33, 40}; !slices.Equal(days, want) {
		t.Errorf("notified on days %v, want %v", days, want)
	}
}

func TestChannelsHearWhatConcernsThem(t *testing.T) {
	for _, c := range []struct {
		o      notices.Options
		titles []string
	}{
		{notices.Options{}, []string{start(noMoney), start(noBill)}},
		{notices.Options{About: []string{notices.Rail}}, []string{start(noMoney)}},
		{notices.Options{About: []string{notices.Failed}}, nil},
		{notices.Options{Merchants: []string{"m1"}}, []string{start(noBill)}},
		{notices.Options{Merchants: []string{"m2"}}, nil},
	} {
		b := newBench(t, c.o)
		b.want(b.during(5*time.Minute, noMoney, noBill), c.titles...)
	}
}

func TestMessages(t *testing.T) {
	const health = "https://ledger.example/console/platform/health"
	for lang, line := range map[explain.Lang]string{
		explain.English:    "rail wechat: NOT_ENOUGH: top up",
		explain.Simplified: "微信支付 · NOT_ENOUGH · " + texts.In("zh-Hans").Say("rail.cause.funds"),
	} {
		say := texts.In(string(lang)).Say
		want := []notices.Message{
			{Title: say("condition.rail_blocked"), Lines: []string{say("condition.stops.rail"), line}, More: say("condition.rail_blocked.fix"), Link: health},
			{Title: say("condition.statement_missing"), Lines: []string{"own · 2026-12-20"}, More: say("condition.statement_missing.fix"), Link: health},
		}
		b := newBench(t, notices.Options{Language: lang, Console: "https://ledger.example/console"})
		if diff := cmp.Diff(want, b.during(2*time.Minute, noMoney, noBill)); diff != "" {
			t.Errorf("%s, -want +got:\n%s", lang, diff)
		}
	}
}
