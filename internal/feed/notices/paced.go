package notices

import (
	"context"
	"errors"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"github.com/amends-ledger/amends/internal/clock"
)

// The bots of DingTalk and WeCom take 20 messages a minute, and Feishu's 5 a second. DingTalk blocks a
// faster sender for ten minutes.
const (
	paceEvery = 4 * time.Second
	paceBurst = 4
)

// failingAfter is how many messages in a row fail before that is an outage, and not bad luck.
const failingAfter = 3

// Paced is a Channel that keeps its provider's rate, and remembers whether it works. It is safe for
// concurrent use.
type Paced struct {
	channel Channel
	clock   clock.Clock
	limiter *rate.Limiter

	mu       sync.Mutex
	failures int // since the last message that arrived
	last     error
}

// Pace limits a channel to its share of the provider's rate. senders is how many processes may use the
// provider at once.
func Pace(channel Channel, c clock.Clock, senders int) *Paced {
	every := rate.Every(paceEvery * time.Duration(senders))
	return &Paced{channel: channel, clock: c, limiter: rate.NewLimiter(every, max(1, paceBurst/senders))}
}

// Send implements Channel. It waits for the message's turn.
func (p *Paced) Send(ctx context.Context, m Message) error {
	now := p.clock.Now()
	if err := clock.Pause(ctx, p.clock, now, p.limiter.ReserveN(now, 1).DelayFrom(now)); err != nil {
		return err
	}
	err := p.channel.Send(ctx, m)
	p.Note(err)
	return err
}

// Note counts the result of a message, also of one that took another way to the same provider.
func (p *Paced) Note(err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	_, partly := errors.AsType[*Refused](err)
	switch {
	case err == nil, partly:
		p.failures, p.last = 0, nil
	case !errors.Is(err, context.Canceled): // else the service is stopping
		p.failures, p.last = p.failures+1, err
	}
}

// Failure is why the latest messages did not arrive, or nil if the channel works.
func (p *Paced) Failure() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.failures < failingAfter {
		return nil
	}
	return p.last
}
