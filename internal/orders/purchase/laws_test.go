package purchase_test

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

var storyCount = flag.Uint64("stories", 250, "how many seeded stories TestLawsOfOrderFacts plays on each store")

func TestMain(m *testing.M) {
	code := m.Run()
	projtest.StopPostgres()
	os.Exit(code)
}

// A law judges a story only by what was sent and who was paid. wrong is "" if it holds.
type law func(s orderStory, play func(orderStory) []result) (applies bool, wrong string)

// laws are those of "Where orders come from" in docs/reference/rules.md.
var laws = map[string]law{
	"the stated customer is paid":         statedCustomerIsPaid,
	"one update cures a refusal":          oneUpdateCuresARefusal,
	"no request lifts a limit":            noRequestLiftsALimit,
	"repeating an update changes nothing": repeatedUpdateChangesNothing,
	"a refund or stop counts":             refundOrStopCounts,
	"a dated update can end it":           datedUpdateEndsIt,
	"sources that agree stop nothing":     agreementStopsNothing,
	"no sale is paid twice unasked":       noSaleIsPaidTwice,
}

func TestLawsOfOrderFacts(t *testing.T) {
	t.Parallel()
	t.Run("SQLite", func(t *testing.T) { checkLaws(t, openMarket(t, nil), 1) })
	t.Run("PostgreSQL", func(t *testing.T) { checkLaws(t, openMarket(t, sharedOrders(t)), 2) })
}

func sharedOrders(t *testing.T) *orders.File {
	db, err := pgsql.OpenShared(t.Context(), projtest.PostgresURL(t))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { db.Close() })
	table, err := orders.OpenShared(t.Context(), db, "")
	if err != nil {
		t.Fatal(err)
	}
	return table
}

func checkLaws(t *testing.T, m *market, seed uint64) {
	judged, broken := map[string]int{}, map[string][]orderStory{}
	for n := range *storyCount {
		s := invent(rand.New(rand.NewPCG(seed, n)))
		for name, judge := range laws {
			applies, wrong := judge(s, m.play)
			if applies {
				judged[name]++
			}
			if wrong != "" {
				broken[name] = append(broken[name], s)
			}
		}
	}
	for name, judge := range laws {
		if judged[name] == 0 {
			t.Errorf("no story tests that %s", name)
		}
		if broken[name] != nil {
			s := slices.MinFunc(broken[name], func(a, b orderStory) int { return len(a.steps) - len(b.steps) })
			_, wrong := judge(s, m.play)
			t.Errorf("%d of %d stories break the law that %s. In the shortest, %s:\n%v\n%v", len(broken[name]), judged[name], name, wrong, s, m.play(s))
		}
	}
}

func unless(holds bool, format string, args ...any) (applies bool, wrong string) {
	if holds {
		return true, ""
	}
	return true, fmt.Sprintf(format, args...)
}

func lastDate(steps []step) (date int) {
	for _, s := range only(steps, step.isUpdate) {
		date = max(date, s.says.date)
	}
	return date
}

func anyLater(steps []step, than details) bool {
	return slices.ContainsFunc(steps, func(s step) bool { return s.says.after(than) })
}

// provesNewer reports whether a request's copy is of the stored customer, and by a real date newer than the updates so far.
func (s orderStory) provesNewer(i int) bool {
	r, last := s.steps[i], lastDate(s.steps[:i])
	return r.isRequest() && !r.isOfPart() && r.says.customer == "X" && last > 0 && last < r.says.date && r.says.date < stampedNow
}

// isTied reports whether anybody could know that a step is about the order. Another number, and one that all
// shops share, need an update and the order's customer.
func (s orderStory) isTied(i int) bool {
	at := s.steps[i]
	if at.isUpdate() || at.number == ownNo && s.feed != forAllShops {
		return true
	}
	return at.says.customer != "Y" && slices.ContainsFunc(s.steps[:i], step.isUpdate)
}

// A payout goes to the customer and account that its copy states. Without one, or with an older one, it goes to the
// newest stored ones, unless a newer copy has replaced that account. A correction by hand replaces what the sources repeat.
func statedCustomerIsPaid(s orderStory, play func(orderStory) []result) (applies bool, wrong string) {
	for i, got := range play(s) {
		if got.paid() && !slices.Contains(s.mayBePaid(i), got.party) {
			return true, fmt.Sprintf("step %d pays %v", i+1, got.party)
		}
		if got.paid() && s.isOutdated(i, got.account) {
			return true, fmt.Sprintf("step %d pays an account that a newer copy has replaced", i+1)
		}
		applies = applies || got.paid()
	}
	return applies, ""
}

func (s orderStory) mayBePaid(i int) (parties []party) {
	asked, before := s.steps[i], s.steps[:i]
	if slices.ContainsFunc(before, step.isCorrection) {
		return []party{corrected}
	}
	var stored []details
	for j, e := range before {
		if e.isUpdate() && !anyLater(only(before[:j], step.isUpdate), e.says) {
			stored = slices.DeleteFunc(stored, func(d details) bool { return !d.after(e.says) && s.feed != fromOwner })
			stored = append(stored, e.says)
		}
	}
	for _, d := range stored {
		replacesCopy := d.customer == asked.says.customer && anyLater(only(before, step.isUpdate), asked.says)
		if !asked.hasDetails() || replacesCopy {
			parties = append(parties, d.party)
		}
	}
	return append(parties, asked.says.party)
}

