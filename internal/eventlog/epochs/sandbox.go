package epochs

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
)

// The stream and the type of domain.SandboxReplaced.
const (
	liveStream   = "live"
	replacedType = "SandboxReplaced"
)

// Switch is a stored domain.SandboxReplaced.
type Switch struct {
	Ledger      string              `json:"ledger"`
	Epoch       string              `json:"epoch"`
	Common      eventstore.Position `json:"last_common_position"`
	CommonEvent uuid.UUID           `json:"last_common_event"`
	SandboxEnd  eventstore.Position `json:"last_sandbox_position"`
	At          time.Time           `json:"-"`
}

// ReadSwitch returns nil unless the log records that it replaced a sandbox's.
func ReadSwitch(ctx context.Context, store eventstore.Store) (*Switch, error) {
	for e, err := range store.ReadStream(ctx, liveStream, 0, eventstore.ReadOptions{}) {
		if err != nil {
			return nil, fmt.Errorf("read whether the log replaced a sandbox: %w", err)
		}
		if e.Type == replacedType {
			s := &Switch{At: e.RecordedAt}
			return s, json.Unmarshal(e.Data, s)
		}
	}
	return nil, nil
}

// ForConsumers is Locate with going live as the first epoch: to a consumer, it is a restore that
// lost the sandbox's events.
func ForConsumers(ctx context.Context, store eventstore.Store) (List, error) {
	restores, err := Locate(ctx, store)
	if err != nil {
		return nil, err
	}
	s, err := ReadSwitch(ctx, store)
	if err != nil || s == nil {
		return restores, err
	}
	live := Epoch{ID: s.Epoch, StartedAt: s.At, Common: s.Common, CommonEvent: s.CommonEvent, SandboxEnd: s.SandboxEnd}
	live.Common, err = live.locate(ctx, store)
	return append(List{live}, restores...), err
}

// WentLive reports whether the epoch began with going live.
func (e Epoch) WentLive() bool { return e.SandboxEnd > 0 }

// Affecting omits going live for a position that the sandbox never reached.
func (l List) Affecting(at eventstore.Position) List {
	if len(l) > 0 && l[0].WentLive() && at > l[0].SandboxEnd {
		return l[1:]
	}
	return l
}
