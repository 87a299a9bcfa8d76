package projtest

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// CloseBreaks closes the first open break of each merchant.
func (s *Story) CloseBreaks() error {
	for _, p := range s.cast {
		if open := slices.Sorted(maps.Keys(p.m.Breaks)); len(open) > 0 {
			if err := s.do(p, platform, domain.CloseBreak{Break: open[0], Resolution: domain.ResolvedWrittenOff}); err != nil {
				return err
			}
		}
	}
	return nil
}

// CloseDays seals the current day of each merchant.
func (s *Story) CloseDays() error {
	for _, p := range s.cast {
		if err := s.do(p, platform, domain.SealStatement{Day: p.now.In(p.zone).Format(time.DateOnly), Early: true, Head: "head", Position: 1}); err != nil {
			return err
		}
	}
	return nil
}

// PlayClaim adds a merchant with one payout that its customer claims, and claims again after the
// provider has rejected the account.
func (s *Story) PlayClaim() error {
	s.policy.Policy.ClaimLinksToStaff = true
	if err := s.enter(len(s.cast), 1); err != nil {
		return err
	}
	p := s.cast[len(s.cast)-1]
	terms := domain.PayoutTerms{Money: domain.Money{Minor: 50_00, Currency: "CNY"}, Reason: reasons[0], Entry: "api", Claim: domain.ClaimAccount}
	if err := s.do(p, owner, domain.RequestPayout{PayoutTerms: terms}); err != nil || len(p.open) == 0 {
		return errors.Join(errors.New("the payout to claim was not requested"), err)
	}
	no, customer := p.open[0], domain.Actor{Role: domain.RoleCustomer}
	claim := func(transfer int, account string) domain.Command {
		return domain.ClaimPayout{Payout: no, Link: 2, Transfer: transfer, Rail: "bank", Account: &domain.PayeeAccount{Pseudonym: "pa-" + account, ID: account}}
	}
	return errors.Join(
		s.try(p, p.m.Payouts[no], true),
		s.do(p, owner, domain.ShowClaimLink{Payout: no}),
		s.do(p, owner, domain.RevokeClaimLink{Payout: no, Why: "sent to the wrong chat"}),
		s.do(p, owner, domain.ReissueClaimLink{Payout: no}),
		s.do(p, customer, domain.OpenClaimLink{Payout: no, Link: 2}),
		s.do(p, customer, claim(1, "closed")),
		s.do(p, processor, domain.SubmitPayout{Payout: no, Rail: "bank"}),
		s.do(p, processor, domain.RecordFailed{Payout: no, Code: "ACCOUNT_CLOSED", Correctable: true}),
		s.do(p, customer, claim(2, "open")),
		s.do(p, processor, domain.SubmitPayout{Payout: no, Rail: "bank"}),
		s.do(p, processor, domain.RecordPaid{Payout: no, Transfer: 2, RailID: "r-" + no}),
		s.do(p, owner, domain.AttachFile{FileAttached: domain.FileAttached{
			Payout: no, Kind: domain.AttachmentUpload, SHA256: strings.Repeat("a", 64), Bytes: 1, MediaType: "image/png",
		}}),
		s.do(p, owner, domain.RequestReceipt{Payout: no}),
		s.do(p, processor, domain.RecordNoReceipt{ReceiptUnavailable: domain.ReceiptUnavailable{
			Payout: no, Kind: domain.AttachmentReceipt, Reason: domain.NoReceiptRailHasNone,
		}}),
	)
}

