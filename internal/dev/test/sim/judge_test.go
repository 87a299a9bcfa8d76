package sim

import (
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// said is an event, who gave its command, and when.
type said struct {
	e  domain.Event
	by domain.Actor
	at time.Duration // behind noon, UTC, and not before what was said earlier
}

var (
	judgeNoon   = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC) // 20:00 in Shanghai
	judgeCNY    = func(minor int64) domain.Money { return domain.Money{Minor: minor, Currency: "CNY"} }
	judgeMoney  = func(minor int64) *domain.Money { m := judgeCNY(minor); return &m }
	judgePolicy = domain.Policy{
		MerchantDailyAmount: judgeMoney(1_500), SMSTries: 2, SMSExemptMax: judgeMoney(100), ApprovalRules: []domain.Rule{domain.RuleAmountAboveMax},
		AmountMax: judgeMoney(1_000),
	}
)

// before any payout: what every case begins with.
func judgeBase() []said {
	return []said{
		{domain.MerchantRegistered{Merchant: "m", Profile: domain.Profile{Zone: "Asia/Shanghai", Currency: "CNY"}, Owner: domain.Operator{ID: "owner"}}, byPlatform, 0},
		{domain.PolicyAdopted{Name: "p", Version: 1, Policy: judgePolicy}, byOwner, 0},
		{domain.ServiceOpened{}, byOwner, 0},
		{domain.SMSExemptionSet{Max: judgeCNY(50)}, byOwner, 0},
		{domain.WalletCredited{Money: judgeCNY(5_000)}, byPlatform, 0},
	}
}

func asks(no string, minor int64, confirm string) said {
	return said{domain.PayoutRequested{
		Payout: no, PayoutTerms: domain.PayoutTerms{Money: judgeCNY(minor), Reason: "shipping", Entry: "cli"},
		Day: "2026-03-01", Month: "2026-03", Confirm: confirm,
	}, byOwner, time.Minute}
}

func judgeCode(no string) said {
	return said{domain.SMSChallengeIssued{Payout: no, Challenge: no + "-1", Send: 1, Digits: 6, ExpiresAt: judgeNoon.Add(10 * time.Minute)}, byOwner, time.Minute}
}

func tries(no string, n int, at time.Duration) said {
	return said{domain.SMSAttempted{Payout: no, Challenge: no + "-1", Attempt: n, Day: "2026-03-01"}, byOwner, at}
}

func confirms(no string, at time.Duration) []said {
	return []said{
		{domain.SMSConfirmed{Payout: no, Challenge: no + "-1", Attempt: 1}, byOwner, at},
		{domain.PayoutAuthorized{Payout: no, By: domain.ConfirmBySMS}, byOwner, at},
	}
}

func submits(no string, minor int64) said {
	return said{domain.PayoutSubmitted{Payout: no, Rail: "sandbox", Reference: no, Money: judgeCNY(minor)}, byProcessor, 5 * time.Minute}
}

func pays(no string, minor int64) said {
	return said{domain.PayoutPaid{Payout: no, Money: judgeCNY(minor), Rail: "sandbox"}, byProcessor, 6 * time.Minute}
}

func story(parts ...any) (all []said) {
	for _, p := range parts {
		switch p := p.(type) {
		case said:
			all = append(all, p)
		case []said:
			all = append(all, p...)
		}
	}
	return all
}

// paid is a payout from its request to its end.
func paid(no string, minor int64) []said {
	return story(asks(no, minor, "sms"), judgeCode(no), tries(no, 1, 2*time.Minute), confirms(no, 2*time.Minute), submits(no, minor), pays(no, minor))
}

