package purchase

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/ledger"
)

type constantCode struct{}

func (constantCode) Code(ledger.CodeInput) string { return "123456" }

// finderWithTyped has a payout on each typed order of merchant m1.
func finderWithTyped(t *testing.T, typed, stored string) Finder {
	w, amy := ledgertest.New(t, constantCode{}), domain.Actor{Role: domain.RoleAgent, ID: "amy"}
	policy := testpolicy.Plain("CNY")
	policy.EligibleModes, policy.EligibleTypes, policy.AgreementVersion, policy.TypedOrders = nil, nil, "v1", true
	w.Open("m1", "ph_boss", policy)
	w.Give("m1", "agent", ledgertest.Owner, time.Time{}, domain.AddAgent{Agent: domain.Operator{ID: amy.ID, Phone: domain.Subject{Pseudonym: "ph_amy"}}})
	w.Give("m1", "rights", ledgertest.Owner, time.Time{}, domain.GrantPermissions{Agent: amy.ID, Permissions: []string{"view", "initiate", "export"}})
	w.Give("m1", "quota", ledgertest.Owner, time.Time{}, domain.SetQuota{Agent: amy.ID, DailyAmount: new(ledgertest.CNY(500_00)), DailyCount: 100})
	facts := func(no string) domain.OrderFacts {
		return domain.OrderFacts{ID: no, Total: ledgertest.CNY(300_00), Refunded: ledgertest.CNY(0)}
	}
	for no := range strings.FieldsSeq(typed) {
		order := facts(no)
		order.Supplied.By = amy.String()
		terms := domain.PayoutTerms{Entry: "api", OrderNo: no, Order: &order, Customer: &domain.Subject{Pseudonym: "c" + no}, Money: ledgertest.CNY(5_00), Reason: "quality"}
		w.Give("m1", "typed-"+no, amy, time.Time{}, domain.RequestPayout{PayoutTerms: terms})
	}
	file, err := orders.OpenFile(filepath.Join(t.TempDir(), "orders.db"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = file.Close() })
	for no := range strings.FieldsSeq(stored) {
		if _, err := file.Put(t.Context(), "m1", facts(no)); err != nil {
			t.Fatal(err)
		}
	}
	return Finder{Orders: file, Ledger: w.Ledger}
}

func TestTypedSpellingsAreParts(t *testing.T) {
	t.Parallel()
	f := finderWithTyped(t, "0071 Ab12 72", "72")
	for _, c := range []struct{ id, stored, listed, parts, want string }{
		{id: "#71", want: "0071"},
		{id: "AB12", want: "Ab12"},
		{id: "main", stored: "71", listed: "ab12", want: "0071 Ab12"},
		{id: "71", parts: "0071", want: "0071"},
		{id: "0071"},
		{id: "710"},
		{id: "#72"}, // 72 is an order of its own
	} {
		p := orders.Purchase{OrderFacts: domain.OrderFacts{ID: c.id}, Stored: strings.Fields(c.stored), Listed: strings.Fields(c.listed)}
		got, err := f.withTypedSpellings(t.Context(), "m1", &p, strings.Fields(c.parts))
		if err != nil || strings.Join(got, " ") != c.want {
			t.Errorf("%+v: got %v, %v", c, got, err)
		}
	}
}

func TestOnlyATypedNumberFindsAnotherSpelling(t *testing.T) {
	t.Parallel()
	f := finderWithTyped(t, "0071 Ab12 #7-2 73 74 75", "#71 AB12 7-2 73 #73 074 0074 #76")
	for number, want := range map[string]string{"0071": "#71", "Ab12": "AB12", "#7-2": "7-2", "73": "73", "74": "", "75": "", "76": ""} {
		found, _, err := f.findForPayout(t.Context(), "m1", number)
		if got := strings.Join(mainNumbers(found), " "); err != nil || got != want {
			t.Errorf("%s finds %q, %v; want %q", number, got, err, want)
		}
	}
}
