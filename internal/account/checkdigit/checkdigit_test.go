package checkdigit

import "testing"

func TestTypingErrors(t *testing.T) {
	for number, want := range map[string][2]bool{ // wrong IBAN, doubtful card
		"DE89370400440532013000": {},
		"gb82west12345698765432": {},
		"DE89370400440532013009": {true, false},
		"DE8937040044053201300":  {true, false},
		"ZZ89370400440532013009": {}, // no country with IBANs
		"4111111111111111":       {},
		"4111111111111112":       {false, true},
		"411111111111111":        {false, true},
		"12345678":               {},
		"622202":                 {false, true},
		"62220212345678":         {false, true},
		"6222021234567894":       {},
	} {
		if got := [2]bool{WrongIBAN(number), DoubtfulCard(number)}; got != want {
			t.Errorf("%s: got %v, want %v", number, got, want)
		}
	}
}
