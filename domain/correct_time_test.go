package domain

import (
	"testing"
	"time"
)

func TestCorrectionEndsFutureCovers(t *testing.T) {
	for _, session := range []string{"s1", "named:s1"} {
		t.Run(session, func(t *testing.T) { testCorrectionEndsFutureCovers(t, session) })
	}
}

func testCorrectionEndsFutureCovers(t *testing.T, session string) {
	w := newWorld(t)
	w.open(Policy{SMSCoverMax: yuan(50)}, "100.00")
	w.agent("amy", SetQuota{DailyCount: 9})
	w.do(SetSMSCover{CoverLimit{*yuan(50), 30}}, byOwner)
	present, terms := w.now, w.terms("1.00")
	terms.Session = session
	for _, by := range []Actor{byOwner, byAgent("amy")} {
		no, _ := w.request(by.ID, by, terms)
		w.do(ConfirmSMS{Payout: no, Code: "123456"}, by)
		w.do(CompareSMS{Payout: no, Challenge: no + "-1", Attempt: 1, Matched: true, Session: session}, by)
		expect(t, "covered", w.answer(RequestPayout{PayoutTerms: terms}, by), "PayoutRequested PayoutAuthorized")
		w.now = w.now.Add(100 * day24)
	}
	w.now = present.Add(time.Minute)
	w.do(CorrectTime{Revision: w.m.Rev}, byPlatform)
	expect(t, "cover from the past", w.answer(RequestPayout{PayoutTerms: terms}, byOwner), "PayoutRequested PayoutAuthorized")
	expect(t, "cover from the future", w.answer(RequestPayout{PayoutTerms: terms}, byAgent("amy")), "PayoutRequested SMSChallengeIssued")
}

func TestFuturePayoutsCountToday(t *testing.T) {
	for _, ahead := range []time.Duration{3 * time.Hour, 100 * day24} {
		w := newWorld(t)
		w.open(Policy{CustomerDailyAmount: yuan(20)}, "100.00")
		amy, start := byAgent("amy"), w.now
		w.agent("amy", SetQuota{DailyCount: 9})
		w.request("past", byOwner, w.terms("1.00"))
		w.now = start.Add(ahead)
		waits, _ := w.request("waits", amy, w.terms("2.00"))
		paid, _ := w.request("paid", amy, w.terms("4.00"))
		w.pay(paid)

		w.now = start.Add(time.Minute)
		expect(t, "unknown agent", w.answer(CorrectTime{Revision: w.m.Rev, Accounts: []CorrectedUse{{Agent: "bob"}}}, byPlatform), "invalid accounts")
		expect(t, "by the owner", w.as("", byOwner, "refused", CorrectTime{Revision: w.m.Rev}), "ROLE_FORBIDDEN ")
		expect(t, "time after a refusal", w.m.At, start.Add(ahead))

		none := UseTotal{Money: *yuan(0)}
		owners, amys := UseTotal{*yuan(1), 1}, UseTotal{*yuan(6), 2}
		events := w.do(CorrectTime{Revision: w.m.Rev, Accounts: []CorrectedUse{
			{Day: owners, Month: owners, Exempt: none},
			{Agent: "amy", Day: amys, Month: amys, Exempt: none},
		}}, byPlatform)
		expect(t, "corrected payouts", events[0].(TimeCorrected).Payouts, []string{waits})
		expect(t, "agent's day", w.m.Agents["amy"].Day, Use{"2026-03-02", 6_00, 2})
		expect(t, "merchant's day", w.m.MerchantDay, Use{"2026-03-02", 7_00, 3})
		expect(t, "deadline", w.m.Payouts[waits].Deadline, start.Add(31*time.Minute))

		w.now = start.Add(2 * time.Minute)
		expect(t, "code from the future", w.answer(ConfirmSMS{Payout: waits, Code: "123456"}, amy), "SMS_EXPIRED")
		expect(t, "above the customer's limit", w.answer(RequestPayout{PayoutTerms: w.terms("13.01")}, amy), "CUSTOMER_LIMIT_EXCEEDED")
		w.do(RequestPayout{PayoutTerms: w.terms("13.00")}, amy)
		expect(t, "customer's day", w.m.Customers["c1"].Day, Use{"2026-03-02", 20_00, 4})
	}
}
