package node

import (
	"testing"

	"github.com/amends-ledger/amends/internal/config/connection"
)

func TestChooseRail(t *testing.T) {
	var c connected
	for _, l := range []link{
		{Connection: connection.Connection{Name: "default"}, kinds: []string{"bank"}},
		{Connection: connection.Connection{Name: "old", Merchants: []string{"m1", "m2"}, Closed: true}, kinds: []string{"bank"}},
		{Connection: connection.Connection{Name: "new", Merchants: []string{"m2"}}, kinds: []string{"bank"}},
		{Connection: connection.Connection{Name: "wallets", Merchants: []string{"m1"}}, kinds: []string{"alipay"}},
	} {
		l.rail = unconnected{name: l.Name}
		c.add(l)
	}
	for _, tt := range []struct{ merchant, own, kind, claimed, want string }{
		{"m0", "", "bank", "", "default"},
		{"m1", "wallets", "alipay", "", "wallets"},
		{"m1", "wallets", "bank", "", "waits for old"},
		{"m1", "wallets", "wechat", "", "wallets"},
		{"m2", "new", "bank", "", "new"},
		{"m2", "new", "bank", "new", "new"},
		{"m2", "new", "bank", "old", "waits for old"},
		{"m2", "new", "bank", "default", "waits for default"}, // claimed before it had its own
		{"m3", "elsewhere", "bank", "", "waits for elsewhere"},
		{"m3", "default", "bank", "", "default"},
	} {
		rail, waits := c.route(tt.merchant, tt.own).choose(tt.kind, tt.claimed)
		got := ""
		if waits != nil {
			got = "waits for " + waits.rail
		} else {
			got = rail.Name()
		}
		if got != tt.want {
			t.Errorf("%+v: got %s", tt, got)
		}
	}
}
