package sim

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// judge holds every event of the log against plain books: a list of payouts per
// merchant, and sums that are added up anew each time. It shares no code with the
// decisions but the calendar's time zones, and keeps no limit's counter: money
// (I1), limits (I4), who may submit (I5), what is released (I6). Beside it the
// product's own fold runs along, and must have the same figures. The rules of a
// promise are left to the exhaustive test and the swarm.
type judge struct {
	w     *world
	shops map[string]*books // by stream
	texts map[string][]text // by phone: those that count
}

// books are what the log says of one merchant.
type books struct {
	j      *judge
	stream string
	zone   *time.Location
	owner  string
	policy domain.Policy

	open, walletOpen  bool
	walletClosed      bool // the platform has said so
	coverTotal        int64
	covers            map[string]*cover // by agent
	lastTopUp         domain.WalletCredited
	lastRefund        domain.RefundObserved
	agents            map[string]*clerk
	phones            map[string]time.Time // of accounts: since when another phone
	exemption         int64
	exemptsTyped      bool
	arrears           int64
	credited, debited int64
	marked            []string         // pseudonyms
	refunded          map[string]int64 // by order
	papers            []*paper
	breaks            map[string]string // that are open: their payouts by ID
	byNo              map[string]*paper
	wrong             map[string]int // tries of codes, by day and phone, that were not right

	at    time.Time
	state *domain.Merchant
	lists int
	// overdrawn: money that was already spent was taken by a late payment, a fee or a reversal.
	overdrawn bool
}

// clerk is an agent.
type clerk struct {
	granted, removed, enabled bool
	supervises, automated     bool
	phone                     string
	quota                     *domain.SetQuota
}

// paper is a payout.
type paper struct {
	no, agent, order, customer, reason string
	payee                              string // the customer, or the account that claimed
	claim                              *claim // nil unless it needs the customer's account
	minor, recovered                   int64
	at                                 time.Time
	byHand                             bool // a person entered its outcome
	covered, review                    bool
	apart                              bool // its reason had an allowance when it was requested
	exempt, approved                   bool
	state                              domain.PayoutState
	dispute                            *dispute // the open one
	upheld                             bool     // a case was, and no arrival has been recorded since
	wasUpheld                          bool     // also if that was taken back
	settles                            string   // the dispute that it is the follow-up of
	excess                             []domain.Failure
	phone, tried                       string // of the last code, and the key of wrong of its last try
	challenge                          string
	expires                            time.Time
	tries, digits                      int    // of the last code
	first                              string // payout that counts its tries
	shares                             int    // payouts that it is for; of the first one
	locked, confirmed, told            bool   // told: it is known whether the code went out
	listed                             int    // when it came onto its order's list last

	terms       domain.PayoutTerms
	submittedAt time.Time
	reminders   []domain.PayoutReminded // since its last submission

	chain []*paper // the payouts that replace one another, with itself
}

func newJudge(w *world) *judge {
	return &judge{w: w, shops: map[string]*books{}, texts: map[string][]text{}}
}

func (j *judge) add(e eventstore.Recorded, body domain.Event, meta domain.Meta) {
	switch body := body.(type) {
	case domain.PhoneSendCounted:
		j.phone(e.Stream, text{body.Challenge, meta.EffectiveAt})
		return
	case domain.PhoneSendUncounted:
		j.texts[e.Stream] = slices.DeleteFunc(j.texts[e.Stream], func(t text) bool { return t.challenge == body.Challenge })
		return
	}
	id, ok := domain.MerchantOfStream(e.Stream)
	if !ok {
		return
	}
	b := j.shops[e.Stream]
	if b == nil {
		b = &books{
			j: j, stream: e.Stream, agents: map[string]*clerk{}, phones: map[string]time.Time{}, refunded: map[string]int64{},
			byNo: map[string]*paper{}, breaks: map[string]string{}, wrong: map[string]int{}, state: domain.NewMerchant(id),
			covers: map[string]*cover{},
		}
		j.shops[e.Stream] = b
	}
	if meta.EffectiveAt.Before(b.at) {
		b.violate("clock", "effective time goes back from %s to %s at revision %d", b.at, meta.EffectiveAt, e.Revision)
	}
	b.at = meta.EffectiveAt
	b.judge(body, meta)
	b.judgeClearance(body, meta)
	b.judgeClaim(body, meta)
	b.judgeReminder(body, meta)
	b.apply(body, meta)
	b.applyClaim(body)
	domain.Apply(b.state, body, meta, e.Revision)
	b.money(e.Revision)
}

