package jetstream

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"time"

	"github.com/nats-io/nats.go/jetstream"
	"golang.org/x/mod/semver"
)

// format is what the stream's metadata has under formatKey.
const (
	formatKey = "amends-log"
	format    = "1"
)

func (s *Store) subject(stream string) string { return s.o.Stream + ".log." + stream }
func (s *Store) hints() string                { return s.o.Stream + ".tail" }

// wanted is a stream as a ledger needs it. It is not compressed: a server of version 2.15.2
// that was killed could not read its last block again (s2: unsupported input), and stopped
// following the others.
func (s *Store) wanted(clustered bool) jetstream.StreamConfig {
	c := jetstream.StreamConfig{
		Name: s.o.Stream, Description: "The log of an Amends ledger: never delete, purge or edit it",
		Subjects: []string{s.subject("*")}, Retention: jetstream.LimitsPolicy, Discard: jetstream.DiscardNew,
		Storage: jetstream.FileStorage, Replicas: 1, MaxConsumers: -1, MaxMsgs: -1, MaxBytes: -1, MaxMsgsPerSubject: -1, MaxMsgSize: -1,
		DenyDelete: true, DenyPurge: true, AllowDirect: true, AllowAtomicPublish: true,
		Metadata: map[string]string{formatKey: format},
	}
	if clustered {
		c.Replicas = clusterReplicas
	}
	return c
}

// unfit lists why a stream can't keep a ledger, each with what it would mean.
func (s *Store) unfit(i *info) (why []string) {
	c := i.Config
	for _, w := range []struct {
		wrong bool
		why   string
	}{
		{c.Storage != jetstream.FileStorage, "storage is memory: a restart would lose the log"},
		{i.Cluster.Name != "" && c.Replicas < clusterReplicas, fmt.Sprintf("num_replicas is %d in a cluster: one disk failure could lose the log; 3 are required", c.Replicas)},
		{c.Retention != jetstream.LimitsPolicy, "retention is not limits: events would be deleted once read"},
		{c.MaxAge > 0, fmt.Sprintf("max_age is %v: old events would be deleted", c.MaxAge.Round(time.Second))},
		{c.Discard != jetstream.DiscardNew && (c.MaxMsgs > 0 || c.MaxBytes > 0), "a size limit would delete old events: set discard to new"},
		{c.MaxMsgsPerSubject > 0, "max_msgs_per_subject is set: a merchant's old events would be deleted"},
		{!c.DenyDelete, "deny_delete is off: events could be deleted"},
		{!c.DenyPurge, "deny_purge is off: events could be deleted"},
		{c.AllowRollup, "allow_rollup_hdrs is on: a message could replace all others"},
		{c.AllowMsgTTL, "allow_msg_ttl is on: events could expire"},
		{c.NoAck, "no_ack is on: writes would not be acknowledged"},
		{c.PersistMode == jetstream.AsyncPersistMode, "persist_mode is async: acknowledged writes could be lost"},
		{c.Compression != jetstream.NoCompression, "compression is on: the stream may be unreadable after a server crash"},
		{c.Mirror != nil || len(c.Sources) > 0, "the stream mirrors or sources another stream"},
		{c.SubjectTransform != nil, "subject_transform is set"},
		{!c.AllowAtomicPublish, "allow_atomic is off: a large command could be stored partially"},
		{!c.AllowDirect, "allow_direct is off: batched reads are not possible"},
		{len(c.Subjects) != 1 || c.Subjects[0] != s.subject("*"), fmt.Sprintf("subjects are %s, expected %s", strings.Join(c.Subjects, " "), s.subject("*"))},
	} {
		if w.wrong {
			why = append(why, w.why)
		}
	}
	return why
}

// ErrUnfit says that there is a stream of that name which can't keep this ledger.
var ErrUnfit = errors.New("the server or its stream is unsuitable for a ledger")

// minVersion is the first series of nats-server with atomic batches.
const minVersion = "2.12"

// checkVersion refuses a server that would silently drop the stream settings that it does not know.
// It accepts a version that it cannot parse, and a server without JetStream, which only relays.
func (s *Store) checkVersion() error {
	version := s.link.conn.ConnectedServerVersion()
	series := semver.MajorMinor("v" + version)
	stores, _ := s.link.conn.ConnectedServerJetStream()
	if !stores || series == "" || semver.Compare(series, "v"+minVersion) >= 0 {
		return nil
	}
	return fmt.Errorf("%w: the server %s has version %s; upgrade it to nats-server %s or later: %w",
		ErrUnfit, s.link.conn.ConnectedAddr(), version, minVersion, errors.ErrUnsupported)
}

// ensure finds the stream, or makes it.
func (s *Store) ensure(ctx context.Context) error {
	if err := s.checkVersion(); err != nil {
		return err
	}
	if most := s.link.conn.MaxPayload(); most < leastPayload {
		return fmt.Errorf("%w: the server's max_payload is %d bytes, the largest event needs %d", ErrUnfit, most, leastPayload)
	}
	var i *info
	tries := 0
	err := s.life.Patiently(ctx, s.o.Patience, func(err error) bool { return passing(err) && !s.withoutJetStream(err) }, func(ctx context.Context) error {
		return briefly(ctx, &tries, func(ctx context.Context) (err error) {
			i, err = s.writes.askInfo(ctx, infoQuestion{})
			return err
		})
	})
	if s.withoutJetStream(err) {
		return fmt.Errorf("%w: JetStream is not enabled for this server or account; enable it in the server's configuration", ErrUnfit)
	}
	if isAnswer(err, codeNotFound) {
		if s.o.MustExist {
			return fmt.Errorf("stream not found: %w", fs.ErrNotExist)
		}
		i = &info{}
		err = s.patiently(ctx, s.link, func(ctx context.Context) error {
			return s.writes.api(ctx, "STREAM.CREATE", s.wanted(s.link.conn.ConnectedClusterName() != ""), i)
		})
		switch {
		case isAnswer(err, codeNoPeers):
			return fmt.Errorf("a cluster needs %d servers with JetStream to store a ledger: %w", clusterReplicas, err)
		case isAnswer(err, codeOverlap):
			return fmt.Errorf("%w: its subjects overlap with another stream: %w", ErrUnfit, err)
		}
	}
	if err != nil {
		return err
	}
	if has := i.Config.Metadata[formatKey]; has != format {
		if has == "" {
			return fmt.Errorf("%w: the stream was not created by Amends; name another one in the URL, as in nats://HOST:PORT/LEDGER", ErrUnfit)
		}
		return fmt.Errorf("%w: the stream has format %q, this release supports %q: use the release that wrote it, or a newer one", ErrUnfit, has, format)
	}
	if why := s.unfit(i); len(why) > 0 {
		return fmt.Errorf("%w: %s", ErrUnfit, strings.Join(why, "; "))
	}
	s.replicas = i.Config.Replicas
	s.grown.raise(i.State.LastSeq)
	return nil
}

// withoutJetStream reports whether the first request failed because JetStream is not configured.
// A server of a cluster may be waiting for those that have it.
func (s *Store) withoutJetStream(err error) bool {
	enabled, _ := s.link.conn.ConnectedServerJetStream()
	off := isAnswer(err, codeOff, codeOffAccount) || errors.Is(err, errNoResponders) && !enabled
	return off && s.link.conn.IsConnected() && s.link.conn.ConnectedClusterName() == ""
}
