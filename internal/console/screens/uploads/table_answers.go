package uploads

import (
	"net/url"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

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
