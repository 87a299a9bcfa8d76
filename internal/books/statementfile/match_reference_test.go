package statementfile

import "testing"

func TestReferencesOfCorrectedAccounts(t *testing.T) {
	const no = "P2V7K9M4X1QRT8WY6ZJ3N"
	for text, want := range map[string]string{
		"EREF+" + no + "R2 shipping": no + "R2", no + "r3": no + "R3", no + " R2": no, no + "Refund": no, no + "R4": "", no + "R22": "",
	} {
		got := ""
		for _, c := range candidates(text) {
			got += c.no
		}
		if got != want {
			t.Errorf("%q names %q, want %q", text, got, want)
		}
	}
}
