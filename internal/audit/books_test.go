package audit_test

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
)

// bookOf is a rail's book, as a healthy rail would have it after this log.
func bookOf(t *testing.T, s *events) []audit.Payment {
	t.Helper()
	byReference := map[string]*audit.Payment{}
	var order []string
	for _, e := range s.all {
		body, err := domain.Decode(e.Type, e.Version, e.Data)
		if err != nil {
			t.Fatal(err)
		}
		switch v := body.(type) {
		case domain.PayoutSubmitted:
			merchant, _ := domain.MerchantOfStream(e.Stream)
			byReference[v.Reference] = &audit.Payment{Reference: v.Reference, Merchant: merchant, Money: v.Money, Payee: v.Payee, Note: v.Note, State: "pending"}
			order = append(order, v.Reference)
		case domain.PayoutPaid:
			if byReference[v.Payout] == nil { // the log has forgotten that it was submitted
				merchant, _ := domain.MerchantOfStream(e.Stream)
				byReference[v.Payout] = &audit.Payment{Reference: v.Payout, Merchant: merchant, Money: v.Money}
				order = append(order, v.Payout)
			}
			byReference[v.Payout].State = "paid"
		case domain.PayoutFailed:
			byReference[v.Payout].State = "failed"
		}
	}
	var all []audit.Payment
	for _, r := range order {
		all = append(all, *byReference[r])
	}
	return all
}

func railOf(book []audit.Payment) *audit.Rail {
	return &audit.Rail{Name: "sandbox", Payments: func(context.Context) iter.Seq2[audit.Payment, error] {
		return func(yield func(audit.Payment, error) bool) {
			for _, p := range book {
				if !yield(p, nil) {
					return
				}
			}
		}
	}}
}

// railTale is a log with a payment of each kind, and the book that belongs to it.
func railTale() *tale {
	w := newTale()
	w.say(boss, "SMSExemptionSet", `{"max":`+money("20.00")+`}`)
	w.all[1].Data = []byte(strings.Replace(string(w.all[1].Data), `"sms_exempt_daily_count":2,`, "", 1))
	w.paid(boss, "PAID", "1.00", customer)
	w.exempt(boss, "FAILED", "2.00", "")
	w.submit("FAILED", "2.00")
	w.outcome("PayoutFailed", "FAILED", "2.00", `,"code":"X"`)
	w.exempt(boss, "OPEN", "3.00", "")
	w.submit("OPEN", "3.00")
	w.exempt(boss, "BYHAND", "4.00", "")
	w.submit("BYHAND", "4.00")
	w.outcome("PayoutPaid", "BYHAND", "4.00", `,"evidence":"a letter"`)
	return w
}

func TestCheckRail(t *testing.T) {
	find := func(book []audit.Payment, reference string) *audit.Payment {
		return &book[slices.IndexFunc(book, func(p audit.Payment) bool { return p.Reference == reference })]
	}
	for name, c := range map[string]struct {
		change func(book []audit.Payment) []audit.Payment
		wrong  string // "" for nothing
	}{
		"the same":                     {func(b []audit.Payment) []audit.Payment { return b }, ""},
		"paid, and we don't know yet":  {func(b []audit.Payment) []audit.Payment { find(b, "OPEN").State = "paid"; return b }, ""},
		"the rail was never reached":   {func(b []audit.Payment) []audit.Payment { *find(b, "OPEN") = audit.Payment{}; return b }, ""},
		"known by hand, pending there": {func(b []audit.Payment) []audit.Payment { find(b, "BYHAND").State = "pending"; return b }, ""},
		"known by hand, failed there":  {func(b []audit.Payment) []audit.Payment { find(b, "BYHAND").State = "failed"; return b }, "payout BYHAND is paid in the ledger, but the book of sandbox has failed"},
		"paid, and the book lacks it":  {func(b []audit.Payment) []audit.Payment { *find(b, "PAID") = audit.Payment{}; return b }, "payout PAID is paid, and the book of sandbox does not have it"},
		"paid there after it failed":   {func(b []audit.Payment) []audit.Payment { find(b, "FAILED").State = "paid"; return b }, "payout FAILED is failed in the ledger, but the book of sandbox has paid"},
		"failed there, paid here":      {func(b []audit.Payment) []audit.Payment { find(b, "PAID").State = "failed"; return b }, "payout PAID is paid in the ledger, but the book of sandbox has failed"},
		"another amount":               {func(b []audit.Payment) []audit.Payment { find(b, "PAID").Money.Minor++; return b }, "payout PAID was submitted as CNY 1.00"},
		"another payee":                {func(b []audit.Payment) []audit.Payment { find(b, "OPEN").Payee = "cu_X"; return b }, "payout OPEN was submitted as"},
		"another merchant":             {func(b []audit.Payment) []audit.Payment { find(b, "FAILED").Merchant = "n"; return b }, "payout FAILED was submitted as"},
		"a payment that nobody asked for": {func(b []audit.Payment) []audit.Payment {
			return append(b, audit.Payment{Reference: "X", Merchant: "m", Money: domain.Money{Minor: 1, Currency: "CNY"}, State: "failed"})
		}, "has payment X of CNY 0.01 for merchant m, which was not submitted"},
	} {
		w := railTale()
		book := slices.DeleteFunc(c.change(bookOf(t, w.events)), func(p audit.Payment) bool { return p.Reference == "" })
		found, err := audit.Check(t.Context(), w, audit.CheckOptions{Rail: railOf(book)})
		if err != nil {
			t.Fatal(err)
		}
		switch {
		case c.wrong == "" && found.Good():
		case len(found.First) == 1 && found.First[0].Invariant == audit.I3 && c.wrong != "" && strings.Contains(found.First[0].What, c.wrong):
		default:
			t.Errorf("%s: %v, want %q", name, found.First, c.wrong)
		}
	}
}

