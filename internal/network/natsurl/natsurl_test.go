package natsurl

import "testing"

func TestLists(t *testing.T) {
	t.Parallel()
	for list, want := range map[string]string{
		"tls://u:a%2Cb@n1:4222,n2:4222": "tls://u:a%2Cb@n1:4222,tls://u:a%2Cb@n2:4222",
		"nats://n1, v:q@n2,ws://n3":     "nats://n1,nats://v:q@n2,ws://n3",
		"nats://u:a,b@n1":               "",
		"nats://n1,":                    "",
		"http://n1":                     "",
		"n1":                            "",
	} {
		servers, ok := Split(list)
		if got := Join(servers); got != want || ok != (want != "") {
			t.Errorf("%s: got %q and %t, want %q", list, got, ok, want)
		}
	}
}
