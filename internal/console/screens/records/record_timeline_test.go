package records

import (
	"slices"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestTimelineEndsWithTheSentSMSOnlyWhileItsCodeIsAwaited(t *testing.T) {
	t.Parallel()
	for status, want := range map[string][]int64{"AWAITING_SMS": {1, 3}, "AUTHORIZED": {1, 2}} {
		r := recordView{Payout: types.Payout{Status: status}}
		r.Steps = []storyStep{{Position: 1}, {Position: 2, routine: true}, {Position: 3, routine: true, smsSent: true}}
		if err := r.addTimeline(nil); err != nil {
			t.Fatal(err)
		}
		var got []int64
		for _, step := range r.Timeline {
			got = append(got, step.Position)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: got the steps %v, want %v", status, got, want)
		}
	}
}

func TestFailedAttemptsAccountIsMarked(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	first := s.SendToCard("", "7001", "6.00", "6200000000000013", "PAID")
	s.GiveBack(first)
	s.UpToDate(apitest.Owner).Get(shell.PayoutAddress(first)).Lacks(t, consoletest.English("record.payee.missed"))
	second := s.Send(types.PayoutRequest{OrderNo: "7001", Money: apitest.CNY("6.00"), Reason: "quality", Replaces: first, Payee: "bank:6200000000000021, 林梅"}, "PAID")
	owner := s.UpToDate(apitest.Owner)
	owner.Get(shell.PayoutAddress(first)).Has(t, consoletest.English("record.payee.missed"))
	owner.Get(shell.PayoutAddress(second)).Lacks(t, consoletest.English("record.payee.missed"))
}