// isOutdated reports whether only other accounts than the stored one are in the copies that are newer than all updates
// before a step. Those copies may have come first.
func (s orderStory) isOutdated(i int, account string) bool {
	before := s.steps[:i]
	updates := only(before, step.isUpdate)
	unusable := func(e step) bool { return e.says.date == 0 || e.says.account == "" }
	if s.feed != fromPlatform || s.steps[i].number != ownNo || slices.ContainsFunc(updates, unusable) || slices.ContainsFunc(before, step.isCorrection) {
		return false
	}
	newer := only(before, func(e step) bool {
		isCopy := e.isRequest() && e.number == ownNo && e.says.customer == "X" && e.says.account != ""
		return isCopy && e.says.date > lastDate(before) && e.says.date < stampedNow
	})
	return len(updates) > 0 && len(newer) > 0 && !slices.ContainsFunc(newer, func(e step) bool { return e.says.account == account })
}

// No request, however it is dated, lets another pay more, or somebody else, than it would without it.
func noRequestLiftsALimit(s orderStory, play func(orderStory) []result) (applies bool, wrong string) {
	twin, got := s.with(), play(s)[s.main()]
	for i, e := range s.steps {
		if !e.isRequest() || i == s.main() {
			twin.steps = append(twin.steps, e)
		}
	}
	if len(twin.steps) == len(s.steps) || s.oneReason || !got.paid() {
		return false, ""
	}
	without := play(twin)[twin.main()]
	return unless(without.party == got.party, "the main request gets %v without the others", without)
}

// Sending the last update again changes nothing, also for a payout that waits. Without a date, it may end a
// request's lock or overtake its date.
func repeatedUpdateChangesNothing(s orderStory, play func(orderStory) []result) (applies bool, wrong string) {
	updates, at := only(s.steps, step.isUpdate), s.main()
	if len(updates) == 0 {
		return false, ""
	}
	last := updates[len(updates)-1:]
	for i, e := range s.steps {
		canBeOvertaken := e.says.state == "locked" || s.provesNewer(i)
		if last[0].says.date == 0 && e.isRequest() && canBeOvertaken {
			return false, ""
		}
	}
	if s.steps[at].do == doWait {
		at = len(s.steps)
	}
	twin := s.with(s.steps[:at], last, s.steps[at:])
	again := play(twin)[twin.main()]
	return unless(again.party == play(s)[s.main()].party, "the main request gets %v if the last update is repeated", again)
}

// refundsByPart has the refund of the whole under ownNo.
type refundsByPart map[numbering]int

func (r refundsByPart) raise(s step, refund int) {
	if s.says.total != partTotal {
		s.number = ownNo
	}
	r[s.number] = max(r[s.number], refund)
}

func (r refundsByPart) sum() int { return max(r[ownNo], r[part1No]+r[part2No]) }

// A refund or a stop counts, whoever stated it, until a newer update ends it. A copy ends only the lock of an unstored order.
func refundOrStopCounts(s orderStory, play func(orderStory) []result) (applies bool, wrong string) {
	tied := slices.Clone(s.steps)
	for i := range tied {
		if !s.isTied(i) {
			tied[i].says = details{}
		}
	}
	refunds, stopped, total := refundsByPart{}, false, 0
	for i, e := range tied {
		if e.isUpdate() || !slices.ContainsFunc(tied, step.isUpdate) {
			total = max(total, e.says.total)
		}
		if e.hasDetails() && !anyLater(s.ranking(e, tied[:i]), e.says) {
			refund, stop := s.with(tied).standing(i)
			refunds.raise(e, refund)
			stopped = stopped || stop
		}
	}
	exceeds := total > 0 && s.steps[s.main()].amount > total-refunds.sum()
	if !s.isTied(s.main()) || !(stopped || exceeds) {
		return false, ""
	}
	return unless(!play(s)[s.main()].paid(), "the main request is paid")
}

// ranking returns the updates among some steps whose dates count against a step. The platform outranks the owner.
func (s orderStory) ranking(at step, steps []step) []step {
	if s.feed == fromOwner && !at.isUpdate() {
		return nil
	}
	return only(steps, step.isUpdate)
}

// standing returns what no other step can have ended of a step's refund and stop.
func (s orderStory) standing(i int) (refund int, stop bool) {
	at := s.steps[i]
	refund, stop = at.says.refund, at.says.stops() && !at.isOfPart() // a part's state is not the order's
	since := cmp.Or(at.says.date, lastDate(s.ranking(at, s.steps[:i])))
	locks := at.says.state == "locked"
	changesState := func(e step) bool { return e.says.state != "" && e.says.state != at.says.state }
	for _, e := range s.ranking(at, s.steps[i+1:]) {
		newer := e.says.date > since
		if newer && e.says.refund != omitted {
			refund = min(refund, e.says.refund)
		}
		unlocks := locks && e.says.date == 0
		stop = stop && !(changesState(e) && (newer || unlocks))
	}
	for j, e := range s.steps {
		unstored := !slices.ContainsFunc(s.steps[:max(i, j)+1], step.isUpdate)
		follows := j > i || e.says.after(at.says)
		stop = stop && !(locks && unstored && follows && changesState(e))
	}
	return refund, stop
}

