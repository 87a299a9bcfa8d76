package uploads

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// sheetQuestion is a question about one column, or the one that all other unread columns share.
type sheetQuestion struct {
	Text    string
	Samples []display.KeyValue // by column
	Ticks   []answerTick
	Open    bool // the table waits for it
}

// answerTick is a checkbox with answers.
type answerTick struct {
	Entries, Label, Detail string
	Ticked, Fixed          bool
}

// reasonQuestion is a list that says what a word means.
type reasonQuestion struct {
	parts.SelectField
	Rows int
	Open bool
}

func (t *keptTable) askAboutColumns(v *shell.Visit, in *importer.Table) {
	others, shared := sheetQuestion{Text: v.Say("several.others")}, []string(nil)
	for _, c := range t.sheet.Columns {
		q := sheetQuestion{Open: c.Open}
		switch c.Kind {
		case importer.Remarks, importer.Redundant:
			continue
		case importer.Other:
			others.Samples, shared = append(others.Samples, display.KeyValue{Key: c.Label(in), Value: t.sheet.Samples(c)}), append(shared, c.Answer)
			others.Open = others.Open || c.Open
			continue
		case importer.ByValues:
			q.Ticks = valueTicks(v, c)
		}
		if !c.Decides && c.Answer != "" {
			q.Ticks = append(q.Ticks, answerTick{Entries: c.Answer, Label: v.Say("several.answer." + c.Kind.Name()), Ticked: !c.Open})
		}
		q.Text = t.sheet.Question(c)
		t.Questions = append(t.Questions, q)
	}
	if shared != nil {
		others.Ticks = []answerTick{{Entries: strings.Join(shared, entrySeparator), Label: v.Say("several.answer.others"), Ticked: !others.Open}}
		t.Questions = append(t.Questions, others)
	}
	for _, c := range t.sheet.Columns { // a list must not answer for a checkbox that is cleared, or has yet to be ticked
		isShared := c.Kind == importer.Other && !others.Open
		hasTick, awaitsTick := c.Kind < importer.Other || isShared, c.Open && c.Answer != ""
		for i, q := range t.Columns {
			repeatsTick := hasTick && q.Value == unused
			if q.Label == c.Heading && (repeatsTick || awaitsTick) {
				t.Columns[i].Value = ""
			}
		}
	}
}

func valueTicks(v *shell.Visit, c *importer.Column) (all []answerTick) {
	for _, value := range c.Values[:min(len(c.Values), importer.MaxValues)] {
		tick := answerTick{Entries: value.Answer, Label: value.Text, Detail: v.Say("several.rows", "n", value.Rows), Ticked: value.Taken, Fixed: value.Fixed}
		switch value.Text {
		case columns.Empty:
			tick.Label = v.Say("several.empty")
		case columns.Number:
			tick.Label = v.Say("several.number", "example", value.Example)
		}
		all = append(all, tick)
	}
	return all
}

func (t *keptTable) askAboutReasons(v *shell.Visit, in *importer.Table, allowed []string) {
	words := slices.Clone(t.sheet.Reasons[:min(len(t.sheet.Reasons), importer.MaxValues)])
	isOpen := slices.ContainsFunc(t.sheet.Reasons, func(word *importer.OwnReason) bool { return word.Open })
	if code := t.answers.Reasons[columns.Any]; code != "" || isOpen && len(words) > 1 {
		words = append(words, &importer.OwnReason{Text: columns.Any, Code: code})
	}
	for _, word := range words {
		text := cmp.Or(map[string]string{columns.Empty: v.Say("several.empty"), columns.Any: v.Say("several.reason.others")}[word.Text], word.Text)
		list := parts.SelectField{Name: reasonPrefix + shell.HashOf(word.Text), Label: v.Say("several.value", "heading", fieldLabel(v, in.Form.About, "reason"), "text", text)}
		list.Choices = []display.KeyValue{{Key: "", Value: v.Say("several.choose")}}
		if in.Form.About == columns.Elsewhere {
			list.Choices[0].Value = v.Say("paid_elsewhere.reason.any")
		}
		for _, code := range allowed {
			list.Choices = append(list.Choices, display.KeyValue{Key: word.Answer(code), Value: parts.ReasonName(v, code)})
		}
		list.Choices = append(list.Choices, display.KeyValue{Key: word.Answer(columns.Skip), Value: v.Say("several.reason.skip")})
		if word.Code != "" {
			list.Value = word.Answer(word.Code)
		}
		t.Reasons = append(t.Reasons, reasonQuestion{list, len(word.Rows), word.Open})
	}
}

// What a line says about the rows.
const linePrefix, lineIgnored, lineHoldsBelow, lineHoldsAbove = "line_", "ignore", "below", "above"

