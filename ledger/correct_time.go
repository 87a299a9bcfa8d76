package ledger

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
)

// CorrectTime takes back to the present the merchants and phones that a fast clock has left in the
// future. Call it only when the clock is known to be right. It reads the whole log.
func (l *Ledger) CorrectTime(ctx context.Context) error {
	ahead, limit := map[string]bool{}, l.o.Clock.Now().Add(clock.MaxJump)
	for rec, err := range l.o.Store.ReadAll(ctx, 0, eventstore.Filter{}, 0) {
		if err != nil {
			return fmt.Errorf("find events from the future: %w", err)
		}
		if rec.RecordedAt.After(limit) {
			ahead[strings.Clone(rec.Stream)] = true
		}
	}
	for _, stream := range slices.Sorted(maps.Keys(ahead)) {
		if err := l.correctStream(ctx, stream); err != nil {
			return fmt.Errorf("correct the time of %s: %w", stream, err)
		}
	}
	return nil
}

func (l *Ledger) correctStream(ctx context.Context, stream string) error {
	head, err := l.o.Store.Head(ctx, stream)
	if err != nil {
		return err
	}
	now := l.o.Clock.Now()
	r := Request{Key: fmt.Sprint("correct-time:", head), Actor: byPlatform, EffectiveAt: now}
	c := domain.CorrectTime{Revision: head}
	if merchant, ok := domain.MerchantOfStream(stream); ok {
		var at time.Time
		var profile domain.Profile
		if err := l.View(ctx, merchant, func(m *domain.Merchant) { at, profile = m.At, m.Profile }); err != nil || at.Sub(now) <= clock.MaxJump {
			return err
		}
		r.Merchant = merchant
		if c.Accounts, err = l.useSince(ctx, stream, profile, now); err != nil {
			return err
		}
	} else if r.Phone, c.OfPhone = strings.CutPrefix(stream, domain.PhoneStream("")); !c.OfPhone {
		return nil // no limit depends on the time of the other streams
	}
	r.Command = c
	_, err = l.Do(ctx, r)
	return err
}

// countedPayout is a request as quotas count it.
type countedPayout struct {
	agent, day, month string
	minor             int64
	exempt, unpaid    bool
}

// payoutsSince reads the payouts of a month and later ones. The state knows only the latest period.
func (l *Ledger) payoutsSince(ctx context.Context, stream, month string) (map[string]*countedPayout, error) {
	all := map[string]*countedPayout{}
	for rec, err := range l.o.Store.ReadStream(ctx, stream, 0, eventstore.ReadOptions{}) {
		if err != nil {
			return nil, err
		}
		event, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		meta, _, metaErr := domain.DecodeMeta(rec.Meta)
		if err := errors.Join(err, metaErr); err != nil {
			return nil, err
		}
		switch e := event.(type) {
		case domain.PayoutRequested:
			if e.Month < month {
				continue
			}
			all[e.Payout] = &countedPayout{day: e.Day, month: e.Month, minor: e.Money.Minor, exempt: e.Confirm == domain.ConfirmExempt}
			if meta.Actor.Role == domain.RoleAgent {
				all[e.Payout].agent = meta.Actor.ID
			}
		case domain.OwnerChanged:
			for _, p := range all {
				switch p.agent {
				case "":
					p.agent = e.Former
				case e.Owner:
					p.agent = ""
				}
			}
		case domain.TimeCorrected:
			for _, p := range all {
				p.day, p.month = min(p.day, e.Day), min(p.month, e.Month)
			}
			maps.DeleteFunc(all, func(_ string, p *countedPayout) bool { return p.month < month })
		default:
			if effect := domain.EffectOf(event); effect.Is(domain.EffectEnd) && all[effect.Payout] != nil {
				all[effect.Payout].unpaid = effect.Is(domain.EffectUnpaid)
			}
		}
	}
	return all, nil
}

// useSince sums each account's payouts of the day and month of now, with all later ones.
func (l *Ledger) useSince(ctx context.Context, stream string, profile domain.Profile, now time.Time) (all []domain.CorrectedUse, err error) {
	zone, err := l.zone(profile.Zone)
	if err != nil {
		return nil, err
	}
	calendar := domain.Meta{Zone: zone}
	day, month := calendar.Day(now), calendar.Month(now)
	payouts, err := l.payoutsSince(ctx, stream, month)
	uses, zero := map[string]*domain.CorrectedUse{}, domain.UseTotal{Money: domain.Money{Currency: profile.Currency}}
	for _, p := range payouts {
		if uses[p.agent] == nil {
			uses[p.agent] = &domain.CorrectedUse{Agent: p.agent, Day: zero, Month: zero, Exempt: zero}
		}
		u := uses[p.agent]
		addIf := func(counts bool, total *domain.UseTotal) {
			if counts {
				total.Money.Minor += p.minor
				total.Count++
			}
		}
		addIf(!p.unpaid, &u.Month)
		addIf(!p.unpaid && p.day >= day, &u.Day)
		addIf(p.exempt && p.day >= day, &u.Exempt)
		for _, period := range []string{p.day, p.month} {
			if period > day && !slices.Contains(u.Vacated, period) {
				u.Vacated = append(u.Vacated, period)
			}
		}
	}
	for _, agent := range slices.Sorted(maps.Keys(uses)) {
		slices.Sort(uses[agent].Vacated)
		all = append(all, *uses[agent])
	}
	return all, err
}

// correctsClock lets the correction through while the clock's guard still stops other commands.
func correctsClock(c domain.Command, refusal error) bool {
	_, corrects := c.(domain.CorrectTime)
	return corrects && errors.Is(refusal, clock.ErrJumped)
}

// correctedBefore returns the revision of the stream's latest TimeCorrected if that is not after t,
// or else -1. The events before it precede t, whatever their dates.
func (p *Past) correctedBefore(ctx context.Context, stream string, t time.Time) (revision int64, err error) {
	revision = -1
	merchant, ok := domain.MerchantOfStream(stream)
	if live := p.live.Load(); live != nil && ok {
		err = live.View(ctx, merchant, func(m *domain.Merchant) {
			if c := m.Corrected; c.Day != "" && !c.At.After(t) {
				revision = c.Revision
			}
		})
	}
	return revision, err
}
