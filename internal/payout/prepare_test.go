package payout

import (
	"testing"
)

func TestCommandKeepsAnOrderNumberThatWasTypedOtherwise(t *testing.T) {
	s := newShop(t)
	s.put("7001", sale("lily", ""))
	for typed, asked := range map[string]string{"7001": "", "#7001": "#7001"} {
		got := s.command(asking(typed, 5_00, "quality"))
		expect(t, typed, []string{got.OrderNo, got.AskedOrderNo}, []string{"7001", asked})
	}
}

// Said is part of stored fingerprints, so a change of its form would break retries.
func TestSaidIsWhatTheCallerWrote(t *testing.T) {
	s := newShop(t)
	for want, r := range map[string]Request{
		"":                  {Customer: "l**"},
		"lily":              {Customer: "lily"},
		"lily\x00" + alipay: {Customer: "lily", Payee: alipay},
		"\x00P1":            {PayeeOf: "P1"},
		"rose":              s.stating("o1", sale("rose", "")),
	} {
		r.Merchant = "m1"
		expect(t, "said", *s.Prepare(s.ctx, r).Said, want)
	}
}

func TestFirstFailingStepIsTheVeto(t *testing.T) {
	s := newShop(t)
	s.connect(connected{})
	r := asking("", 5_00, "quality")
	r.Payee = alipay
	expect(t, "a valid account", s.veto(r), "no rail")
	r.PayeeOf = "P1"
	expect(t, "two accounts", s.veto(r), "payee_of")
}
