package bus

import "testing"

func TestCredentialsHoldForEveryServer(t *testing.T) {
	t.Parallel()
	for urls, want := range map[string]string{
		"nats://u:p%2F@n1, tls://n2,nats://v:q@n3": "nats://u:p%2F@n1,tls://u:p%2F@n2,nats://v:q@n3",
		"nats://n1,nats://v:q@n2,nats://n3":        "nats://n1,nats://v:q@n2,nats://n3",
	} {
		if got := (Cluster{URLs: urls}).servers(); got != want {
			t.Errorf("%s: got %s, want %s", urls, got, want)
		}
	}
}
