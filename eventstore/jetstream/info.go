package jetstream

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// api sends a request about the stream to JetStream and reads the answer into to.
func (l *lane) api(ctx context.Context, what string, question, to any) error {
	body, err := json.Marshal(question)
	if err != nil {
		return err
	}
	answer, err := l.link.ask(ctx, &nats.Msg{Subject: "$JS.API." + what + "." + l.store.o.Stream, Data: body})
	if err != nil {
		return err
	}
	return readAnswer(answer.Data, to)
}

// infoQuestion is a JSApiStreamInfoRequest of the server.
type infoQuestion struct {
	Subjects string `json:"subjects_filter,omitempty"`
	Deleted  bool   `json:"deleted_details,omitempty"`
}

// info is the part of a stream's description that is used here.
type info struct {
	Config  jetstream.StreamConfig `json:"config"`
	Cluster jetstream.ClusterInfo  `json:"cluster"`
	State   jetstream.StreamState  `json:"state"`
}

// leader names the server that the state is from.
func (i *info) leader() string { return i.Cluster.Leader }

// running names the servers with a replica that the leader is in contact with.
func (i *info) running() []string {
	servers := []string{i.leader()}
	for _, r := range i.Cluster.Replicas {
		if !r.Offline {
			servers = append(servers, r.Name)
		}
	}
	return servers
}

// missing counts the messages that the leader has dropped. A ledger's stream deletes none.
func (i *info) missing() uint64 { return i.State.LastSeq - min(i.State.Msgs, i.State.LastSeq) }

// askInfo asks the leader for the stream's state, once.
func (l *lane) askInfo(ctx context.Context, q infoQuestion) (*info, error) {
	var i info
	if err := l.api(ctx, "STREAM.INFO", q, &i); err != nil {
		return nil, err
	}
	if i.Config.Replicas > 1 && i.leader() == "" { // any replica answers then, however far behind
		return nil, fmt.Errorf("%w: the stream has no leader", errNotSent)
	}
	l.store.leaderHasGaps.Store(i.missing() > 0)
	return &i, nil
}

// look is askInfo that waits for a leader.
func (l *lane) look(ctx context.Context, q infoQuestion) (i *info, err error) {
	err = l.store.patiently(ctx, l.link, func(ctx context.Context) (err error) {
		i, err = l.askInfo(ctx, q)
		return err
	})
	return i, err
}
