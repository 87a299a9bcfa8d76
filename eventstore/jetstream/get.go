package jetstream

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/amends-ledger/amends/eventstore"
)

const (
	// batchMessages and batchBytes bound what is asked for at once: little enough to wait in
	// memory, enough to keep the server busy.
	batchMessages = 512
	batchBytes    = 2 << 20
)

// getQuestion is a JSApiMsgGetRequest of the server.
type getQuestion struct {
	Seq      uint64 `json:"seq,omitempty"`
	LastFor  string `json:"last_by_subj,omitempty"`
	NextFor  string `json:"next_by_subj,omitempty"`
	Batch    int    `json:"batch,omitempty"`
	MaxBytes int    `json:"max_bytes,omitempty"`
}

// stored is a message as the stream has it.
type stored struct {
	seq     uint64
	subject string
	says    string // headerRevisions
	data    []byte
	at      time.Time
}

func (s *Store) frame(m *stored) (*frame, error) {
	stream, ours := strings.CutPrefix(m.subject, s.subject(""))
	if !ours {
		return nil, fmt.Errorf("message %d has subject %s: %w", m.seq, m.subject, eventstore.ErrCorrupt)
	}
	f, err := parse(m.seq, stream, m.says, m.data)
	if err != nil {
		return nil, err
	}
	f.storedAt = m.at
	return f, nil
}

// fromLeader reads one message from the stream's leader; nil if there is none.
func (l *lane) fromLeader(ctx context.Context, q getQuestion) (*stored, error) {
	var a struct {
		Message struct {
			Subject string    `json:"subject"`
			Seq     uint64    `json:"seq"`
			Header  []byte    `json:"hdrs"`
			Data    []byte    `json:"data"`
			Time    time.Time `json:"time"`
		} `json:"message"`
	}
	err := l.store.patiently(ctx, l.link, func(ctx context.Context) error { return l.api(ctx, "STREAM.MSG.GET", q, &a) })
	if isAnswer(err, codeNoMessage) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	h := nats.Header{}
	if len(a.Message.Header) > 0 {
		if h, err = nats.DecodeHeadersMsg(a.Message.Header); err != nil {
			return nil, fmt.Errorf("headers of message %d: %w: %w", a.Message.Seq, eventstore.ErrCorrupt, err)
		}
	}
	return &stored{a.Message.Seq, a.Message.Subject, h.Get(headerRevisions), a.Message.Data, a.Message.Time}, nil
}

// askMany sends one question and takes its answer, or those of a batch up to the empty one that
// ends them.
func (l *link) askMany(ctx context.Context, m *nats.Msg, batch bool) (got []*stored, err error) {
	ctx, done, err := l.begin(ctx, m.Subject)
	if err != nil {
		return nil, err
	}
	defer done()
	m.Reply = l.conn.NewInbox()
	answers, err := l.conn.SubscribeSync(m.Reply)
	if err != nil {
		return nil, l.why(ctx, err)
	}
	defer func() { _ = answers.Unsubscribe() }() // a connection that is cut has none
	if err := l.conn.PublishMsg(m); err != nil {
		return nil, l.why(ctx, err)
	}
	for {
		a, err := answers.NextMsgWithContext(ctx)
		if err != nil {
			return nil, l.why(ctx, err)
		}
		switch status := a.Header.Get("Status"); {
		case status == "":
			seq, err := strconv.ParseUint(a.Header.Get("Nats-Sequence"), 10, 64)
			if err != nil {
				return nil, fmt.Errorf("NATS response has no sequence number: %w", eventstore.ErrUnavailable)
			}
			at, _ := time.Parse(time.RFC3339Nano, a.Header.Get("Nats-Time-Stamp")) // without it, the message is not cached
			got = append(got, &stored{seq, a.Header.Get("Nats-Subject"), a.Header.Get(headerRevisions), a.Data, at})
			if !batch {
				return got, nil
			}
		case status == "503":
			return nil, l.why(ctx, nats.ErrNoResponders)
		case status == "204" || status == "404": // the end, nothing there
			return got, nil
		default:
			return nil, fmt.Errorf("NATS returned %s %s: %w", status, a.Header.Get("Description"), eventstore.ErrUnavailable)
		}
	}
}

func readRevisions(says string) (first, last int64, err error) {
	a, b, ok := strings.Cut(says, "-")
	if ok {
		first, err = strconv.ParseInt(a, 10, 64)
		if err == nil {
			last, err = strconv.ParseInt(b, 10, 64)
		}
	}
	if !ok || err != nil || first < 0 || last < first {
		return 0, 0, fmt.Errorf("invalid revisions %q in the header: %w", says, eventstore.ErrCorrupt)
	}
	return first, last, nil
}
