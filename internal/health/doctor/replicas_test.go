package doctor

import (
	"errors"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/eventstore/jetstream"
)

func TestReplicas(t *testing.T) {
	health := &jetstream.Health{Replicas: []string{"n1", "n2"}}
	if found := Language("en").replicas(health); len(found) != 1 || !found[0].OK || !strings.Contains(found[0].What, "n1, n2") {
		t.Errorf("healthy: got %+v", found)
	}
	if found := Language("en").replicas(&jetstream.Health{Replicas: health.Replicas, Missing: 1}); len(found) != 2 || !found[1].Warning {
		t.Errorf("one is down: got %+v", found)
	}
	health.Damaged = []error{errors.New("n2 is damaged")}
	if found := Language("en").replicas(health); len(found) != 1 || found[0].OK || !found[0].Damaged || found[0].What != "n2 is damaged" {
		t.Errorf("damaged: got %+v", found)
	}
}
