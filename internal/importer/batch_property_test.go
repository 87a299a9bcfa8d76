package importer

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/amends-ledger/amends/internal/text/texts"
)

// payoutsByLine is what a batch requests. A payout maps each heading to what the request has for it.
type payoutsByLine map[int]map[string]string

// cellMeanings are the texts that a change writes, with what each means under a heading. They were written
// by hand. Under other headings a text has no meaning, except as an order number or a reason of the shop's own.
var cellMeanings = map[string]map[string]string{
	"":                  {"支付宝账号": ""},
	"8":                 {"金额": "8.00"},
	"¥12.5":             {"金额": "12.50"},
	"补差价":               {"原因": "price_difference"},
	"other@example.com": {"支付宝账号": "alipay:other@example.com"},

	"o99": nil, "-8": nil, "10%": nil, "$5": nil, "8 不打": nil, "不要打款": nil, "已打款": nil, "以下已打款": nil, "以下暂缓:等确认": nil, "待审核": nil,
	"DO NOT PAY": nil, "合计": nil, "Sum": nil, "x": nil, "√": nil, "否": nil, "无": nil, "#N/A": nil, "12月已付": nil, "订单号": nil,
}

// randomBatch has a status with which its rows are taken. It returns the header's index and the right payouts.
func randomBatch(random *rand.Rand, status string) (grid [][]string, header int, want payoutsByLine) {
	headings := []string{"订单号", "金额", "原因"}
	for _, optional := range []string{"状态", "支付宝账号", "快递", "审核", "备注"} {
		if random.IntN(2) == 0 {
			headings = append(headings, optional)
		}
	}
	random.Shuffle(len(headings), func(i, j int) { headings[i], headings[j] = headings[j], headings[i] })
	if random.IntN(2) == 0 {
		headings = slices.Insert(headings, 0, "序号")
	}
	add := func(cells map[string]string) {
		row := make([]string, len(headings))
		for i, heading := range headings {
			row[i] = cells[heading]
		}
		grid = append(grid, row)
	}
	if random.IntN(2) == 0 {
		add(map[string]string{headings[0]: "一月补偿"})
	}
	header, grid, want = len(grid), append(grid, headings), payoutsByLine{}
	sum := 0
	for i := range 1 + random.IntN(9) {
		if random.IntN(4) == 0 {
			add(nil)
		}
		n, amount := strconv.Itoa(i+1), 20+random.IntN(50)
		sum += amount
		add(map[string]string{
			"序号": n, "订单号": "o" + n, "金额": strconv.Itoa(amount), "原因": "运费", "状态": status, "审核": "同意", "支付宝账号": "b" + n + "@example.com", "快递": "SF" + n,
		})
		want[len(grid)] = map[string]string{"订单号": "o" + n, "金额": strconv.Itoa(amount) + ".00", "原因": "shipping", "支付宝账号": ""}
		if slices.Contains(headings, "支付宝账号") {
			want[len(grid)]["支付宝账号"] = "alipay:b" + n + "@example.com"
		}
	}
	if random.IntN(2) == 0 {
		add(map[string]string{"订单号": "合计", "金额": strconv.Itoa(sum)})
	}
	add(nil)
	return grid, header, want
}

func payoutsOf(rows []BatchRow) payoutsByLine {
	all := payoutsByLine{}
	for _, r := range rows {
		q := r.Request
		all[r.Line] = map[string]string{"订单号": q.OrderNo, "金额": q.Money.Amount, "原因": q.Reason, "支付宝账号": q.Payee}
	}
	return all
}

func samePayouts(a, b payoutsByLine) bool { return maps.EqualFunc(a, b, maps.Equal) }

// tableKind is a batch, or past payouts.
type tableKind struct {
	status, answers string
	read            func(*testing.T, []byte, Options) (got payoutsByLine, s *Sheet, told string, stopped bool)
}

func batchOutcome(t *testing.T, file []byte, o Options) (payoutsByLine, *Sheet, string, bool) {
	rows, b, told, stopped := outcomeWith(t, file, o, Terms{})
	return payoutsOf(rows), b.Sheet, told, stopped
}

// pastOutcome is for a ledger without records or payouts.
func pastOutcome(t *testing.T, file []byte, o Options) (got payoutsByLine, _ *Sheet, told string, stopped bool) {
	o.Say = texts.In("en").Say
	in, err := Open(bytes.NewReader(file), ElsewhereForm, o)
	if err != nil {
		t.Fatal(err)
	}
	defer in.Close()
	s, err := examine(in, Terms{Currency: "CNY", Zone: time.UTC})
	if err != nil {
		t.Fatal(err)
	}
	e := &Elsewhere{Sheet: s}
	if e.readRows(); e.Decide(ElsewhereAction{}) != nil {
		for _, m := range in.Mistakes.First {
			told += fmt.Sprintf("line %d: %s\n", m.Line, m.What)
		}
		return nil, s, told, true
	}
	var result ElsewhereResult
	e.unsent(&result, false)
	for _, f := range slices.Concat(result.LeftOut, result.Failures) {
		told += fmt.Sprintf("line %d: %s\n", f.Line, f.What)
	}
	got = payoutsByLine{}
	for _, a := range e.offered {
		if a.IsTaken() { // an unknown reason is dropped, so that the record counts for every reason
			got[a.Line] = map[string]string{"订单号": a.Record.OrderNo, "金额": a.Record.Money.Amount, "原因": cmp.Or(a.Record.Reason, a.Text("reason")), "支付宝账号": ""}
		}
	}
	return got, s, told + strings.Join(append(s.Notes(), s.LineNotes()...), "\n"), false
}

