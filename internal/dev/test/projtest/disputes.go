package projtest

import (
	"errors"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// PlayDisputes adds a merchant with the events of cases that random play does not reach: a
// complaint that takes a case over, a reminder, and follow-ups that come back.
func (s *Story) PlayDisputes() error {
	if err := s.enter(len(s.cast), 1); err != nil {
		return err
	}
	p := s.cast[len(s.cast)-1]
	var errs []error
	do := func(by domain.Actor, c domain.Command) { errs = append(errs, s.do(p, by, c)) }
	cny := func(minor int64) *domain.Money { return &domain.Money{Minor: minor, Currency: "CNY"} }
	pay := func(minor int64, earlier string) (no string) {
		terms := domain.PayoutTerms{Money: *cny(minor), Reason: reasons[0], Entry: "api", OrderNo: "disputed", Earlier: earlier}
		if do(owner, domain.RequestPayout{PayoutTerms: terms}); len(p.open) == 0 {
			errs = append(errs, errors.New("a payout of the dispute scenario was refused"))
			return ""
		}
		no = p.open[len(p.open)-1]
		if payout := p.m.Payouts[no]; payout.State == domain.AwaitingSMS {
			errs = append(errs, s.try(p, payout, true))
		}
		do(owner, domain.SuspendService{})
		do(processor, domain.SubmitPayout{Payout: no, Rail: "sandbox"}) // held back
		do(owner, domain.ResumeService{})
		do(processor, domain.SubmitPayout{Payout: no, Rail: "sandbox"})
		do(processor, domain.RecordPaid{Payout: no, RailID: "r-" + no})
		return no
	}
	no, followUp := pay(5_00, ""), ""
	for n := 1; n <= 2; n++ { // the second case takes over from the first, and stays unsettled itself
		id := domain.DisputeID(no, n)
		do(owner, domain.OpenDispute{Payout: no, Why: "ours", Claimed: cny(1_00)})
		do(platform, domain.OpenDispute{Payout: no, Why: "promised more", Kind: domain.DisputeUnderpaid, Claimed: cny(2_00), Side: domain.SideCustomer})
		do(platform, domain.OpenDispute{Payout: no, Kind: domain.DisputeWrongPayee, Claimed: cny(3_00)})
		do(owner, domain.ReplyToDispute{Dispute: id, Payout: no, Text: "it was sent", Internal: n == 1})
		p.now = p.now.Add(domain.DisputeDays * 24 * time.Hour)
		do(domain.Actor{Role: domain.RoleClock}, domain.RemindDispute{Dispute: id, Payout: no})
		followUp = pay(2_00, no)
		do(platform, domain.ResolveDispute{
			Dispute: id, Payout: no, Outcome: domain.DisputeUpheld, Reason: "owed", Why: "see the chat", FollowUp: followUp, Recovered: cny(1_00),
		})
		do(platform, domain.DebitWallet{Money: *cny(40), Reference: id})
		do(platform, domain.RecordReturned{Payout: followUp, Evidence: "a letter"})
		do(platform, domain.ReverseReturn{Payout: followUp, Evidence: "another letter"})
		do(processor, domain.RecordReturned{Payout: followUp, RailID: "back-" + followUp, Code: "CLOSED"})
		if d := p.m.Disputes[followUp]; d == nil || d.Settles != id || p.m.Payouts[followUp].State != domain.Returned {
			errs = append(errs, errors.New("the follow-up of "+id+" was not linked and returned"))
		}
	}
	for n, kind := range []string{domain.DisputeUnderpaid, domain.DisputeUnderpaid, domain.DisputeOther} { // only the second still owes its rest
		do(owner, domain.OpenDispute{Payout: followUp, Kind: kind})
		do(owner, domain.ResolveDispute{Dispute: domain.DisputeID(followUp, n+1), Payout: followUp, Outcome: domain.DisputeUpheld})
	}
	return errors.Join(errs...)
}

// MisdirectedOrder is the order of PlayMisdirected.
const MisdirectedOrder = "misdirected"

// PlayMisdirected adds a merchant whose payout of 8.00 goes to a stranger, who repays 2.00. Its replacement is paid 100
// days after the first request.
func (s *Story) PlayMisdirected() error {
	if err := s.enter(len(s.cast), 1); err != nil {
		return err
	}
	p := s.cast[len(s.cast)-1]
	var errs []error
	do := func(by domain.Actor, c domain.Command) { errs = append(errs, s.do(p, by, c)) }
	terms := domain.PayoutTerms{Money: domain.Money{Minor: 8_00, Currency: "CNY"}, Reason: reasons[0], Entry: "api", OrderNo: MisdirectedOrder}
	pay := func() (no string) {
		if do(owner, domain.RequestPayout{PayoutTerms: terms}); len(p.open) == 0 {
			errs = append(errs, errors.New("a payout of the misdirected order was refused"))
			return ""
		}
		no = p.open[len(p.open)-1]
		if p.m.Payouts[no].State == domain.AwaitingApproval {
			do(platform, domain.ApprovePayout{Payout: no})
		}
		if payout := p.m.Payouts[no]; payout.State == domain.AwaitingSMS {
			errs = append(errs, s.try(p, payout, true))
		}
		do(processor, domain.SubmitPayout{Payout: no, Rail: "bank"})
		do(processor, domain.RecordPaid{Payout: no, RailID: "r-" + no})
		return no
	}
	terms.Replaces = pay()
	do(platform, domain.OpenDispute{Payout: terms.Replaces, Kind: domain.DisputeWrongPayee})
	do(platform, domain.ResolveDispute{
		Dispute: domain.DisputeID(terms.Replaces, 1), Payout: terms.Replaces, Outcome: domain.DisputeUpheld,
		Recovered: &domain.Money{Minor: 2_00, Currency: "CNY"}, RepaidBy: "account_holder",
	})
	p.now = p.now.Add(100 * 24 * time.Hour)
	pay()
	return errors.Join(errs...)
}
