package purchase_test

import (
	"testing"
)

// A waiting payout may have overruled a stored refund or stop. What the platform says afterwards still counts.
func TestOverruledRefundOrStopHidesNothingFromAWaitingPayout(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	says := func(refund int, state string, date int) details {
		return details{buyer, wholeTotal, refund, state, date}
	}
	report := func(d details) step { return step{do: doRefuse, number: ownNo, says: d, amount: 1} }
	update := func(d details) step { return step{do: doUpdate, number: ownNo, says: d} }
	ofPlatform := func(d details) step { return step{do: doUpdate, number: ownNo, says: d, byPlatform: true} }
	cancelled, refunded := says(omitted, "cancelled", 0), says(190, "completed", 0)
	locked, partlyRefunded := says(omitted, "locked", 0), says(150, "completed", 0)
	type steps = []step
	for name, c := range map[string]struct {
		feed   feed
		stored details
		later  steps
		paid   bool
	}{
		"a lock behind the owner's cancellation": {fromOwner, cancelled, steps{report(locked)}, false},
		"a request confirms the cancellation":    {fromOwner, cancelled, steps{report(cancelled)}, false},
		"an update confirms the cancellation":    {fromOwner, cancelled, steps{ofPlatform(cancelled)}, false},
		"the owner repeats the cancellation":     {fromOwner, cancelled, steps{update(cancelled)}, true},
		"a request without a stop":               {fromOwner, cancelled, steps{report(says(0, "shipped", 0))}, true},
		"a request changes the stored details":   {fromOwner, cancelled, steps{report(says(20, "shipped", 0))}, true},
		"a lower refund behind the owner's":      {fromOwner, refunded, steps{report(partlyRefunded)}, false},
		"a request confirms the refund":          {fromOwner, refunded, steps{report(refunded)}, false},
		"an update confirms the refund":          {fromOwner, refunded, steps{ofPlatform(refunded)}, false},
		"a refund that leaves enough":            {fromOwner, refunded, steps{report(says(10, "completed", 0))}, true},
		"an update confirms only the stop":       {fromOwner, says(190, "cancelled", 0), steps{ofPlatform(cancelled)}, false},
		"an update confirms only the state":      {fromOwner, refunded, steps{ofPlatform(says(omitted, "completed", 0))}, true},
		"the owner repeats the refund":           {fromOwner, refunded, steps{update(refunded)}, true},

		"a lock behind the platform's cancellation": {fromPlatform, cancelled, steps{report(locked)}, false},
		"that lock with a date":                     {fromPlatform, cancelled, steps{report(says(omitted, "locked", 4))}, false},
		"that lock, and the cancellation again":     {fromPlatform, cancelled, steps{report(locked), update(cancelled)}, false},
		"the platform repeats its cancellation":     {fromPlatform, cancelled, steps{update(cancelled)}, true},
		"a lower refund behind the platform's":      {fromPlatform, refunded, steps{report(partlyRefunded)}, false},
		"that refund, and the higher one again":     {fromPlatform, refunded, steps{report(partlyRefunded), update(refunded)}, false},
		"a newer request repeats that refund":       {fromPlatform, refunded, steps{report(says(190, "completed", 4))}, false},
		"a newer request repeats that cancellation": {fromPlatform, cancelled, steps{report(says(omitted, "cancelled", 4))}, false},
		"the platform repeats its refund":           {fromPlatform, refunded, steps{update(refunded)}, true},

		"an undated request repeats that refund": {fromPlatform, refunded, steps{report(refunded)}, false},
		"an undated request repeats a lock":      {fromPlatform, locked, steps{report(locked)}, false},
		"an older request repeats that refund":   {fromPlatform, refunded, steps{report(says(190, "completed", 1))}, true},
		"an older request, then an undated one":  {fromPlatform, refunded, steps{report(says(190, "completed", 1)), report(refunded)}, false},
		"an undated request, then an older one":  {fromPlatform, refunded, steps{report(refunded), report(says(0, "completed", 1))}, false},
		"an undated request, then a newer one":   {fromPlatform, refunded, steps{report(refunded), report(says(0, "completed", 4))}, true},
		"an older request has a higher refund":   {fromPlatform, partlyRefunded, steps{report(says(190, "completed", 1))}, false},
		"an older request has a weaker stop":     {fromPlatform, cancelled, steps{report(says(omitted, "locked", 1))}, true},
		"an older request has a firmer stop":     {fromPlatform, locked, steps{report(says(omitted, "cancelled", 1))}, false},
		"an update with a lower refund":          {fromPlatform, refunded, steps{update(partlyRefunded)}, false},
		"an update's refund that leaves enough":  {fromPlatform, refunded, steps{update(says(10, "completed", 0))}, true},
		"a lock ends and returns":                {fromPlatform, locked, steps{update(says(omitted, "completed", 0)), update(locked)}, false},
		"an update with a weaker stop":           {fromPlatform, cancelled, steps{update(locked)}, false},
	} {
		for _, number := range []numbering{ownNo, shortNo} {
			for _, refund := range []int{0, 10} {
				waits := step{do: doWait, number: number, says: says(refund, "completed", 0), amount: 120}
				if c.feed == fromPlatform { // only a date overrules the platform
					waits.says.date = 3
				}
				s := orderStory{steps: append(steps{update(c.stored), waits}, c.later...), feed: c.feed, prefix: "#"}
				if got := m.play(s)[1]; got.paid() != c.paid {
					t.Errorf("%s, under the %s number and with a refund of %d: %v", name, number, refund, got)
				}
			}
		}
	}
}