// askAboutLines has a list for each line that may say something about the rows, and holds back those that it does.
func (t *keptTable) askAboutLines(v *shell.Visit) {
	t.lines = map[*importer.SheetLine]parts.SelectField{}
	for _, l := range t.sheet.Lines {
		if !l.Asks {
			continue
		}
		choices := []display.KeyValue{{Key: "", Value: v.Say("several.choose")}, {Key: lineIgnored, Value: v.Say("several.line.ignore")}}
		held := map[string][]*importer.SheetRow{lineHoldsBelow: l.Below, lineHoldsAbove: l.Above}
		for _, side := range []string{lineHoldsBelow, lineHoldsAbove} {
			if len(held[side]) > 0 {
				choices = append(choices, display.KeyValue{Key: side, Value: v.Say("several.line." + side)})
			}
		}
		t.lines[l] = parts.Selected(v, linePrefix+shell.HashOf(l.String()+" "+l.Text), v.Say("several.line.ask"), choices)
		why := v.Say("several.line.holds", "line", t.line(l.Line), "text", l.Text)
		for _, r := range held[t.lines[l].Value] {
			r.Remarks = append(r.Remarks, why)
		}
	}
}

// Open counts the questions that the table waits for. Its words for reasons are one.
func (t *keptTable) Open() int {
	open := map[bool]int{slices.ContainsFunc(t.Reasons, func(q reasonQuestion) bool { return q.Open }): 1}
	for _, q := range t.Questions {
		open[q.Open]++
	}
	for _, list := range t.lines {
		open[list.Value == ""]++
	}
	open[t.remarksOpen]++
	return open[true]
}

// digest changes with the table, and with any answer that the page shows.
func (t *keptTable) digest() string {
	var answers []string
	for _, q := range t.Questions {
		for _, tick := range q.Ticks {
			answers = append(answers, fmt.Sprint(tick.Entries, tick.Ticked))
		}
	}
	lists := t.lists()
	for _, q := range t.Reasons {
		lists = append(lists, q.SelectField)
	}
	for _, l := range t.sheet.Lines {
		lists = append(lists, t.lines[l])
	}
	for _, f := range lists {
		answers = append(answers, f.Name+"="+f.Value)
	}
	return shell.HashOf(string(t.content)) + shell.HashOf(strings.Join(answers, "\n"))
}

// A form's answers about a hand-kept table are entries of the CLI's --columns. A checkbox may have several.
const answerField, reasonPrefix, entrySeparator = "answer", "reason_", "\t"

func isAnswerField(field string) bool {
	return field == answerField || strings.HasPrefix(field, reasonPrefix)
}

// readAnswers takes the form's answers, or else the remembered ones. A column's list goes before them, and else shows them.
func (t *keptTable) readAnswers(v *shell.Visit, form importer.Form) {
	l := columns.New()
	if t.Recalled {
		l = t.savedAnswers()
	}
	for name, values := range v.PostForm {
		if !isAnswerField(name) {
			continue
		}
		for entry := range strings.SplitSeq(strings.Join(values, entrySeparator), entrySeparator) {
			_ = l.Add(entry, form.Fields) // an empty one is no answer
		}
	}
	for i := range t.Columns {
		q := &t.Columns[i]
		q.apply(l)
		if slices.Contains(l.Ignored, q.Label) {
			q.Value = unused
		}
		for field, headings := range l.Columns {
			if slices.Contains(headings, q.Label) {
				q.Value = field
			}
		}
	}
	t.answers = l
}

// savedAnswers have a name, which tells the importer that they were given for another table.
func (t *keptTable) savedAnswers() *columns.Layout {
	text, _ := htmlform.Uncarry(t.saved.Get(answerField), shell.MaxForm) // without them, the questions are asked again
	l, err := columns.Parse("", text)
	if err != nil {
		l = columns.New()
	}
	l.Name, l.For = "browser", columns.Payouts
	return l
}

// remember stores the answers about columns, values and reasons.
func (t *keptTable) remember(v *shell.Visit) {
	const room = 3_000                          // bytes: a browser stores 4,096 with the cookie's name and the lists
	l, chosen := t.savedAnswers(), url.Values{} // this table may lack a value that others have
	if len(t.saved.Get(answerField)) > room {
		l.Pay, l.Seen, l.Reasons = nil, nil, nil
	}
	l.Columns, l.Ignored = t.answers.Columns, t.answers.Ignored
	t.sheet.Remember(l)
	if len(l.Columns)+len(l.Ignored)+len(l.Seen)+len(l.Reasons)+len(l.Remarks) > 0 {
		chosen.Set(answerField, htmlform.Carry(l.Format()))
	}
	t.rememberMapping(v, chosen)
}
