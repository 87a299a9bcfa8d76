package console

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/apitest"
	"github.com/amends-ledger/amends/api/types"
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
