package importer

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/amends-ledger/amends/internal/sheet/cell"
)

// No list has the words of every shop. So these patterns describe the grammar of a status, and only ever lead
// to a question. They match what foldCell returns.
var (
	// unfinished is a negation or a delay, and finished the perfect aspect or a result.
	unfinished   = regexp.MustCompile(`^(不|先|暂|暫|尚|还|還|等)|[未待没沒欠缓緩再]|[中着著]$|\b(not|no|to|todo|tbd|hold|due|open|later|owe[ds]?)\b|^[a-z]{3,}ing\b`)
	finished     = regexp.MustCompile(`已|[了啦过過完毕畢讫訖妥清结結定好]$|^[a-z]{3,}ed\b`)
	approvalWord = regexp.MustCompile(`[审審][核批]|同意|批准|通[过過]|approved`)
	// tickMark is a symbol, or one of the characters that stand in for one.
	tickMark    = regexp.MustCompile(`^([\p{S}*?]{1,2}|[01xvo有无無对對])$`)
	shortWord   = regexp.MustCompile(`^(\p{Han}{1,3}|[a-z])$`)
	moneyWord   = regexp.MustCompile(`^[^转轉][账帳賬]$|^[钱錢款]\p{Han}{1,3}$`)
	paymentWord = regexp.MustCompile(`^(已?` + payVerb + `|paid)$`)
	personName  = regexp.MustCompile(`^[小阿老王李张張刘劉陈陳杨楊黄黃赵趙吴吳周徐孙孫马馬朱胡郭何林罗羅郑鄭梁谢謝宋唐].|[姐哥总總]$`)

	remarkHeading   = regexp.MustCompile(`[备備][注註]|[说說]明|留言|note|remark|comment`)
	statusHeading   = regexp.MustCompile(`是否|[状狀][态態]|[结結]果|[进進][度展]|情[况況]|[吗嗎没沒否?]$|^已|status|result|outcome|progress|done`)
	handlingHeading = regexp.MustCompile(`^([财財][务務]|出[纳納]|[处處办辦]理|跟[进進]|[结結][算论論]|核[销銷对對]|[标標][记記]|[阶階]段|finance|accounts|accounting|action|stage|state|settlement|resolution|follow.?up)$`)
	priceHeading    = regexp.MustCompile(`[订訂][单單]|商品|[货貨]款|[买買]家|成交|[单單售原总總][价價]|order|price|financial`)
	// textHeading and numberHeading explain cells that only resemble a status or money.
	textHeading = regexp.MustCompile(`原因|[问問][题題]|描述|物流|承[运運]|快[递遞]|[发發][货貨]|[订訂][单單]|[商货貨产產物]品|[经經][办辦手]|接待|值班|班次|[责責]任|平[台臺]|渠道|[来來]源|方式|[类類色仓倉]|款式|[规規]格|尺[码碼寸]|size|地[区區址]|[宝寶][贝貝]|品名|[昵暱][称稱]|旺旺|店[铺鋪]|(客服|[人员員名]|[买買]家|客[户戶])$|` +
		`reason|issue|problem|type|category|ship|deliver|financial|order|item|product|name|staff|agent|customer|by$`)
	numberHeading = regexp.MustCompile(`[数數]量|[件个個次天][数數]|[号號码碼#]$|^[序行]|日期|[时時][间間]|[年月]份?$|[规規]格|尺寸|重量|[评評]分|(客服|[人员員])$|` +
		`qty|quantity|size|weight|rating|date|staff|agent|(\b|_)(no|nr|number|id|row|line|count|sku|day|month|year|age)\b`)
)

const (
	thousand       = 1000 // see thousandths
	maxStatuses    = 8    // different ones in a column
	maxStatusRunes = 20   // a longer cell is a sentence
	maxCount       = 3    // a column of whole numbers up to this looks like quantities
	maxMoneyDigits = 6    // a longer whole number names something
)

// pastColumn is a column that no field is read from, in the rows that the import would act on.
type pastColumn struct {
	heading string // folded
	index   int
	rows    []Row
	counts  map[string]int // by cell, without the empty ones
	filled  int
}

