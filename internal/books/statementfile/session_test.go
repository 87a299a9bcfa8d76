package statementfile

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"path"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/network/inprocess"
)

// answers are what a server says, by the last segment of the path. Anything else is {}.
type answers map[string]any

// inTurn gives one answer for each request, and then repeats the last.
type inTurn []any

// replayed is the stored answer to an earlier request.
type replayed struct{ answer any }

func problem(status int, code string, rules ...string) types.Problem {
	p := types.Problem{Status: status, Code: code}
	for _, rule := range rules {
		p.Failures = append(p.Failures, types.Failure{Rule: rule})
	}
	return p
}

var forbidden, conflict = problem(403, "FORBIDDEN"), problem(409, "CONFLICT")

func (a answers) session(t *testing.T) *Session {
	t.Helper()
	asked := map[string]int{}
	handler := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		name := path.Base(r.URL.Path)
		answer := a[name]
		if turns, ok := answer.(inTurn); ok {
			answer = turns[min(asked[name], len(turns)-1)]
		}
		asked[name]++
		if again, ok := answer.(replayed); ok {
			w.Header().Set("Idempotency-Replayed", "true")
			answer = again.answer
		}
		w.Header().Set("Content-Type", "application/json")
		switch p := answer.(type) {
		case types.Problem:
			w.Header().Set("Content-Type", "application/problem+json")
			w.WriteHeader(p.Status)
		case []types.Event: // a feed has one on each line
			for i, e := range p {
				e.Position = int64(i + 1)
				check(t, "event", json.NewEncoder(w).Encode(e), nil)
			}
			return
		case nil:
			answer = struct{}{}
		}
		check(t, "answer", json.NewEncoder(w).Encode(answer), nil)
	})
	c, err := client.New("http://localhost", client.Options{Tokens: client.Token("test"), Transport: &inprocess.Transport{Handler: handler}})
	if err != nil {
		t.Fatal(err)
	}
	return &Session{Client: c}
}

func codeOf(err error) string {
	if p, ok := errors.AsType[*client.Problem](err); ok {
		return p.Code
	}
	if u, ok := errors.AsType[*importer.UsageError](err); ok {
		return u.Code
	}
	if err != nil {
		return "error"
	}
	return "ok"
}

var yuan = domain.Money{Minor: 100, Currency: "CNY"}

func december(day int) time.Time { return time.Date(2026, 12, day, 0, 0, 0, 0, time.UTC) }

func event(t *testing.T, e domain.Event, day int) types.Event {
	t.Helper()
	stored, err := domain.Encode(e, domain.Meta{}, 0, 1)
	if err != nil {
		t.Fatal(err)
	}
	return types.Event{Type: stored.Type, Version: stored.Version, Data: stored.Data, EffectiveAt: new(december(day))}
}

func TestPaymentsOfARail(t *testing.T) {
	s := answers{"entries": types.Entries{Entries: []types.Entry{
		{PayoutNo: "paid", Kind: "pay", Category: "paid", Rail: "bank"},
		{PayoutNo: "retaken", Kind: "retake", Category: "paid", Rail: "bank"},
		{PayoutNo: "hold", Kind: "hold"},
		{PayoutNo: "returned", Kind: "return", Category: "returned", Rail: "bank"},
		{PayoutNo: "elsewhere", Kind: "pay", Category: "paid", Rail: "wechat"},
	}}}.session(t)
	var got []string
	err := s.EachPaid(t.Context(), "m1", "bank", december(1), december(2), func(e *types.Entry) { got = append(got, e.PayoutNo) })
	check(t, "payments", fmt.Sprint(got, err), "[paid retaken] <nil>")
}

func TestLookingUpPayouts(t *testing.T) {
	money := types.Money{Amount: "5.00", Currency: "CNY"}
	s := answers{"payouts": types.Payouts{Payouts: []types.Payout{
		{PayoutNo: unknownPayout, Merchant: "m2", Status: string(domain.Refused), Money: money},
		{PayoutNo: ourPayout, Status: string(domain.Refused), Money: money},
		{PayoutNo: ourPayout, Merchant: "m1", Status: string(domain.Paid), Money: money},
	}}}.session(t)
	p, err := s.FindPayout(t.Context(), ourPayout+"R2")
	check(t, "search", []any{p.Merchant, err}, "[m1 <nil>]")
	for only, want := range map[string]int{"": 1, "m1": 1, "m2": 0} {
		s.Only = only
		b := &Statement{File: mapped(t, "reference,amount\n$P,-5.00\n"), unsure: map[string]bool{ourPayout: true, unknownPayout: true}}
		err := b.resolve(t.Context(), s)
		check(t, "for merchant "+only, []any{len(b.known), err}, []any{want, nil})
	}
}

