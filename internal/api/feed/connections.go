package feed

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/clock"
)

// maxFeeds bounds how many feeds of events are open at once: each holds a
// connection, a goroutine and a buffer of some hundred kilobytes.
// maxFeedsEach is how many of them one merchant, or one platform, may have.
const maxFeeds, maxFeedsEach = 256, 32

// feeds are the feeds that are open. Its methods may be called concurrently.
type feeds struct {
	Ping time.Duration // see feedPing
	life context.Context
	end  context.CancelFunc

	mu   sync.Mutex
	open int
	each map[reader]int
}

// reader is a merchant, or somebody who is of none.
type reader struct {
	merchant string
	role     domain.Role
	subject  string
}

func newFeeds() *feeds {
	life, end := context.WithCancel(context.Background())
	return &feeds{Ping: feedPing, life: life, end: end, each: map[reader]int{}}
}

// enter takes a place, if there is one for this caller; leave gives it back, once or
// more often.
func (f *feeds) enter(p *identity.Principal) (leave func(), no *route.Problem) {
	who := reader{merchant: p.Merchant}
	if p.Merchant == "" {
		who = reader{role: p.Role, subject: p.Subject}
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	switch {
	case f.each[who] >= maxFeedsEach:
		return nil, route.NewProblem(http.StatusTooManyRequests, "RATE_LIMITED", fmt.Sprintf("limit of %d open event feeds reached", maxFeedsEach), "close another feed and retry").Retry(int(feedPing / time.Second))
	case f.open >= maxFeeds:
		return nil, route.Overloaded()
	}
	f.open++
	f.each[who]++
	return sync.OnceFunc(func() {
		f.mu.Lock()
		defer f.mu.Unlock()
		f.open--
		if f.each[who]--; f.each[who] == 0 {
			delete(f.each, who)
		}
	}), nil
}

// during is ctx that also ends when the server drains.
func (f *feeds) during(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	stop := context.AfterFunc(f.life, cancel)
	return ctx, func() { stop(); cancel() }
}

// revoked reports whether the reader's token was revoked. It is cheap enough to ask before every write.
func (f *feed) revoked() bool {
	if f.call.Owned {
		return false
	}
	_, err := f.server.router.Identify(f.request.Context(), f.request.Header)
	return identity.KindOf(err) == identity.Revoked || f.server.router.LostAllBooks(f.request.Context(), f.call)
}

// still reports whether the reader may continue. It is asked at every ping, and also notices an
// expired token or a lost permission.
func (f *feed) still(ctx context.Context) bool {
	s := f.server
	if f.call.Owned {
		return true
	}
	if _, err := s.router.Identify(ctx, f.request.Header); err != nil {
		return identity.KindOf(err) == identity.Unavailable || errors.Is(err, clock.ErrJumped) // not the reader's fault
	}
	return !s.router.LostAllBooks(ctx, f.call) && s.router.Standing(ctx, f.entry, f.call) == nil
}
