package conditions

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/clock/backoff"
	"github.com/amends-ledger/amends/internal/feed/notices"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/railtext"
	"github.com/amends-ledger/amends/internal/text/texts"
)

const (
	// deliverEvery is how often a notifier looks for due messages, in memory.
	deliverEvery = time.Second
	sendTimeout  = 30 * time.Second
	// leaseFor outlasts a message, after which another node may send it.
	leaseFor = 4 * sendTimeout
	// standIn is how long each node waits for the one before it while they share no record.
	standIn = 30 * time.Minute
	// retryFirst and retryMax limit the pause after a message that was not delivered.
	retryFirst, retryMax = 10 * time.Second, 10 * time.Minute
	// maxLines and maxLine keep a message within the limits of every channel.
	maxLines, maxLine = 5, 300
)

// lease lets one process send to a channel.
type lease struct {
	Holder string    `json:"holder"`
	Until  time.Time `json:"until"`
}

// Notifier tells one channel when a condition starts and when it ends. Every node runs one.
type Notifier struct {
	Journal *Journal
	// Options name the channel, and what it wants to hear in which language.
	Options notices.Options

	mu sync.Mutex // held during a delivery
}

// Run delivers until ctx ends.
func (n *Notifier) Run(ctx context.Context) error {
	failures := 0
	for {
		began, pause := n.Journal.clock.Now(), deliverEvery
		if err := n.Deliver(ctx); err == nil {
			failures = 0
		} else if ctx.Err() == nil {
			slog.Warn("notifications: delivery failed; retrying", "channel", n.Options.Name, "error", err)
			pause = backoff.Delay(failures, retryFirst, retryMax)
			failures++
		}
		if err := clock.Pause(ctx, n.Journal.clock, began, pause); err != nil {
			return err
		}
	}
}

// Deliver sends all messages that are due.
func (n *Notifier) Deliver(ctx context.Context) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	for ctx.Err() == nil {
		batch := n.claim(ctx)
		if len(batch) == 0 {
			return nil
		}
		err := n.send(ctx, batch)
		if err != nil {
			batch = nil
		}
		n.release(context.WithoutCancel(ctx), batch) // also while the service stops, or a restart would repeat it
		if err != nil {
			return err
		}
	}
	return ctx.Err()
}

// claim takes the channel's lease, and returns the entries of the next message.
func (n *Notifier) claim(ctx context.Context) (batch []entry) {
	j := n.Journal
	j.mu.Lock()
	idle := len(n.due(j.record)) == 0
	j.mu.Unlock()
	if idle {
		return nil
	}
	j.update(ctx, false, func(r record, now time.Time) {
		batch = nil
		if l := r.Leases[n.Options.Name]; l.Holder != j.id && now.Before(l.Until) {
			return
		}
		batch = n.due(r)
		if len(batch) > 0 {
			r.Leases[n.Options.Name] = lease{j.id, now.Add(leaseFor)}
		}
	})
	return batch
}

// release records that a message was sent, and gives up the lease.
func (n *Notifier) release(ctx context.Context, sent []entry) {
	j, channel := n.Journal, n.Options.Name
	j.update(ctx, false, func(r record, _ time.Time) {
		delete(r.Leases, channel)
		for _, s := range sent {
			e := r.Entries[s.key()]
			if e == nil { // it passed meanwhile, and the channel must hear that too
				e = &entry{Finding: s.Finding, Since: s.Since, Seen: s.Seen, Watcher: s.Watcher}
				r.Entries[s.key()] = e
			}
			if s.Ended {
				delete(e.Told, channel)
				continue
			}
			if e.Told == nil {
				e.Told = map[string]string{}
			}
			e.Told[channel] = s.Stage
			if j.offline {
				j.unshared[s.key()] = true
			}
		}
	})
}

// due returns the starts, or else the ends, of the first row that has news. It needs the journal's lock.
func (n *Notifier) due(r record) []entry {
	var wait time.Duration
	if n.Journal.offline {
		wait = time.Duration(n.Journal.Rank()) * standIn
	}
	keys := slices.Sorted(maps.Keys(r.Entries))
	for _, row := range Table {
		if n.Journal.recovering && row.Name != recovery { // a drill must not speak for the real ledger
			continue
		}
		var starts, ends []entry
		for _, key := range keys {
			e := r.Entries[key]
			if e.Name != row.Name {
				continue
			}
			switch stage, told := e.Told[n.Options.Name]; {
			case e.Ended:
				if told && !n.Journal.offline { // an end can wait for the shared record
					ends = append(ends, *e)
				}
			case told && stage == e.Stage, e.Watcher == "":
			case n.wants(row, e) && e.lasted(wait):
				starts = append(starts, *e)
			}
		}
		if len(starts) > 0 {
			return starts
		}
		if len(ends) > 0 {
			return ends
		}
	}
	return nil
}

// wants lets a merchant's channel hear only of the merchant's own rails: the rest is the operator's to fix.
func (n *Notifier) wants(row *Row, e *entry) bool {
	o := &n.Options
	if row.Name == noticesFailing && e.Subject == o.Name {
		return false
	}
	if len(o.About) > 0 && !slices.Contains(o.About, row.Topic) {
		return false
	}
	return len(o.Merchants) == 0 || slices.ContainsFunc(e.Merchants, func(m string) bool { return slices.Contains(o.Merchants, m) })
}

func (n *Notifier) send(ctx context.Context, batch []entry) error {
	ctx, cancel := context.WithTimeout(ctx, sendTimeout)
	defer cancel()
	err := n.Options.Channel.Send(ctx, n.message(batch))
	if some, ok := errors.AsType[*notices.Refused](err); ok {
		slog.Warn("notifications: some recipients were rejected", "channel", n.Options.Name, "error", some)
		return nil
	}
	return err
}

func (n *Notifier) message(batch []entry) notices.Message {
	words := texts.In(string(n.Options.Language))
	row, ended := Named(batch[0].Name), batch[0].Ended
	m := notices.Message{Title: words.Say("condition." + row.Name)}
	if ended {
		m.Title = words.Say("condition.cleared", "what", m.Title)
	} else if row.Stops != "" {
		m.Lines = append(m.Lines, words.Say("condition.stops."+row.Stops))
	}
	for _, e := range batch[:min(len(batch), maxLines)] {
		if line := n.line(row, &e); line != "" {
			m.Lines = append(m.Lines, line)
		}
	}
	if more := len(batch) - maxLines; more > 0 {
		m.Lines = append(m.Lines, words.Say("notice.more", "n", more))
	}
	if ended {
		return m
	}
	m.More = words.Say("condition." + row.Name + ".fix") // unlike a line, it is never left out
	if n.Options.Console != "" && len(n.Options.Merchants) == 0 {
		m.Link = strings.TrimRight(n.Options.Console, "/") + "/platform/health"
	}
	return m
}

// line describes one finding. Details exist only in English.
func (n *Notifier) line(row *Row, e *entry) string {
	lang := n.Options.Language
	parts := []string{railtext.Name(string(lang), e.Rail), e.Subject}
	english := lang == explain.English || lang == ""
	switch {
	case e.Ended:
	case english && !row.private:
		parts = []string{e.Detail}
	case e.Cause != "":
		parts = append(parts, e.Value, railtext.Cause(string(lang), e.Cause))
	default:
		parts = append(parts, e.Value)
	}
	line := strings.Join(slices.DeleteFunc(parts, func(p string) bool { return p == "" }), " · ")
	line = strings.Join(strings.Fields(line), " ")
	if len(line) > maxLine {
		line = strings.ToValidUTF8(line[:maxLine], "") + "…"
	}
	return line
}
