package purchase_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// An orderStory is about one order of customer X, who has the accounts A and B. Y, with account C, is somebody else, and a
// correction by hand names Z, with account D. It has one main request, which is its last step or is finished after it.
// The other requests are too small to use the order up.
type orderStory struct {
	steps     []step
	prefix    string // of the shop's order numbers
	feed      feed
	timed     bool // dates are change times instead of versions
	oneReason bool // all requests have the same reason
	claims    bool // a payout without an account waits for a claim
}

// feed is where a story's updates come from.
type feed string

const (
	fromPlatform feed = "platform"
	fromOwner    feed = "owner"
	forAllShops  feed = "shared"
	fromSource   feed = "fetched"
)

type step struct {
	do      action
	number  numbering
	says    details // zero for a request without a copy of its order
	ignored details // the copy in a request whose order is fetched
	amount  int

	byPlatform bool // an update that does not come from the story's feed
}

type action string

const (
	doUpdate  action = "update"
	doCorrect action = "correction"
	doPay     action = "request"
	doRefuse  action = "refused request"
	doCancel  action = "cancelled request"
	doWait    action = "waiting request"
	doType    action = "typed request"
)

type numbering string

const (
	ownNo      numbering = "own"
	shortNo    numbering = "short"    // without the prefix
	strangerNo numbering = "stranger" // like shortNo, but of another sale
	part1No    numbering = "part1"
	part2No    numbering = "part2"
)

// details are what an update or a request says of the order. Zero values are omitted, except for the refund.
type details struct {
	party
	total, refund int
	state         string
	date          int // 1 to 5 is a version, or a time some hours ago
}

type party struct{ customer, account string }

const (
	omitted    = -1 // a refund
	wholeTotal = 200
	partTotal  = 100
	stampedNow = 8 // the date of a program that stamps its copy as it sends it
	newest     = 9
)

var (
	buyer, stranger, corrected = party{"X", "A"}, party{"Y", "C"}, party{"Z", "D"}
	usual                      = details{party: buyer, total: wholeTotal, refund: omitted}
)

func (d details) stops() bool { return d.state == "locked" || d.state == "cancelled" }

func (d details) after(e details) bool { return e.date > 0 && d.date > e.date }

func (s step) isUpdate() bool { return s.do == doUpdate }

func (s step) isCorrection() bool { return s.do == doCorrect }

func (s step) isRequest() bool { return s.amount > 0 }

func (s step) hasDetails() bool { return s.says != details{} }

func (s step) isOfPart() bool { return s.number == part1No || s.number == part2No }

func (s orderStory) main() int {
	return slices.IndexFunc(s.steps, func(s step) bool { return s.amount > 1 })
}

func (s orderStory) with(steps ...[]step) orderStory {
	s.steps = slices.Concat(steps...)
	return s
}

func (s orderStory) String() string {
	lines := []string{fmt.Sprintf("feed %s, prefix %q, timed %t, one reason %t, claims %t", s.feed, s.prefix, s.timed, s.oneReason, s.claims)}
	for i, step := range s.steps {
		lines = append(lines, fmt.Sprintf("%d. %v", i+1, step))
	}
	return strings.Join(lines, "\n")
}

func only(steps []step, keep func(step) bool) []step {
	return slices.DeleteFunc(slices.Clone(steps), func(s step) bool { return !keep(s) })
}

func oneOf[T any](r *rand.Rand, choices ...T) T { return choices[r.IntN(len(choices))] }

// author invents the steps of one story.
type author struct {
	*rand.Rand
	orderStory
	agree                       bool // the sources have the same customer, account and total, and no stop
	datesUpdates, datesRequests float64
	fedAccount                  string
	numbers                     []numbering
	totalOfParts                int
}

func (a *author) chance(p float64) bool { return a.Float64() < p }

