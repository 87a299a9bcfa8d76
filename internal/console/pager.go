package console

import "net/url"

// pager leads to the other pages of a list, by the address of this one.
type pager struct{ First, Previous, Next string }

// The API's cursors only lead forward, so the address carries those of the pages before.
const (
	cursorParameter, backParameter = "cursor", "back"
	// pagesBack limits them to what fits into an address of a few kilobytes.
	pagesBack = 20
)

// listQuery is the address's query without the position in its list.
func (v *visit) listQuery() url.Values {
	q := v.URL.Query()
	q.Del(cursorParameter)
	q.Del(backParameter)
	return q
}

// newPager is one for a list whose address has its cursor in "cursor"; nil where the list
// is all on this page.
func (v *visit) newPager(next string) *pager {
	address := func(cursor string, back []string) string {
		q := v.listQuery()
		if cursor != "" {
			q.Set(cursorParameter, cursor)
			q[backParameter] = back[max(len(back)-pagesBack, 0):]
		}
		return (&url.URL{Path: v.URL.Path, RawQuery: q.Encode()}).String()
	}
	var p pager
	here, back := v.URL.Query().Get(cursorParameter), v.URL.Query()[backParameter]
	if here == "" {
		back = nil
	} else {
		p.First = address("", nil)
	}
	if last := len(back) - 1; last >= 0 {
		p.Previous = address(back[last], back[:last])
	}
	if next != "" {
		p.Next = address(next, append(back, here))
	}
	if p == (pager{}) {
		return nil
	}
	return &p
}
