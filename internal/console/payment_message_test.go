package console

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestSentenceAppearsOnlyWithMoreToTell(t *testing.T) {
	t.Parallel()
	s := &FormSite{Site: NewSite(t)}
	no := s.Pay("o1", "12.30")
	page := s.Session(apitest.Owner).Get(PayoutAddress(no))
	if top := WordsAt(t, page, "payment"); strings.Contains(top, WordsAt(t, page, "promise")) {
		t.Errorf("an ordinary payout has the sentence: %s", top)
	}
	if message := WordsAt(t, page, "message-text"); strings.Count(message, "12.30") != 1 || strings.Count(message, no) != 1 {
		t.Errorf("the message repeats itself: %s", message)
	}

	s.Must(s.Platform().RecordRecovery(t.Context(), no, types.Recovered{Money: apitest.CNY("2.00")}))
	page = s.Session(apitest.Owner).Get(PayoutAddress(no))
	if top := WordsAt(t, page, "payment"); !strings.Contains(top, WordsAt(t, page, "promise")) {
		t.Errorf("a repaid payout lacks the sentence: %s", top)
	}
	if message := WordsAt(t, page, "message-text"); !strings.Contains(message, "¥2.00") {
		t.Errorf("the message omits the repayment: %s", message)
	}
}

func TestCustomerIsToldOfAWaitOrAFailure(t *testing.T) {
	t.Parallel()
	s := NewTypingShop(t)
	s.Amy.Get(PayoutAddress(s.SendToCard("", "r1", "60.00", FirstCard, "AWAITING_APPROVAL"))).Has(t, "has yet to approve it")
	no := s.SendToCard("", "r2", "8.00", FirstCard, "PAID")
	s.Amy.Get(PayoutAddress(no)).Lacks(t, `id="interim"`)
	s.GiveBack(no)
	s.UpToDate(apitest.Agent).Get(PayoutAddress(no)).Has(t, "did not go through")
	s.Must(s.Owner().CloseUnpaid(t.Context(), []string{no}, "a voucher"))
	closed := s.UpToDate(apitest.Agent).Get(PayoutAddress(no))
	closed.Lacks(t, `id="interim"`)
	closed.Has(t, "The shop will not send it again.")
}

func TestRepaidPayoutIsDescribedPlainly(t *testing.T) {
	t.Parallel()
	for _, amount := range []string{"3.00", "8.00"} {
		s := NewTypingShop(t)
		no := s.SendToCard("", "r1", "8.00", FirstCard, "PAID")
		s.Wang.Confirmed(s.Wang.Act(PayoutAddress(no), "paid_back", "paid_back", amount, "repaid_by", "customer"))
		s.Wang.Get(PayoutAddress(no)).Has(t, English("promise.brief.repaid", "who", English("promise.customer"), "first", "¥8.00", "money", "¥"+amount))
	}
}