func newPastColumn(heading string, index int, rows []Row) *pastColumn {
	c := &pastColumn{heading: foldCell(heading), index: index, rows: rows, counts: map[string]int{}}
	for _, r := range rows {
		if index >= len(r.Cells) {
			continue
		}
		if text, _ := r.Cells[index].Said(); strings.Trim(text, "-—/") != "" {
			c.counts[text]++
			c.filled++
		}
	}
	return c
}

// share counts the cells that pass a test.
func (c *pastColumn) share(test func(folded string) bool) (n int) {
	for text, count := range c.counts {
		if test(foldCell(text)) {
			n += count
		}
	}
	return n
}

// mayBeStatus reports whether the column may say that a row is not paid. Beside a
// status column, it takes plainer words.
func (c *pastColumn) mayBeStatus(besideStatus bool) bool {
	hasGaps := c.filled < len(c.rows)
	isSparse := hasGaps && !besideStatus
	if isSparse && paymentHeading.MatchString(c.heading) && numberHeading.MatchString(c.heading) {
		return true // the day or the number of a payment, which only some rows have
	}
	if len(c.counts) > maxStatuses {
		return !besideStatus && c.mostlyHasAspect()
	}
	if c.saysAllPaid() {
		return isSparse
	}
	varies := hasGaps || len(c.counts) > 1
	isNumbers := c.share(func(text string) bool { return strings.ContainsAny(text, "0123456789") }) > 0
	isTicked := c.share(func(text string) bool { return tickMark.MatchString(text) || yesOrNo.MatchString(text) }) == c.filled
	switch {
	case isNumbers && numberHeading.MatchString(c.heading) && !statusHeading.MatchString(c.heading):
		return false
	case isTicked && c.isBesidePlainlyPaid():
		return paymentHeading.MatchString(c.heading)
	case isTicked:
		return varies || c.counts["0"]+c.counts["1"] == 0 || statusHeading.MatchString(c.heading)
	case textHeading.MatchString(c.heading):
		return false
	case c.holdsMoney():
		return false
	case besideStatus:
		return statusHeading.MatchString(c.heading) && c.share(unfinished.MatchString) > 0
	}
	if remarkHeading.MatchString(c.heading) { // most remarks say that something has happened
		return c.share(unfinished.MatchString) > 0 && c.mostlyHasAspect()
	}
	return statusHeading.MatchString(c.heading) || c.isTwoValued() || c.isAboutSettling() || c.mostlyHasAspect()
}

// isBesidePlainlyPaid reports whether each row's status speaks of the payment, unlike "done".
func (c *pastColumn) isBesidePlainlyPaid() bool {
	statuses := map[string]bool{}
	for _, r := range c.rows {
		statuses[r.Text("status")] = true
	}
	for text := range statuses {
		if !saysPaid.MatchString(foldCell(text)) {
			return false
		}
	}
	return true
}

func (c *pastColumn) saysAllPaid() bool {
	return c.share(func(text string) bool { return statusOf(c.heading, text) == statusPaid }) == c.filled
}

// isTwoValued reports whether the column sorts the rows by two short words that are no names, or by one and none.
func (c *pastColumn) isTwoValued() bool {
	values := len(c.counts)
	if values == 1 && c.filled < len(c.rows) {
		values++
	}
	repeats := c.filled > len(c.counts)
	return values == 2 && repeats && c.share(shortWord.MatchString) == c.filled && c.share(isPersonName) == 0
}

// isAboutSettling reports whether the column sorts the rows by any words under a heading for what was done
// about them, or by several words for money.
func (c *pastColumn) isAboutSettling() bool {
	if handlingHeading.MatchString(c.heading) {
		varies := len(c.counts) > 1 || c.filled < len(c.rows)
		return varies && 2*c.share(isPersonName) < c.filled
	}
	words := 0
	for text := range c.counts {
		if moneyWord.MatchString(text) {
			words++
		}
	}
	return words > 1
}