func (a *author) details(account string, dated float64, dates ...int) details {
	d := details{party{"X", account}, wholeTotal, oneOf(a.Rand, omitted, 0, 60, 60), oneOf(a.Rand, "", "shipped", "completed"), 0}
	if a.chance(dated) {
		d.date = oneOf(a.Rand, append(dates, 1, 2, 3, 4, 5)...)
	}
	if a.agree {
		return d
	}
	if account != "" {
		d.account = oneOf(a.Rand, "A", "A", "B")
	}
	d.total, d.refund = oneOf(a.Rand, wholeTotal, wholeTotal, wholeTotal, 300), oneOf(a.Rand, omitted, omitted, 0, 0, 60, 190)
	d.state = oneOf(a.Rand, d.state, d.state, d.state, oneOf(a.Rand, "locked", "cancelled"))
	return d
}

func (a *author) update() {
	a.steps = append(a.steps, step{do: doUpdate, number: ownNo, says: a.details(a.fedAccount, a.datesUpdates)})
}

func (a *author) request(do action, amount int, withCopy float64) *step {
	s := step{do: do, number: oneOf(a.Rand, a.numbers...), amount: amount}
	if a.chance(withCopy) {
		s.says = a.copyFor(s)
	}
	if a.feed == fromSource {
		s.says, s.ignored = details{}, s.says
	}
	a.steps = append(a.steps, s)
	return &a.steps[len(a.steps)-1]
}

func (a *author) copyFor(s step) details {
	var stamps []int
	if a.timed {
		stamps = []int{stampedNow, stampedNow}
	}
	d := a.details("A", a.datesRequests, stamps...)
	if !a.agree && a.chance(.2) {
		d.party = stranger
	}
	if s.isOfPart() {
		d.total, d.refund = a.totalOfParts, min(d.refund, 60)
	}
	return d
}

func (a *author) others(most int) {
	for range a.IntN(most + 1) {
		if a.chance(.35) {
			a.update()
		} else {
			a.request(oneOf(a.Rand, doPay, doPay, doRefuse, doCancel, doWait), 1, .9)
		}
	}
}

// begin chooses a theme, and adds the steps that it needs first.
func (a *author) begin() {
	a.feed, a.numbers = fromPlatform, []numbering{ownNo}
	switch oneOf(a.Rand, "conflict", "conflict", "agreement", "owner", "shared", "fetched", "correction", "claims", "parts", "spelling") {
	case "conflict":
		a.agree = false
	case "agreement":
		a.agree = true
	case "owner":
		a.feed = fromOwner
	case "shared":
		a.feed = forAllShops
	case "fetched":
		a.feed, a.datesUpdates = fromSource, 0 // a response is current whatever its date
	case "correction":
		a.agree, a.fedAccount = true, "A"
		a.update()
		a.others(1)
		a.steps = append(a.steps, step{do: doCorrect, number: ownNo})
	case "claims":
		a.claims, a.fedAccount = true, ""
	case "parts":
		a.numbers = []numbering{ownNo, part1No, part2No, part1No, part2No}
	case "spelling":
		a.numbers, a.prefix = []numbering{ownNo, shortNo}, oneOf(a.Rand, "#", "00")
		if a.chance(.2) {
			a.steps = []step{{do: doType, number: oneOf(a.Rand, a.numbers...), says: usual, amount: 1}}
		}
	}
	if a.steps != nil || a.chance(.7) {
		a.update()
	}
}

func invent(r *rand.Rand) orderStory {
	a := &author{Rand: r, fedAccount: oneOf(r, "A", "A", ""), totalOfParts: oneOf(r, wholeTotal, partTotal)}
	a.datesUpdates, a.datesRequests = oneOf(r, 0, 0, 1, 1, .5), oneOf(r, 0, 0, 1, 1, .5)
	a.timed, a.agree = a.chance(.5), a.chance(.4)
	a.begin()
	a.oneReason = len(a.numbers) > 1 && a.chance(.4)
	a.others(3)
	main := a.request(oneOf(r, doPay, doPay, doWait), oneOf(r, 20, 20, 120, 120, 170, 250), .5)
	if a.claims {
		main.do, main.says.account = doWait, ""
	}
	if a.prefix != "" && a.chance(.25) {
		for i := range a.steps {
			a.steps[i].number = ownNo
		}
		main.number, main.says, a.numbers = strangerNo, details{party: stranger, total: 280, refund: omitted}, []numbering{ownNo}
	}
	if main.do == doWait {
		a.others(2)
	}
	return a.orderStory
}
