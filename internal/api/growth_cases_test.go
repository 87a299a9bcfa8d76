package api

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/audit/fraud"
	"github.com/amends-ledger/amends/internal/books/reconcile"
	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/internal/dev/test/idlenode"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/eventlog/logindex"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	messages "github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// agedWorld is world.open after m1 and m2 have each made one payout a day, until two months ago.
type agedWorld struct {
	*world
	meter  *meter
	signer *audit.Checkpoints
	old    []types.StatementMovement
	oldEnd int64  // position
	today  string // m1's day
	payout string // see payToday
}

func (w *agedWorld) check(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func newAgedWorld(t *testing.T, days int64) *agedWorld {
	w := &agedWorld{world: &world{t: t}, meter: &meter{views: filepath.Join(t.TempDir(), "views.db")}}
	w.world = openMetered(t, false, w.addParts, w.meter)
	w.clock.days.Store(days + 62)
	w.open()
	w.openAs("m2", "boss", "amy")
	amount := domain.Money{Minor: 10, Currency: "CNY"}
	do := func(merchant string, by domain.Actor, c domain.Command) ledger.Receipt {
		receipt, err := w.ledger.Do(t.Context(), ledger.Request{Merchant: merchant, Key: uuid.NewString(), Actor: by, Command: c})
		if err != nil || receipt.Refusal() != nil {
			t.Fatalf("%T: %v %v", c, err, receipt.Refusal())
		}
		return receipt
	}
	owner, rail := domain.Actor{Role: domain.RoleOwner, ID: "boss"}, domain.Actor{Role: domain.RoleProcessor}
	do("m1", owner, domain.SetSMSExemption{Max: amount})
	do("m2", owner, domain.SetSMSExemption{Max: amount})
	for day := range days {
		for _, m := range []string{"m1", "m2"} {
			id, now := fmt.Sprint(m, "-", day), w.clock.Now()
			order := &domain.OrderFacts{ID: id, State: "completed", Customer: id, Total: domain.Money{Minor: 300_00, Currency: "CNY"}, PlacedAt: now, CompletedAt: now}
			no := do(m, owner, domain.RequestPayout{PayoutTerms: domain.PayoutTerms{
				Money: amount, Reason: "shipping", Entry: "cli", OrderNo: id, Order: order, Customer: &domain.Subject{Pseudonym: id},
			}}).Payout()
			do(m, rail, domain.SubmitPayout{Payout: no, Rail: "sandbox"})
			w.oldEnd = int64(do(m, rail, domain.RecordPaid{Payout: no, RailID: id}).Position)
			w.old = append(w.old, types.StatementMovement{Day: now.Format(time.DateOnly), Amount: "-0.10", Reference: no})
		}
		w.clock.days.Add(-1)
	}
	w.clock.days.Store(0)
	return w
}

// addParts adds what a service has beyond a world. The Merkle tree's reads are not counted: they
// vary between none and a block of 256 events, at any size.
func (w *agedWorld) addParts(o *Options) {
	text, err := audit.NewKey(rand.Reader)
	w.check(err)
	key, err := audit.ParseKey(text)
	w.check(err)
	w.signer, err = audit.Open(w.t.Context(), audit.Options{Store: w.meter.Log, FS: vfs.NewMem(), Dir: "/checkpoints", Tree: "/merkle", Key: key})
	w.check(err)
	bank, err := sandbox.OpenMemory()
	w.check(err)
	w.t.Cleanup(sync.OnceFunc(func() { w.check(bank.Close()) })) // releases the server: see openMetered
	o.Checkpoints, o.Upkeep.DemoRail = w.signer, idlenode.DemoRail{Bank: bank}
	o.Index = logindex.New(o.Store, &follow.Memory{}, eventtypes.Rare())
	o.Rails = func(context.Context, bool) ([]types.Rail, error) { return nil, nil }
}

// payToday makes the disputed payout that queries ask for.
func (w *agedWorld) payToday(routes []operation) {
	w.payout = w.paid("o1")
	dispute := w.example(routes, "open-dispute")
	dispute.values["payout"] = w.payout
	dispute.do()
	w.catchUp()
	latest, err := w.client().Merchant("m1").WalletEntriesPage(w.t.Context(), client.EntryFilter{}, client.Page{Limit: 1})
	w.check(err)
	w.today = latest.Entries[0].Day
}

func (w *agedWorld) client() *client.Client {
	c, err := client.New(w.http.URL, client.Options{Tokens: client.Token(asPlatform), Patience: poll.Timeout})
	w.check(err)
	return c
}

// catchUp does what a service does in the background.
func (w *agedWorld) catchUp() {
	tail, tailErr := w.store.Tail(w.t.Context())
	_, err := w.signer.Sign(w.t.Context())
	w.check(errors.Join(tailErr, err, w.runner.WaitFor(w.t.Context(), tail)))
	w.update(w.server.o.Index)
}

func (w *agedWorld) update(index *logindex.Index) {
	for _, err := range index.ReadAll(w.t.Context(), 0, eventstore.Filter{Types: eventtypes.Rare()}, 0) {
		w.check(err)
	}
}

// prepare returns a function that sends a route's example. A query asks only for what is recent.
func (w *agedWorld) prepare(routes []operation, id string) func() {
	q := w.example(routes, id)
	if prepare := repeatCases[id]; prepare != nil {
		prepare(w.world, q)
	} else {
		q.values["payout"], q.values["order"], q.values["day"], q.values["month"] = w.payout, "o1", w.today, w.today[:7]
		q.values["dispute"] = domain.DisputeID(w.payout, 1)
	}
	switch id {
	case "check-payout":
		q.fields["order_no"] = "o3"
		w.order("o3")
	case "find-person", "export-person":
		q.fields["account"] = "buyer-o1"
	}
	send := func() reply { return q.send(uuid.NewString()) }
	if q.route.method == http.MethodGet {
		path, query, _ := strings.Cut(q.route.target(q.values), "?")
		recent := map[any]string{"day": w.today, "after": number(w.oldEnd), "limit": "5"}
		parameters, _ := q.route.op["parameters"].([]any)
		for _, p := range parameters {
			if p := p.(node); recent[p["name"]] != "" && p["required"] != true {
				query += fmt.Sprint("&", p["name"], "=", recent[p["name"]])
			}
		}
		if id == "metrics" { // a live ledger needs a token
			q.token = asPlatform
		}
		send = func() reply { return w.send(q.token, http.MethodGet, path+"?"+query, nil) }
	}
	return func() {
		// Most writes in notRepeatable act outside the log, and have no working example.
		if got := send(); got.StatusCode >= 300 && notRepeatable[id] == "" {
			w.t.Errorf("the example of %s is rejected, so it measures nothing; prepare it, or list it in unmeasured: %d %s", id, got.StatusCode, got.body)
		}
	}
}

// growthJobs are the work that no route's example does. Each prepares, and returns what is measured.
var growthJobs = map[string]func(w *agedWorld) func(){
	"export all events":    exportJob("events", func(*agedWorld, *types.ExportRequest) {}),
	"export new events":    exportJob("events", func(w *agedWorld, q *types.ExportRequest) { q.After = w.oldEnd }),
	"export payouts":       exportJob("payouts", thisMonth),
	"export wallet":        exportJob("wallet", thisMonth),
	"export journal":       exportJob("journal", thisMonth),
	"export trial balance": exportJob("trial-balance", thisMonth),
	"first replay":         func(w *agedWorld) func() { return w.prepare(routesOf(w.served()), "replay-payout") },
	"replay the oldest order": func(w *agedWorld) func() { // no history precedes it, so nothing excuses a read
		replay := func() { w.must(asAuditor, "GET", m1+"/payouts/"+w.old[0].Reference+"/replay", nil) }
		replay()
		return replay
	},
	"find a phone": func(w *agedWorld) func() {
		return func() {
			w.must(asAuditor, "POST", m1+"/people:find", types.PersonQuery{Account: "+8613900139000", Kind: "phone"})
		}
	},
	"list statements, seals, breaks and findings": func(w *agedWorld) func() {
		return func() {
			w.must(asPlatform, "GET", "/v1/events?type=StatementImported,StatementSealed,BreakOpened,BreakClosed,FindingRaised,FindingClosed", nil)
		}
	},
	"import a statement file": func(w *agedWorld) func() {
		text := "reference,outcome,amount\n" + w.payout + ",paid,12.30\n"
		file, err := importer.Open(strings.NewReader(text), statementfile.Form, importer.Options{Name: "today.csv", Say: messages.In("en").Say})
		w.check(err)
		s := &statementfile.Statement{File: file, Rail: "sandbox", Begin: clocktest.Now().Add(-time.Hour), End: clocktest.Now().Add(time.Hour)}
		return func() {
			_, err := statementfile.Import(w.t.Context(), &statementfile.Session{Client: w.client()}, s, statementfile.Options{Accepted: func(parts []statementfile.Part) error {
				if len(parts) != 1 || !slices.Equal(parts[0].Expected, []string{w.payout}) {
					w.t.Fatalf("want one part that expects today's payout: %+v", parts)
				}
				return nil
			}})
			w.check(errors.Join(err, file.Close()))
		}
	},
	"reconcile the bank, first time": func(w *agedWorld) func() { return w.bankStatement(w.old...) },
	"reconcile the bank, next time": func(w *agedWorld) func() {
		return w.bankStatement(types.StatementMovement{Day: w.today, Amount: "-12.30", Reference: w.paid("o2")})
	},
	"restart the detectors": func(w *agedWorld) func() {
		live := &fraud.Live{Store: w.meter, Keeper: &follow.Memory{}, Snapshot: &follow.Memory{}, Log: slog.Default()}
		start := func() {
			ctx, stop := context.WithCancel(w.t.Context())
			ended := make(chan error, 1)
			go func() { ended <- live.Run(ctx) }()
			poll.Until(w.t, "the detectors have caught up", w.meter.caughtUp.Load)
			stop()
			<-ended
			w.meter.caughtUp.Store(false)
		}
		start()
		return start
	},
	"doctor": func(w *agedWorld) func() {
		ctx := w.t.Context()
		n, err := idlenode.Open(ctx, w.t.TempDir(), borrowedLog{w.meter}, projections.Options{Query: w.meter.query})
		w.check(err)
		tail, err := w.store.Tail(ctx)
		w.check(errors.Join(err, n.Runner.WaitFor(ctx, tail)))
		w.update(n.Index)
		return func() {
			n.Doctor(ctx)
			w.check(n.Close())
			w.meter.caughtUp.Store(false)
		}
	},
}

type borrowedLog struct{ *meter }

func (borrowedLog) Close() error { return nil }

func thisMonth(w *agedWorld, q *types.ExportRequest) { q.Month = w.today[:7] }

func exportJob(what string, narrow func(*agedWorld, *types.ExportRequest)) func(*agedWorld) func() {
	return func(w *agedWorld) func() {
		m, q := w.client().Merchant("m1"), types.ExportRequest{What: what}
		narrow(w, &q)
		return func() {
			e, err := m.CreateExport(w.t.Context(), q)
			w.check(err)
			_, err = m.AwaitExport(w.t.Context(), e.ID)
			w.check(err)
		}
	}
}

// bankStatement stores an account statement, and returns a function that reconciles today.
func (w *agedWorld) bankStatement(movements ...types.StatementMovement) func() {
	about := types.StatementFileInfo{Name: "bank.csv", Rail: "sandbox", Statements: []string{}, Totals: []types.StatementTotals{{ClosingBalance: "1.00"}}, Movements: movements}
	_, err := reconcile.Originals{Dir: w.options.StatementFiles}.Put(w.t.Context(), types.StatementFileUpload{StatementFileInfo: about}, clocktest.Now(), reconcile.Decisions{})
	w.check(err)
	return func() { w.must(asPlatform, "GET", "/v1/bank-reconciliation?currency=CNY&day="+w.today, nil) }
}
