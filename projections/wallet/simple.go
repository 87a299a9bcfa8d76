package wallet

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock/localday"
	"github.com/amends-ledger/amends/projections"
)

// simple computes the same tables from a list of movements: every figure is a
// sum over the list, taken anew when it is asked for.
type simple struct {
	wallets   map[[2]string]projections.Event // where the wallet was first seen
	moves     []simpleMove
	debts     []projections.Event
	calendar  localday.Calendar
	shops     map[string]projections.Row
	recovered map[string]projections.Event // the latest dispute that recovered money, by merchant
	breaks    map[[2]string]projections.Row
	breakLog  []projections.Row
	books     []projections.Row
	rails     map[[2]string]bool
	breakIDs  map[[2]string]string // the payout of each break, closed ones included
	accruals  []projections.Row
	live      map[string]bool
	voided    []projections.Row
}

type simpleMove struct {
	at                              projections.Event
	utcOffset                       int64
	day, category, rail, bankDate   string
	kind, payout, ref               string
	money                           domain.Money
	toAvailable, toHeld             int64
	credited, debited, paid, cameIn int64
	toppedUp, recovered, reversed   int64
}

func newSimple() *simple {
	return &simple{
		wallets: map[[2]string]projections.Event{}, shops: map[string]projections.Row{}, recovered: map[string]projections.Event{},
		breaks: map[[2]string]projections.Row{}, rails: map[[2]string]bool{}, breakIDs: map[[2]string]string{}, live: map[string]bool{},
	}
}