func TestCheckRailOfStories(t *testing.T) {
	if testing.Short() {
		t.Skip("SKIPPED: with -short no long stories are told: one goroutine does it all")
	}
	for seed := range uint64(3) {
		s := story(t, seed, 1_500)
		book := bookOf(t, s)
		name := ""
		for _, e := range s.all {
			if body, err := domain.Decode(e.Type, e.Version, e.Data); err == nil {
				if v, ok := body.(domain.PayoutSubmitted); ok {
					name = v.Rail
				}
			}
		}
		rail := railOf(book)
		rail.Name = name
		found, err := audit.Check(t.Context(), s, audit.CheckOptions{Rail: rail})
		if err != nil || !found.Good() || len(book) < 20 {
			t.Errorf("seed %d, %d payments: %v, %v", seed, len(book), found.First, err)
		}
	}
}

func TestCheckKeys(t *testing.T) {
	w := newTale()
	type key struct {
		id       uuid.UUID
		revision int64
	}
	for name, c := range map[string]struct {
		change   func([]key) []key
		complete eventstore.Position
		wrong    string
	}{
		"complete":               {func(k []key) []key { return k }, 18, ""},
		"complete up to a place": {func(k []key) []key { return k[:3] }, 9, ""},
		"further than it says":   {func(k []key) []key { return k }, 9, ""},
		"one is missing":         {func(k []key) []key { return slices.Delete(k, 2, 3) }, 18, "complete up to position 18, does not have command"},
		"another revision":       {func(k []key) []key { k[4].revision = 1; return k }, 18, "at revision 1"},
		"another, behind":        {func(k []key) []key { k[4].revision = 1; return k }, 9, "at revision 1"},
		"one too many":           {func(k []key) []key { return append(k, key{uuid.Max, 3}) }, 18, "the log does not have it"},
	} {
		var keys []key
		for _, e := range w.all {
			keys = append(keys, key{e.ID, e.Revision})
		}
		keys = c.change(keys)
		found, err := audit.Check(t.Context(), w, audit.CheckOptions{Keys: &audit.KeyIndex{
			Position: c.complete,
			Each: func(visit func(uuid.UUID, int64) error) error {
				for _, k := range keys {
					if err := visit(k.id, k.revision); err != nil {
						return err
					}
				}
				return nil
			},
		}})
		if err != nil {
			t.Fatal(err)
		}
		switch {
		case c.wrong == "" && found.Good():
		case len(found.First) == 1 && found.First[0].Invariant == audit.Keys && c.wrong != "" && strings.Contains(found.First[0].What, c.wrong):
		default:
			t.Errorf("%s: %v, want %q", name, found.First, c.wrong)
		}
	}
}