// Every refund and stop can be ended: by a dated update of the order, and of each part that was described on its own.
func datedUpdateEndsIt(s orderStory, play func(orderStory) []result) (applies bool, wrong string) {
	if s.oneReason || len(s.steps) > 5 || !slices.ContainsFunc(s.steps, func(e step) bool { return e.says.refund > 0 || e.says.stops() }) {
		return false, ""
	}
	ending := func(number numbering, total int) step {
		return step{do: doUpdate, number: number, says: details{buyer, total, 0, "completed", newest}}
	}
	twin, whole := s.withoutMain(), 0
	for _, e := range s.steps {
		if e.isUpdate() {
			whole = max(whole, e.says.total)
		}
		onItsOwn := whole == 0 || e.says.total < whole
		if e.isOfPart() && e.hasDetails() && onItsOwn {
			twin.steps = append(twin.steps, ending(e.number, partTotal))
		}
	}
	twin.steps = append(twin.steps, ending(ownNo, wholeTotal), step{do: doPay, number: ownNo, amount: 170})
	got := play(twin)[twin.main()]
	return unless(got.party == buyer || got.party == corrected, "a request gets %v after a newest update without a refund or stop", got)
}

// If the sources agree, a request that fits its order is neither refused nor stuck. Leaving the account to requests
// is no disagreement.
func agreementStopsNothing(s orderStory, play func(orderStory) []result) (applies bool, wrong string) {
	asked, refunds, agree := s.steps[s.main()], refundsByPart{}, !s.oneReason
	storedAccounts := map[string]bool{}
	for _, e := range s.steps {
		refunds.raise(e, e.says.refund)
		agree = agree && e.says.customer != "Y" && e.says.account != "B" && e.says.total <= wholeTotal && !e.says.stops()
		if e.isUpdate() {
			storedAccounts[e.says.account] = true
		}
	}
	total := asked.says.total
	findsOrder := asked.number != shortNo // a bare short number is ambiguous
	if total == 0 && findsOrder && s.isTied(s.main()) && slices.ContainsFunc(s.steps[:s.main()], step.isUpdate) {
		total = wholeTotal
	}
	fits := agree && len(storedAccounts) <= 1 && asked.amount <= total-refunds.sum()
	if !fits && asked.number != strangerNo {
		return false, ""
	}
	return unless(play(s)[s.main()].paid(), "the main request is not paid")
}

// Once its order is stored, one sale is not paid twice for one reason without a question, under whichever of its numbers.
func noSaleIsPaidTwice(s orderStory, play func(orderStory) []result) (applies bool, wrong string) {
	unlike := slices.ContainsFunc(s.steps, func(e step) bool { return e.says.customer == "Y" || e.says.total > wholeTotal })
	var paid []int
	for i, got := range play(s) {
		mayBeAnother := s.steps[i].number == shortNo && unlike
		if got.paid() && !mayBeAnother && s.steps[i].number != strangerNo {
			paid = append(paid, i)
		}
	}
	if !s.oneReason || paid == nil {
		return false, ""
	}
	return unless(len(paid) == 1 || !slices.ContainsFunc(s.steps[:slices.Max(paid)], step.isUpdate), "it is paid twice")
}

// withoutMain returns the story with only small requests, of which none waits.
func (s orderStory) withoutMain() orderStory {
	twin := s.with(s.steps)
	for i, e := range s.steps {
		twin.steps[i].amount = min(e.amount, 1)
		if e.do == doWait {
			twin.steps[i].do = doCancel
		}
	}
	return twin
}

// If a request fits its own copy and is refused, one update with that copy and a newer date makes the retry pay.
func oneUpdateCuresARefusal(s orderStory, play func(orderStory) []result) (applies bool, wrong string) {
	asked := s.steps[s.main()]
	fitsCopy := asked.number == ownNo && !asked.says.stops() && asked.amount+6 <= asked.says.total-max(0, asked.says.refund)
	tangled := s.oneReason || s.claims || len(s.steps) > 5 || slices.ContainsFunc(s.steps, step.isOfPart) || slices.ContainsFunc(s.steps, step.isCorrection)
	if !fitsCopy || tangled || play(s)[s.main()].paid() {
		return false, ""
	}
	full := asked.says
	full.refund, full.state, full.date, asked.do = max(0, full.refund), cmp.Or(full.state, "completed"), newest, doPay
	twin := s.with(s.withoutMain().steps, []step{{do: doUpdate, number: ownNo, says: full}, asked})
	got := play(twin)[twin.main()]
	return unless(got.party == asked.says.party, "the retry gets %v", got)
}
