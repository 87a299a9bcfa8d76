package audit

import (
	"context"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// formerOwners is replay.Story.FormerOwners. merchant is "" for a request that named none that is known.
func (s *Handlers) formerOwners(ctx context.Context, merchant string) (actors []string, err error) {
	if merchant == "" {
		return nil, nil
	}
	err = s.Ledger.View(ctx, merchant, func(m *domain.Merchant) { actors = m.FormerOwnerActors() })
	return actors, err
}

// customerOf is the pseudonym of a stored order's present customer, or "".
func (s *Handlers) customerOf(ctx context.Context, merchant, orderNo string) (string, error) {
	if s.Finder.Orders == nil || merchant == "" || orderNo == "" {
		return "", nil
	}
	order, err := s.Finder.OfPayout(ctx, merchant, orderNo)
	if order == nil {
		return "", err
	}
	return order.Customer, err
}

// changeSearch limits the events that enteredBy and dateQuotaChanges read: some days of a busy shop.
const changeSearch = 5000

// enteredBy is replay.Story.OrderEntered. An order's own details do not show what an administrator uploaded.
func (s *Handlers) enteredBy(ctx context.Context, story *replay.Story) (*replay.Act, error) {
	c := replay.Conclude(story)
	if c.Source != replay.SourceOrder || c.Order == "" || story.Merchant == "" {
		return nil, nil
	}
	earlier := eventstore.ReadOptions{Backwards: true, Limit: changeSearch}
	for rec, err := range s.Store.ReadStream(ctx, domain.MerchantStream(story.Merchant), story.Steps[0].Revision, earlier) {
		if err != nil {
			return nil, err
		}
		if rec.Type != domain.TypeName(domain.OrdersChanged{}) {
			continue
		}
		event, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return nil, err
		}
		e := event.(domain.OrdersChanged)
		listed := slices.Concat(e.AccountsAdded.Orders, e.AccountsReplaced.Orders)
		if slices.Contains(listed, c.Order) {
			return personsAct(rec.Meta)
		}
		if len(listed) < e.AccountsAdded.Count+e.AccountsReplaced.Count { // it may have changed the order too
			break
		}
	}
	return nil, nil
}

// dateQuotaChanges leaves them undated if the approval came too many events after the request.
func (s *Handlers) dateQuotaChanges(ctx context.Context, story *replay.Story) error {
	request := story.Steps[0].Revision
	between := story.LastQuotaChange() - request
	if between <= 0 || between > changeSearch {
		return nil
	}
	for rec, err := range s.Store.ReadStream(ctx, domain.MerchantStream(story.Merchant), request, eventstore.ReadOptions{Limit: int(between)}) {
		if err == nil {
			err = story.DateQuotaChanges(&rec)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// personsAct is nil for a token and for the operator, which programs use too.
func personsAct(stored []byte) (*replay.Act, error) {
	meta, _, err := domain.DecodeMeta(stored)
	isPerson := strings.HasPrefix(meta.Person, domain.PersonLogin) || strings.HasPrefix(meta.Person, domain.PersonProvider)
	if !isPerson {
		return nil, err
	}
	return &replay.Act{By: meta.Actor.String(), Person: meta.Person, At: meta.EffectiveAt.UTC()}, err
}
