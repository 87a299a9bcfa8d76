package console

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// The lists of a batch's form are named by these prefixes, and by columnPrefix.
const statusPrefix, reasonPrefix, linePrefix = "status_", "reason_", "line_"

// remarksPrefix names the columns that had remarks, among the remembered answers.
const remarksPrefix = "remarks_"

// valuesAsked limits the lists for statuses, and those for reasons: more values mean a wrong column.
const valuesAsked = 40

// batchQuestion is a list that says what a column or a value means.
type batchQuestion struct {
	selectField
	Example string
	Open    bool // the batch waits for it
}

// batchAnswers are what a person has said about tables with one header.
type batchAnswers struct {
	Headings string // hash of that header
	Recalled bool
	values   url.Values
}

// answersFor returns the form's answers if they are about this header, and otherwise those with which this
// browser last requested such a table.
func (v *visit) answersFor(header cell.Row) batchAnswers {
	headings := make([]string, len(header))
	for i, c := range header {
		headings[i] = headingOf(c)
	}
	a := batchAnswers{Headings: hashOf(v.merchant.ID() + "\n" + strings.Join(headings, "\n")), values: url.Values{}}
	given := v.PostForm
	if v.PostFormValue("headings") != a.Headings {
		given = a.remembered(v)
		a.Recalled = len(given) > 0
	}
	for name := range given {
		prefix, _, _ := strings.Cut(name, "_")
		if slices.Contains([]string{columnPrefix, statusPrefix, reasonPrefix, linePrefix, remarksPrefix}, prefix+"_") {
			a.values.Set(name, given.Get(name))
		}
	}
	detected := importer.BatchFieldsOf(header)
	for i, c := range header {
		name := columnPrefix + strconv.Itoa(i)
		if a.Recalled && c.Marks&cell.HiddenColumn != 0 && a.values.Get(name) != unused { // nobody sees what it holds today
			a.values.Del(name)
		}
		if !a.values.Has(name) {
			a.values.Set(name, detected[i])
		}
	}
	return a
}

func (a batchAnswers) cookieName() string { return "amends_batch_" + a.Headings }

func (a batchAnswers) remembered(v *visit) url.Values {
	k, err := cookieOf(v.Request, a.cookieName())
	if err != nil {
		return url.Values{}
	}
	values, _ := url.ParseQuery(k.Value) // whatever is left of it is checked against the choices
	return values
}

// remember stores the answers about columns and values. Those about lines and rows hold for one table only.
func (a batchAnswers) remember(v *visit) {
	const roomForOlder = 2_000 // bytes: half of what a browser stores
	kept := a.remembered(v)    // this table may lack a status that others have
	if len(kept.Encode()) > roomForOlder {
		clear(kept)
	}
	for name := range a.values {
		kept.Del(name)
		if value := a.values.Get(name); value != "" && !strings.HasPrefix(name, linePrefix) {
			kept.Set(name, value)
		}
	}
	k := cookie(v.Request, a.cookieName(), kept.Encode())
	k.Path, k.MaxAge = v.URL.Path, mappingLife
	http.SetCookie(v.w, k)
}

// list is a drop-down list whose value is the answer, if that is among the choices.
func (a batchAnswers) list(name, label string, choices []keyValue) selectField {
	f := selectField{Name: name, Label: label, Value: a.values.Get(name), Choices: choices}
	if !slices.ContainsFunc(choices, func(c keyValue) bool { return c.Key == f.Value }) {
		f.Value = ""
	}
	return f
}

func nameOf(prefix, text string) string { return prefix + hashOf(text) }

// mapping returns a form and a mapping that read exactly the columns that the answers name.
func (a batchAnswers) mapping(header cell.Row) (importer.Form, *columns.Layout) {
	form, l := importer.BatchForm, &columns.Layout{Columns: map[string][]string{}}
	for name := range a.values {
		if i, err := strconv.ParseUint(strings.TrimPrefix(name, columnPrefix), 10, 16); err == nil && a.values.Get(name) == unused {
			l.Ignored = append(l.Ignored, importer.ColumnLetters(int(i)))
		}
	}
	for i := range header {
		if a.values.Has(remarksPrefix + strconv.Itoa(i)) {
			l.Remarks = append(l.Remarks, importer.ColumnLetters(i))
		}
	}
	form.Fields = nil
	for _, f := range importer.BatchForm.Fields {
		for i, c := range header {
			if a.values.Get(columnPrefix+strconv.Itoa(i)) == f.Name && headingOf(c) != "" {
				l.Columns[f.Name] = append(l.Columns[f.Name], c.Text)
			}
		}
		if l.Columns[f.Name] != nil {
			form.Fields = append(form.Fields, f)
		}
	}
	return form, l
}

// batchField is the label of a field of a batch.
func (v *visit) batchField(name string) string {
	if kind, ok := strings.CutPrefix(name, "payee_"); ok && hasText("pay.payee.kind."+strings.ReplaceAll(kind, "_", "-")) {
		return v.say("pay.payee.kind." + strings.ReplaceAll(kind, "_", "-"))
	}
	return v.say("several.field." + name)
}

// checkMapping names the fields that lack a column, or have too many. A person may choose a reason for all rows.
func (t *batchTable) checkMapping(v *visit, l *columns.Layout) {
	for _, f := range importer.BatchForm.Fields {
		switch headings := l.Columns[f.Name]; {
		case headings == nil && f.Need && f.Name != "reason":
			t.Mistakes = append(t.Mistakes, v.say("several.fault.column.missing", "field", v.batchField(f.Name)))
		case len(headings) > 1 && f.Name != "status":
			t.Mistakes = append(t.Mistakes, v.say("several.taken", "field", v.batchField(f.Name), "headings", strings.Join(headings, ", ")))
		}
	}
}

