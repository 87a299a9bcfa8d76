package follow

import (
	"testing"

	"github.com/amends-ledger/amends/eventstore"
)

func TestCheckpointLeavesOutWorkThatEndedDuringATry(t *testing.T) {
	t.Parallel()
	set := newOpenSet(nil)
	set.goLive()
	set.apply(&eventstore.Recorded{Position: 1}, Change{Op: Open, Key: "a"})
	if set.begin() == nil || len(set.pointers()) != 1 {
		t.Fatalf("work under way is saved as %v", set.pointers())
	}
	set.apply(&eventstore.Recorded{Position: 2}, Change{Op: Close, Key: "a"})
	if saved := set.pointers(); len(saved) != 0 {
		t.Errorf("a restart would take up %v again", saved)
	}
	set.apply(&eventstore.Recorded{Position: 3}, Change{Op: Open, Key: "a"})
	if saved := set.pointers(); len(saved) != 1 || saved[0].Position != 3 {
		t.Errorf("reopened work is saved as %v", saved)
	}
}
