package console

// tableHead is the line above a table, for the template "tablehead".
type tableHead struct {
	Count  int64      // rows that match the filter, on all pages
	More   bool       // Count is a lower bound
	Sums   []keyValue // label and formatted amount
	Export *exportForm
	Links  []choice // further downloads

	pageOnly bool // Count is that of this page alone
}

// Message names the text that states the count.
func (h *tableHead) Message() string {
	switch {
	case h.pageOnly:
		return "parts.rows.page"
	case h.More:
		return "parts.rows.more"
	}
	return "parts.rows"
}

// pageHead is the head of a table whose total is not known unless it has a single page.
func pageHead(rows int, p *pager) *tableHead {
	return &tableHead{Count: int64(rows), pageOnly: p != nil}
}

// exportForm downloads the rows of a table through exportsPage.
type exportForm struct {
	Form    *form
	What    string
	Fields  []hidden // the filter
	Formats []string
	List    string // address of the earlier exports
}

// newExportForm is nil for a user who may not export.
func newExportForm(v *visit, what string, filter ...hidden) *exportForm {
	if !v.can("create-export") {
		return nil
	}
	return &exportForm{Form: v.newForm(), What: what, Fields: filter, Formats: exportFormats, List: inScope(v, exportsPath)}
}