func TestSubjects(t *testing.T) {
	const name = "cu_0123456789ABCDEF"
	for what, c := range map[string]struct {
		commitment string // that the vault has
		typ, data  string
		wrong      string
	}{
		"known":               {"c", "PayoutRequested", `{"customer":{"pseudonym":"` + name + `","commitment":"c"}}`, ""},
		"without commitment":  {"c", "PayoutSubmitted", `{"payee":"` + name + `"}`, ""},
		"erased":              {"", "PayoutRequested", `{"customer":{"pseudonym":"` + name + `","commitment":"c"}}`, ""},
		"another commitment":  {"d", "PayoutRequested", `{"customer":{"pseudonym":"` + name + `","commitment":"c"}}`, "commitment of " + name},
		"unknown":             {"c", "PayoutRequested", `{"customer":{"pseudonym":"cu_0123456789ABCDEG"}}`, "cu_0123456789ABCDEG was never issued"},
		"a phone":             {"c", "SMSChallengeIssued", `{"phone":"ph_0123456789ABCDEF"}`, "ph_0123456789ABCDEF was never issued"},
		"other text":          {"c", "PayoutRequested", `{"internal_note":"cu_0123 and cu_0123456789ABCDEGX, \"cu_0"}`, ""},
		"not erased":          {"c", "PersonalDataErased", `{"pseudonym":"` + name + `","why":"asked"}`, "the vault still has its value"},
		"erased, as recorded": {"", "PersonalDataErased", `{"pseudonym":"` + name + `","why":"asked"}`, ""},
	} {
		s := audit.NewSubjects("cu_", "ph_")
		s.Know(name, c.commitment)
		e := synthetic(1).all[0]
		e.Type, e.Data = c.typ, []byte(c.data)
		if err := s.Consume([]eventstore.Recorded{e}); err != nil {
			t.Fatal(err)
		}
		found := s.Findings()
		switch {
		case c.wrong == "" && found.Good():
		case len(found.First) == 1 && found.First[0].Invariant == audit.Vault && c.wrong != "" && strings.Contains(found.First[0].What, c.wrong):
		default:
			t.Errorf("%s: %v, want %q", what, found.First, c.wrong)
		}
	}
}

func TestSeals(t *testing.T) {
	s := synthetic(900)
	tree := audit.NewTree(s)
	if err := tree.Extend(t.Context(), 700); err != nil {
		t.Fatal(err)
	}
	root, err := tree.Root(t.Context(), 700)
	if err != nil {
		t.Fatal(err)
	}
	statement := func(head string, position int) string {
		return fmt.Sprintf(`{"day":"2026-03-01","revision":1,"head":"%s","position":%d,"available":%s,"held":%s,"credited":%s,"debited":%s,"paid":%s,"returned":%s,"arrears":%s,"counts":{}}`,
			head, position, money("0.00"), money("0.00"), money("0.00"), money("0.00"), money("0.00"), money("0.00"), money("0.00"))
	}
	right := fmt.Sprintf("%x", root[:])
	for name, c := range map[string]struct {
		data  string
		wrong string
	}{
		"right":        {statement(right, 700*3), ""},
		"between two":  {statement(right, 700*3+2), ""},
		"another root": {statement(strings.Repeat("0", 64), 700*3), "root 000"},
		// The log has moved to an engine with other positions.
		"moved down": {statement(right, 701*3), ""},
		"moved up":   {statement(right, 700), ""},
		"moved far":  {statement(right, 700*1024), ""},
	} {
		log := synthetic(900)
		log.all[799].Type, log.all[799].Data = "StatementSealed", []byte(c.data)
		tree, seals := audit.NewTree(log), audit.NewSeals()
		if _, err := audit.Scan(t.Context(), log, seals.Consume); err != nil {
			t.Fatal(err)
		}
		if err := tree.Extend(t.Context(), -1); err != nil {
			t.Fatal(err)
		}
		found, _, err := seals.Finish(t.Context(), tree)
		if err != nil {
			t.Fatal(err)
		}
		switch {
		case c.wrong == "" && found.Good():
		case len(found.First) == 1 && found.First[0].Position == 2_400 && c.wrong != "" && strings.Contains(found.First[0].What, c.wrong):
		default:
			t.Errorf("%s: %v, want %q", name, found.First, c.wrong)
		}
	}
}

// Every consumer gets every event, once and in order, with bytes that are not the
// store's; the first error ends the reading.
func TestScan(t *testing.T) {
	s := synthetic(5_000)
	s.all[777].Data = make([]byte, 400_000) // longer than a batch
	seen := make([][]eventstore.Recorded, 3)
	var consumers []audit.Consumer
	for i := range seen {
		consumers = append(consumers, func(batch []eventstore.Recorded) error {
			for _, e := range batch {
				e.Data = slices.Clone(e.Data)
				seen[i] = append(seen[i], e)
			}
			return nil
		})
	}
	if n, err := audit.Scan(t.Context(), s, consumers...); n != 5_000 || err != nil {
		t.Fatal(n, err)
	}
	for _, got := range seen {
		if len(got) != len(s.all) {
			t.Fatalf("%d events of %d", len(got), len(s.all))
		}
		for i := range got {
			if got[i].Position != s.all[i].Position || string(got[i].Data) != string(s.all[i].Data) {
				t.Fatalf("event %d is another", i)
			}
		}
	}
	broken := errors.New("broken")
	n := 0
	_, err := audit.Scan(t.Context(), s, consumers[0], func(batch []eventstore.Recorded) error {
		if n += len(batch); n > 2_000 {
			return broken
		}
		return nil
	})
	if !errors.Is(err, broken) || n > 2_000+512 {
		t.Errorf("%d events were consumed, the error is %v", n, err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := audit.Scan(ctx, s, consumers[0]); !errors.Is(err, context.Canceled) {
		t.Errorf("told to stop, it ends with %v", err)
	}
}