// The judge says nothing of a story that is right, and names what is wrong of each
// that is not.
func TestJudgeSees(t *testing.T) {
	refusal := func(rules ...domain.Rule) said {
		e := domain.PayoutRefused{Payout: "R", PayoutTerms: domain.PayoutTerms{Money: judgeCNY(1_200), Reason: "shipping", Entry: "cli"}}
		for _, r := range rules {
			e.Failures = append(e.Failures, domain.Failure{Rule: r})
		}
		return said{e, byOwner, 7 * time.Minute}
	}
	approval := said{domain.ApprovalRequested{Payout: "A", Excess: []domain.Failure{{Rule: domain.RuleAmountAboveMax}}, ExpiresAt: judgeNoon.Add(time.Hour)}, byOwner, time.Minute}
	approve := func(by domain.Actor) said {
		return said{domain.PayoutApproved{Payout: "A", Excess: []domain.Failure{{Rule: domain.RuleAmountAboveMax}}}, by, 2 * time.Minute}
	}
	late := asks("A", 400, "sms")
	late.at = 5 * time.Hour // it is the second of March in Shanghai
	for name, c := range map[string]struct {
		want  string // invariant, "" for none
		story []said
	}{
		"right":                         {"", story(paid("A", 400), asks("B", 40, "exempt"), said{domain.PayoutAuthorized{Payout: "B", By: "exempt"}, byOwner, 7 * time.Minute})},
		"refused rightly":               {"", story(paid("A", 900), refusal(domain.RuleAmountAboveMax, domain.RuleMerchantLimitExceeded))},
		"approved":                      {"", story(asks("A", 1_200, "approval"), approval, approve(byPlatform), judgeCode("A"))},
		"over the day's limit":          {"I4", story(paid("A", 900), asks("B", 700, "sms"))},
		"over the amount":               {"I4", story(asks("A", 1_200, "sms"))},
		"counts to the wrong day":       {"I4", story(late)},
		"refused without a reason":      {"I4", story(refusal(domain.RuleAmountAboveMax, domain.RuleArrearsOutstanding))},
		"refused, a reason left out":    {"I4", story(paid("A", 900), refusal(domain.RuleAmountAboveMax))},
		"over the balance":              {"I1", story(said{domain.WalletDebited{Money: judgeCNY(4_900)}, byPlatform, 0}, asks("A", 400, "sms"))},
		"paid without submission":       {"I6", story(asks("A", 400, "sms"), judgeCode("A"), pays("A", 400))},
		"paid twice":                    {"I6", story(paid("A", 400), pays("A", 400))},
		"cancelled at the rail":         {"I6", story(paid("A", 400)[:6], said{domain.PayoutCancelled{Payout: "A", Money: judgeCNY(400)}, byOwner, 6 * time.Minute})},
		"submitted without a code":      {"I6", story(asks("A", 400, "sms"), judgeCode("A"), submits("A", 400))},
		"submitted in arrears":          {"I5", story(paid("A", 400)[:5], said{domain.ArrearsRecorded{Money: judgeCNY(1)}, byPlatform, 3 * time.Minute}, submits("A", 400))},
		"submitted under another name":  {"I3", story(paid("A", 400)[:5], said{domain.PayoutSubmitted{Payout: "A", Rail: "sandbox", Reference: "A2", Money: judgeCNY(400)}, byProcessor, 5 * time.Minute})},
		"confirmed by an expired code":  {"I5", story(asks("A", 400, "sms"), judgeCode("A"), tries("A", 1, 11*time.Minute), confirms("A", 11*time.Minute))},
		"one try too many":              {"SMS", story(asks("A", 400, "sms"), judgeCode("A"), tries("A", 1, 2*time.Minute), tries("A", 2, 2*time.Minute), tries("A", 3, 2*time.Minute))},
		"a try that is not counted":     {"SMS", story(asks("A", 400, "sms"), judgeCode("A"), tries("A", 1, 2*time.Minute), tries("A", 1, 2*time.Minute))},
		"exempt over the exemption":     {"I5", story(asks("A", 60, "exempt"))},
		"approved by who asks":          {"I5", story(asks("A", 1_200, "approval"), approval, approve(byOwner))},
		"goes on without the approval":  {"I5", story(asks("A", 1_200, "approval"), approval, judgeCode("A"), tries("A", 1, 2*time.Minute), confirms("A", 2*time.Minute))},
		"effective time goes back":      {"clock", story(paid("A", 400), said{domain.WalletCredited{Money: judgeCNY(1)}, byPlatform, -time.Hour})},
		"released without a known fate": {"I6", story(paid("A", 400), said{domain.PayoutFailed{Payout: "A", Money: judgeCNY(400), Rail: "sandbox", Code: "X"}, byProcessor, 7 * time.Minute})},
	} {
		t.Run(name, func(t *testing.T) { wantVerdict(t, c.story, c.want) })
	}
}

// wantVerdict requires that the judge finds an invariant broken, or none if want is empty.
func wantVerdict(t *testing.T, events []said, want string) {
	t.Helper()
	w := &world{began: time.Now()}
	j := newJudge(w)
	now := time.Duration(0)
	for rev, s := range append(judgeBase(), events...) {
		if now = max(now, s.at); s.at < 0 { // on purpose
			now = s.at
		}
		meta := domain.Meta{ID: uuid.UUID{byte(rev)}, Actor: s.by, EffectiveAt: judgeNoon.Add(now)}
		j.add(eventstore.Recorded{Stream: "merchant-m", Revision: int64(rev)}, s.e, meta)
	}
	found := ""
	for _, v := range w.found {
		found += v.Invariant + " "
	}
	if want == "" && found != "" || want != "" && !strings.Contains(found, want+" ") {
		t.Errorf("found %v, want %q", w.found, want)
	}
}
