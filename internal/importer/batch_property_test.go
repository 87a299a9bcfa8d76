package importer

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/amends-ledger/amends/internal/sheet/columns"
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

// randomBatch has only what a saved mapping answers. It returns the header's index and the right payouts.
func randomBatch(random *rand.Rand) (grid [][]string, header int, want payoutsByLine) {
	headings := []string{"订单号", "金额", "原因"}
	for _, optional := range []string{"状态", "支付宝账号", "快递", "备注"} {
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
			"序号": n, "订单号": "o" + n, "金额": strconv.Itoa(amount), "原因": "运费", "状态": "待打款", "支付宝账号": "b" + n + "@example.com", "快递": "SF" + n,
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

// Changing or adding any one cell below the headings leaves the payouts as they are and is shown, or changes
// them as the cell says, or stops with its cause.
func TestNoCellOfABatchIsPassedOver(t *testing.T) {
	t.Parallel()
	saved := Options{Mapping: &columns.Layout{Name: "mine", Ignored: []string{"快递", "备注"}}}
	texts, outcomes := slices.Sorted(maps.Keys(cellMeanings)), map[string]int{}
	for seed := range uint64(400) {
		random := rand.New(rand.NewPCG(seed, 0))
		grid, header, want := randomBatch(random)
		look, inBook := func(*excelize.File) error { return nil }, seed%10 == 0
		read := func() (payoutsByLine, string, bool) {
			var file bytes.Buffer
			if inBook {
				file.Write(batchBook(t, grid, look))
			} else if err := csv.NewWriter(&file).WriteAll(grid); err != nil {
				t.Fatal(err)
			}
			rows, told, stopped := outcomeOf(t, file.Bytes(), saved)
			return payoutsOf(rows), told, stopped
		}
		if got, told, _ := read(); !samePayouts(got, want) {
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
		got, told, stopped := read()
		outcome := judgeChange(want, got, line, heading, text, told, stopped)
		if outcomes[outcome]++; outcome == "" {
			t.Errorf("seed %d: %q in %s of %q gives %v, and says: %s", seed, text, place, grid, got, told)
		}
	}
	for _, outcome := range []string{"stopped", "shown", "skipped", "changed"} {
		if outcomes[outcome] < 10 {
			t.Errorf("too few changes are %s: %v", outcome, outcomes)
		}
	}
}

// judgeChange names what came of a changed cell, or returns "" if that is not allowed.
func judgeChange(want, got payoutsByLine, line int, heading, text, told string, stopped bool) string {
	namesLine := strings.Contains(strings.ToLower(told), fmt.Sprint("line ", line)) || strings.HasSuffix(told, fmt.Sprint("not requested: ", line))
	isShown := text != "" && strings.Contains(told, text)
	others := maps.Clone(want)
	delete(others, line)
	switch {
	case stopped && (namesLine || isShown):
		return "stopped"
	case stopped && heading == "快递" && strings.Contains(told, "快递: "): // emptied, it sets the other rows apart
		return "stopped"
	case stopped && heading == "金额" && strings.Contains(told, "合计"): // the total no longer adds up
		return "stopped"
	case stopped:
		return ""
	case samePayouts(got, want) && isShown:
		return "shown"
	case samePayouts(got, want) && (text == "" || heading == "序号" && text == "8"):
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
