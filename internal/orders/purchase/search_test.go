package purchase_test

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/orders"
)

func TestSearch(t *testing.T) {
	t.Parallel()
	w := open(t)
	s := w.newSeller(
		order("Ab-1001", soldTo("Teafan88"), paidTo(account), shippedAs("PARCEL")),
		order("XAb-1001", soldTo("teapot"), paidTo(otherAccount), secondsLater),
		order("1002-WXYZ", soldTo("lily@example.com")),
		order("1003", soldTo("alipay:13712345678, Rose Wu")),
		order("1004", soldTo("o"+strings.Repeat("iris", 6)+"123")),
		order("1005", soldTo("")),
	)
	type result struct {
		numbers string
		partial bool
	}
	search := func(q orders.Query) (_ result, lastKey string) {
		found, partial, err := s.Search(w.ctx, q)
		w.check(err)
		var numbers []string
		for _, o := range found {
			numbers, lastKey = append(numbers, o.ID), o.Key
		}
		return result{strings.Join(numbers, " "), partial}, lastKey
	}
	for name, c := range map[string]struct {
		text string
		want result
	}{
		"no text":                  {"", result{"XAb-1001 Ab-1001 1005 1004 1003 1002-WXYZ", false}},
		"only punctuation":         {"...", result{}},
		"a number":                 {"Ab-1001", result{"Ab-1001", false}},
		"another case":             {"aB-1001", result{"Ab-1001", false}},
		"a parcel":                 {"PARCEL", result{"Ab-1001", false}},
		"an ending":                {"1001", result{"XAb-1001 Ab-1001", false}},
		"an ending in lower case":  {"wxyz", result{"1002-WXYZ", false}},
		"a whole account":          {"138 1234 0001", result{"Ab-1001", false}},
		"part of an account":       {"1381234", result{}},
		"part of a nickname":       {"TEA", result{"XAb-1001 Ab-1001", true}},
		"one letter of a nickname": {"t", result{}},
		"digits of a nickname":     {"88", result{}},
		"part of an address":       {"lily", result{}},
		"an account's holder":      {"rose", result{}},
		"part of an OpenID":        {"iris", result{}},
	} {
		got, _ := search(orders.Query{Merchant: s.merchant, Number: c.text, Limit: 10})
		expect(t, name, got, c.want)
	}

	first, key := search(orders.Query{Merchant: s.merchant, Number: "tea", Limit: 1})
	second, _ := search(orders.Query{Merchant: s.merchant, Number: "tea", Limit: 1, After: key})
	expect(t, "first page", first, result{"XAb-1001", true})
	expect(t, "second page", second, result{"Ab-1001", true})

	w.seller("").store(order("SHARED", soldTo("teacup")))
	got, _ := search(orders.Query{Number: "tea", Limit: 10})
	expect(t, "a nickname without a merchant", got, result{})
}
