package swarm

import (
	"strings"
	"testing"
	"time"
)

func TestJournalIsCompared(t *testing.T) {
	const journal = `
2020-03-30 (1) top-up t  ; category:top_up, merchant:a
    assets:wallet:a  50.00 CNY
    assets:bank  -50.00 CNY

2020-04-01 (1) paid P1  ; category:paid, merchant:a, rail:own
    expenses:goodwill:paid  7.00 CNY
    assets:wallet:a  -7.00 CNY

2020-03-31 closing balances  ; category:closing
    assets:wallet:a  0 CNY = 50.00 CNY
`
	const differs = "the journal differs from the banks' books"
	for _, c := range []struct{ right, wrong, kind string }{
		{"", "", ""},
		{journal, "", differs},
		{"7.00", "7.01", differs},
		{"rail:own", "rail:http", differs},
		{"goodwill:paid", "fees", differs},
		{"paid  7.00", "paid  8.00", "the journal does not balance"},
		{"= 50.00", "= 43.00", "the journal asserts a wrong balance"},
		{"04-01", "04-02", "the journal has the wrong day"},
	} {
		at := time.Date(2020, 3, 31, 17, 0, 0, 0, time.UTC)
		s := &shop{id: "a", topUps: map[string]cents{"t": 50_00}}
		r := &request{amount: 7_00, numbers: []string{"P1"}, order: &order{shop: s}, seen: map[string]time.Time{typePaid: at}}
		r.payments = []payment{{instruction: instruction{Amount: 7_00}, at: at, from: &bankAccount{bank: &bank{rail: "own"}}}}
		w := &world{requests: []*request{r}, current: &entry{}}
		w.checkJournal(s, strings.ReplaceAll(journal, c.right, c.wrong))
		wantFinding(t, w, c.kind)
	}
}