func TestASnapshotAsksOnlyOnce(t *testing.T) {
	shop := types.Merchant{Profile: types.MerchantProfile{Currency: "USD", Zone: "UTC"}}
	s, err := answers{"caller": inTurn{nil, conflict}, "m1": inTurn{shop, conflict}, "m2": forbidden, "m3": shop, "statements": inTurn{nil, conflict}}.session(t).snapshot(t.Context())
	check(t, "snapshot", err, nil)
	for range 2 {
		_, err = s.current(t.Context())
		check(t, "position", err, nil)
		m, err := s.profile(t.Context(), "m1")
		check(t, "profile", []any{m.currency, err}, "[USD <nil>]")
		_, err = m.statements(t.Context())
		check(t, "statements", err, nil)
	}
	m, err := s.profile(t.Context(), "m2")
	check(t, "a hidden merchant", []any{m.currency, err}, "[CNY <nil>]")
	_, err = s.profile(t.Context(), strings.Repeat("m", domain.MaxIDBytes+1))
	_, invalid := errors.AsType[*domain.Invalid](err)
	check(t, "a long ID", invalid, true)
	b := &Statement{File: mapped(t, "reference,amount\na,1.00\n")}
	currency, _, err := b.RowDefaults(t.Context(), &Session{Client: s.Client}, "m3")
	check(t, "defaults of a merchant", []any{currency, err}, "[USD <nil>]")
	_, _, err = b.RowDefaults(t.Context(), s, "")
	check(t, "defaults without a merchant", err, ErrNoMerchant)
}

func TestWhatIsHiddenIsNoError(t *testing.T) {
	s := answers{"reconciliation": forbidden, "statement-files": forbidden, "rails": forbidden, "merchants": forbidden, "payouts": forbidden, "recovery": forbidden}.session(t)
	b := &Statement{Rail: "bank"}
	_, rails := s.sameAccount(t.Context(), "m1", "bank")
	_, files := b.storedFiles(t.Context(), s)
	_, sole := s.soleMerchant(t.Context())
	_, payouts := s.lookUp(t.Context(), []string{ourPayout})
	_, breaks := b.openUnassigned(t.Context(), s, true)
	check(t, "errors", errors.Join(rails, files, sole, payouts, breaks, b.checkRail(t.Context(), s), b.readUnassigned(t.Context(), s)), nil)
}

func TestARailIsKnownByItsPayouts(t *testing.T) {
	on := func(rail string) types.Payouts { return types.Payouts{Payouts: []types.Payout{{Rail: rail}}} }
	submitted := []types.Event{event(t, domain.PayoutSubmitted{Money: yuan, Rail: "bank"}, 1)}
	b := &Statement{Rail: "bank"}
	check(t, "listed", codeOf(b.checkRail(t.Context(), answers{"payouts": on("bank")}.session(t))), "ok")
	check(t, "another is listed", codeOf(b.checkRail(t.Context(), answers{"payouts": on("wechat"), "events": []types.Event{}}.session(t))), "rail")
	check(t, "in the log", codeOf(b.checkRail(t.Context(), answers{"events": submitted}.session(t))), "ok")
	b.End = december(2)
	check(t, "fetched", codeOf(b.checkRail(t.Context(), answers{}.session(t))), "ok")
}

func TestWhatTheLedgerKnowsOfADay(t *testing.T) {
	imported := func(rail string, from, to int) domain.Event {
		return domain.StatementImported{Paid: yuan, Returned: yuan, Rail: rail, From: december(from), To: december(to)}
	}
	paid := domain.PayoutPaid{Money: yuan, Payout: ourPayout, Rail: "bank"}
	for name, test := range map[string]struct {
		paid  domain.PayoutPaid
		later domain.Event
		want  railDay
	}{
		"covered":                     {paid, imported("bank", 2, 3), railDay{unmatched: 1, covered: true, daily: true}},
		"another rail":                {domain.PayoutPaid{Money: yuan, Rail: "wechat"}, imported("wechat", 2, 3), railDay{}},
		"booked late":                 {domain.PayoutPaid{Money: yuan, Rail: "bank", After: domain.Requested}, imported("bank", 3, 4), railDay{daily: true}},
		"a later upload of a week":    {paid, imported("bank", 3, 10), railDay{unmatched: 1}},
		"a break outside a statement": {paid, domain.BreakOpened{Payout: ourPayout}, railDay{unmatched: 1}},
	} {
		events := []types.Event{event(t, test.paid, 2), event(t, test.later, 5)}
		entries := types.Entries{Entries: []types.Entry{{Kind: "pay", Category: "paid", Rail: "bank", Position: 1}, {Kind: "pay", Category: "paid", Rail: "bank", Position: 3}}}
		got, err := readRailDay(t.Context(), answers{"events": events, "entries": entries}.session(t), &Download{rail: "bank", begin: december(2), end: december(3)})
		check(t, name, []any{got, got.reconciled(), err}, []any{test.want, false, nil})
	}
}

