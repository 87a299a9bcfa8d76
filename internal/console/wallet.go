package console

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// walletHandler is the money that payouts are made of: what there is, what open payouts hold,
// what is owed, and every movement.
var walletHandler = handler{
	of: &walletPage, actions: []string{"credit", "debit", "reverse", "owe", "clear"},
	get: showWallet,
	post: func(v *visit) (any, error) {
		err := bookMoney(v)
		if err == nil {
			return v.goTo(Root + "/wallet")
		}
		view, failed := showWallet(v)
		if failed != nil {
			return nil, err
		}
		return view, err
	},
}

const entriesShown = 50

type walletView struct {
	Form                     *form
	Available, Held, Arrears types.Money
	Owed                     *types.Money
	Owes                     bool // arrears block payouts
	OpenPayouts              int
	Refused                  int // see countRefused
	Kinds                    []choice
	Kind, Month              string
	Entries                  []entryRow
	Pager                    *pager
	Head                     *tableHead
	Past                     bool // the person may look at earlier times
	Books                    bool // the person may book money that came or went
	Booking                  bool // the form for that is open
	TopUp                    bool // and offers only a top-up
}

// entryRow is a movement.
type entryRow struct {
	types.Entry
	// Balance includes held money, so that it changes by the amount of each row of a list without holds.
	Balance types.Sum
	At      *moment
	Href    string
	Payout  *types.Payout // nil if there is none, or the user may not see it
	In      bool
	Out     bool
}

// entryKinds are groups of movements, in the order of the tabs. Holds move no money in or out, and
// have a tab of their own, so that a payout is one row in the others.
var entryKinds = []struct {
	name  string
	kinds []string
}{
	{"", []string{"credit", "return", "pay", "retake", "debit"}},
	{"in", []string{"credit", "return"}},
	{"out", []string{"pay", "retake", "debit"}},
	{"holds", []string{"hold", "release"}},
}

func showWallet(v *visit) (any, error) {
	about := v.about
	view := &walletView{
		Form: v.newForm(), Available: about.Available, Held: about.Held, Arrears: about.Arrears, Owed: about.Owed, Owes: !isZero(about.Arrears), OpenPayouts: about.OpenPayouts,
		Kind: v.URL.Query().Get("kind"), Month: strings.TrimSpace(v.URL.Query().Get("month")), Past: v.can("get-past"), Books: v.can("credit-wallet"),
		Booking: v.URL.Query().Has("book"), TopUp: v.URL.Query().Get("book") == "credit",
	}
	filter := client.EntryFilter{On: client.Days{Month: view.Month}, Kinds: entryKinds[0].kinds, Totals: true}
	for _, k := range entryKinds {
		q := v.listQuery()
		q.Set("kind", k.name)
		if k.name == "" {
			q.Del("kind")
		}
		view.Kinds = append(view.Kinds, choice{v.say("wallet.kind." + k.name), v.URL.Path + "?" + q.Encode(), view.Kind == k.name})
		if view.Kind == k.name {
			filter.Kinds = k.kinds
		}
	}
	page, err := v.merchant.WalletEntriesPage(v.Context(), filter, client.Page{Limit: entriesShown, Cursor: v.URL.Query().Get("cursor")})
	if err != nil {
		return view, err
	}
	view.Pager, view.Refused = v.newPager(page.Next), countRefused(v)
	// Holds and releases move no money in or out, so they have no sum.
	view.Head = totalsHead(v, page.Totals, []sumOf{{"wallet.kind.in", entryKinds[1].kinds}, {"wallet.kind.out", entryKinds[2].kinds}})
	view.Head.Export = newExportForm(v, "wallet", hidden{"month", view.Month}, hidden{"kind", strings.Join(filter.Kinds, " ")})
	payouts := payoutsOfEntries(v, page.Entries)
	for _, e := range page.Entries {
		balance := minorOf(types.Sum(e.Available)) + minorOf(types.Sum(e.Held))
		if e.Owed != nil {
			balance -= minorOf(types.Sum(*e.Owed))
		}
		row := entryRow{Entry: e, Payout: payouts[e.PayoutNo], At: on(v.at(e.EffectiveAt), e.Day), Balance: sumIn(balance, e.Money.Currency)}
		switch e.Kind {
		case "credit", "return", "release":
			row.In = true
		case "debit", "hold", "pay", "retake":
			row.Out = true
		}
		if e.PayoutNo != "" {
			row.Href = Root + "/records/" + escape(e.PayoutNo)
		}
		view.Entries = append(view.Entries, row)
	}
	return view, nil
}

// payoutsOfEntries reads the payouts of a page of entries in one call, by number.
func payoutsOfEntries(v *visit, entries []types.Entry) map[string]*types.Payout {
	var filter client.PayoutFilter
	for _, e := range entries {
		if e.PayoutNo != "" {
			filter.PayoutNos = append(filter.PayoutNos, e.PayoutNo)
		}
	}
	if len(filter.PayoutNos) == 0 || !v.can("list-payouts") {
		return nil
	}
	page, _ := v.merchant.PayoutsPage(v.Context(), filter, client.Page{Limit: entriesShown}) // the balance matters more than the orders
	payouts := map[string]*types.Payout{}
	for _, p := range page.Payouts {
		payouts[p.PayoutNo] = &p
	}
	return payouts
}

// bookMoney books what a platform says of money that came, went or is owed.
func bookMoney(v *visit) error {
	m, ctx, key, reference := v.merchant, v.Context(), v.key(""), strings.TrimSpace(v.PostFormValue("reference"))
	c := confirmation{Action: v.action(), Facts: []keyValue{v.entered("wallet.reference", "reference")}, Danger: v.action() != "credit" && v.action() != "clear"}
	if v.action() == "clear" {
		c.Amount = &v.about.Arrears
		if err := v.confirm(c); err != nil && !isZero(v.about.Arrears) { // a repetition finds none left
			return err
		}
		answer, err := m.ClearArrears(ctx, reference, key)
		if err == nil && !slices.ContainsFunc(answer.Value.Events, func(e types.Event) bool { return e.Type == domain.TypeName(domain.ArrearsCleared{}) }) {
			return v.wrong("wallet.clear.none")
		}
		return checkBooked(v, answer, err)
	}
	amount, err := money(v, v.PostFormValue("amount"))
	if err != nil {
		return err
	}
	c.Amount = &amount
	if v.action() == "debit" && amount == v.about.Available {
		c.Warning = leavingWarning(v)
	}
	if err := v.confirm(c); err != nil {
		return err
	}
	movement := types.Movement{Money: amount, Reference: reference}
	var answer client.Answer[types.Changed]
	switch v.action() {
	case "credit":
		answer, err = m.Credit(ctx, movement, key)
	case "debit":
		answer, err = m.Debit(ctx, movement, key)
	case "reverse":
		answer, err = m.ReverseTopUp(ctx, types.Reversal{Money: amount, Reference: reference}, key)
	case "owe":
		answer, err = m.RecordArrears(ctx, movement, key)
	default:
		err = v.wrong("problem.action")
	}
	return checkBooked(v, answer, err)
}
