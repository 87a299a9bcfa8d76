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
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/explain"
)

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