func TestWaitingPayoutHearsWhatIsStatedUnderEveryNumber(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	at := func(do action, number numbering, total, refund int, state string) step {
		s := step{do: do, number: number, says: details{buyer, total, refund, state, 0}}
		if do != doUpdate {
			s.amount = 1
		}
		return s
	}
	waits := func(number numbering, date int) step {
		return step{do: doWait, number: number, says: details{buyer, wholeTotal, 0, "completed", date}, amount: 120}
	}
	dated := func(s step, date int) step {
		s.says.date = date
		return s
	}
	whole := func(do action, refund int, state string) step { return at(do, ownNo, wholeTotal, refund, state) }
	part := func(do action, refund int) step { return at(do, part1No, partTotal, refund, "") }
	refunded, locked, plain := whole(doUpdate, 190, ""), whole(doUpdate, omitted, "locked"), whole(doUpdate, omitted, "completed")
	lock, lower := whole(doRefuse, omitted, "locked"), whole(doUpdate, 150, "")
	type steps = []step
	for name, c := range map[string]struct {
		steps steps
		paid  bool
	}{
		"the whole's refund under a part":         {steps{refunded, waits(ownNo, 3), at(doRefuse, part1No, wholeTotal, 150, "")}, false},
		"the whole's lock under a part":           {steps{locked, waits(part1No, 0), at(doRefuse, part1No, wholeTotal, omitted, "locked")}, false},
		"an older lock under a part":              {steps{dated(locked, 2), waits(ownNo, 0), dated(at(doRefuse, part1No, wholeTotal, omitted, "locked"), 1)}, true},
		"an older refund under a part":            {steps{refunded, waits(ownNo, 3), dated(at(doRefuse, part1No, wholeTotal, 150, ""), 1)}, true},
		"a small refund under a part":             {steps{refunded, waits(ownNo, 3), at(doRefuse, part1No, wholeTotal, 10, "")}, true},
		"a lock with a small refund under a part": {steps{whole(doUpdate, 10, "locked"), waits(ownNo, 3), at(doRefuse, part1No, wholeTotal, 10, "locked")}, false},
		"a refunded part without an amount":       {steps{whole(doUpdate, 200, ""), waits(ownNo, 3), at(doRefuse, part1No, wholeTotal, omitted, "refunded")}, false},
		"a lock under the short number":           {steps{locked, at(doUpdate, shortNo, wholeTotal, omitted, "unpaid"), waits(ownNo, 0), at(doUpdate, shortNo, wholeTotal, omitted, "locked")}, false},
		"a lower refund from before the copy":     {steps{refunded, lower, waits(ownNo, 3), whole(doUpdate, 10, "")}, true},
		"a lower refund and a second copy":        {steps{refunded, waits(ownNo, 3), lower, dated(whole(doRefuse, 0, ""), 4)}, false},
		"a lock and a refund under a stored part": {steps{refunded, part(doUpdate, 0), waits(ownNo, 3), at(doRefuse, part1No, wholeTotal, 150, "locked")}, false},
		"a refund between two waiting copies":     {steps{refunded, waits(ownNo, 3), dated(whole(doWait, 0, ""), 5), dated(whole(doRefuse, 190, ""), 4)}, false},
		"a part's refund in a request":            {steps{refunded, part(doUpdate, 10), waits(ownNo, 3), part(doRefuse, 90)}, false},
		"a part's refund in an update":            {steps{refunded, part(doUpdate, 10), waits(ownNo, 3), part(doUpdate, 90)}, false},
		"a part's refund that leaves enough":      {steps{refunded, waits(ownNo, 3), part(doRefuse, 10)}, true},
		"a part's refund that has ended":          {steps{refunded, waits(ownNo, 3), part(doRefuse, 90), dated(part(doUpdate, 0), 1)}, true},
		"a part's refund behind a lower one":      {steps{refunded, lower, part(doUpdate, 10), waits(ownNo, 3), part(doUpdate, 90)}, false},
		"a short number's refund from before":     {steps{refunded, at(doUpdate, shortNo, wholeTotal, 190, ""), waits(ownNo, 3)}, true},
		"an update under the short number":        {steps{refunded, at(doUpdate, shortNo, wholeTotal, 10, ""), waits(ownNo, 3), at(doUpdate, shortNo, wholeTotal, 150, "")}, false},
		"a lock that a part's copy ignored":       {steps{plain, lock, waits(part1No, 0), lock}, false},
		"a lower refund that an update repeats":   {steps{refunded, lower, waits(ownNo, 3), lower}, true},
		"another lower refund in an update":       {steps{refunded, lower, waits(ownNo, 3), whole(doUpdate, 100, "")}, false},
	} {
		s := orderStory{steps: c.steps, feed: fromPlatform, prefix: "#"}
		if got := m.play(s)[s.main()]; got.paid() != c.paid {
			t.Errorf("%s: %v", name, got)
		}
	}
}

