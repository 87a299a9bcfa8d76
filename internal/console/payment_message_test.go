package console

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestSentenceAppearsOnlyWithMoreToTell(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	no := s.pay("o1", "12.30")
	page := s.session(apitest.Owner).get(payoutAddress(no))
	if top := wordsAt(t, page, "payment"); strings.Contains(top, wordsAt(t, page, "promise")) {
		t.Errorf("an ordinary payout has the sentence: %s", top)
	}
	if message := wordsAt(t, page, "message-text"); strings.Count(message, "12.30") != 1 || strings.Count(message, no) != 1 {
		t.Errorf("the message repeats itself: %s", message)
	}

	s.must(s.platform().RecordRecovery(t.Context(), no, types.Recovered{Money: apitest.CNY("2.00")}))
	page = s.session(apitest.Owner).get(payoutAddress(no))
	if top := wordsAt(t, page, "payment"); !strings.Contains(top, wordsAt(t, page, "promise")) {
		t.Errorf("a repaid payout lacks the sentence: %s", top)
	}
	if message := wordsAt(t, page, "message-text"); !strings.Contains(message, "¥2.00") {
		t.Errorf("the message omits the repayment: %s", message)
	}
}

func TestCustomerIsToldOfAWaitOrAFailure(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	s.amy.get(payoutAddress(s.sendToCard("", "r1", "60.00", firstCard, "AWAITING_APPROVAL"))).has(t, "has yet to approve it")
	no := s.sendToCard("", "r2", "8.00", firstCard, "PAID")
	s.amy.get(payoutAddress(no)).lacks(t, `id="interim"`)
	s.giveBack(no)
	s.upToDate(apitest.Agent).get(payoutAddress(no)).has(t, "did not go through")
	s.must(s.owner().CloseUnpaid(t.Context(), []string{no}, "a voucher"))
	closed := s.upToDate(apitest.Agent).get(payoutAddress(no))
	closed.lacks(t, `id="interim"`)
	closed.has(t, "The shop will not send it again.")
}

func TestRepaidPayoutIsDescribedPlainly(t *testing.T) {
	t.Parallel()
	for _, amount := range []string{"3.00", "8.00"} {
		s := newTypingShop(t)
		no := s.sendToCard("", "r1", "8.00", firstCard, "PAID")
		s.wang.confirmed(s.wang.act(payoutAddress(no), "paid_back", "paid_back", amount, "repaid_by", "customer"))
		s.wang.get(payoutAddress(no)).has(t, english("promise.brief.repaid", "who", english("promise.customer"), "first", "¥8.00", "money", "¥"+amount))
	}
}