func (s *simple) Add(e projections.Event) {
	s.addShop(e)
	if no := payoutOfBreak(e.Body); no != "" {
		s.breakLog = append(s.breakLog, projections.Row{"merchant": e.Merchant, "payout_no": no, "revision": e.Revision})
	}
	if kept := booked(e.Body); kept != nil {
		text, _ := json.Marshal(kept) // it was decoded from JSON
		s.books = append(s.books, projections.Row{
			"merchant": e.Merchant, "type": e.Type, "position": int64(e.Position), "effective_at": e.EffectiveAt.UnixNano(), "actor": e.Actor.String(), "event": string(text),
		})
	}
	add := func(m simpleMove) {
		m.at = e
		m.utcOffset, m.day = s.calendar.Offset(e.Merchant, e.EffectiveAt), s.calendar.Day(e.Merchant, e.EffectiveAt)
		if m.category == "" {
			m.category = m.kind
		}
		if payout, ok := s.breakIDs[[2]string{e.Merchant, m.ref}]; ok && m.credited+m.debited > 0 {
			m.category, m.payout, m.toppedUp, m.reversed = cmp.Or(underBreak[m.category], m.category), payout, 0, 0
		}
		key := [2]string{e.Merchant, string(m.money.Currency)}
		if _, ok := s.wallets[key]; !ok {
			s.wallets[key] = e
		}
		s.moves = append(s.moves, m)
	}
	switch b := e.Body.(type) {
	case domain.MerchantProfileChanged:
		s.calendar.SetZone(e.Merchant, b.Zone, e.EffectiveAt)
	case domain.MerchantRegistered:
		s.calendar.SetZone(e.Merchant, b.Zone, e.EffectiveAt)
		s.wallets[[2]string{e.Merchant, string(b.Currency)}] = e
	case domain.BreakOpened:
		s.breakIDs[[2]string{e.Merchant, b.Break}] = b.Payout
		money := cmp.Or(b.Ours, b.Theirs)
		s.breaks[[2]string{e.Merchant, b.Break}] = projections.Row{
			"merchant": e.Merchant, "break_id": b.Break, "kind": b.Kind, "payout_no": b.Payout, "other_payout_no": b.Other, "currency": string(money.Currency), "amount": money.Minor,
			"opened_at": e.EffectiveAt.UnixNano(), "position": int64(e.Position),
		}
	case domain.PayoutSubmitted:
		s.rails[[2]string{e.Merchant, b.Rail}] = true
	case domain.BreakClosed:
		delete(s.breaks, [2]string{e.Merchant, b.Break})
	case domain.DisputeResolved:
		if b.Recovered != nil {
			s.recovered[e.Merchant] = e
		}
	case domain.TopUpReversed:
		if n := b.Money.Minor; n > 0 {
			add(simpleMove{kind: "debit", category: "reversal", ref: b.Reference, money: b.Money, toAvailable: -n, debited: n, reversed: n})
		}
	case domain.WalletCredited:
		n := b.Money.Minor
		if d, ok := s.recovered[e.Merchant]; ok && d.Revision == e.Revision-1 {
			payout := d.Body.(domain.DisputeResolved).Payout
			add(simpleMove{kind: "credit", category: "recovered", payout: payout, ref: b.Reference, money: b.Money, toAvailable: n, credited: n, recovered: n})
			return
		}
		add(simpleMove{kind: "credit", category: "top_up", rail: railOfBooking(&e), ref: b.Reference, money: b.Money, toAvailable: n, credited: n, toppedUp: n})
	case domain.WalletDebited:
		n := b.Money.Minor
		if b.Payout != "" {
			add(simpleMove{kind: "debit", category: "recovery_reversal", payout: b.Payout, ref: b.Reference, money: b.Money, toAvailable: -n, debited: n, recovered: -n})
			return
		}
		add(simpleMove{kind: "debit", category: "withdrawal", rail: railOfBooking(&e), ref: b.Reference, money: b.Money, toAvailable: -n, debited: n})
	case domain.PayoutRequested:
		n := b.Money.Minor
		add(simpleMove{kind: "hold", payout: b.Payout, money: b.Money, toAvailable: -n, toHeld: n})
	case domain.PayoutPaid:
		n := b.Money.Minor
		if b.After != "" && b.After.GaveBack() {
			add(simpleMove{kind: "retake", category: "paid", rail: b.Rail, payout: b.Payout, ref: b.RailID, money: b.Money, toAvailable: -n, paid: n})
			return
		}
		add(simpleMove{kind: "pay", category: "paid", rail: b.Rail, payout: b.Payout, ref: b.RailID, money: b.Money, toHeld: -n, paid: n})
	case domain.PayoutFailed:
		n := b.Money.Minor
		add(simpleMove{kind: "release", payout: b.Payout, money: b.Money, toAvailable: n, toHeld: -n})
	case domain.PayoutCancelled:
		n := b.Money.Minor
		add(simpleMove{kind: "release", payout: b.Payout, money: b.Money, toAvailable: n, toHeld: -n})
	case domain.PayoutRejected:
		n := b.Money.Minor
		add(simpleMove{kind: "release", payout: b.Payout, money: b.Money, toAvailable: n, toHeld: -n})
	case domain.PayoutExpired:
		n := b.Money.Minor
		add(simpleMove{kind: "release", payout: b.Payout, money: b.Money, toAvailable: n, toHeld: -n})
	case domain.RailWentLive:
		s.live[b.Merchant] = true
	case domain.PayoutVoided:
		s.void(e, b)
	case domain.PayoutReturned:
		n := b.Money.Minor
		add(simpleMove{kind: "return", category: "returned", rail: b.Rail, bankDate: b.BankDate, payout: b.Payout, ref: b.RailID, money: b.Money, toAvailable: n, cameIn: n})
	case domain.ReturnReversed:
		n := b.Money.Minor
		add(simpleMove{kind: "retake", category: "return_reversal", rail: b.Rail, payout: b.Payout, money: b.Money, toAvailable: -n, cameIn: -n})
	case domain.WalletAdjusted:
		category := b.Category
		if b.Reverses != "" {
			category = b.Reverses + "_reversal"
		}
		switch n := b.Money.Minor; b.Category {
		case "fee", "overpayment", "loss":
			add(simpleMove{kind: "debit", category: category, ref: b.Reference, money: b.Money, toAvailable: -n, debited: n})
		case "write_off":
			s.accrue(e, category, b.Reference, string(b.Money.Currency), n)
		default:
			add(simpleMove{kind: "credit", category: category, ref: b.Reference, money: b.Money, toAvailable: n, credited: n})
		}
	case domain.ArrearsRecorded:
		s.accrue(e, "arrears", b.Reference, string(b.Money.Currency), b.Money.Minor)
		s.debts = append(s.debts, e)
	case domain.ArrearsCleared:
		if owed := s.arrears()[e.Merchant]; owed != nil {
			s.accrue(e, "arrears_cleared", b.Reference, owed["currency"].(string), owed["amount"].(int64))
		}
		s.debts = append(s.debts, e)
	}
}

