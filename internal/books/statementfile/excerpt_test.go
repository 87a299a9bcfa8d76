package statementfile

import (
	"fmt"
	"strings"
	"testing"

	"golang.org/x/text/encoding/simplifiedchinese"
)

func TestExcerptHasOnlyItsPayout(t *testing.T) {
	const own, other = "P2V7K9M4X1QRT8WY6ZJ3N", "P2V7K9M4X1QRT8WY6ZJ3M"
	gbk := func(text string) string {
		encoded, err := simplifiedchinese.GBK.NewEncoder().String(text)
		if err != nil {
			t.Fatal(err)
		}
		return encoded
	}
	for name, c := range map[string]struct {
		file  string
		lines int
	}{
		"own layout, with a return and a corrected account": {"reference,outcome,amount,code\nOWN,paid,12.30,\nOTHER,paid,77.70,\nOWN,returned,12.30,CLOSED\nOWNR2,paid,12.30,\n", 3},
		"notes that name the other payout":                  {"reference,outcome,amount,note\nOWN,paid,12.30,\nOTHER,paid,77.70,follows OWN\n", 1},
		"WeChat Pay": {"记账时间,微信支付业务单号,资金流水单号,业务名称,业务类型,收支类型,收支金额(元),账户结余(元),资金变更提交申请人,备注,业务凭证号\n" +
			"`2026-03-02 10:00:00,`1330001,`1900001,`商家转账,`商家转账资金锁定,`支出,`12.30,`888.80,`system,`,`OWN\n" +
			"`2026-03-02 10:00:01,`1330002,`1900002,`商家转账,`商家转账资金锁定,`支出,`77.70,`811.10,`system,`,`OTHER\n" +
			"资金流水总笔数,收入笔数,收入金额,支出笔数,支出金额\n`2,`0,`0.00,`2,`90.00\n", 1},
		"unknown columns in GBK, below a title": {gbk("某某银行明细\n哪天,多少,剩下的余额,给谁,写了啥\n2026-03-02,-12.30,888.80,李四,OWN\n2026-03-02,-77.70,811.10,王五,OTHER\n"), 1},
		"a remark on its own row":               {"记账日期,交易金额,余额,摘要\n2026-03-02,-12.30,888.80,转账\n,,,OWN\n2026-03-02,-77.70,811.10,转账\n,,,OTHER\n", 1},
		"no header":                             {"2026-03-02,-77.70,811.10,OTHER\n2026-03-02,-12.30,888.80,OWN\n", 0},
		"MT940": {":20:S1\n:25:12345678\n:28C:1/1\n:60F:C260301CNY901,10\n:61:2603020302D12,30NTRFNONREF\n:86:OWN\n" +
			":61:2603020302D77,70NTRFNONREF\n:86:OTHER\n:62F:C260302CNY811,10\n", 1},
	} {
		lines, err := Excerpt(strings.NewReader(strings.NewReplacer("OWN", own, "OTHER", other).Replace(c.file)), own, "gb18030")
		text := fmt.Sprint(lines)
		if err != nil || len(lines) != c.lines || c.lines > 0 && !strings.Contains(text, "12.30") {
			t.Errorf("%s: got %s, %v; want %d lines", name, text, err, c.lines)
		}
		for _, foreign := range []string{other, "77.7", "888.8", "811.1", "王五"} {
			if strings.Contains(text, foreign) {
				t.Errorf("%s: %s has %s", name, text, foreign)
			}
		}
	}
}
