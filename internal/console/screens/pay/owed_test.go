package pay

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
)

// debt is an entry of the list of what customers are owed.
type debt struct {
	number, order string // of its payout or case; each order has its own customer
	minor         int64
}

func (d debt) isRest() bool { return domain.PayoutOfDispute(d.number) != "" }

// whole is its amount, or any amount for a rest that has none.
func (d debt) whole() types.Money { return display.Minor(cmp.Or(d.minor, 1_00), "CNY") }

func unitsOf(m *types.Money) int64 {
	if m == nil {
		return 0
	}
	return display.MinorOf(types.Sum(*m))
}

func debtsOf(tasks []types.Task) (all []debt) {
	for _, t := range tasks {
		if t.Unpaid {
			all = append(all, debt{cmp.Or(t.ID, t.PayoutNo), t.OrderNo, unitsOf(cmp.Or(t.Due, t.Money))})
		}
	}
	return all
}

// byNumber has each amount under its payout's or case's number.
func byNumber(debts []debt) map[string]int64 {
	all := map[string]int64{}
	for _, d := range debts {
		all[d.number] += d.minor
	}
	return all
}

// byPayout adds a rest to the amount of its payout.
func byPayout(debts []debt) map[string]int64 {
	all := map[string]int64{}
	for _, d := range debts {
		all[cmp.Or(domain.PayoutOfDispute(d.number), d.number)] += d.minor
	}
	return all
}

// debts returns what To do lists, in an order that does not depend on the payouts' random numbers.
func (h *tangle) debts() []debt {
	tasks, err := h.Owner().Tasks(h.T.Context())
	h.Must(tasks, err)
	all := debtsOf(tasks.Tasks)
	age := func(d debt) int { return slices.Index(h.numbers, cmp.Or(domain.PayoutOfDispute(d.number), d.number)) }
	slices.SortFunc(all, func(a, b debt) int { return cmp.Or(age(a)-age(b), len(a.number)-len(b.number)) })
	return all
}

func (h *tangle) same(place string, got, want any) {
	h.T.Helper()
	if diff := gocmp.Diff(want, got); diff != "" {
		h.T.Fatalf("%s differs from To do (-To do +it):\n%s\nafter:\n%s", place, diff, strings.Join(h.story, "\n"))
	}
}

// compareAPI compares the list of payouts, the queues, the totals and the replays with To do.
func (h *tangle) compareAPI(debts []debt) {
	ctx, listed := h.T.Context(), map[string]int64{}
	for p, err := range h.Owner().Payouts(ctx, client.PayoutFilter{Unpaid: true}) {
		h.Must(p, err)
		listed[p.PayoutNo] = unitsOf(&cmp.Or(p.Owed, &types.Owed{Money: apitest.CNY("999.00")}).Money)
	}
	h.same("the list of unpaid payouts", listed, byPayout(debts))

	rests := slices.DeleteFunc(slices.Clone(debts), func(d debt) bool { return !d.isRest() })
	for kind, want := range map[string][]debt{"unpaid": debts, "underpaid": rests} {
		queue, err := h.As(apitest.Platform).Queue(ctx, kind, client.Page{})
		h.Must(queue, err)
		var tasks []types.Task
		for _, t := range queue.Tasks {
			tasks = append(tasks, t.Task)
		}
		h.same("the queue "+kind, byNumber(debtsOf(tasks)), byNumber(want))
	}

	left, err := h.Owner().Outstanding(ctx)
	h.Must(left, err)
	var sum int64
	for _, d := range debts {
		sum += d.minor
	}
	h.same("what is outstanding", []int64{int64(left.Unpaid.Count), unitsOf(&left.Unpaid.Money)}, []int64{int64(len(debts)), sum})

	replayed, read := map[string]int64{}, map[string]bool{}
	for _, no := range h.numbers {
		if read[no] {
			continue
		}
		replay, err := h.Platform().Replay(ctx, no)
		h.Must(replay, err)
		for _, row := range replay.Compensation.Rows {
			read[row.Number] = true
			if row.Total == "owed" {
				replayed[row.Number] = unitsOf(row.Counted)
			}
		}
	}
	h.same("the replays' still owed", replayed, byNumber(debts))
}

