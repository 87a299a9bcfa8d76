package pasted

import "testing"

func TestNamesCustomer(t *testing.T) {
	digits := []string{"4123456789012341400"}
	for _, c := range []struct {
		text  string
		known []string
		want  bool
	}{
		{"13800138000", digits, true},
		{"138 0013 8000", nil, true},
		{"+86 138-0013-8000", digits, true},
		{"+852 5123 4567", digits, true},
		{"lily88@example.com", nil, true},
		{"nobody", nil, true},
		{"风吹茶香2019", digits, true},
		{"tb12345678", digits, true},
		{"lily88", []string{"W90001"}, true},
		{"13800138000", []string{"20260105001"}, true},
		{"4123456789012341401", digits, false},
		{"订单编号：7001", nil, false},
		{"tb123456789012", nil, true},
		{"wx20270106123456", nil, false},
		{"SF7003", digits, false},
		{"#1001", nil, false},
		{"2088123456789012", nil, false},
		{"w9001", []string{"W9000"}, false},
		{"a3f9c2", []string{"0b77e1"}, false},
		{"15000000124", []string{"15000000123"}, false},
	} {
		if got := NamesCustomer(c.text, c.known); got != c.want {
			t.Errorf("NamesCustomer(%q, %q) = %v", c.text, c.known, got)
		}
	}
}
