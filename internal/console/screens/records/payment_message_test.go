package records

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestSentenceAppearsOnlyWithMoreToTell(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	no := s.Pay("o1", "12.30")
	page := s.Session(apitest.Owner).Get(shell.PayoutAddress(no))
	if top := consoletest.WordsAt(t, page, "payment"); strings.Contains(top, consoletest.WordsAt(t, page, "promise")) {
		t.Errorf("an ordinary payout has the sentence: %s", top)
	}
	if message := consoletest.WordsAt(t, page, "message-text"); strings.Count(message, "12.30") != 1 || strings.Count(message, no) != 1 {
		t.Errorf("the message repeats itself: %s", message)
	}

	s.Must(s.Platform().RecordRecovery(t.Context(), no, types.Recovered{Money: apitest.CNY("2.00")}))
	page = s.Session(apitest.Owner).Get(shell.PayoutAddress(no))
	if top := consoletest.WordsAt(t, page, "payment"); !strings.Contains(top, consoletest.WordsAt(t, page, "promise")) {
		t.Errorf("a repaid payout lacks the sentence: %s", top)
	}
	if message := consoletest.WordsAt(t, page, "message-text"); !strings.Contains(message, "¥2.00") {
		t.Errorf("the message omits the repayment: %s", message)
	}
}

func TestCustomerIsToldOfAWaitOrAFailure(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	s.Amy.Get(shell.PayoutAddress(s.SendToCard("", "r1", "60.00", consoletest.FirstCard, "AWAITING_APPROVAL"))).Has(t, "has yet to approve it")
	no := s.SendToCard("", "r2", "8.00", consoletest.FirstCard, "PAID")
	s.Amy.Get(shell.PayoutAddress(no)).Lacks(t, `id="interim"`)
	s.GiveBack(no)
	s.UpToDate(apitest.Agent).Get(shell.PayoutAddress(no)).Has(t, "did not go through")
	s.Must(s.Owner().CloseUnpaid(t.Context(), []string{no}, "a voucher"))
	closed := s.UpToDate(apitest.Agent).Get(shell.PayoutAddress(no))
	closed.Lacks(t, `id="interim"`)
	closed.Has(t, "The shop will not send it again.")
}

func TestRepaidPayoutIsDescribedPlainly(t *testing.T) {
	t.Parallel()
	for _, amount := range []string{"3.00", "8.00"} {
		s := consoletest.NewTypingShop(t)
		no := s.SendToCard("", "r1", "8.00", consoletest.FirstCard, "PAID")
		s.Wang.Confirmed(s.Wang.Act(shell.PayoutAddress(no), "paid_back", "paid_back", amount, "repaid_by", "customer"))
		s.Wang.Get(shell.PayoutAddress(no)).Has(t, consoletest.English("promise.brief.repaid", "who", consoletest.English("promise.customer"), "first", "¥8.00", "money", "¥"+amount))
	}
}
