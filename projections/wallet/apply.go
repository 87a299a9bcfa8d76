package wallet

import (
	"cmp"
	"fmt"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
)

type balanceKey struct{ merchant, currency string }

type writer struct {
	balances   *projections.Table[balanceKey, Balance]
	entries    *projections.Log[Entry]
	holds      *projections.Table[string, Reservation]
	arrears    *projections.Table[string, Debt]
	calendar   *projections.Calendar
	shops      *projections.Table[string, shop]
	recoveries *projections.Table[string, recovery]
	breaks     *projections.Table[breakKey, OpenBreak]
	breakLog   *projections.Log[breakEvent]
	books      *projections.Log[bookRow]
	rails      *projections.Table[usedRail, usedRail]
	accruals   *projections.Log[Entry]
	allBreaks  *projections.Table[breakKey, knownBreak]
	days       *projections.Table[dayKey, daySum]
	simulated  *projections.Table[string, simulatedSum]
	live       *projections.Table[string, string]
	voided     *projections.Log[voidedPayout]
	unsummed   []daySum // what the batch adds to days
}

func newWriter() *writer {
	byText := func(k string) []any { return []any{k} }
	return &writer{
		balances: projections.NewTable(balances, (*Balance).fields, balances.Key,
			func(k balanceKey) []any { return []any{k.merchant, k.currency} }),
		entries:    projections.NewLog(entries, (*Entry).fields),
		holds:      projections.NewTable(holds, (*Reservation).fields, holds.Key, byText),
		arrears:    projections.NewTable(arrears, (*Debt).fields, arrears.Key, byText),
		calendar:   projections.NewCalendar(merchants),
		shops:      projections.NewTable(shops, (*shop).fields, shops.Key, byText),
		recoveries: projections.NewTable(recoveries, (*recovery).fields, recoveries.Key, byText),
		breaks: projections.NewTable(openBreaks, (*OpenBreak).fields, openBreaks.Key,
			func(k breakKey) []any { return []any{k.merchant, k.id} }),
		breakLog: projections.NewLog(breakEvents, (*breakEvent).fields),
		books:    projections.NewLog(books, (*bookRow).fields),
		rails: projections.NewTable(usedRails, (*usedRail).fields, usedRails.Key,
			func(k usedRail) []any { return []any{k.merchant, k.rail} }),
		days:      projections.NewTable(days, (*daySum).fields, days.Key, dayKey.args),
		accruals:  projections.NewLog(accruals, accrualFields),
		simulated: projections.NewTable(simulatedSums, (*simulatedSum).fields, simulatedSums.Key, byText),
		live:      projections.NewTable(liveMerchants, oneText, liveMerchants.Key, byText),
		voided:    projections.NewLog(voidedPayouts, (*voidedPayout).fields),
		allBreaks: projections.NewTable(allBreaks, (*knownBreak).fields, allBreaks.Key,
			func(k breakKey) []any { return []any{k.merchant, k.id} }),
	}
}

func (w *writer) Caches() []projections.Cache {
	return []projections.Cache{
		w.balances, w.entries, w.holds, w.arrears, w.calendar, w.shops, w.recoveries, w.breaks, w.breakLog, w.books, w.rails, w.accruals, w.allBreaks, w.days,
		w.simulated, w.live, w.voided,
	}
}

