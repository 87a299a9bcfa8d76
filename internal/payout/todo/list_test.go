package todo

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
)

func TestOwnAndUrgentTasksComeFirst(t *testing.T) {
	t.Parallel()
	early, late := new(ledgertest.Day(1)), new(ledgertest.Day(2))
	want := []types.Task{
		{ID: "urgent", Yours: true, Until: early},
		{ID: "later", Yours: true, Until: late},
		{ID: "recent", Yours: true, Since: late, Unpaid: true},
		{ID: "old 1", Yours: true, Since: early},
		{ID: "old 2", Yours: true, Since: early},
		{ID: "a colleague's", Until: early},
	}
	found := tasks{all: slices.Clone(want)}
	slices.Reverse(found.all)
	if diff := cmp.Diff(types.Tasks{Tasks: want, Total: 6, Yours: 5, Unpaid: 1}, found.list()); diff != "" {
		t.Error(diff)
	}
}

func TestBriefListHasTheSameTasksAndCounts(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.request(amy, needsApproval, s.paying("lily", "bank:6200000000000013, Lin Mei"), withFacts)
	s.request(bob, needsApproval, s.paying("rose", "bank:6200000000000013, Lin Mei"), withFacts)
	s.request(bob, needsCode)
	s.request(amy, exempt, byClaim)
	s.fail(s.request(amy, exempt))
	s.reject(s.request(amy, needsApproval))
	s.pay(s.request(amy, needsApproval))
	s.pay(s.request(bob, exempt, s.paying("emma", "bank:6200000000000021, Wang Fang"), withFacts))
	s.dispute(s.pay(s.request(bob, exempt)), platform, domain.DisputeNotReceived)
	s.owingRest()
	s.attempt(processor, domain.RecordFailed{Payout: s.pay(s.request(amy, exempt)), Code: "CLOSED"})
	s.do(auditor, domain.RaiseFinding{Finding: "f1", About: "quotas", Why: "too high"})
	outline := func(list types.Tasks) types.Tasks {
		for i, t := range list.Tasks {
			list.Tasks[i] = types.Task{
				Kind: t.Kind, Yours: t.Yours, ID: t.ID, PayoutNo: t.PayoutNo, OtherPayout: t.OtherPayout, OrderNo: t.OrderNo,
				Money: t.Money, Status: t.Status, Unpaid: t.Unpaid, Detail: t.Detail, Since: t.Since, Until: t.Until,
			}
		}
		return list
	}
	hasReason := func(t types.Task) bool { return t.Reason != "" }
	for _, who := range []domain.Actor{owner, platform, auditor, amy, supervisor} {
		c := s.caller(who)
		detailed := s.list(c)
		c.Brief = true
		brief := s.list(c)
		if !slices.ContainsFunc(detailed.Tasks, hasReason) || slices.ContainsFunc(brief.Tasks, hasReason) {
			t.Errorf("%s: only the detailed list should have reasons:\n%+v\n%+v", who, detailed, brief)
		}
		for i, whole := range detailed.Tasks {
			c.DetailsOf = whole.PayoutNo
			for j, got := range s.list(c).Tasks {
				switch {
				case j == i && whole.PayoutNo != "":
					s.equal("the named payout's task", got, whole)
				case got.PayoutNo != whole.PayoutNo && got.OtherPayout != whole.PayoutNo:
					s.equal("another payout's task", got, brief.Tasks[j])
				}
			}
		}
		s.equal(who.String(), outline(brief), outline(detailed))
	}
}

func TestLongListIsCutButCountedInFull(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	const each = tasksShown + 1
	for range each {
		s.fail(s.request(amy, exempt))
		s.do(auditor, domain.RaiseFinding{Finding: s.unique(), About: "quotas", Why: "too high"})
	}
	list := s.list(s.caller(owner))
	s.equal("listed", len(list.Tasks), 2*tasksShown)
	s.equal("total", list.Total, 2*each)
	s.equal("unpaid", list.Unpaid, each)
	s.equal("the owner's", list.Yours, each)
}
