package live

import (
	"context"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
)

// writtenLog has the events that a test gives it, as any release may have stored them.
type writtenLog struct {
	*projtest.Log
	at time.Time
	by domain.Actor
}

func yuan(n int64) domain.Money { return domain.Money{Minor: n * 100, Currency: "CNY"} }

// newWrittenLog starts at 23:00 on 2 March in the zone of its merchants.
func newWrittenLog(merchants ...string) *writtenLog {
	l := &writtenLog{projtest.NewLog(), time.Date(2026, 3, 2, 15, 0, 0, 0, time.UTC), domain.Actor{Role: domain.RolePlatform}}
	for _, id := range merchants {
		l.add(id, domain.MerchantRegistered{Merchant: id, Profile: domain.Profile{Zone: "Asia/Shanghai", Currency: "CNY"}})
	}
	return l
}

// add writes to the platform's or the live stream for Everybody.
func (l *writtenLog) add(merchant string, events ...domain.Event) {
	l.addWithKey(merchant, "k", events...)
}

func (l *writtenLog) addWithKey(merchant, key string, events ...domain.Event) {
	ctx := context.Background()
	for _, e := range events {
		stream := domain.MerchantStream(merchant)
		if _, live := e.(domain.RailWentLive); live {
			stream = domain.LiveStream
		} else if merchant == Everybody {
			stream = domain.PlatformStream
		}
		meta := domain.Meta{ID: uuid.New(), Key: key, Actor: l.by, EffectiveAt: l.at, RecordedAt: l.at}
		s := must(domain.Encode(e, meta, 0, 1))
		stored := eventstore.Event{ID: meta.EventID(0), Type: s.Type, Version: s.Version, RecordedAt: l.at, Data: s.Data, Meta: s.Meta}
		must(l.Append(ctx, eventstore.Write{Stream: stream, Expect: eventstore.At(must(l.Head(ctx, stream))), Events: []eventstore.Event{stored}}))
	}
}

func payoutNo(name string) string { return domain.PayoutNo(uuid.NewSHA1(uuid.Nil, []byte(name))) }

func requested(name, entry string) domain.Event {
	return domain.PayoutRequested{Payout: payoutNo(name), PayoutTerms: domain.PayoutTerms{OrderNo: name, Money: yuan(5), Entry: entry}}
}

func submitted(name, rail string) domain.Event {
	return domain.PayoutSubmitted{Payout: payoutNo(name), Money: yuan(5), Rail: rail}
}

func paid(name, rail string) domain.Event {
	return domain.PayoutPaid{Payout: payoutNo(name), Money: yuan(5), Rail: rail}
}

func expired(name string) domain.Event {
	return domain.PayoutExpired{Payout: payoutNo(name), Money: yuan(5), State: domain.AwaitingSMS}
}