var (
	closableRow = regexp.MustCompile(`name="unpaid" value="([\w-]+)"><span class="literal">(?:¥([\d.]+) · )?`)
	homeUnpaid  = regexp.MustCompile(`todo#unpaid">[^<]*</a> <b>(\d+)`)
)

// comparePages compares the console's pages and the export with To do.
func (h *tangle) comparePages(t *testing.T, debts []debt) {
	owner, closable := h.Session(apitest.Owner), map[string]int64{}
	for _, row := range closableRow.FindAllStringSubmatch(owner.Get(shell.TodoAddress).HTML, -1) {
		closable[row[1]] = consoletest.NumberOf(t, row[2])
	}
	h.same("what the page To do offers to close", closable, byNumber(debts))

	var count int64
	if row := homeUnpaid.FindStringSubmatch(owner.Get(shell.Root + "/home").HTML); row != nil {
		count = consoletest.NumberOf(t, row[1])
	}
	h.same("Home", count, int64(len(debts)))

	records := consoletest.Listed(owner.Get(shell.Root + "/records?unpaid=yes"))
	h.same("Records", slices.Sorted(slices.Values(records)), slices.Sorted(maps.Keys(byPayout(debts))))

	ctx, exported := t.Context(), map[string]int64{}
	job, err := h.Owner().CreateExport(ctx, types.ExportRequest{What: "payouts", Format: "csv", Unpaid: true})
	h.Must(job, err)
	job, err = h.Owner().AwaitExport(ctx, job.ID)
	h.Must(job, err)
	var file bytes.Buffer
	h.Must(h.Owner().ExportFile(ctx, job, &file))
	if len(debts) > 0 || strings.Count(file.String(), "\n") > 1 {
		for _, row := range consoletest.ReadCSV(t, consoletest.Shown{HTML: file.String()}) {
			exported[row["payout_no"]] = consoletest.NumberOf(t, row["still_owed"])
		}
	}
	h.same("the export", exported, byPayout(debts))
}

// settle pays or closes each debt, until none is left.
func (h *tangle) settle() {
	const most = 40 // closing a follow-up that came back lists its rest again
	for range most {
		debts := h.debts()
		h.compareAPI(debts)
		if len(debts) == 0 {
			return
		}
		d := debts[0]
		pay := func(d debt) bool {
			no := h.ask("pay in full", d.payment(d.whole()))
			return no != "" && h.finish(no)
		}
		ways := []func(debt) bool{pay, h.close}
		if h.dice.IntN(3) == 0 {
			slices.Reverse(ways)
		}
		if !ways[0](d) {
			ways[1](d)
		}
		_, stays := byNumber(h.debts())[d.number]
		if stays {
			h.T.Fatalf("%+v can be neither paid nor closed, after:\n%s", d, strings.Join(h.story, "\n"))
		}
	}
	h.T.Fatalf("the list does not end, after:\n%s", strings.Join(h.story, "\n"))
}

// Whatever has happened, each place lists the same customers and amounts, and each of them can be paid or closed.
func TestEveryPlaceListsTheSameDebts(t *testing.T) {
	t.Parallel()
	const steps, comparedEvery = 40, 5
	seen := map[string]bool{}
	for seed := range uint64(torture.Of(5, 100)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			h := &tangle{FormSite: &consoletest.FormSite{Site: consoletest.NewSite(t)}, dice: rand.New(rand.NewPCG(seed, 188)), seen: seen}
			h.Publish(func(p *domain.Policy) { p.OrderCountMax = 1 + int(seed%3) })
			h.Must(h.Owner().SetQuota(t.Context(), "amy", types.QuotaPut{DailyAmount: new(apitest.CNY("900.00")), DailyCount: 100}))
			var debts []debt
			for i := range steps {
				h.step(debts)
				debts = h.debts()
				if i%comparedEvery == comparedEvery-1 {
					h.compareAPI(debts)
					h.comparePages(t, debts)
				}
			}
			h.settle()
			h.comparePages(t, nil)
		})
	}
	for _, want := range []string{
		"return", "replace", "uphold underpaid", "uphold not_received", "partial follow-up", "cancel", "close", "close as paid elsewhere",
		"pay in full", "approval by the platform alone",
	} {
		if !seen[want] {
			t.Errorf("no history has the step %q", want)
		}
	}
}