func (w *writer) Apply(tx *projections.Tx, events []projections.Event) error {
	w.unsummed = w.unsummed[:0]
	for i := range events {
		w.want(&events[i])
	}
	if err := w.holds.Load(tx); err != nil {
		return err
	}
	if err := w.arrears.Load(tx); err != nil {
		return err
	}
	if err := w.calendar.Load(tx); err != nil {
		return err
	}
	if err := w.shops.Load(tx); err != nil {
		return err
	}
	if err := w.breaks.Load(tx); err != nil {
		return err
	}
	if err := w.allBreaks.Load(tx); err != nil {
		return err
	}
	if err := w.rails.Load(tx); err != nil {
		return err
	}
	if err := w.recoveries.Load(tx); err != nil {
		return err
	}
	if err := w.live.Load(tx); err != nil {
		return err
	}
	// ArrearsCleared names no currency, so its balance is known only once the arrears are loaded.
	for i := range events {
		if _, ok := events[i].Body.(domain.ArrearsCleared); ok {
			if d := w.arrears.Get(events[i].Merchant); d != nil {
				w.balances.Want(balanceKey{d.Merchant, d.Currency})
			}
		}
	}
	if err := w.balances.Load(tx); err != nil {
		return err
	}
	for i := range events {
		if err := w.apply(&events[i]); err != nil {
			return err
		}
	}
	if err := w.sumSimulated(tx); err != nil {
		return err
	}
	return w.sumDays(tx)
}

func (w *writer) want(e *projections.Event) {
	w.calendar.Want(e.Merchant)
	balance := func(m domain.Money) { w.balances.Want(balanceKey{e.Merchant, string(m.Currency)}) }
	booking := func(m domain.Money, reference string) {
		balance(m)
		w.allBreaks.Want(breakKey{e.Merchant, reference})
	}
	switch b := e.Body.(type) {
	case domain.MerchantRegistered:
		w.balances.Want(balanceKey{e.Merchant, string(b.Currency)})
		w.shops.Want(e.Merchant)
	case domain.MerchantProfileChanged, domain.ServiceOpened, domain.ServiceSuspended, domain.ServiceResumed, domain.ServiceClosed:
		w.shops.Want(e.Merchant)
	case domain.BreakOpened:
		w.allBreaks.Want(breakKey{e.Merchant, b.Break})
		w.breaks.Want(breakKey{e.Merchant, b.Break})
	case domain.BreakClosed:
		w.breaks.Want(breakKey{e.Merchant, b.Break})
	case domain.PayoutSubmitted:
		w.rails.Want(usedRail{e.Merchant, b.Rail})
	case domain.DisputeResolved:
		w.recoveries.Want(e.Merchant)
	case domain.WalletCredited:
		booking(b.Money, b.Reference)
		w.recoveries.Want(e.Merchant)
	case domain.TopUpReversed:
		booking(b.Money, b.Reference)
	case domain.WalletDebited:
		booking(b.Money, b.Reference)
	case domain.WalletAdjusted:
		booking(b.Money, b.Reference)
	case domain.ArrearsRecorded:
		balance(b.Money)
		w.arrears.Want(e.Merchant)
	case domain.ArrearsCleared:
		w.arrears.Want(e.Merchant)
	case domain.PayoutRequested:
		balance(b.Money)
		w.holds.New(b.Payout)
	case domain.RailWentLive:
		w.live.Want(b.Merchant)
	default:
		effect := domain.EffectOf(e.Body)
		if effect.Category != "" {
			balance(effect.Net)
		}
		if endsHold(&effect) {
			balance(effect.Released)
			w.holds.Want(effect.Payout)
		}
	}
}

// movement is what an event contributes to an Entry.
type movement struct {
	category                          string
	money                             domain.Money
	payout, reference, rail, bankDate string
	retake                            bool   // a payment whose hold was released earlier
	day                               string // if it is not the event's
}

func endsHold(effect *domain.Effect) bool { return effect.Released != domain.Money{} }

// applyEffect books what an event does to its payout. A voided entry is repeated with a negative
// amount, so that every sum by day and category loses it.
func (w *writer) applyEffect(e *projections.Event) error {
	effect := domain.EffectOf(e.Body)
	m := movement{category: effect.Category, money: effect.Booked(), payout: effect.Payout, rail: effect.Rail, day: effect.Day}
	switch b := e.Body.(type) {
	case domain.PayoutPaid:
		m.reference = b.RailID
	case domain.PayoutReturned:
		m.reference, m.bankDate = b.RailID, b.BankDate
	}
	switch {
	case effect.Is(domain.EffectUnpaid):
		m.category, m.money = CategoryRelease, effect.Released
		return w.settle(e, m)
	case endsHold(&effect):
		return w.settle(e, m)
	case effect.Category != "":
		m.retake = effect.Category == CategoryPaid
		return w.move(e, m)
	}
	return nil
}

