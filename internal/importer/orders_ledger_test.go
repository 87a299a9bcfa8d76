package importer_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// shop is the merchant m1 of a ledger.
type shop struct {
	*testing.T
	api   *client.Client
	owner client.Merchant
}

func newShop(t *testing.T) shop {
	w, err := apitest.Open(t.Context(), nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { w.Close() })
	s := shop{t, w.As(apitest.Platform), w.As(apitest.Owner).Merchant("m1")}
	s.must(nil, w.Shop(t.Context()))
	return s
}

func (s shop) must(_ any, err error) {
	s.Helper()
	if err != nil {
		s.Fatal(err)
	}
}

func (s shop) read(file string, merchants ...string) (*importer.Orders, error) {
	in, err := importer.Open(strings.NewReader(file), importer.OrderForm, importer.Options{Say: texts.In("en").Say})
	s.must(in, err)
	s.Cleanup(func() { in.Close() })
	return importer.ReadOrders(s.Context(), s.api, in, merchants)
}

func (s shop) store(file string) importer.OrderResult {
	s.Helper()
	r, err := s.read(file, "m1")
	s.must(r, err)
	result, err := r.Store(s.Context(), s.api.Merchant("m1"), func(int) {})
	s.must(result, err)
	return result
}

func payoutOn(order string) types.PayoutRequest {
	return types.PayoutRequest{OrderNo: order, Money: apitest.CNY("2.00"), Reason: "quality"}
}

func TestOnlyTheUnreadableOrderIsBlocked(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	expect := func(want string) {
		t.Helper()
		var got []string
		for _, order := range []string{"A", "B", "C", "D"} {
			_, err := s.owner.CheckPayout(t.Context(), payoutOn(order))
			code := "ok"
			if p, refused := errors.AsType[*client.Problem](err); refused {
				code, err = p.Code, nil
			}
			s.must(nil, err)
			got = append(got, code)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
	const file = "order_no,customer,total,refunded,state,item\nA,ann,80,0,%s,Mug\nB,bob,80,%s,completed,Mug\nC,%s,80,0,completed,Mug\nD,dan,80,0,completed,%s\n"
	const forbidden = "ORDER_STATE_FORBIDDEN"
	s.store(fmt.Sprintf(file, "completed", "0", "cyd", "Mug"))
	result := s.store(fmt.Sprintf(file, "refunded", "#REF!", "c\ufffdd", "Mu\ufffd"))
	if result.Unreadable != 2 || result.Damaged != 1 || result.Replaced != 4 {
		t.Errorf("got %+v", result)
	}
	expect(forbidden + " " + forbidden + " " + forbidden + " ok")
	result = s.store(fmt.Sprintf(file, "refunded", "10", "cyd", "Mug"))
	expect(forbidden + " ok ok ok")
	if result := s.store(fmt.Sprintf(file, "refunded", "80.01", "cyd", "Mug")); result.OverRefunded != 1 {
		t.Errorf("a refund above the total gives %+v", result)
	}
}

// The API accepts every article that it has stored as a filter, and finds the payout by it.
func TestStoredTextCanBeFilteredFor(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	pieces := []string{
		"Mug", "茶", " ", ";", "; ", ",", "\"", "%", "+", "&", "#", "\\", "\t", "\n", "\x00", "\x7f", "\u0085", "\u00a0", "\u00ad", "\u200b", "\u202e", "\u2028",
		"\u3000", "\ue000", "\ufeff", "\ufffd", "e\u0301", "🏃\u200d♀\ufe0f", "\U000e0067", "\U0010ffff", "13812340001", strings.Repeat("长", 90),
	}
	random := rand.New(rand.NewPCG(1, 2))
	for n := range 24 {
		no, text := fmt.Sprint("order", n), "x"
		for range 8 {
			text += pieces[random.IntN(len(pieces))] + string(rune(random.IntN(0x3000)))
		}
		if n%2 == 0 {
			s.store(string(importer.Canonical([][]string{{"order_no", "customer", "total", "item"}, {no, "c" + no, "80", text}})))
		} else {
			facts := types.OrderFacts{Customer: "c" + no, Total: apitest.CNY("80.00"), Item: fmt.Sprintf("%.200s", text)}
			s.must(nil, s.api.Merchant("m1").PutOrder(t.Context(), no, facts))
		}
		s.must(s.owner.RequestPayout(t.Context(), payoutOn(no)))
		stored, err := s.owner.Order(t.Context(), no)
		s.must(stored, err)
		for _, name := range append(domain.Each(stored.Articles), stored.Item) {
			found, err := s.owner.PayoutsPage(t.Context(), client.PayoutFilter{Item: name, OrderNo: no}, client.Page{})
			if err != nil || len(found.Payouts) != 1 {
				t.Errorf("%+q of %+q finds %d payouts: %v", name, text, len(found.Payouts), err)
			}
		}
	}
}

func TestTermsOfTheMerchants(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	profile := types.MerchantProfile{Zone: "Europe/Berlin", Currency: "EUR", Policy: "builtin-EUR"}
	s.must(s.api.Merchant("m2").Put(t.Context(), types.MerchantPut{Profile: profile, Owner: &types.Operator{ID: "eva", Phone: "+8613800138002"}}))
	for merchants, want := range map[string]string{"m1": "Asia/Shanghai CNY", "m1 unknown": "Asia/Shanghai CNY", "m1 m2": "UTC "} {
		r, err := s.read("order_no,total,currency\nA,8,CNY\n", strings.Fields(merchants)...)
		if err != nil || fmt.Sprint(r.Zone, " ", r.Currency) != want {
			t.Errorf("%s: %+v, %v", merchants, r, err)
		}
	}
	if _, err := s.read("order_no,total\nA,8\n", "m1", "m2"); !errors.As(err, new(*importer.FileError)) {
		t.Errorf("an amount without a currency: %v", err)
	}
	for _, profile.Policy = range []string{"", "unknown"} {
		terms, err := importer.TermsOf(t.Context(), s.api, s.owner, profile)
		if err != nil || terms.Currency != "EUR" {
			t.Errorf("policy %q: %+v, %v", profile.Policy, terms, err)
		}
	}
}
