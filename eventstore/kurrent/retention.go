package kurrent

import (
	"context"
	"encoding/json"
	"errors"
	"math"
	"strings"
	"sync"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/remotelog"
)

const (
	// metadataPrefix turns the name of a stream into that of its metadata.
	metadataPrefix = "$$"
	// tombstoneType is the type of the record that ends a hard-deleted stream.
	tombstoneType = "$streamDeleted"
	// uncached makes checkRetained ask the server.
	uncached = -1
)

// retention is what the store knows about deletions and truncations, by the streams' names on the
// server. Metadata that was read during a subscription stays valid until that ends, because the
// subscription delivers every change.
type retention struct {
	mu      sync.Mutex
	changes map[string]change  // the latest of each stream that has any
	watched map[string]watched // nil without a subscription
	missed  uint64             // changes after this position may have passed unseen; endOfAll for none
}

// change is a record of metadata, or a tombstone.
type change struct {
	position uint64
	loss     error // nil: the stream keeps its events
}

type watched struct {
	checked bool  // its metadata was read
	length  int64 // the most events that it is known to have had
}

// attach starts caching for a subscription, which has skipped the metadata since a position.
func (r *retention) attach(skippedAfter uint64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.watched, r.missed = map[string]watched{}, min(r.missed, skippedAfter)
}

func (r *retention) detach() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.watched = nil
}

// observe learns from a record under the ledger's prefix. Records may come repeatedly and in any order.
func (r *retention) observe(w wire) {
	r.mu.Lock()
	defer r.mu.Unlock()
	switch name, isMetadata := strings.CutPrefix(w.stream, metadataPrefix); {
	case w.typ == tombstoneType:
		r.changes[name] = change{endOfAll, lossError(name, "was deleted")}
	case !isMetadata:
		watch(r.watched, name, w.revision+1, false)
	case w.position > r.changes[name].position:
		r.changes[name] = change{w.position, retentionError(name, w.data)}
	}
}

func watch(streams map[string]watched, name string, length int64, checked bool) {
	if len(streams) > maxHeads {
		clear(streams)
	}
	if was := streams[name]; streams != nil {
		streams[name] = watched{was.checked || checked, max(was.length, length)}
	}
}

// checkRetained is ErrCorrupt if the server hides events of a stream, or is set to. A soft delete
// and every kind of truncation are entries in the stream's metadata.
//
// The caller takes the stream to have at most length events. If it has had more, a deletion may
// have overtaken the subscription, so the server is asked.
func (s *Store) checkRetained(ctx context.Context, stream string, length int64) error {
	r, name := s.retention, s.prefix+stream
	r.mu.Lock()
	streams := r.watched // of the subscription that began before the read
	intact := streams[name].checked && streams[name].length <= length && r.changes[name].loss == nil
	r.mu.Unlock()
	if intact && !s.recent.behind() {
		return nil
	}
	page, err := s.streamPage(ctx, metadataPrefix+name, endOfStream, true, 1)
	if errors.Is(err, eventstore.ErrCorrupt) {
		r.observe(wire{stream: name, typ: tombstoneType})
	} else if err == nil && len(page) > 0 {
		r.observe(page[0])
		err = retentionError(name, page[0].data)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	watch(streams, name, length, err == nil)
	return err
}

func retentionError(stream string, metadata []byte) error {
	var m struct {
		TruncateBefore int64 `json:"$tb"`
		MaxCount       int64 `json:"$maxCount"`
		MaxAge         int64 `json:"$maxAge"`
	}
	_ = json.Unmarshal(metadata, &m) // the server, too, ignores what it cannot parse
	switch {
	case m.TruncateBefore == math.MaxInt64:
		return lossError(stream, "was deleted")
	case m.TruncateBefore > 0:
		return lossError(stream, "was truncated ($tb in its metadata)")
	case m.MaxCount > 0:
		return lossError(stream, "is truncated ($maxCount in its metadata)")
	case m.MaxAge > 0:
		return lossError(stream, "is truncated ($maxAge in its metadata)")
	}
	return nil
}

func lossError(stream, what string) error {
	return &remotelog.StreamDamage{Stream: stream, Cause: what + " on the server; back up the ledger now, before a scavenge removes the events"}
}
