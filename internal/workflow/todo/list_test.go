package todo

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/ledger/ledgertest"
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
