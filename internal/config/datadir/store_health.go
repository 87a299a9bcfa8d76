package datadir

import (
	"context"
	"errors"

	"github.com/amends-ledger/amends/eventstore/jetstream"
	"github.com/amends-ledger/amends/eventstore/kurrent"
)

// CheckJetStream examines every replica of the ledger's stream. The result is nil if the log is
// not on JetStream. It has connections of its own, so the ledger may be served.
func (h Home) CheckJetStream(ctx context.Context) (*jetstream.Health, error) {
	n, err := h.readEngine()
	if err != nil || n.Address == "" || kurrent.IsAddress(n.Address) {
		return nil, err
	}
	s, err := OpenEngine(ctx, n.Engine, true)
	if err != nil {
		return nil, err
	}
	health, err := s.(*jetstream.Store).Check(ctx)
	return &health, errors.Join(err, s.Close())
}

// CheckKurrent examines the ledger's streams and permissions on its KurrentDB servers. The result
// is nil if the log is elsewhere. It has a connection of its own, so the ledger may be served.
func (h Home) CheckKurrent(ctx context.Context) (*kurrent.Health, error) {
	n, err := h.readEngine()
	if err != nil || !kurrent.IsAddress(n.Address) {
		return nil, err
	}
	s, err := OpenEngine(ctx, n.Engine, true)
	if err != nil {
		return nil, err
	}
	health, err := s.(*kurrent.Store).Check(ctx)
	return &health, errors.Join(err, s.Close())
}