// Changing or adding any one cell below the headings of a table whose answers are remembered leaves the payouts as
// they are and is shown, or changes them as the cell says, or stops with its cause.
func TestNoCellOfATableIsPassedOver(t *testing.T) {
	t.Parallel()
	for name, kind := range map[string]tableKind{
		"batch":                   {"待打款", "ignore=快递,ignore=审核", batchOutcome},
		"batch with named values": {"可以打", "ignore=快递,pay=审核:同意,pay=可以打", batchOutcome},
		"past payouts":            {"已打款", "ignore=快递,ignore=支付宝账号,ignore=审核", pastOutcome},
		"past, with named values": {"转好了", "ignore=快递,ignore=支付宝账号,pay=审核:同意,pay=转好了", pastOutcome},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			changeCells(t, kind)
		})
	}
}

func changeCells(t *testing.T, kind tableKind) {
	texts, outcomes := slices.Sorted(maps.Keys(cellMeanings)), map[string]int{}
	for seed := range uint64(150) {
		random := rand.New(rand.NewPCG(seed, 0))
		grid, header, want := randomBatch(random, kind.status)
		if strings.Contains(kind.answers, "支付宝账号") {
			for _, payout := range want {
				payout["支付宝账号"] = ""
			}
		}
		look, inBook := func(*excelize.File) error { return nil }, seed%10 == 0
		mapping := answer(t, kind.answers)
		read := func() (payoutsByLine, *Sheet, string, bool) {
			var file bytes.Buffer
			if inBook {
				file.Write(batchBook(t, grid, look))
			} else if err := csv.NewWriter(&file).WriteAll(grid); err != nil {
				t.Fatal(err)
			}
			return kind.read(t, file.Bytes(), Options{Mapping: mapping})
		}
		_, answered, _, _ := read()
		answered.Remember(mapping)
		mapping.Name = "mine"
		if got, _, told, _ := read(); !samePayouts(got, want) {
			t.Fatalf("seed %d: the unchanged %q gives %v: %s", seed, grid, got, told)
		}
		headings := append(slices.Clone(grid[header]), "")
		y, x, text := header+1+random.IntN(len(grid)-header-1), random.IntN(len(headings)), texts[random.IntN(len(texts))]
		line, heading, place := y+1, headings[x], columnName(x)+strconv.Itoa(y+1)
		switch how := random.IntN(6); {
		case inBook && how == 0:
			look, text = commented(place, "ask first"), "ask first"
		case inBook && how == 1 && want[line] != nil && len(want) > 1:
			look, text = styled(place, place, yellow), place
		case inBook && how == 2 && want[line] != nil && heading != "" && grid[y][x] != "":
			look, text = styled(place, place, struck), place
		case heading == "":
			grid[y] = append(grid[y], text)
		default:
			grid[y][x] = text
		}
		got, _, told, stopped := read()
		outcome := judgeChange(want, got, line, heading, text, told, stopped)
		if outcomes[outcome]++; outcome == "" {
			t.Errorf("seed %d: %q in %s says %s\nand %q gives %v", seed, text, place, told, grid, got)
		}
	}
	for _, outcome := range []string{"stopped", "skipped", "changed"} {
		if outcomes[outcome] < 2 {
			t.Errorf("too few changes are %s: %v", outcome, outcomes)
		}
	}
}

// judgeChange names what came of a changed cell, or returns "" if that is not allowed.
func judgeChange(want, got payoutsByLine, line int, heading, text, told string, stopped bool) string {
	namesLine := strings.Contains(strings.ToLower(told), fmt.Sprint("line ", line)) || strings.HasSuffix(told, fmt.Sprint("not requested: ", line))
	isShown := text != "" && strings.Contains(told, text)
	codes := []string{"8", "-8", "¥12.5", "10%", "$5", "o99"}
	hasCodes := heading == "序号" || heading == "快递" || heading == "支付宝账号" && want[line] != nil && want[line][heading] == ""
	mayForbid := want[line] != nil && heading != "序号" && strings.ContainsAny(text, "不已待否D")
	others := maps.Clone(want)
	delete(others, line)
	switch {
	case stopped && (namesLine || isShown):
		return "stopped"
	case stopped && hasCodes && slices.Contains(codes, text) && strings.Contains(told, "ignore="+heading):
		return "stopped"
	case stopped && heading == "金额" && strings.Contains(told, "合计"): // the total no longer adds up
		return "stopped"
	case stopped:
		return ""
	case samePayouts(got, want) && isShown && !mayForbid:
		return "shown"
	case samePayouts(got, want) && heading == "状态" && text == "已打款" && !strings.Contains(told, "not requested"): // of a past payout
		return "says nothing"
	case samePayouts(got, want) && (text == "" || heading == "备注" && text == "无"):
		return "says nothing"
	case samePayouts(got, want) && hasCodes && slices.Contains(codes, text): // the answer was about a column of those
		return "says nothing"
	case want[line] == nil:
		return ""
	case samePayouts(got, others) && namesLine:
		return "skipped"
	}
	meaning, known := cellMeanings[text][heading]
	if !known && (heading == "订单号" || heading == "原因") { // the rules refuse one that the shop does not have
		meaning, known = text, true
	}
	others[line] = maps.Clone(want[line])
	if others[line][heading] = meaning; known && samePayouts(got, others) {
		return "changed"
	}
	return ""
}