// void repeats the movement that an event takes back, with the opposite signs. It is the payout's newest
// that is left.
func (s *simple) void(e projections.Event, b domain.PayoutVoided) {
	if b.State != "" {
		s.voided = append(s.voided, projections.Row{"voided_no": b.Payout, "merchant": e.Merchant, "position": int64(e.Position)})
	}
	takenBack := 0
	for _, m := range slices.Backward(s.moves) {
		switch {
		case m.payout != b.Payout || m.kind == "hold" || m.kind == "release" || !slices.Contains(payoutCategories, m.category):
		case m.money.Minor < 0:
			takenBack++
		case takenBack > 0:
			takenBack--
		default:
			s.moves = append(s.moves, simpleMove{
				at: e, utcOffset: s.calendar.Offset(e.Merchant, e.EffectiveAt), day: m.day, category: m.category, rail: m.rail,
				kind: strings.Replace(m.kind, "pay", "retake", 1), payout: m.payout, money: domain.Money{Minor: -m.money.Minor, Currency: m.money.Currency},
				toAvailable: -m.toAvailable - m.toHeld, credited: -m.credited, debited: -m.debited, paid: -m.paid, cameIn: -m.cameIn, recovered: -m.recovered,
			})
			return
		}
	}
}

// simulatedRows sums the movements of the sandbox rail.
func (s *simple) simulatedRows() []projections.Row {
	sums := map[string]projections.Row{}
	for _, m := range s.moves {
		if m.rail != "sandbox" && m.at.Type != domain.TypeName(domain.PayoutVoided{}) {
			continue
		}
		amount, _ := sums[m.at.Merchant]["amount"].(int64)
		if m.rail == "sandbox" {
			amount += m.toAvailable + m.toHeld
		}
		latest, _ := sums[m.at.Merchant]["latest_at"].(int64)
		withdrawn, _ := sums[m.at.Merchant]["withdrawn"].(int64)
		if m.category == "withdrawal" {
			withdrawn = 1
		}
		sums[m.at.Merchant] = projections.Row{
			"merchant": m.at.Merchant, "withdrawn": withdrawn, "amount": amount, "latest_at": max(latest, m.at.EffectiveAt.UnixNano()),
		}
	}
	return slices.Collect(maps.Values(sums))
}

func (s *simple) accrue(e projections.Event, category, reference, currency string, minor int64) {
	s.accruals = append(s.accruals, projections.Row{
		"merchant": e.Merchant, "position": int64(e.Position), "category": category, "currency": currency, "amount": minor, "reference": reference,
		"effective_at": e.EffectiveAt.UnixNano(), "utc_offset": s.calendar.Offset(e.Merchant, e.EffectiveAt), "day": s.calendar.Day(e.Merchant, e.EffectiveAt),
	})
}

// addShop keeps the newest word on each merchant.
func (s *simple) addShop(e projections.Event) {
	set := func(columns projections.Row) {
		if s.shops[e.Merchant] == nil {
			s.shops[e.Merchant] = projections.Row{"merchant": e.Merchant, "name": "", "service": "none", "policy": "", "words": domain.FoldWord(e.Merchant) + " "}
		}
		maps.Copy(s.shops[e.Merchant], columns)
	}
	called := func(p domain.Profile) {
		set(projections.Row{"name": p.Name, "policy": p.Policy, "words": domain.FoldWord(e.Merchant) + " " + domain.FoldWord(p.Name)})
	}
	switch b := e.Body.(type) {
	case domain.MerchantRegistered:
		called(b.Profile)
	case domain.MerchantProfileChanged:
		called(b.Profile)
	case domain.ServiceOpened:
		set(projections.Row{"service": "open"})
	case domain.ServiceSuspended:
		set(projections.Row{"service": "suspended"})
	case domain.ServiceResumed:
		set(projections.Row{"service": "open"})
	case domain.ServiceClosed:
		set(projections.Row{"service": "closed"})
	}
}

