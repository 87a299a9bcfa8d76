package statementfile_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/importer"
)

// books is a ledger whose shops pay through the sandbox. The rail twin shares that account, and
// the rail bank has another.
type books struct {
	testing.TB
	world  *apitest.World
	clock  *clock.Manual
	client *client.Client
	names  []string // pairs of a placeholder such as $1 and a payout number
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// openBooks begins on 1 December 2026 at 10:00 in China.
func openBooks(t testing.TB, shops int) *books {
	b := &books{TB: t, clock: clock.NewManual(time.Date(2026, 12, 1, 2, 0, 0, 0, time.UTC))}
	b.world = must(apitest.OpenWithClock(t.Context(), b.clock, 1, nil, func(o *api.Options) {
		o.Rails = func(context.Context, bool) ([]types.Rail, error) {
			return []types.Rail{{Rail: "sandbox"}, {Rail: "twin"}, {Rail: "bank"}}, nil
		}
		o.Upkeep.SameAccount = func(rail string) []string {
			return map[string][]string{"sandbox": {"twin"}, "twin": {"sandbox"}}[rail]
		}
	}))
	t.Cleanup(func() { must(0, b.world.Close()) })
	b.client = b.world.As(apitest.Platform)
	for n := 1; n <= shops; n++ {
		must(b.client.Merchant(fmt.Sprint("m", n)).Put(t.Context(), types.MerchantPut{
			Profile: types.MerchantProfile{Zone: "Asia/Shanghai", Currency: "CNY"}, Owner: &types.Operator{ID: "boss", Phone: fmt.Sprint(13800130000 + n)},
		}))
	}
	return b
}

// pay makes a payout of 5.00 for each shop named. Files call them $1, $2 and so on.
func (b *books) pay(shops ...string) {
	ctx, owner := b.Context(), client.As("owner")
	for _, name := range shops {
		shop, n := b.client.Merchant(name), len(b.names)/2+1
		must(shop.Credit(ctx, types.Movement{Money: apitest.CNY("5.00"), Reference: fmt.Sprint("top-up-", n)}))
		if must(shop.Get(ctx)).Service.State != "open" {
			must(shop.OpenService(ctx, "1.1", owner))
		}
		no := must(shop.RequestPayout(ctx, types.PayoutRequest{
			Money: apitest.CNY("5.00"), Reason: "shipping", OrderNo: fmt.Sprint("o", n),
			Order: &types.OrderFacts{State: "completed", Customer: fmt.Sprint("buyer", n), Total: apitest.CNY("80.00")},
		}, owner)).Value.PayoutNo
		must(shop.Confirm(ctx, no, must(shop.SandboxCode(ctx, no, owner)).Code, owner))
		poll.Until(b, "the payment", func() bool { return must(shop.Payout(ctx, no)).Status == "PAID" })
		b.names = append(b.names, fmt.Sprint("$", n), no)
	}
}

func sayKey(key string, pairs ...any) string {
	for i := 1; i < len(pairs); i += 2 {
		key += fmt.Sprint(" ", pairs[i])
	}
	return key
}

// upload is a file with the options of its import.
type upload struct {
	statementfile.Statement
	text  string
	only  string
	dry   bool
	token client.Token
}

func (b *books) open(u *upload) {
	text := strings.NewReplacer(b.names...).Replace(u.text)
	u.File = must(importer.Open(strings.NewReader(text), statementfile.Form, importer.Options{Name: "s.csv", Lang: "en", Say: sayKey}))
	u.Rail = cmp.Or(u.Rail, "sandbox")
	b.Cleanup(func() { must(0, u.File.Close()) })
}

// send imports a file, and describes each line's result or the error.
func (b *books) send(u *upload) string {
	if u.File == nil {
		b.open(u)
	}
	session := &statementfile.Session{Client: b.world.As(cmp.Or(u.token, apitest.Platform)), Only: u.only}
	results, err := statementfile.Import(b.Context(), session, &u.Statement, statementfile.Options{DryRun: u.dry})
	var all []string
	for _, r := range results {
		line := strings.Join(strings.Fields(fmt.Sprintln(r.Merchant, r.Reference, r.Result, r.Kind, r.Status)), " ")
		if r.Repeated {
			line += " again"
		}
		all = append(all, line)
	}
	if file, ok := errors.AsType[*importer.FileError](err); ok {
		for _, m := range file.Mistakes {
			all = append(all, fmt.Sprint("line ", m.Line, ": ", m.What))
		}
	} else if usage, ok := errors.AsType[*importer.UsageError](err); ok {
		all = append(all, "usage: "+usage.Code)
	} else if err != nil {
		all = append(all, err.Error())
	}
	back := slices.Clone(b.names)
	slices.Reverse(back)
	return strings.NewReplacer(back...).Replace(strings.Join(all, "; "))
}

func (b *books) expect(u *upload, want string) {
	b.Helper()
	if got := b.send(u); got != want {
		b.Errorf("%s\ngot  %s\nwant %s", u.text, got, want)
	}
}

// refuses expects an error that leaves no trace in the log or among the files.
func (b *books) refuses(u *upload, question statementfile.Question, want string) {
	b.Helper()
	state := func() [2]int {
		n := 0
		for _, err := range b.client.Events(b.Context(), client.EventFilter{Types: []string{"StatementImported", "BreakOpened", "PayoutReturned"}}) {
			n = must(n+1, err)
		}
		return [2]int{n, len(b.files())}
	}
	before := state()
	b.expect(u, want)
	if after := state(); after != before || u.Question != question {
		b.Errorf("events and files went from %v to %v; question %d, want %d", before, after, u.Question, question)
	}
}

func (b *books) files() []types.StatementFile {
	return must(b.client.StatementFiles(b.Context())).Files
}

// periods lists the days of a merchant's statements, newest first.
func (b *books) periods(merchant string) (all []string) {
	china := time.FixedZone("", 8*60*60)
	for _, s := range must(b.client.Merchant(merchant).Statements(b.Context())).Statements {
		all = append(all, s.From.In(china).Format("01-02 15")+" to "+s.To.In(china).Format("01-02 15"))
	}
	return all
}