// text is one that is counted for a phone.
type text struct {
	challenge string
	at        time.Time
}

// phone: a phone is texted so often an hour and a day, whichever merchants ask.
func (j *judge) phone(stream string, last text) {
	j.texts[stream] = append(j.texts[stream], last)
	hour, day := 0, 0
	for _, t := range j.texts[stream] {
		if last.at.Sub(t.at) < time.Hour {
			hour++
		}
		if last.at.Sub(t.at) < 24*time.Hour {
			day++
		}
	}
	if hour > phoneHourMax || day > phoneDayMax {
		j.w.violate("I4", "%s is texted %d times in an hour, %d in a day", stream, hour, day)
	}
}

func (b *books) violate(invariant, format string, args ...any) {
	b.j.w.violate(invariant, "%s: "+format, append([]any{b.stream}, args...)...)
}

// money: at every prefix the books' sums, the product's sums, and both agree (I1).
func (b *books) money(rev int64) {
	w := &b.state.Wallet
	held, _ := b.sum(func(p *paper) bool { return isOpen(p.state) })
	paid, _ := b.sum(func(p *paper) bool { return p.state == domain.Paid || p.state == domain.Returned })
	returned, _ := b.sum(func(p *paper) bool { return p.state == domain.Returned })
	left := b.credited - b.debited - held - paid + returned
	if left < 0 && !b.overdrawn || held < 0 {
		b.violate("I1", "at revision %d: %d available, %d held", rev, left, held)
	}
	b.overdrawn = left < 0 // until what comes in has settled it
	got := [...]int64{w.Credited, w.Debited, w.Available, w.Held, w.Paid, w.Returned, w.Owed, b.state.Arrears}
	if want := [...]int64{b.credited, b.debited, max(left, 0), held, paid, returned, max(-left, 0), b.arrears}; got != want {
		b.violate("I1", "at revision %d the product's sums are %v, the plain ones %v", rev, got, want)
	}
	if rev%8 == 0 {
		b.check()
	}
}

// check has the product's own assertions looked at.
func (b *books) check() {
	if err := b.state.Check(); err != nil {
		b.violate("I1", "at revision %d: %v", b.state.Rev, err)
	}
}

func isOpen(s domain.PayoutState) bool {
	switch s {
	case domain.Requested, domain.AwaitingSMS, domain.AwaitingApproval, domain.Authorized, domain.Submitted, domain.Unknown:
		return true
	}
	return false
}

// counts tells whether a payout uses up limits: all do but those that came to nothing.
func (p *paper) counts() bool {
	switch p.state {
	case domain.Failed, domain.Cancelled, domain.Rejected, domain.Expired:
		return false
	}
	return true
}

// sum adds up the payouts that count and that are asked for.
func (b *books) sum(asked func(p *paper) bool) (minor int64, n int) {
	for _, p := range b.papers {
		if p.counts() && asked(p) {
			minor += p.minor
			n++
		}
	}
	return minor, n
}

func (b *books) day(t time.Time) string   { return t.In(b.zone).Format(time.DateOnly) }
func (b *books) month(t time.Time) string { return t.In(b.zone).Format("2006-01") }

// inOrder is the merchants' books, always in the same order.
func (j *judge) inOrder() []*books {
	return slices.SortedFunc(maps.Values(j.shops), func(a, b *books) int { return cmp.Compare(a.stream, b.stream) })
}

func (p *paper) String() string { return fmt.Sprintf("payout %s of %d, %s", p.no, p.minor, p.state) }
