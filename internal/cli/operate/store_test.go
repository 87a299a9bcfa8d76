package operate

import "testing"

func TestMistypedAddressIsNoDirectory(t *testing.T) {
	for to, want := range map[string]bool{
		"127.0.0.1:4222": true, "n1:4222,n2:4222/LOG": true, "nat://n1:4222": true, "admin:secret@n1:2113?tls=false": true,
		"nats://n1:4222": false, "kurrentdb://n1:2113": false, "folder": false, "copy": false, "./n1:4222": false, "/srv/12:30": false,
	} {
		if got := isMistypedAddress(to); got != want {
			t.Errorf("%s: %t, want %t", to, got, want)
		}
	}
}