func TestAnAnswerUnderTheFirstReleasesKey(t *testing.T) {
	refusal, file := problem(422, "REFUSED", "RULE"), &fingerprint{}
	for name, test := range map[string]struct {
		first, second any
		own           bool
		file          *fingerprint
		want          string
	}{
		"found":           {refusal, replayed{types.StatementResult{Repeated: true}}, true, file, "ok"},
		"not found":       {refusal, nil, true, file, "REFUSED"},
		"a remote server": {refusal, replayed{}, false, file, "REFUSED"},
		"no file":         {refusal, replayed{}, true, nil, "REFUSED"},
		"refused before":  {replayed{refusal}, replayed{}, true, file, "REFUSED"},
		"no refusal":      {conflict, replayed{}, true, file, "CONFLICT"},
	} {
		for _, dry := range []bool{false, true} {
			s := answers{"statements": inTurn{test.first, test.second}}.session(t)
			s.Own = test.own
			_, err := (&Part{Merchant: s.Merchant("m1"), Key: "k", file: test.file}).Send(t.Context(), s, dry)
			check(t, name, codeOf(err), test.want)
		}
	}
}

func TestRefusedParts(t *testing.T) {
	taken := problem(422, "TAKEN", string(domain.RuleStatementExists))
	for name, test := range map[string]struct {
		lines  int
		answer any    // to the dry run, and then to the import
		want   string // the refused lines, the error, and whether the import is incomplete
	}{
		"a refusal":           {1, taken, "1 ok false"},
		"no lines":            {0, taken, "0 TAKEN false"},
		"no right":            {1, inTurn{forbidden, taken}, "1 ok false"},
		"no refusal":          {1, inTurn{conflict, nil}, "0 CONFLICT false"},
		"a later error":       {1, inTurn{taken, conflict}, "0 CONFLICT false"},
		"a refusal that ends": {1, inTurn{taken, nil}, "1 ok true"},
	} {
		s, b := answers{"statements": test.answer}.session(t), &Statement{}
		parts := []Part{{Merchant: s.Merchant("m1"), Key: "k", rows: []StatementRow{{Row: row(t, "amount=1.00")}}}}
		parts[0].Lines = make([]domain.StatementLine, test.lines)
		_, failed, err := b.check(t.Context(), s, parts)
		results, err := b.refuseAll(t.Context(), s, parts, failed, err, false)
		check(t, name, fmt.Sprint(len(results), " ", codeOf(err), " ", b.Incomplete), test.want)
	}
}

func TestAFileThatCannotBeStored(t *testing.T) {
	for name, test := range map[string]struct {
		answer any
		parts  int
		own    bool
		want   string
	}{
		"the import will be refused too": {forbidden, 1, false, "ok"},
		"no import follows":              {forbidden, 0, false, "FORBIDDEN"},
		"the caller's own server":        {forbidden, 1, true, "FORBIDDEN"},
		"invalid without movements":      {inTurn{problem(400, "INVALID_REQUEST"), nil}, 1, false, "INVALID_REQUEST"},
	} {
		s, b := answers{"statement-files": test.answer}.session(t), &Statement{File: mapped(t, "reference,amount\na,1.00\n")}
		s.Own = test.own
		check(t, name, codeOf(b.StoreOriginal(t.Context(), s, make([]Part, test.parts))), test.want)
	}
	check(t, "too large", rejectsMovements(&client.Problem{Status: http.StatusRequestEntityTooLarge}), true)
	check(t, "forbidden", rejectsMovements(&client.Problem{Status: http.StatusForbidden}), false)
}

