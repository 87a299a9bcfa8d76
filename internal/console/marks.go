package console

import (
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// marksHandler lists the customers whose payouts all need approval, and marks and unmarks them.
var marksHandler = handler{
	of: &marksPage, actions: []string{"mark", "unmark"},
	get:  showMarks,
	post: func(v *visit) (any, error) { return orShow(v, showMarks)(setMark(v)) },
}

const marksShown = 50

type marksView struct {
	Form   *form
	Number string // of the order or payout that the owner came from
	Marks  []markRow
	Pager  *pager
}

type markRow struct {
	types.CustomerMark
	At    *moment
	Label string
}

func showMarks(v *visit) (any, error) {
	q := v.URL.Query()
	page, err := v.merchant.CustomerMarks(v.Context(), client.Page{Limit: marksShown, Cursor: q.Get(cursorParameter)})
	if err != nil {
		return nil, err
	}
	view := &marksView{Form: v.newForm(), Number: q.Get("number"), Pager: v.newPager(page.Next)}
	for _, m := range page.Marks {
		view.Marks = append(view.Marks, markRow{m, v.at(&m.MarkedAt), person.Label(m.Pseudonym)})
	}
	return view, nil
}

func setMark(v *visit) (any, error) {
	change := types.CustomerMarkChange{Marked: v.action() == "mark"}
	switch number := pasted.Number(v.text("number")); {
	case !change.Marked:
		change.Pseudonym = v.PostFormValue("pseudonym")
	case number == "":
		return nil, v.wrongField("number", "marks.unknown")
	case domain.IsPayoutNo(strings.ToUpper(number)):
		change.PayoutNo = number
	default:
		change.OrderNo = number
	}
	_, err := v.merchant.SetCustomerMark(v.Context(), change, v.key(""))
	if client.IsNotFound(err) {
		return nil, v.wrongField("number", "marks.unknown")
	}
	if err != nil {
		return nil, err
	}
	return v.goTo(Root + "/marks")
}
