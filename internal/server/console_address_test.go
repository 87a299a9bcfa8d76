package server

import "testing"

func TestLinksLeadToTheConsole(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ entered, public, want string }{
		{"", "", ""},
		{"", "https://pay.example", "https://pay.example/console"},
		{"https://office.example", "https://pay.example", "https://office.example/console"},
		{"http://console:8080/", "", "http://console:8080/console"},
		{"https://office.example/console/", "", "https://office.example/console"},
		{"https://office.example/console/todo?merchant=m1", "", "https://office.example/console"},
		{"https://office.example/amends", "", "https://office.example/amends"},
	} {
		if got := consoleAddress(c.entered, c.public); got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}
