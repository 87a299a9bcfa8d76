package console

import "net/url"

// Pager leads to the other pages of a list, by the address of this one.
type Pager struct{ First, Previous, Next string }

// The API's cursors only lead forward, so the address carries those of the pages before.
const (
	CursorParameter, backParameter = "cursor", "back"
	// pagesBack limits them to what fits into an address of a few kilobytes.
	pagesBack = 20
)

// ListQuery is the address's query without the position in its list.
func (v *Visit) ListQuery() url.Values {
	q := v.URL.Query()
	q.Del(CursorParameter)
	q.Del(backParameter)
	return q
}

// NewPager is one for a list whose address has its cursor in "cursor"; nil where the list
// is all on this page.
func (v *Visit) NewPager(next string) *Pager {
	address := func(cursor string, back []string) string {
		q := v.ListQuery()
		if cursor != "" {
			q.Set(CursorParameter, cursor)
			q[backParameter] = back[max(len(back)-pagesBack, 0):]
		}
		return (&url.URL{Path: v.URL.Path, RawQuery: q.Encode()}).String()
	}
	var p Pager
	here, back := v.URL.Query().Get(CursorParameter), v.URL.Query()[backParameter]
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
	if p == (Pager{}) {
		return nil
	}
	return &p
}