func (s *simple) Rows() map[string][]projections.Row {
	out := map[string][]projections.Row{}
	add := func(table string, r projections.Row) { out[table] = append(out[table], r) }
	instant := func(e projections.Event) any { return e.EffectiveAt.UnixNano() }

	for _, row := range s.breakLog {
		add("wallet_break_events", row)
	}
	balances := map[[2]string]projections.Row{}
	for key, first := range s.wallets {
		balances[key] = projections.Row{
			"merchant": key[0], "currency": key[1], "available": int64(0), "held": int64(0), "credited": int64(0),
			"debited": int64(0), "paid": int64(0), "returned": int64(0), "entries": int64(0), "owed": int64(0),
			"recovered": int64(0), "reversed": int64(0), "arrears": int64(0), "topped_up": int64(0),
			"revision": first.Revision, "position": int64(first.Position), "effective_at": instant(first),
		}
	}
	open := map[string]simpleMove{}
	for _, m := range s.moves {
		r := balances[[2]string{m.at.Merchant, string(m.money.Currency)}]
		plus := func(column string, n int64) { r[column] = r[column].(int64) + n }
		if left := r["available"].(int64) - r["owed"].(int64) + m.toAvailable; left < 0 {
			r["available"], r["owed"] = int64(0), -left
		} else {
			r["available"], r["owed"] = left, int64(0)
		}
		plus("held", m.toHeld)
		plus("credited", m.credited)
		plus("debited", m.debited)
		plus("paid", m.paid)
		plus("returned", m.cameIn)
		plus("topped_up", m.toppedUp)
		plus("recovered", m.recovered)
		plus("reversed", m.reversed)
		plus("entries", 1)
		r["revision"], r["position"], r["effective_at"] = m.at.Revision, int64(m.at.Position), instant(m.at)
		add("wallet_entries", projections.Row{
			"position": int64(m.at.Position), "merchant": m.at.Merchant, "currency": string(m.money.Currency),
			"kind": m.kind, "amount": m.money.Minor, "available": r["available"], "held": r["held"],
			"payout_no": m.payout, "reference": m.ref, "effective_at": instant(m.at),
			"recorded_at": m.at.RecordedAt.UnixNano(), "revision": m.at.Revision, "utc_offset": m.utcOffset, "owed": r["owed"],
			"day": m.day, "category": m.category, "rail": m.rail, "bank_date": m.bankDate,
		})
		switch m.kind {
		case "hold":
			open[m.payout] = m
		case "pay", "release":
			delete(open, m.payout)
		}
	}
	for _, r := range balances {
		add("wallet_balances", r)
	}
	for _, r := range s.breaks {
		add("wallet_open_breaks", r)
	}
	for _, r := range s.books {
		add("wallet_books", r)
	}
	for _, r := range s.accruals {
		add("wallet_accruals", r)
	}
	for key, payout := range s.breakIDs {
		add("wallet_break_ids", projections.Row{"merchant": key[0], "break_id": key[1], "payout_no": payout})
	}
	for used := range s.rails {
		add("wallet_rails", projections.Row{"merchant": used[0], "rail": used[1]})
	}
	for _, r := range s.shops {
		add("wallet_shops", r)
	}
	for _, row := range s.calendar.Rows() {
		add("wallet_merchants", row)
	}
	for payout, m := range open {
		add("wallet_holds", projections.Row{
			"payout_no": payout, "merchant": m.at.Merchant, "currency": string(m.money.Currency),
			"amount": m.money.Minor, "since": instant(m.at), "position": int64(m.at.Position),
		})
	}
	for _, r := range s.arrears() {
		add("wallet_arrears", r)
		balances[[2]string{r["merchant"].(string), r["currency"].(string)}]["arrears"] = r["amount"]
	}
	for merchant, e := range s.recovered {
		add("wallet_last_recovery", projections.Row{"merchant": merchant, "payout_no": e.Body.(domain.DisputeResolved).Payout, "revision": e.Revision})
	}
	for merchant := range s.live {
		add("wallet_live", projections.Row{"merchant": merchant})
	}
	out["wallet_voided"], out["wallet_simulated"] = s.voided, s.simulatedRows()
	out["wallet_days"] = sumsByDay(slices.Concat(out["wallet_entries"], s.accruals))
	return out
}

func sumsByDay(booked []projections.Row) (rows []projections.Row) {
	sums := map[[5]any]int64{}
	for _, r := range booked {
		if r["kind"] != "hold" && r["kind"] != "release" {
			sums[[5]any{r["merchant"], r["day"], r["currency"], r["category"], cmp.Or(r["rail"], "")}] += r["amount"].(int64)
		}
	}
	for k, amount := range sums {
		rows = append(rows, projections.Row{"merchant": k[0], "day": k[1], "currency": k[2], "category": k[3], "rail": k[4], "amount": amount})
	}
	return rows
}

func (s *simple) arrears() map[string]projections.Row {
	rows := map[string]projections.Row{}
	for _, e := range s.debts {
		r := rows[e.Merchant]
		switch b := e.Body.(type) {
		case domain.ArrearsRecorded:
			if r == nil {
				r = projections.Row{"merchant": e.Merchant, "currency": string(b.Money.Currency), "amount": int64(0)}
				rows[e.Merchant] = r
			}
			r["amount"], r["reference"] = r["amount"].(int64)+b.Money.Minor, b.Reference
		case domain.ArrearsCleared:
			if r == nil {
				continue // nothing was owed
			}
			r["amount"], r["reference"] = int64(0), b.Reference
		}
		r["changed_at"], r["position"] = e.EffectiveAt.UnixNano(), int64(e.Position)
	}
	return rows
}
