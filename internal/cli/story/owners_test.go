package story

import (
	"testing"

	"github.com/amends-ledger/amends/internal/text/explain"
)

func TestFormerOwnerIsNamedSo(t *testing.T) {
	t.Parallel()
	sold, boughtBack := owners{"li", []string{"wang"}}, owners{"wang", []string{"wang", "li"}}
	for _, c := range []struct {
		owners owners
		by     string
		former bool
	}{
		{owners{present: "wang"}, "owner", false},
		{sold, "owner", true},
		{sold, "owner/wang", true},
		{sold, "owner/li", false},
		{sold, "agent/wang", false},
		{boughtBack, "owner", false},
		{boughtBack, "owner/li", true},
	} {
		if got := c.owners.actor(c.by).Role == explain.FormerOwner; got != c.former {
			t.Errorf("%s among %v: former is %t, want %t", c.by, c.owners, got, c.former)
		}
	}
}
