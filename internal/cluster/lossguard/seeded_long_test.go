//go:build long

package lossguard

import "testing"

func TestManyStaleLeadersOfKurrentDB(t *testing.T) {
	t.Parallel()
	runSeeds(t, 0, 100, faultyKurrent("26.1.0"))
	runSeeds(t, 100, 200, faultyKurrent("23.10.8"))
}

func TestManyStaleLeadersOfJetStream(t *testing.T) {
	t.Parallel()
	runSeeds(t, 0, 5, faultyJetStream)
}