func (w *writer) apply(e *projections.Event) error {
	w.calendar.Observe(e)
	w.observe(e)
	w.applyBreak(e)
	if err := w.applyBooks(e); err != nil {
		return err
	}
	switch b := e.Body.(type) {
	case domain.MerchantRegistered:
		k := balanceKey{e.Merchant, string(b.Currency)}
		w.balances.Insert(k, Balance{
			Merchant: k.merchant, Currency: k.currency,
			Revision: e.Revision, Position: int64(e.Position), EffectiveAt: projections.InstantOf(e.EffectiveAt),
		})
	case domain.DisputeResolved: // the next event credits its money
		if b.Recovered != nil {
			*w.recoveries.Ensure(e.Merchant, recovery{}) = recovery{e.Merchant, b.Payout, e.Revision}
		}
	case domain.WalletCredited:
		credit := movement{category: CategoryTopUp, money: b.Money, reference: b.Reference, rail: railOfBooking(e)}
		if r := w.recoveries.Get(e.Merchant); r != nil && r.Revision+1 == e.Revision {
			credit.category, credit.payout = CategoryRecovered, r.Payout
		}
		return w.book(e, credit)
	case domain.TopUpReversed:
		if b.Money.Minor > 0 {
			return w.book(e, movement{category: CategoryReversal, money: b.Money, reference: b.Reference})
		}
	case domain.WalletDebited:
		debit := movement{category: CategoryWithdrawal, money: b.Money, payout: b.Payout, reference: b.Reference, rail: railOfBooking(e)}
		if b.Payout != "" {
			debit.category = CategoryRecoveryReversal
		}
		return w.book(e, debit)
	case domain.WalletAdjusted:
		category := b.Category
		if b.Reverses != "" {
			category = b.Reverses + reversal
		}
		if b.Category == domain.AdjustWriteOff {
			return w.accrue(e, category, b.Money, b.Reference)
		}
		return w.book(e, movement{category: category, money: b.Money, reference: b.Reference})
	case domain.ArrearsRecorded:
		d := w.arrears.Ensure(e.Merchant, Debt{Merchant: e.Merchant, Currency: string(b.Money.Currency)})
		d.Amount += b.Money.Minor
		w.noteArrears(e, d, b.Reference)
		return w.accrue(e, CategoryArrears, b.Money, b.Reference)
	case domain.ArrearsCleared:
		if d := w.arrears.Change(e.Merchant); d != nil {
			cleared := domain.Money{Minor: d.Amount, Currency: domain.Currency(d.Currency)}
			d.Amount = 0
			w.noteArrears(e, d, b.Reference)
			return w.accrue(e, CategoryArrearsCleared, cleared, b.Reference)
		}
	case domain.PayoutRequested:
		return w.reserve(e, b.Payout, b.Money)
	case domain.RailWentLive:
		w.live.Insert(b.Merchant, b.Merchant)
	case domain.PayoutVoided:
		if b.State != "" {
			w.voided.Add(voidedPayout{b.Payout, e.Merchant, int64(e.Position)})
		}
		return w.applyEffect(e)
	default:
		return w.applyEffect(e)
	}
	return nil
}

// noteArrears records a change of d, and copies its amount to the balance.
func (w *writer) noteArrears(e *projections.Event, d *Debt, reference string) {
	w.balances.Ensure(balanceKey{d.Merchant, d.Currency}, Balance{Merchant: d.Merchant, Currency: d.Currency}).Arrears = d.Amount
	d.Reference, d.ChangedAt, d.Position = reference, projections.InstantOf(e.EffectiveAt), int64(e.Position)
}

func (w *writer) reserve(e *projections.Event, payout string, m domain.Money) error {
	added := w.holds.Insert(payout, Reservation{
		Payout: payout, Merchant: e.Merchant, Currency: string(m.Currency), Amount: m.Minor,
		Since: projections.InstantOf(e.EffectiveAt), Position: int64(e.Position),
	})
	if !added {
		return fmt.Errorf("payout %s already has a hold", payout)
	}
	return w.move(e, movement{category: CategoryHold, money: m, payout: payout})
}