// PlayCover adds a merchant whose agent's code covers a second payout, and whose owner reviews both.
func (s *Story) PlayCover() error {
	policy, limit := &s.policy.Policy, domain.Money{Minor: 100_00, Currency: "CNY"}
	policy.SMSCoverMax, policy.PayeeReviewMax, policy.PayeeNotOnOrder = &limit, &limit, domain.PayeeRequireApproval
	if err := s.enter(len(s.cast), 1); err != nil {
		return err
	}
	p, agent := s.cast[len(s.cast)-1], domain.Actor{Role: domain.RoleAgent, ID: "ann"}
	request := func(order string) error {
		return s.do(p, agent, domain.RequestPayout{PayoutTerms: domain.PayoutTerms{
			Money: domain.Money{Minor: 6_00, Currency: "CNY"}, Reason: reasons[0], Entry: "api", Session: "s1", Customer: &domain.Subject{Pseudonym: "cu-" + order},
			OrderNo: order, Order: &domain.OrderFacts{ID: order, Total: limit},
			Payee: "pa-" + order, Account: &domain.PayeeAccount{Pseudonym: "pa-" + order, ID: order, Origin: domain.PayeeAdded},
		}})
	}
	if err := errors.Join(
		s.do(p, owner, domain.SetQuota{Agent: "ann", DailyAmount: &limit}),
		s.do(p, owner, domain.SetSMSCover{CoverLimit: domain.CoverLimit{Total: limit, Minutes: 60}}),
		request("first"),
	); err != nil || len(p.open) == 0 {
		return errors.Join(errors.New("the first covered payout was not requested"), err)
	}
	no := p.open[0]
	refund := domain.RefundReviewed{OrderNo: "refunded", Refunded: domain.Money{Minor: 1_00, Currency: "CNY"}}
	return errors.Join(
		s.do(p, agent, domain.ConfirmSMS{Payout: no, Code: "000000"}),
		s.do(p, agent, domain.CompareSMS{Payout: no, Challenge: p.m.Payouts[no].Challenge.ID, Attempt: 1, Matched: true, Session: "s1"}),
		request("second"),
		s.do(p, owner, domain.ReviewPayouts{Payouts: domain.Several(p.open)}),
		s.do(p, platform, domain.ObserveRefund{OrderNo: refund.OrderNo, Money: refund.Refunded, Reference: "reviewed"}),
		s.do(p, owner, domain.ReviewPayouts{Refund: &refund}),
	)
}

// PlayLostOrder books a lost payout without its order. Afterwards the order is named, and the customer is told.
func (s *Story) PlayLostOrder() error {
	lost := domain.BookLostPayout{Payout: "P0123456789ABCDEFGHJK", Money: domain.Money{Minor: 3_00, Currency: "CNY"}, Rail: "bank", Evidence: "statement"}
	named := lost
	named.OrderNo = "lost"
	p := s.cast[len(s.cast)-1]
	return errors.Join(s.do(p, platform, lost), s.do(p, platform, named), s.do(p, owner, domain.InformCustomer{Payout: lost.Payout}))
}

// PlayWrongClock adds a merchant that requests a payout on a fast clock, and cancels it after the correction.
func (s *Story) PlayWrongClock() error {
	if err := s.enter(len(s.cast), 1); err != nil {
		return err
	}
	p, money := s.cast[len(s.cast)-1], domain.Money{Minor: 50_00, Currency: "CNY"}
	right := p.now
	p.now = right.AddDate(0, 0, 100)
	if err := s.do(p, owner, domain.RequestPayout{PayoutTerms: domain.PayoutTerms{Money: money, Reason: reasons[0], Entry: "api"}}); err != nil || len(p.open) == 0 {
		return errors.Join(errors.New("the payout in the future was not requested"), err)
	}
	payout, used := p.m.Payouts[p.open[0]], domain.UseTotal{Money: money, Count: 1}
	p.now = right
	return errors.Join(
		s.do(p, platform, domain.CorrectTime{Revision: p.m.Rev, Accounts: []domain.CorrectedUse{{
			Day: used, Month: used, Exempt: domain.UseTotal{Money: domain.Money{Currency: "CNY"}}, Vacated: []string{payout.Month, payout.Day},
		}}}),
		s.do(p, owner, domain.CancelPayout{Payout: payout.No}),
	)
}

