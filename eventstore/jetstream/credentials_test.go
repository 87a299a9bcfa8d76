package jetstream

import "testing"

func TestCredentialsHoldForEveryServer(t *testing.T) {
	t.Parallel()
	servers, _, err := split("nats://u:p%2F@n1,n2:4222,v:q@n3/LEDGER")
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range []string{"nats://u:p%2F@n1", "nats://u:p%2F@n2:4222", "nats://v:q@n3"} {
		if got := servers[i].String(); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
