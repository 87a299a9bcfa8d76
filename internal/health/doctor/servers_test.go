package doctor

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/cluster/members"
)

func TestPeers(t *testing.T) {
	with, without := members.Member{ID: "n1", Address: "https://n1"}, members.Member{ID: "n2"}
	for _, live := range [][]members.Member{nil, {without}, {with, with}} {
		if found := Language("en").peers(live); found != nil {
			t.Errorf("%v: got %v", live, found)
		}
	}
	found := Language("en").peers([]members.Member{with, without})
	if len(found) != 1 || !found[0].OK || !found[0].Warning || !strings.Contains(found[0].What, "n2") {
		t.Errorf("got %+v, want a warning that names n2", found)
	}
}
