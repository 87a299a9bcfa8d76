package statementfile

import "testing"

func TestWalkingThroughADay(t *testing.T) {
	for name, test := range map[string]struct {
		row   step // after a balance of 10
		moved bool
		cost  int64
		fits  bool
	}{
		"no balance":             {step{change: -1}, true, 0, true},
		"doubtful":               {step{change: -10, doubtful: true}, false, 0, true},
		"doubtful, but it moved": {step{change: -1, shown: true, balance: 9, doubtful: true}, true, costDoubtfulMoved, true},
		"settled, but it rested": {step{change: -1, shown: true, balance: 10, mayRest: true}, false, costSettledRested, true},
		"it cannot rest":         {step{change: -1, shown: true, balance: 10}, false, 0, false},
		"another balance":        {step{change: -1, shown: true, balance: 5, mayRest: true}, false, 0, false},
	} {
		r := &reading{opening: 10, rows: []*step{&test.row}}
		_, d := prover{}.walk(r)
		check(t, name, []any{test.row.moved, r.cost, d == nil}, []any{test.moved, test.cost, test.fits})
	}
}

func shown(change, balance units) *step { return &step{change: change, balance: balance, shown: true} }

func pending(change, balance units) *step {
	return &step{change: change, balance: balance, shown: true, doubtful: true, mayRest: true}
}

func TestPossibleOpeningBalances(t *testing.T) {
	for name, test := range map[string]struct {
		days [][]*step
		want string
	}{
		"after a day without balances": {[][]*step{{{change: -2}, {change: -5, doubtful: true}}, {shown(-1, 9)}}, "[12]"},
		"a pending row":                {[][]*step{{pending(-1, 9)}}, "[10 9]"},
		"in the middle":                {[][]*step{{shown(-2, 7), shown(-1, 9), shown(-3, 4)}}, "[9 7 10]"},
		"a circle":                     {[][]*step{{shown(-1, 9), shown(-2, 7), shown(3, 10)}}, "[10 7 9]"},
		"pending in the middle":        {[][]*step{{shown(-1, 9), pending(-2, 7), shown(-3, 4)}}, "[10 7 9 4]"},
	} {
		check(t, name, prover{}.openings(test.days), test.want)
	}
	var many []*step
	for n := range units(100) {
		many = append(many, pending(1, n))
	}
	check(t, "limit", len(prover{}.openings([][]*step{many})), maxReadings)
}

func TestOrdersThatADayIsReadIn(t *testing.T) {
	backwards := []*step{shown(-2, 7), shown(-1, 9)}
	for name, test := range map[string]struct {
		p    prover
		rows []*step
		want []int64 // the costs of the readings that fit
	}{
		"undated":                              {prover{}, backwards, []int64{0}},
		"against the dates":                    {prover{dated: true}, backwards, []int64{costReordered}},
		"only as filed":                        {prover{dated: true, asFiled: true}, backwards, nil},
		"shuffled":                             {prover{}, []*step{shown(-2, 7), shown(-1, 9), shown(-3, 4)}, []int64{costReordered}},
		"a row that is apart":                  {prover{}, []*step{shown(-1, 9), shown(-1, 3)}, nil},
		"by status too":                        {prover{}, []*step{shown(-1, 10), shown(1, 11), pending(1, 11)}, []int64{costReordered, costReordered + costDoubtfulMoved}},
		"either way":                           {prover{}, []*step{pending(1, 10), pending(-1, 9)}, []int64{costDoubtfulMoved, 2 * costDoubtfulMoved}},
		"reversed, with rows without balances": {prover{dated: true}, []*step{shown(-2, 6), {change: -1}, shown(-1, 9)}, []int64{costReordered}},
	} {
		fit, _ := test.p.followDay([]*reading{{closing: 10}}, test.rows)
		var costs []int64
		for _, r := range fit {
			costs = append(costs, r.cost)
		}
		check(t, name, costs, test.want)
	}
}

func TestAReturnCountsWithItsOwnDebit(t *testing.T) {
	back := func(change units) *step { return &step{change: change, returned: true, doubtful: true} }
	for name, test := range map[string]struct {
		rows []*step
		want string // whether the first stays doubtful
	}{
		"a settled debit": {[]*step{back(7), {change: -7}}, "false"},
		"a pending debit": {[]*step{back(7), {change: -7, doubtful: true}}, "true"},
		"a plain credit":  {[]*step{back(-7), {change: 7}}, "true"},
	} {
		(&account{rows: test.rows}).weighStatuses()
		check(t, name, test.rows[0].doubtful, test.want)
	}
	rows := []*step{back(7), back(7), back(-7), {change: 1}, {change: 2, content: 5}, {change: 3, content: 6}, {change: 3, content: 6}}
	(&account{rows: rows}).weighStatuses()
	var rests []bool
	for _, s := range rows {
		rests = append(rests, s.mayRest)
	}
	check(t, "which may have moved nothing", rests, "[false true false false true false false]")
}

func TestHowFeesMayBeCharged(t *testing.T) {
	for pairs, want := range map[string]string{"amount=1.00": "[0]", "amount=1.00,fee=1.00": "[0 1 -1]", "amount=1.00,fee=1.00,balance_change=1.00": "[0]"} {
		file, _ := rowWith(t, pairs)
		sum := newTotals()
		sum.prove(file)
		check(t, pairs, []any{sum.feeFactors, len(sum.accounts)}, "["+want+" 0]")
	}
}

func TestChainingRowsByTheirBalances(t *testing.T) {
	settled := func(change, balance units) *step {
		return &step{change: change, balance: balance, shown: true, mayRest: true}
	}
	for name, test := range map[string]struct {
		rows     []*step // after a balance of 10
		byStatus bool
		want     string // how many are chained, and the closing balance
	}{
		"nothing leads to a pending row": {[]*step{pending(-5, 9), shown(-1, 9)}, false, "[2 9]"},
		"nor to one that cannot rest":    {[]*step{shown(-5, 9), shown(-1, 9)}, false, "[1 9]"},
		"only it reaches its balance":    {[]*step{pending(-1, 9)}, true, "[1 9]"},
		"by the balances":                {[]*step{settled(-1, 10), settled(1, 11), pending(1, 11)}, false, "[3 11]"},
		"by the statuses":                {[]*step{settled(-1, 10), settled(1, 11), pending(1, 11)}, true, "[3 10]"},
	} {
		r := &reading{opening: 10, rows: prover{}.chain(test.rows, 10, test.byStatus)}
		passed, _ := prover{}.walk(r)
		check(t, name, []any{passed, r.closing}, test.want)
	}
}

func TestAnUnreadableRowIsNotAlsoADifference(t *testing.T) {
	b := &Statement{File: mapped(t, "reference,direction,amount,balance\nrent,out,1.00,50.00\n$P,?,12.30,9.00\n")}
	check(t, "error", codeOf(b.Read()), "error")
	check(t, "mistakes", b.File.Mistakes.Count(), 1)
}

func TestTextAloneMakesNoCharge(t *testing.T) {
	b := &Statement{File: mapped(t, "reference,out\nfee $U,0.10\n")}
	check(t, "error", b.Read(), nil)
	check(t, "rows", len(b.Rows), 1)
}

func TestTheCheaperOfTwoClosingBalancesIsCertain(t *testing.T) {
	a := &account{rows: []*step{pending(1, 10), pending(-1, 9)}}
	sum := &totals{opening: statedBalance{value: 10, count: 1}}
	check(t, "difference", sum.read(a, prover{}, [][]*step{a.rows}), nil)
	check(t, "closing", []any{*a.closing, a.ambiguous}, "[9 false]")
}