// askAboutColumns lists the columns that are read or have values. If the rows could not be read, it lists all.
func (t *batchTable) askAboutColumns(v *visit, examples map[int]string) {
	ignore := []keyValue{{"", v.say("several.choose")}, {unused, v.say("several.ignore")}}
	choices := slices.Clone(ignore)
	for _, f := range importer.BatchForm.Fields {
		choices = append(choices, keyValue{f.Name, v.batchField(f.Name)})
	}
	unread, width := map[int]importer.UnreadColumn{}, min(len(t.header), headingsOffered)
	for _, c := range t.sheet.Unread {
		unread[c.Index], width = c, max(width, c.Index+1)
	}
	for i := range width {
		c, isUnread := unread[i]
		name, label := columnPrefix+strconv.Itoa(i), t.heading(i)
		if c.Sparse {
			t.values.Set(remarksPrefix+strconv.Itoa(i), "1")
		}
		asksAgain := c.AllRemarks && t.Recalled
		if asksAgain {
			t.values.Del(name)
		}
		q := batchQuestion{selectField: t.list(name, label, choices), Example: cmp.Or(c.Values, examples[i]), Open: c.Answer != "" || asksAgain}
		hasHeading := i < len(t.header) && headingOf(t.header[i]) != ""
		if !hasHeading { // a mapping reads a column by its heading
			q.selectField = t.list(name, label, ignore)
		} else if t.header[i].Marks&cell.HiddenColumn != 0 {
			q.Label = v.say("batch.hidden", "column", label)
		}
		if isUnread || q.Value != "" || hasHeading && t.sheet.Rows == nil {
			t.Columns = append(t.Columns, q)
		}
	}
}

func (t *batchTable) heading(i int) string {
	if i < len(t.header) && headingOf(t.header[i]) != "" {
		return headingOf(t.header[i])
	}
	letter, _, _ := strings.Cut(importer.ColumnLetters(i), ":")
	return letter
}

// askAboutValues lists the statuses and reasons that Amends does not know. It adds the answers to the mapping and
// the terms, and reports whether there are any.
func (t *batchTable) askAboutValues(v *visit, l *columns.Layout, terms *importer.BatchTerms) (answered bool) {
	const pay = "pay"
	add := func(name, label, text string, rows int, choices []keyValue) string {
		if text == "" || text == columns.Empty {
			text = v.say("several.empty")
		}
		list := t.list(name, v.say("several.value", "heading", label, "text", text), choices)
		t.Values = append(t.Values, batchQuestion{selectField: list, Example: v.say("several.rows", "n", rows)})
		answered = answered || list.Value != ""
		return list.Value
	}
	choices := []keyValue{{"", v.say("several.status.hold")}, {pay, v.say("several.status.pay")}}
	for _, s := range t.sheet.Statuses[:min(len(t.sheet.Statuses), valuesAsked)] {
		if add(nameOf(statusPrefix, s.Answer()), cmp.Or(s.Heading, v.batchField("status")), s.Text, s.Rows, choices) == pay {
			l.Pay = append(l.Pay, s.Answer())
		}
	}
	allowed, _ := v.allowedReasons() // without them, the rows say why they are refused
	choices = []keyValue{{"", v.say("several.choose")}}
	for _, code := range allowed {
		choices = append(choices, keyValue{code, v.reason(code)})
	}
	var unknown []string
	rows := map[string]int{}
	for _, r := range t.sheet.Rows {
		if text := r.Text("reason"); allowed != nil && !r.Paid && !slices.Contains(allowed, r.Request.Reason) {
			if rows[text]++; rows[text] == 1 {
				unknown = append(unknown, text)
			}
		}
	}
	terms.Reasons = map[string]string{}
	for _, text := range unknown[:min(len(unknown), valuesAsked)] {
		terms.Reasons[text] = add(nameOf(reasonPrefix, text), v.batchField("reason"), text, rows[text], choices)
	}
	return answered
}

// What a line says about the rows.
const lineIgnored, lineHoldsBelow, lineHoldsAbove = "ignore", "below", "above"

// lineQuestion is the list for a line that may say something about the rows.
func (t *batchTable) lineQuestion(v *visit, l importer.BatchLine) selectField {
	choices := []keyValue{{"", v.say("several.choose")}, {lineIgnored, v.say("several.line.ignore")}}
	if l.Kind != importer.Footer {
		choices = append(choices, keyValue{lineHoldsBelow, v.say("several.line.below")})
	}
	if l.Kind != importer.Title {
		choices = append(choices, keyValue{lineHoldsAbove, v.say("several.line.above")})
	}
	return t.list(nameOf(linePrefix, strconv.Itoa(l.Line)+" "+l.Text), v.say("several.line.ask"), choices)
}

// Open counts the questions that the batch waits for.
func (t *batchTable) Open() (n int) {
	for _, q := range t.Columns {
		if q.Open {
			n++
		}
	}
	for _, list := range t.lines {
		if list.Value == "" {
			n++
		}
	}
	return n
}

// digest changes with the table, and with any answer that the page shows.
func (t *batchTable) digest() string {
	lists := url.Values{}
	for _, q := range slices.Concat(t.Columns, t.Values) {
		lists.Set(q.Name, q.Value)
	}
	for _, f := range t.lines {
		lists.Set(f.Name, f.Value)
	}
	for _, f := range t.Options {
		lists.Set(f.Name, f.Value)
	}
	return hashOf(string(t.content)) + hashOf(lists.Encode())
}