// settle ends a hold. It must be the same merchant's and of the same amount:
// else money would appear or vanish here.
func (w *writer) settle(e *projections.Event, end movement) error {
	h := w.holds.Get(end.payout)
	if h == nil || h.Merchant != e.Merchant {
		return fmt.Errorf("payout %s has no hold on the wallet of merchant %q", end.payout, e.Merchant)
	}
	if h.Amount != end.money.Minor || h.Currency != string(end.money.Currency) {
		return fmt.Errorf("payout %s holds %d minor units of %s, not %s", end.payout, h.Amount, h.Currency, end.money)
	}
	w.holds.Delete(end.payout)
	return w.move(e, end)
}

// move changes a balance and writes the entry of it.
func (w *writer) move(e *projections.Event, of movement) error {
	kind, m := kinds[of.category], of.money
	if of.retake {
		kind = Retake
	}
	k := balanceKey{e.Merchant, string(m.Currency)}
	b := w.balances.Ensure(k, Balance{Merchant: k.merchant, Currency: k.currency})
	left := b.Available - b.Owed
	switch kind {
	case Credit:
		left += m.Minor
		b.Credited += m.Minor
	case Debit:
		left -= m.Minor
		b.Debited += m.Minor
	case Hold:
		left -= m.Minor
		b.Held += m.Minor
	case Release:
		b.Held -= m.Minor
		left += m.Minor
	case Pay:
		b.Held -= m.Minor
		b.Paid += m.Minor
	case Retake:
		left -= m.Minor
		if of.category == CategoryReturnReversal {
			b.Returned -= m.Minor
		} else {
			b.Paid += m.Minor
		}
	case Return:
		left += m.Minor
		b.Returned += m.Minor
	}
	switch of.category {
	case CategoryRecovered:
		b.Recovered += m.Minor
	case CategoryRecoveryReversal:
		b.Recovered -= m.Minor
	case CategoryTopUp:
		b.ToppedUp += m.Minor
	case CategoryReversal:
		b.Reversed += m.Minor
	}
	if left < 0 && (of.category == CategoryWithdrawal || kind == Hold && !isRecovered(e)) || b.Held < 0 {
		return fmt.Errorf("%s of %s leaves merchant %q with available %d and held %d", kind, m, e.Merchant, left, b.Held)
	}
	offset, err := w.calendar.Offset(e)
	if err != nil {
		return err
	}
	day, err := w.calendar.Day(e)
	if err != nil {
		return err
	}
	day = cmp.Or(of.day, day)
	b.Available, b.Owed = max(left, 0), max(-left, 0)
	b.Entries++
	b.Revision, b.Position, b.EffectiveAt = e.Revision, int64(e.Position), projections.InstantOf(e.EffectiveAt)
	if kind != Hold && kind != Release {
		w.unsummed = append(w.unsummed, daySum{dayKey{k.merchant, day, k.currency, of.category, of.rail}, m.Minor, b.EffectiveAt})
	}
	w.entries.Add(Entry{
		Position: b.Position, Merchant: k.merchant, Currency: k.currency, Kind: kind, Amount: m.Minor,
		Available: b.Available, Held: b.Held, Payout: of.payout, Reference: of.reference,
		EffectiveAt: b.EffectiveAt, RecordedAt: projections.InstantOf(e.RecordedAt), Revision: e.Revision, UTCOffset: offset,
		Owed: b.Owed, Day: day, Category: of.category, Rail: of.rail, BankDate: of.bankDate,
	})
	return nil
}

// isRecovered reports whether e books a payout that a restore lost. Its money has gone, so it may overdraw the wallet.
func isRecovered(e *projections.Event) bool {
	requested, ok := e.Body.(domain.PayoutRequested)
	return ok && requested.Confirm == domain.ConfirmRecovered
}
