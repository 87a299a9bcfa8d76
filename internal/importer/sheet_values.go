package importer

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/width"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// Value is what some rows have in a column.
type Value struct {
	Text    string // or columns.Empty, or columns.Number
	Example string // of a number
	Rows    int
	Answer  string // the entry of --columns that takes its rows
	Taken   bool
	Fixed   bool // it is taken without an answer
}

// MaxValues limits the lists of values and of reasons in a question: more mean a wrong column.
const MaxValues = 40

// valueOf takes all numbers, codes and dates for one value, since what matters is whether a row has one. 0 and 1
// may be no and yes.
func (c *Column) valueOf(text string) string {
	isCode := !isSentence(text) || strings.Trim(text, "0123456789 .,:/-年月日号號¥￥元") == ""
	isName := c.field == "status" || c.Name == columns.Sheet || text == "0" || text == "1"
	if isCode && !isName && strings.ContainsAny(text, "0123456789") {
		return columns.Number
	}
	return cmp.Or(plainWord(text), columns.Empty)
}

var answerPunctuation = strings.NewReplacer(",", " ", `"`, " ", "'", " ", "=", " ")

// plainWord is a text without what would end an answer in --columns, or the quotes around that.
func plainWord(text string) string { return columns.OneLine(answerPunctuation.Replace(text)) }

func (c *Column) countValues() {
	const few, repeated = 3, 8 // values: so few that a short table has them, and the most that a longer one repeats
	values := map[string]*Value{}
	count := func(text string, rows int) {
		name := c.valueOf(text)
		v := cmp.Or(values[name], &Value{Text: name, Answer: "pay=" + c.Name + ":" + name})
		v.Rows, values[name] = v.Rows+rows, v
		if name == columns.Number {
			v.Example = max(v.Example, Shown(text))
		}
	}
	for text, rows := range c.cells {
		count(text, rows)
	}
	words := len(values)
	if c.empty > 0 {
		count("", c.empty)
	}
	c.Values = slices.SortedFunc(maps.Values(values), func(a, b *Value) int { return cmp.Or(b.Rows-a.Rows, strings.Compare(a.Text, b.Text)) })
	repeat := len(c.cells) <= repeated && len(c.cells) < c.filled
	areRare := c.filled < c.empty && c.filled < 2*words
	areNumbers := len(values) == 1 && values[columns.Number] != nil
	c.hasFew = c.Name == columns.Sheet || (len(values) <= few || repeat) && !areRare && !areNumbers
}

// isAbout reports whether an entry of columns.Layout.Pay or Seen names a value of the column.
func (c *Column) isAbout(entry string) bool {
	entry = foldCell(entry)
	return strings.HasPrefix(entry, foldCell(c.Name)+":") || c.Heading != "" && strings.HasPrefix(entry, foldCell(c.Heading)+":")
}

// isBare reports whether an entry of columns.Layout.Pay names no column, and so is about the status.
func isBare(entry string) bool { return !strings.Contains(entry, ":") }

// seen is a value's entry in columns.Layout.Seen. A value may be a person's name, and a mapping is never erased.
func (c *Column) seen(v *Value) string {
	sum := sha256.Sum256([]byte(foldCell(v.Text)))
	return c.Name + ":" + hex.EncodeToString(sum[:4])
}

func (s *Sheet) isUnseenIn(c *Column) func(*Value) bool {
	return func(v *Value) bool {
		return !s.in.anyMapping(func(l *columns.Layout) bool { return slices.Contains(l.Seen, c.seen(v)) })
	}
}

// toPay are the only statuses that request a row without an answer. Add no word that could be an order's state, or
// could mean "not yet".
var toPay = []string{"to pay", "unpaid", "not paid", "approved", "待打款", "未打款", "待转账", "未转账", "待轉帳", "未轉帳", "待匯款", "未匯款", "审核通过", "審核通過"}

// ownStatuses are those that Amends writes itself, of which the first is the only one that records a row.
var ownStatuses = []string{
	string(domain.Paid), string(domain.Requested), string(domain.AwaitingSMS), string(domain.AwaitingApproval), string(domain.Authorized),
	string(domain.Failed), string(domain.Cancelled), string(domain.Expired), string(domain.Rejected), string(domain.Returned), string(domain.Refused),
}

// readStatus reports whether a status takes its rows without an answer, and whether it needs none. In a batch none
// does, because leaving a row out is safe there.
func (in *Table) readStatus(text string) (takes, isKnown bool) {
	isToPay := slices.Contains(toPay, foldCell(text))
	if in.isBatch() {
		return isToPay, true
	}
	code, isOwn := Coded(explain.State, text, ownStatuses...)
	return isOwn && code == ownStatuses[0], isOwn || isToPay
}