func TestOwnersDateOutdatesNoRequest(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	for _, number := range []numbering{ownNo, part1No} {
		got := m.play(orderStory{feed: fromOwner, steps: []step{
			{do: doUpdate, number: ownNo, says: details{buyer, wholeTotal, omitted, "cancelled", 4}},
			{do: doWait, number: number, says: details{buyer, wholeTotal, omitted, "completed", 0}, amount: 120},
			{do: doRefuse, number: ownNo, says: details{buyer, wholeTotal, omitted, "locked", 1}, amount: 1},
		}})
		expect(t, "under the "+string(number)+" number", got[1], result{refusal: "ORDER_STATE_FORBIDDEN"})
	}
}

func TestCopyStampedOnSendingOutdatesNoRefund(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	for date, paid := range map[int]bool{3: true, stampedNow: false} {
		s := orderStory{feed: fromPlatform, timed: true, steps: []step{
			{do: doUpdate, number: ownNo, says: details{buyer, wholeTotal, 190, "completed", 0}},
			{do: doWait, number: ownNo, says: details{buyer, wholeTotal, 0, "completed", date}, amount: 120},
			{do: doRefuse, number: ownNo, says: details{buyer, wholeTotal, 190, "completed", 1}, amount: 1},
		}}
		if got := m.play(s)[1]; got.paid() != paid {
			t.Errorf("with the date %d: %v", date, got)
		}
	}
}

