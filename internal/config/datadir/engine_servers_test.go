package datadir

import "testing"

func TestNewCredentialsNameTheSameServers(t *testing.T) {
	t.Parallel()
	was := Engine{Address: "nats://a:1@n1,nats://a:1@n2/LEDGER", Credentials: "old.creds"}
	for address, same := range map[string]bool{
		"nats://b:2%40@n1,nats://n2/LEDGER": true, "nats://a:1@n1,nats://a:1@n3/LEDGER": false, "nats://a:1@n1,nats://a:1@n2/OTHER": false,
	} {
		if got := (Engine{Address: address}).servers() == was.servers(); got != same {
			t.Errorf("%s: the same servers: %t", address, got)
		}
	}
}
