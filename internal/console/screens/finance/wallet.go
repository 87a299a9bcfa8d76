package finance

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/eventlog/commandid"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// walletHandler is the money that payouts are made of: what there is, what open payouts hold,
// what is owed, and every movement.
var walletHandler = shell.Handler{
	Of: &shell.WalletPage, Actions: []string{"credit", "debit", "reverse", "owe", "clear"},
	Get: showWallet,
	Post: func(v *shell.Visit) (any, error) {
		err := bookMoney(v)
		if err == nil {
			return v.GoTo(shell.Root + "/wallet")
		}
		return parts.OrShow(v, showWallet)(nil, err)
	},
}

const entriesShown = 50

type walletView struct {
	Form                     *display.Form
	Available, Held, Arrears types.Money
	Owed                     *types.Money
	Owes                     bool // arrears block payouts
	OpenPayouts              int
	Refused                  int // see countRefused
	Kinds                    []display.Choice
	Kind, Month              string
	Entries                  []entryRow
	Pager                    *display.Pager
	Head                     *display.TableHead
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
	At      *shell.Moment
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

func showWallet(v *shell.Visit) (any, error) {
	about := v.About
	view := &walletView{
		Form: v.NewForm(), Available: about.Available, Held: about.Held, Arrears: about.Arrears, Owed: about.Owed, Owes: !display.IsZero(about.Arrears), OpenPayouts: about.OpenPayouts,
		Kind: v.URL.Query().Get("kind"), Month: strings.TrimSpace(v.URL.Query().Get("month")), Past: v.Can("get-past"), Books: v.Can("credit-wallet"),
		Booking: v.URL.Query().Has("book"), TopUp: v.URL.Query().Get("book") == "credit",
	}
	filter := client.EntryFilter{On: client.Days{Month: view.Month}, Kinds: entryKinds[0].kinds, Totals: true}
	for _, k := range entryKinds {
		q := v.ListQuery()
		q.Set("kind", k.name)
		if k.name == "" {
			q.Del("kind")
		}
		view.Kinds = append(view.Kinds, display.Choice{Name: v.Say("wallet.kind." + k.name), Href: v.URL.Path + "?" + q.Encode(), Here: view.Kind == k.name})
		if view.Kind == k.name {
			filter.Kinds = k.kinds
		}
	}
	page, err := v.Merchant.WalletEntriesPage(v.Context(), filter, client.Page{Limit: entriesShown, Cursor: v.URL.Query().Get("cursor")})
	if err != nil {
		return view, err
	}
	view.Pager, view.Refused = v.NewPager(page.Next), countRefused(v)
	// Holds and releases move no money in or out, so they have no sum.
	view.Head = parts.TotalsHead(v, page.Totals, []parts.SumOf{{Label: "wallet.kind.in", Groups: entryKinds[1].kinds}, {Label: "wallet.kind.out", Groups: entryKinds[2].kinds}})
	view.Head.Export = parts.NewExportForm(v, "wallet", display.Hidden{Name: "month", Value: view.Month}, display.Hidden{Name: "kind", Value: strings.Join(filter.Kinds, " ")})
	payouts := payoutsOfEntries(v, page.Entries)
	for _, e := range page.Entries {
		balance := display.MinorOf(types.Sum(e.Available)) + display.MinorOf(types.Sum(e.Held))
		if e.Owed != nil {
			balance -= display.MinorOf(types.Sum(*e.Owed))
		}
		row := entryRow{Entry: e, Payout: payouts[e.PayoutNo], At: parts.On(v.At(e.EffectiveAt), e.Day), Balance: display.SumIn(balance, e.Money.Currency)}
		switch e.Kind {
		case "credit", "return", "release":
			row.In = true
		case "debit", "hold", "pay", "retake":
			row.Out = true
		}
		if e.PayoutNo != "" {
			row.Href = shell.Root + "/records/" + display.Escape(e.PayoutNo)
		}
		view.Entries = append(view.Entries, row)
	}
	return view, nil
}

// payoutsOfEntries reads the payouts of a page of entries in one call, by number.
func payoutsOfEntries(v *shell.Visit, entries []types.Entry) map[string]*types.Payout {
	var filter client.PayoutFilter
	for _, e := range entries {
		if e.PayoutNo != "" {
			filter.PayoutNos = append(filter.PayoutNos, e.PayoutNo)
		}
	}
	if len(filter.PayoutNos) == 0 || !v.Can("list-payouts") {
		return nil
	}
	page, _ := v.Merchant.PayoutsPage(v.Context(), filter, client.Page{Limit: entriesShown}) // the balance matters more than the orders
	payouts := map[string]*types.Payout{}
	for _, p := range page.Payouts {
		payouts[p.PayoutNo] = &p
	}
	return payouts
}

// bookMoney books what a platform says of money that came, went or is owed.
func bookMoney(v *shell.Visit) error {
	m, ctx, key, reference := v.Merchant, v.Context(), v.Key(""), strings.TrimSpace(v.PostFormValue("reference"))
	c := shell.Confirmation{Action: v.Action(), Facts: []display.KeyValue{v.Entered("wallet.reference", "reference")}, Danger: v.Action() != "credit" && v.Action() != "clear"}
	if v.Action() == "clear" {
		c.Amount = &v.About.Arrears
		if err := v.Confirm(c); err != nil && !display.IsZero(v.About.Arrears) { // a repetition finds none left
			return err
		}
		answer, err := m.ClearArrears(ctx, reference, key)
		if err == nil && !slices.ContainsFunc(answer.Value.Events, func(e types.Event) bool { return e.Type == domain.TypeName(domain.ArrearsCleared{}) }) {
			return v.Wrong("wallet.clear.none")
		}
		return checkBooked(v, answer, err)
	}
	amount, err := parts.Money(v, v.PostFormValue("amount"))
	if err != nil {
		return err
	}
	c.Amount = &amount
	if v.Action() == "debit" && amount == v.About.Available {
		c.Warning = parts.LeavingWarning(v)
	}
	if err := v.Confirm(c); err != nil {
		return err
	}
	movement := types.Movement{Money: amount, Reference: reference}
	var answer client.Answer[types.Changed]
	switch v.Action() {
	case "credit":
		answer, err = m.Credit(ctx, movement, key)
	case "debit":
		answer, err = m.Debit(ctx, movement, key)
	case "reverse":
		answer, err = m.ReverseTopUp(ctx, types.Reversal{Money: amount, Reference: reference}, key)
	case "owe":
		answer, err = m.RecordArrears(ctx, movement, key)
	default:
		err = v.Wrong("problem.action")
	}
	return checkBooked(v, answer, err)
}

// checkBooked returns the error of a command that books a reference, or one that says that an earlier entry has
// the reference: the API then repeats that entry's response, and books nothing. A form that is sent twice
// gets the response to its own entry, and has succeeded.
func checkBooked(v *shell.Visit, answer client.Answer[types.Changed], err error) error {
	if err != nil || !answer.Replayed || len(answer.Value.Events) == 0 {
		return err
	}
	own, _ := commandid.Of(nil, domain.MerchantStream(v.Merchant.ID()), answer.Key)
	if answer.Value.Events[0].ID == own.String() {
		return nil
	}
	return v.WrongField("reference", "wallet.booked_before", "day", answer.Value.EffectiveAt.In(v.Zone).Format(time.DateOnly))
}

// pastHandler is the merchant as of any time, and what changed since.
var pastHandler = shell.Handler{Of: &shell.PastPage, Get: showPast}

// pastDays is how far the slider goes back.
const pastDays = 365

type pastView struct {
	Ago, Most int    // days, of the slider
	At        string // as the field for an exact time has it
	Then      *shell.Moment
	Moment    replay.Moment
	Changes   []types.PastChange
	More      int // changes that are not listed
	Money     func(string) types.Money
}

func showPast(v *shell.Visit) (any, error) {
	view := &pastView{Most: pastDays, At: v.URL.Query().Get("at")}
	at := view.At
	if at == "" {
		view.Ago, _ = strconv.Atoi(v.URL.Query().Get("ago")) // what is no number is now
		view.Ago = min(max(view.Ago, 0), pastDays)
		at = v.Console.Now().AddDate(0, 0, -view.Ago).Format(time.RFC3339Nano)
	}
	then, err := v.Merchant.Past(v.Context(), at, "")
	if err != nil {
		return nil, err
	}
	if err := json.Unmarshal(then.Moment, &view.Moment); err != nil {
		return nil, err
	}
	view.Then = v.At(&view.Moment.At)
	view.Money = func(amount string) types.Money {
		return types.Money{Amount: amount, Currency: string(view.Moment.Profile.Currency)}
	}
	since, err := v.Merchant.Past(v.Context(), "", view.Moment.At.Format(time.RFC3339Nano))
	slices.SortStableFunc(since.Changes, func(a, b types.PastChange) int { return cmp.Compare(detail(a.What), detail(b.What)) })
	for _, c := range since.Changes {
		switch c.What = nameOf(v, c.What); {
		case c.What == "":
		case len(view.Changes) == parts.RowsShown:
			view.More++
		default:
			view.Changes = append(view.Changes, c)
		}
	}
	return view, err
}

// detail puts the merchant's own figures before those of accounts, and these before payouts: there
// may be more than the page lists.
func detail(what string) int {
	switch listing, _, _ := strings.Cut(what, "."); listing {
	case "accounts":
		return 1
	case "payouts":
		return 2
	}
	return 0
}

// usedAs are the columns of what an account used.
var usedAs = map[string]string{
	"used.day.amount": "day_used", "used.day.payouts": "day_count", "used.month.amount": "month_used", "used.month.payouts": "month_count",
}

// nameOf is what people call a figure of a moment; "" for one that has no name, such as the limits
// of a policy, whose version is named.
func nameOf(v *shell.Visit, what string) string {
	listing, rest, _ := strings.Cut(what, ".")
	of, key := "", rest
	switch listing {
	case "wallet":
	case "accounts", "payouts":
		of, key, _ = strings.Cut(rest, ".")
		key = strings.TrimPrefix(cmp.Or(usedAs[key], key), "quota.")
	default:
		key = what
	}
	name := explain.Header(v.Lang, listing, key)
	if strings.ContainsAny(name, "._") {
		return ""
	}
	return strings.TrimPrefix(of+" · "+name, " · ")
}