func TestWaitingCopyChangesNothingForLaterPayouts(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	says := func(refund int, state string, date int) details {
		return details{buyer, wholeTotal, refund, state, date}
	}
	for name, c := range map[string]struct {
		feed                   feed
		stored, report, update details
		number                 numbering
		paid                   bool
	}{
		"an older refund counts":                 {fromPlatform, says(190, "", 0), says(190, "", 4), says(0, "", 2), ownNo, false},
		"a part's stop is not the whole's":       {fromOwner, says(omitted, "cancelled", 0), says(omitted, "cancelled", 0), says(omitted, "completed", 0), part1No, true},
		"a part's state leaves no refund behind": {fromPlatform, says(190, "", 0), says(10, "refunded", 0), says(0, "completed", 2), part1No, true},
		"a part's copy leaves no refund behind":  {fromPlatform, says(190, "locked", 0), says(190, "locked", 0), says(0, "completed", 2), part1No, true},
	} {
		got := m.play(orderStory{feed: c.feed, steps: []step{
			{do: doUpdate, number: ownNo, says: c.stored},
			{do: doWait, number: ownNo, says: says(0, "completed", 5), amount: 1},
			{do: doRefuse, number: c.number, says: c.report, amount: 1},
			{do: doUpdate, number: ownNo, says: c.update, byPlatform: true},
			{do: doPay, number: ownNo, amount: 120},
		}})
		if got[4].paid() != c.paid {
			t.Errorf("%s: %v", name, got)
		}
	}
}

func TestEarlierReportIsNoNewsToAWaitingPayout(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	says := func(who party, refund int, state string) details { return details{who, wholeTotal, refund, state, 0} }
	locked := []step{
		{do: doUpdate, number: ownNo, says: says(buyer, omitted, "completed")},
		{do: doRefuse, number: ownNo, says: says(buyer, omitted, "locked"), amount: 1},
	}
	overruled := []step{
		{do: doUpdate, number: ownNo, says: says(buyer, 190, "completed")},
		{do: doWait, number: ownNo, says: says(buyer, 0, "completed"), amount: 50},
	}
	for name, c := range map[string]struct {
		feed   feed
		before []step
		number numbering
		says   details
	}{
		"a part's copy ignores a lock":           {fromPlatform, locked, part1No, says(buyer, omitted, "completed")},
		"another customer's copy ignores a lock": {fromPlatform, locked, ownNo, says(stranger, omitted, "completed")},
		"its own refund stops another payout":    {fromOwner, overruled, ownNo, says(buyer, 10, "completed")},
	} {
		s := orderStory{feed: c.feed}.with(c.before, []step{{do: doWait, number: c.number, says: c.says, amount: 60}})
		if got := m.play(s)[2]; got.party != c.says.party {
			t.Errorf("%s: %v", name, got)
		}
	}
}

func TestCopiesThatAgreeDoNotStopEachOther(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	agreed := details{buyer, wholeTotal, 10, "completed", 0}
	s := orderStory{feed: fromPlatform, steps: []step{
		{do: doUpdate, number: ownNo, says: agreed},
		{do: doRefuse, number: ownNo, says: details{buyer, wholeTotal, omitted, "locked", 0}, amount: 1},
		{do: doWait, number: part1No, says: agreed, amount: 20},
		{do: doWait, number: part2No, says: agreed, amount: 30},
	}}
	for _, got := range m.play(s)[2:] {
		expect(t, "who is paid", got, result{party: buyer})
	}
}

func TestWaitingPayoutKeepsItsLowerTotalUntilAnUpdateChangesTheOrder(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	for name, c := range map[string]struct {
		then step
		paid bool
	}{
		"a request's refund":          {step{do: doRefuse, says: details{buyer, 150, 50, "", 0}, amount: 1}, false},
		"a refund that leaves enough": {step{do: doRefuse, says: details{buyer, 150, 20, "", 0}, amount: 1}, true},
		"an update's refund":          {step{do: doUpdate, says: details{buyer, wholeTotal, 50, "", 0}}, true},
	} {
		c.then.number = ownNo
		got := m.play(orderStory{feed: fromPlatform, steps: []step{
			{do: doUpdate, number: ownNo, says: usual},
			{do: doWait, number: ownNo, says: details{buyer, 150, omitted, "", 0}, amount: 120},
			c.then,
		}})
		expect(t, "paid after "+name, got[1].paid(), c.paid)
	}
}