// PlayUnpaid upgrades the ledger, and adds a merchant whose failed payout is replaced by one that
// stays at its provider, fails too and is closed.
func (s *Story) PlayUnpaid() error {
	market := &player{m: domain.NewMerchant(""), now: s.cast[0].now}
	market.m.Rev = 0 // its policy
	upgrade := []domain.Event{domain.NewerReleaseRequired{Level: domain.UnpaidLevel}}
	if err := s.add(domain.PlatformStream, market, upgrade, s.meta(market, platform)); err != nil {
		return err
	}
	if err := s.enter(len(s.cast), 1); err != nil {
		return err
	}
	p := s.cast[len(s.cast)-1]
	terms := domain.PayoutTerms{Money: domain.Money{Minor: 3_00, Currency: "CNY"}, Reason: reasons[0], Entry: "api"}
	for range 2 {
		if err := s.do(p, owner, domain.RequestPayout{PayoutTerms: terms}); err != nil || len(p.open) == 0 {
			return errors.Join(errors.New("the payout that fails was not requested"), err)
		}
		no := p.open[0]
		submitted := s.do(p, processor, domain.SubmitPayout{Payout: no, Rail: "bank"})
		p.now = p.now.Add(25 * time.Hour)
		if err := errors.Join(
			submitted,
			s.do(p, domain.Actor{Role: domain.RoleClock}, domain.RemindPayout{Payout: no}),
			s.do(p, processor, domain.RecordFailed{Payout: no, Code: "ACCOUNT_CLOSED"}),
		); err != nil {
			return err
		}
		terms.Replaces = no
	}
	if err := s.do(p, owner, domain.CloseUnpaid{Payouts: &[]string{terms.Replaces}, Why: "refunded instead"}); err != nil {
		return err
	}
	terms.Replaces = ""
	if err := s.do(p, owner, domain.RequestPayout{PayoutTerms: terms}); err != nil || len(p.open) == 0 {
		return errors.Join(errors.New("the payout that comes back late was not requested"), err)
	}
	no := p.open[0]
	paid := errors.Join(s.do(p, processor, domain.SubmitPayout{Payout: no, Rail: "bank"}), s.do(p, processor, domain.RecordPaid{Payout: no, RailID: "r-" + no}))
	p.now = p.now.AddDate(0, 0, domain.DefaultReturnDays+1)
	return errors.Join(paid, s.do(p, processor, domain.RecordReturned{Payout: no, RailID: "back-" + no}))
}

// PlayVoiding adds a merchant that goes live with a paid test, part of which was paid back.
func (s *Story) PlayVoiding() error {
	if err := s.enter(len(s.cast), 1); err != nil {
		return err
	}
	p := s.cast[len(s.cast)-1]
	amount, part := domain.Money{Minor: 3_00, Currency: "CNY"}, domain.Money{Minor: 1_00, Currency: "CNY"}
	terms := domain.PayoutTerms{Money: amount, Reason: reasons[0], Entry: "api"}
	if err := s.do(p, owner, domain.RequestPayout{PayoutTerms: terms}); err != nil || len(p.open) == 0 {
		return errors.Join(errors.New("the test was not requested"), err)
	}
	no, day := p.open[0], p.now.In(p.zone).Format(time.DateOnly)
	bookings := []domain.VoidedBooking{{Category: "paid", Money: amount, Day: day, Rail: "sandbox"}, {Category: "recovered", Money: part, Day: day}}
	used := errors.Join(
		s.do(p, processor, domain.SubmitPayout{Payout: no, Rail: "sandbox"}),
		s.do(p, processor, domain.RecordPaid{Payout: no}),
		s.do(p, platform, domain.RecordRecovery{Payout: no, Money: part}),
	)
	p.now = p.now.Add(40 * 24 * time.Hour)
	live := &player{m: domain.NewMerchant(""), now: p.now}
	return errors.Join(
		used,
		s.do(p, platform, domain.VoidPayout{Payout: no, Bookings: &bookings, MaybeMeant: true}),
		s.add(domain.LiveStream, live, []domain.Event{domain.RailWentLive{Rail: "bank", Merchant: p.m.ID, EndsSandbox: true}}, s.meta(live, platform)),
	)
}

// PlayAutomatedAgent adds one to the latest merchant.
func (s *Story) PlayAutomatedAgent() error {
	p := s.cast[len(s.cast)-1]
	return s.do(p, owner, domain.AddAutomatedAgent{Agent: "bot", DailyAmount: &domain.Money{Minor: 9_00, Currency: p.m.Profile.Currency}})
}
