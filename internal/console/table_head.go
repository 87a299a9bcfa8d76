package console

// TableHead is the line above a table, for the template "tablehead".
type TableHead struct {
	Count  int64      // rows that match the filter, on all pages
	More   bool       // Count is a lower bound
	Sums   []KeyValue // label and formatted amount
	Export *ExportForm
	Links  []Choice // further downloads

	pageOnly bool // Count is that of this page alone
}

// Message names the text that states the count.
func (h *TableHead) Message() string {
	switch {
	case h.pageOnly:
		return "parts.rows.page"
	case h.More:
		return "parts.rows.more"
	}
	return "parts.rows"
}

// PageHead is the head of a table whose total is not known unless it has a single page.
func PageHead(rows int, p *Pager) *TableHead {
	return &TableHead{Count: int64(rows), pageOnly: p != nil}
}

// ExportForm downloads the rows of a table through exportsPage.
type ExportForm struct {
	Form    *Form
	What    string
	Fields  []Hidden // the filter
	Formats []string
	List    string // address of the earlier exports
}

// NewExportForm is nil for a user who may not export.
func NewExportForm(v *Visit, what string, filter ...Hidden) *ExportForm {
	if !v.Can("create-export") {
		return nil
	}
	return &ExportForm{Form: v.NewForm(), What: what, Fields: filter, Formats: ExportFormats, List: InScope(v, ExportsPath)}
}
