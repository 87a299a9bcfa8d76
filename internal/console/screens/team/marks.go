package team

import (
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// marksHandler lists the customers whose payouts all need approval, and marks and unmarks them.
var marksHandler = shell.Handler{Of: &shell.MarksPage, Actions: []string{"mark", "unmark"}, Get: showMarks, Post: parts.Acting(setMark, showMarks)}

const marksShown = 50

type marksView struct {
	Form   *display.Form
	Number string // of the order or payout that the owner came from
	Marks  []markRow
	Pager  *display.Pager
}

type markRow struct {
	types.CustomerMark
	At    *shell.Moment
	Label string
}

func showMarks(v *shell.Visit) (any, error) {
	q := v.URL.Query()
	page, err := v.Merchant.CustomerMarks(v.Context(), client.Page{Limit: marksShown, Cursor: q.Get(shell.CursorParameter)})
	if err != nil {
		return nil, err
	}
	view := &marksView{Form: v.NewForm(), Number: q.Get("number"), Pager: v.NewPager(page.Next)}
	for _, m := range page.Marks {
		view.Marks = append(view.Marks, markRow{m, v.At(&m.MarkedAt), person.Label(m.Pseudonym)})
	}
	return view, nil
}

func setMark(v *shell.Visit) (any, error) {
	change := types.CustomerMarkChange{Marked: v.Action() == "mark"}
	switch number := pasted.Number(v.Text("number")); {
	case !change.Marked:
		change.Pseudonym = v.PostFormValue("pseudonym")
	case number == "":
		return nil, v.WrongField("number", "marks.unknown")
	case domain.IsPayoutNo(strings.ToUpper(number)):
		change.PayoutNo = number
	default:
		change.OrderNo = number
	}
	_, err := v.Merchant.SetCustomerMark(v.Context(), change, v.Key(""))
	if client.IsNotFound(err) {
		return nil, v.WrongField("number", "marks.unknown")
	}
	if err != nil {
		return nil, err
	}
	return v.GoTo(shell.Root + "/marks")
}
