package purchase_test

import "testing"

func withRefund(refund, date int) details { return details{buyer, wholeTotal, refund, "", date} }

func withState(state string, date int) details {
	return details{buyer, wholeTotal, omitted, state, date}
}

func storing(d details) step { return step{do: doUpdate, number: ownNo, says: d} }

func reporting(number numbering, d details) step {
	return step{do: doRefuse, number: number, says: d, amount: 1}
}

// outcomes are stories, and whether their main request is paid. One without any ends with a request for 120.
type outcomes map[string]struct {
	steps []step
	paid  bool
}

func (all outcomes) check(t *testing.T, m *market, from feed) {
	t.Helper()
	for name, c := range all {
		for _, timed := range []bool{false, true} {
			s := orderStory{feed: from, timed: timed, steps: c.steps}
			if s.main() < 0 {
				s = s.with(c.steps, []step{{do: doPay, number: ownNo, amount: 120}})
			}
			if got := m.play(s)[s.main()]; got.paid() != c.paid {
				t.Errorf("%s, with times %t: %v", name, timed, got)
			}
		}
	}
}

func TestOwnerEndsNothingThatARequestHasStated(t *testing.T) {
	t.Parallel()
	type steps = []step
	repeats := func(d details) step { return reporting(ownNo, d) }
	refund, ends, repeat := storing(withRefund(190, 1)), storing(withRefund(0, 2)), repeats(withRefund(190, 0))
	lock, unlocks := withState("locked", 0), storing(withState("completed", 0))
	overrules := step{do: doPay, number: ownNo, says: withRefund(0, 0), amount: 120}
	waits := step{do: doWait, number: ownNo, says: withRefund(0, 0), amount: 120}
	waitsUnlocked := step{do: doWait, number: ownNo, says: withState("completed", 0), amount: 120}
	outcomes{
		"no request":                  {steps{refund, ends}, true},
		"the platform ends it":        {steps{refund, repeat, {do: doUpdate, number: ownNo, says: withRefund(0, newest), byPlatform: true}}, true},
		"an undated repeat":           {steps{refund, repeat, ends}, false},
		"a dated repeat":              {steps{refund, repeats(withRefund(190, 1)), ends}, false},
		"two repeats":                 {steps{refund, repeat, refund, repeat, ends}, false},
		"a repeat under a part":       {steps{refund, reporting(part1No, withRefund(190, 3)), storing(withRefund(0, 4))}, false},
		"a lock":                      {steps{storing(lock), repeats(lock), unlocks}, false},
		"a cancellation":              {steps{storing(withState("cancelled", 1)), repeats(withState("cancelled", 0)), storing(withState("completed", 2))}, false},
		"a waiting payout":            {steps{refund, waits, repeat, ends}, false},
		"a lock, to a waiting payout": {steps{storing(lock), waitsUnlocked, repeats(lock), unlocks}, false},
		"news to a waiting payout":    {steps{refund, waits, repeat, repeats(withRefund(100, 0)), ends}, false},

		"a newer repeat":                  {steps{refund, repeats(withRefund(190, 3)), storing(withRefund(0, 4))}, false},
		"an upload before a newer repeat": {steps{refund, repeats(withRefund(190, 3)), ends}, false},
		"a small refund was reported":     {steps{storing(withRefund(0, 0)), repeats(withRefund(60, 0)), refund, repeat, ends}, false},
		"no upload ends it":               {steps{refund, repeat, overrules}, false},
		"an upload that is not newer":     {steps{refund, repeat, storing(withRefund(0, 1)), overrules}, false},
		"an upload that leaves too much":  {steps{refund, repeat, storing(withRefund(100, 2)), overrules}, false},
		"an upload before the repeat":     {steps{storing(withRefund(190, 0)), repeats(withRefund(190, 4)), ends}, false},
		"reported before the upload":      {steps{repeat, refund, repeat, ends}, false},
		"a large refund was reported":     {steps{storing(withRefund(0, 0)), repeats(withRefund(100, 0)), refund, repeat, ends}, false},
		"another refund is reported":      {steps{refund, repeat, repeats(withRefund(100, 0)), ends}, false},
		"reported after the upload ends":  {steps{refund, repeat, ends, repeat, storing(withRefund(0, 3))}, false},
		"a repeat with a new lock":        {steps{refund, repeats(details{buyer, wholeTotal, 190, "locked", 0}), storing(details{buyer, wholeTotal, 0, "completed", 2})}, false},
		"a lock with a new refund":        {steps{storing(lock), repeats(details{buyer, wholeTotal, 190, "locked", 0}), storing(details{buyer, wholeTotal, 0, "completed", 2})}, false},
		"a lock before the upload":        {steps{storing(usual), repeats(lock), storing(lock), repeats(lock), unlocks}, false},
	}.check(t, openMarket(t, nil), fromOwner)
}

