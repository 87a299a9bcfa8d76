package purchase_test

import (
	"testing"
)

func TestLimitsOfOtherSpellings(t *testing.T) {
	t.Parallel()
	s := open(t).newSeller(order("000000001001"), order("0000000001002"), order("000"), order("Ab-1003"), order("#Ab-1003"), order("#1004"))
	for typed, want := range map[string]string{"1001": "000000001001", "1002": "", "0": "", "aB-1003": "Ab-1003", "1004": "#1004"} {
		expect(t, typed, s.lookUp(typed), want)
	}
}

func TestNewNumberIsSpelledLikeTheNewestOrder(t *testing.T) {
	t.Parallel()
	w := open(t)
	for name, c := range map[string]struct {
		stored      puts
		typed, want string
	}{
		"no orders": {typed: " #7 ", want: "#7"},
		"with #":    {stored: puts{order("1"), order("#2", secondsLater)}, typed: "7", want: "#7"},
		"without #": {stored: puts{order("#1"), order("2", secondsLater)}, typed: "#7", want: "7"},
	} {
		s := w.newSeller(c.stored...)
		got, err := s.AsShopSpells(w.ctx, s.merchant, c.typed)
		w.check(err)
		expect(t, name, got, c.want)
	}
}