func TestEventsAreToldAtTheirLines(t *testing.T) {
	file, r := rowWith(t, "amount=1.00")
	p := Part{Merchant: answers{}.session(t).Merchant("m1"), zone: time.UTC}
	for _, line := range []string{"a paid", "a returned", "a returned", "b returned", "c paid", "c paid", "c returned", "d paid"} {
		reference, outcome, _ := strings.Cut(line, " ")
		p.Lines, p.rows = append(p.Lines, domain.StatementLine{Reference: reference, Outcome: outcome}), append(p.rows, StatementRow{Row: r})
	}
	events := []types.Event{
		event(t, domain.BreakOpened{Line: 3}, 1), event(t, domain.BreakOpened{Line: 6}, 1),
		event(t, domain.ReturnNoted{Money: yuan, Payout: "a"}, 1), event(t, domain.PayoutPaid{Money: yuan, Payout: "c"}, 1),
	}
	results := p.results(file, domain.Actor{}, decoded(events...), false, false)
	var got []string
	for _, r := range results {
		got = append(got, words(map[string]bool{r.Result: true, "explained": r.Words != "line.agrees"}))
	}
	check(t, "results", strings.Join(got, "; "), "AGREES; AGREES explained; BREAK explained; AGREES; RESOLVED explained; BREAK explained; AGREES; AGREES")
	check(t, "the words of a break stay", results[2].Words != results[1].Words, true)
}

func TestPayoutsThatAnotherRailHasMade(t *testing.T) {
	for _, test := range []struct {
		rows    string // the payout and its outcome
		fetched bool
		want    string
	}{
		{"failed:paid", false, "ok"},
		{"failed:failed", false, "error"},
		{"own:paid own2:paid other:paid", false, "error"},
		{"own:paid other:paid", true, "ok"},
		{"claim:failed", false, "ok"},
		{"claim:paid claim:returned", false, "ok"},
		{"claim:paid", false, "error"},
	} {
		file, r := rowWith(t, "amount=1.00")
		b := &Statement{File: file, Rail: "bank", payouts: map[string]payout{
			"OWN": {rail: "bank"}, "OWN2": {rail: "bank"}, "OTHER": {rail: "wechat"}, "FAILED": {rail: "wechat", state: domain.Failed},
			"CLAIM": {rail: "wechat", byClaim: true},
		}}
		if test.fetched {
			b.End = december(2)
		}
		for text := range strings.FieldsSeq(test.rows) {
			reference, outcome, _ := strings.Cut(text, ":")
			b.Rows = append(b.Rows, StatementRow{Row: r, reference: reference, outcome: outcome})
		}
		check(t, test, codeOf(b.refuseOtherRails()), test.want)
	}
}

func TestCreditsThatNothingExplains(t *testing.T) {
	b := &Statement{Rail: "bank", payouts: map[string]payout{"A": {rail: "bank"}, "B": {rail: "bank"}, "C": {rail: "bank"}}}
	bare := row(t, "amount=1.00")
	b.Rows = []StatementRow{
		{Row: bare, reference: "A", outcome: domain.LineFailed},
		{Row: row(t, "amount=1.00,code=AC04"), reference: "B", outcome: domain.LineReturned},
		{Row: bare, reference: "C", outcome: domain.LineReturned},
		{Row: bare, reference: "C", outcome: domain.LineReturned},
		{Row: bare, reference: "E", outcome: domain.LineReturned},
	}
	credits, debits := b.bareCredits()
	check(t, "credits and debits", []int{len(credits), debits}, "[1 0]")
}

func TestOnlyTheRailsOwnStatementExplainsACredit(t *testing.T) {
	for rail, want := range map[string]string{"bank": "ok", "wechat": "error"} {
		b := &Statement{Rail: "bank", File: mapped(t, "settled_at,reference,in\n2026-12-01,$P,5.00\n")}
		b.payouts = map[string]payout{ourPayout: {merchant: "m1", rail: "bank", sentAt: december(1)}}
		imported := &types.Statements{Statements: []types.Statement{{Rail: rail, From: december(1), To: december(2)}}}
		s := &Session{merchants: map[string]*merchant{"m1": {zone: time.UTC, imported: imported}}}
		check(t, rail, b.Read(), nil)
		check(t, rail, codeOf(b.refuseSwapped(t.Context(), s)), want)
	}
}

func TestAnAccountNumberThatEndsAnotherIsAskedFor(t *testing.T) {
	b := &Statement{Rail: "bank", File: mapped(t, "own_account,reference,out\n4711,$P,5.00\n14711,rent,1.00\n")}
	check(t, "read", b.Read(), nil)
	err := b.chooseAccount(t.Context(), answers{}.session(t))
	check(t, "question", []any{codeOf(err), b.Question}, []any{"error", WhichAccount})
}