func TestCopyOfAPartEndsNoRefund(t *testing.T) {
	t.Parallel()
	type steps = []step
	first := func(refund, date int) step { return reporting(part1No, withRefund(refund, date)) }
	second := func(refund, date int) step { return reporting(part2No, withRefund(refund, date)) }
	whole, late := storing(withRefund(0, 1)), storing(withRefund(0, 4))
	waits := step{do: doWait, number: ownNo, says: details{buyer, 300, 0, "", 0}, amount: 120}
	storedPart := step{do: doUpdate, number: part1No, says: details{buyer, partTotal, 0, "", 2}}
	outcomes{
		"a newer update of the whole":         {steps{whole, first(190, 4), storing(withRefund(0, 5))}, true},
		"a newer copy":                        {steps{whole, first(190, 4), first(0, 5)}, false},
		"a lower refund":                      {steps{whole, first(190, 2), first(10, 4)}, false},
		"its own request":                     {steps{whole, first(190, 4), {do: doPay, number: part1No, says: withRefund(0, 5), amount: 120}}, false},
		"after an update of the whole":        {steps{whole, first(190, 4), storing(withRefund(0, 2)), first(0, 5)}, false},
		"dates behind the whole's":            {steps{late, first(190, 1), first(0, 2)}, false},
		"a stored part":                       {steps{late, storedPart, first(190, 2), first(0, 3)}, false},
		"both parts":                          {steps{whole, first(190, 2), second(190, 3), first(0, 4), second(0, 5)}, false},
		"the stored refund ends later":        {steps{storing(withRefund(190, 1)), first(190, 4), first(0, 5), storing(withRefund(0, 2))}, false},
		"a waiting payout":                    {steps{whole, waits, first(190, 4), first(0, 5)}, false},
		"another part's, to a waiting payout": {steps{whole, waits, first(190, 4), second(190, 0), first(0, 5)}, false},
		"a tie":                               {steps{whole, first(190, 4), first(0, 4)}, false},
		"an older copy":                       {steps{whole, first(190, 4), first(0, 3)}, false},
		"an undated copy":                     {steps{whole, first(190, 4), first(0, 0)}, false},
		"a copy that omits it":                {steps{whole, first(190, 4), first(omitted, 5)}, false},
		"older than the whole was":            {steps{late, first(190, 0), first(0, 3)}, false},
		"a later undated refund":              {steps{late, first(60, 1), first(190, 0), first(0, 2)}, false},
		"another part":                        {steps{whole, first(190, 4), second(0, 5)}, false},
		"another part's lower refund":         {steps{whole, first(190, 4), storing(withRefund(0, 2)), second(10, 5)}, false},
		"another part has repeated it":        {steps{whole, first(190, 4), second(190, 0), first(0, 5)}, false},
		"the whole has repeated it":           {steps{whole, first(190, 4), reporting(ownNo, withRefund(190, 0)), first(0, 5)}, false},
		"the whole had reported it":           {steps{whole, reporting(ownNo, withRefund(100, 0)), first(190, 4), first(0, 5)}, false},
		"the stored refund":                   {steps{storing(withRefund(190, 1)), first(190, 4), first(0, 5)}, false},
		"the part's own total":                {steps{whole, first(190, 4), reporting(part1No, details{buyer, partTotal, 0, "", 5})}, false},
		"another customer":                    {steps{whole, first(190, 4), reporting(part1No, details{stranger, wholeTotal, 0, "", 5})}, false},
		"a lock stays":                        {steps{whole, first(190, 4), reporting(ownNo, withState("locked", 0)), first(0, 5)}, false},
	}.check(t, openMarket(t, nil), fromPlatform)
}