// applyValues leaves out the rows whose value no answer takes. isNamed says that this very file got one.
func (s *Sheet) applyValues(c *Column, isNamed bool) {
	in, named := s.in, map[string]bool{}
	in.anyMapping(func(l *columns.Layout) bool {
		for _, entry := range l.Pay {
			named[foldCell(plainWord(entry))] = true
		}
		return false
	})
	isOnlyStatus := c.field == "status" && len(in.Columns("status")) < 2 // else "yes" may approve in one, and say paid in the other
	takes := func(text string) bool {
		is := func(entry string) bool { return named[foldCell(plainWord(entry))] }
		return is(c.Name+":"+text) || is(c.Heading+":"+text) || isOnlyStatus && is(text)
	}
	isNamed = isNamed || isOnlyStatus && slices.ContainsFunc(in.givenNow().Pay, isBare)
	values := map[string]*Value{}
	for _, v := range c.Values {
		isKnown := false
		if c.field == "status" {
			v.Fixed, isKnown = in.readStatus(v.Text)
		}
		v.Taken, values[v.Text] = v.Fixed || takes(v.Text), v
		c.Open = c.Open || !isNamed && !isKnown && !v.Taken && s.isUnseenIn(c)(v)
	}
	c.Answer = ""
	for _, r := range s.Rows {
		text, has := c.text(r.Row)
		v := values[c.valueOf(text)]
		isRetry := c.field == "status" && in.Has("payout_no") && (r.Text("payout_no") != "" || text == "FAULT") // of our own listing, which request judges
		switch {
		case !has, isRetry, v.Taken, v.Example != "" && takes(text):
		case c.field == "status" && in.isBatch() && paidStatus.MatchString(foldCell(text)):
			r.Paid = true
		default:
			shown, answer := inQuotes(text), ""
			if text == "" {
				shown = in.Say("several.empty")
			}
			if c.field == "status" && in.isBatch() && !isNamed { // nobody was asked
				answer = v.Answer
			}
			r.Skip = cmp.Or(r.Skip, in.Say("sheet.value", "heading", c.Label(in), "text", shown, "answer", answer))
		}
	}
}

// Label names a column in a message.
func (c *Column) Label(in *Table) string {
	if c.Name == columns.Sheet {
		return in.Say("several.sheet")
	}
	return cmp.Or(c.Heading, c.Name)
}

// Parts of the patterns, which match what foldCell returns.
const (
	payVerb   = `([打转轉付返退赔賠汇匯][款账帳賬钱錢现現]|支付|[赔賠][付偿償]|[补補][偿償]|到[账帳賬]|[领領]取|[发發]放|[发發]?[红紅]包)`
	shortVerb = `(` + payVerb + `|[打转轉付返赔賠])` // 已退 and 已发 may be about goods
	notYet    = `([还還尚暂暫]?[未没沒]有?|等?待)`
)

var (
	saysUnpaid = regexp.MustCompile(`(` + notYet + `|不用?)(重新?)?(` + payVerb + `|` + shortVerb + `($|\P{Han}))|` + payVerb + `失[败敗]|\bunpaid|\bnot (yet )?(paid|refunded)|\bto pay\b`)
	saysPaid   = regexp.MustCompile(`已[^\P{Han}待未没沒意准诺諾请請]{0,3}` + payVerb + `|已` + shortVerb + `($|\P{Han})|` + shortVerb + `([好过過完]?了$|成功)|^(already )?(paid|refunded)\b`)
	// paidStatus matches a whole status, because the rest may say that the payment failed: 已打款，被退回.
	paidStatus = regexp.MustCompile(`^((already )?(paid|refunded)|(支付[宝寶]|微信|[银銀]行卡?|[线線]下|小[额額]|[红紅]包|[仅僅]){0,2}` +
		`(已[经經]?` + shortVerb + `(完成|完[毕畢])?|已?` + shortVerb + `([好过過完]?了|成功)))$`)
)

// soundsContrary reports whether a text calls a batch paid, or past payouts unpaid. That never takes a row: it raises
// a question about a title, a sheet or a note.
func (in *Table) soundsContrary(text string) bool {
	if in.isBatch() {
		return saysPaid.MatchString(foldCell(text))
	}
	return saysUnpaid.MatchString(foldCell(text))
}

func foldCell(text string) string {
	return strings.TrimRight(strings.ToLower(width.Fold.String(text)), "\ufe0f") // which makes a tick an emoji
}

// Remember replaces what a mapping says about this table's columns, values and reasons with their present answers, for
// later tables with the same headings. Answers about lines hold for one table only.
func (s *Sheet) Remember(l *columns.Layout) {
	l.Ignored = slices.DeleteFunc(slices.Clone(l.Ignored), func(entry string) bool {
		_, isLines := linesIgnoredBy(entry)
		return isLines || slices.ContainsFunc(s.Columns, func(c *Column) bool { return c.Decides && c.isListed([]string{entry}) })
	})
	l.Pay, l.Seen, l.Remarks = slices.Clone(l.Pay), slices.Clone(l.Seen), slices.Clone(l.Remarks)
	for _, c := range s.Columns {
		keepsValues := c.Kind < Remarks && !c.HasRemarks() && (c.Decides || c.hasFew)
		if !keepsValues || c.field != "status" && c.Decides != slices.ContainsFunc(l.Pay, c.isAbout) {
			l.Pay, l.Seen = slices.DeleteFunc(l.Pay, c.isAbout), slices.DeleteFunc(l.Seen, c.isAbout)
		}
		if c.HasRemarks() { // each held its row back, so none may pass later as a value that was seen
			l.Remarks = append(l.Remarks, c.Name)
		}
		if c.field == "" && !c.Decides && lists(l.Ignored, c.letters(s.in)) {
			l.Ignored = append(l.Ignored, c.Name)
		}
		for i := 0; keepsValues && i < len(c.Values); i++ {
			v := c.Values[i]
			entry := strings.TrimPrefix(v.Answer, "pay=")
			l.Seen, l.Pay = append(l.Seen, c.seen(v)), slices.DeleteFunc(l.Pay, func(named string) bool { return named == entry })
			if v.Taken && !v.Fixed {
				l.Pay = append(l.Pay, entry)
			}
		}
	}
	for _, list := range []*[]string{&l.Ignored, &l.Pay, &l.Seen, &l.Remarks} {
		*list = slices.Compact(slices.Sorted(slices.Values(*list)))
	}
	earlier := l.Reasons
	l.Reasons = map[string]string{}
	maps.Copy(l.Reasons, earlier)
	delete(l.Reasons, columns.Any) // a later word may say not to pay
	for _, word := range s.Reasons {
		if word.Code != "" {
			l.Reasons[word.Text] = word.Code
		}
	}
}