func isPersonName(text string) bool {
	first, size := utf8.DecodeRuneInString(text)
	isDoubled := text[size:] == string(first) // as in 婷婷
	return isDoubled || personName.MatchString(text)
}

func (c *pastColumn) holdsMoney() bool {
	own, _ := c.amounts()
	return len(own) > 0 && slices.Max(own) > maxCount*thousand
}

// contradicts reports whether a cell says "not paid" in so many words.
func (c *pastColumn) contradicts() bool {
	aboutOrder := priceHeading.MatchString(c.heading) && statusHeading.MatchString(c.heading) // which the customer has paid
	if !aboutOrder && len(c.counts) <= maxStatuses && c.share(paymentWord.MatchString) > 0 && c.share(unpaidStatus.MatchString) > 0 {
		return true
	}
	return c.share(func(text string) bool {
		mayMatch := strings.ContainsAny(text, "未没沒待不失") || strings.Contains(text, "paid") || strings.Contains(text, "not ") // spares a long file the pattern
		return mayMatch && saysUnpaid.MatchString(text)
	}) > 0
}

// mostlyHasAspect reports whether half of the cells, or of the different ones, say that something has or has not happened.
func (c *pastColumn) mostlyHasAspect() bool {
	const mostSpellings = 200 // a column with more is free text
	if len(c.counts) > mostSpellings || textHeading.MatchString(c.heading) {
		return false
	}
	different := 0
	cells := c.share(func(text string) bool {
		hasAspect := unfinished.MatchString(text) || finished.MatchString(text) || approvalWord.MatchString(text) || statusOf("", text) != statusUnclear
		if !hasAspect || utf8.RuneCountInString(text) > maxStatusRunes {
			return false
		}
		different++
		return true
	})
	return 2*cells >= c.filled || 2*different >= len(c.counts)
}

// mayBeAmount reports whether the column may hold the compensation. readsTotals is asked last, since it looks up orders.
func (c *pastColumn) mayBeAmount(readsTotals func() bool) bool {
	if numberHeading.MatchString(c.heading) {
		return false
	}
	own, read := c.amounts()
	if len(own) == 0 || slices.Max(own) == 0 || slices.Equal(own, read) {
		return false
	}
	numbersRows, counts, larger, twice := true, true, true, 0
	for i, n := range own {
		whole := n%thousand == 0
		follows := i == 0 || n == own[i-1]+thousand || c.index == 0
		numbersRows, counts, larger = numbersRows && whole && follows, counts && whole && n <= maxCount*thousand, larger && n >= read[i]
		if n >= 2*read[i] {
			twice++
		}
	}
	switch {
	case paymentHeading.MatchString(c.heading):
		return true
	case larger && priceHeading.MatchString(c.heading), larger && 2*twice >= len(own): // the price
		return false
	case numbersRows || counts:
		return readsTotals()
	}
	return true
}

// amounts returns the column's amounts beside those that are read, or none unless half of its cells are money.
func (c *pastColumn) amounts() (own, read []int64) {
	const sampled = 1_000 // cells show what a column is
	seen := 0
	for _, r := range c.rows {
		if seen == sampled {
			break
		}
		if c.index >= len(r.Cells) || strings.Trim(r.Cells[c.index].Text, " -—/") == "" {
			continue
		}
		seen++
		if n, ok := r.thousandths(r.Cells[c.index]); ok {
			chosen, _ := r.thousandths(r.Cell("amount")) // an unreadable one is reported with its row
			own, read = append(own, n), append(read, chosen)
		}
	}
	if 2*len(own) < seen {
		return nil, nil
	}
	return own, read
}

// thousandths reads a cell as money of any currency, for comparing columns.
func (r Row) thousandths(c cell.Cell) (int64, bool) {
	a, err := r.of.AmountIn(strings.TrimRight(c.Text, "块塊钱錢"))
	whole, fraction, _ := strings.Cut(a.Text, ".")
	if err != nil || len(whole) > maxMoneyDigits {
		return 0, false
	}
	n, err := strconv.ParseInt(whole+(fraction + "000")[:3], 10, 64)
	return n, err == nil
}
