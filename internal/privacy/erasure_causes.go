package privacy

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/logindex"
)

// erasureCauses tells requested erasures from those of the retention period. It follows the log,
// which has the actor of each, also of an earlier release's or another node's. It is first read when
// an erased person reappears, and then takes about 150 bytes for each erasure.
type erasureCauses struct {
	mu          sync.Mutex
	read        eventstore.Position
	byPseudonym map[string][]recordedErasure
}

type recordedErasure struct {
	merchant    string
	requestedAt time.Time // zero for the retention period
}

// causes are why a pseudonym was erased.
type causes struct {
	retainedBy  []string  // merchants whose retention period erased it
	requestedAt time.Time // of the latest request; zero for none
}

// requested reports whether the person asked for the erasure. Without a record, assume so.
func (c causes) requested() bool { return len(c.retainedBy) == 0 || !c.requestedAt.IsZero() }

// of returns the causes at a merchant, or with "" at all.
func (c *erasureCauses) of(ctx context.Context, log eventstore.Store, merchant, pseudonym string) (found causes, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if err := c.catchUp(ctx, log); err != nil {
		return found, fmt.Errorf("read the causes of erasures: %w", err)
	}
	for _, e := range c.byPseudonym[pseudonym] {
		switch {
		case merchant != "" && e.merchant != merchant:
		case e.requestedAt.IsZero():
			found.retainedBy = append(found.retainedBy, e.merchant)
		default:
			found.requestedAt = e.requestedAt
		}
	}
	return found, nil
}

func (c *erasureCauses) catchUp(ctx context.Context, log eventstore.Store) error {
	tail, err := log.Tail(ctx)
	if err != nil || tail == c.read {
		return err
	}
	if c.byPseudonym == nil {
		c.byPseudonym = map[string][]recordedErasure{}
	}
	types := []string{domain.TypeName(domain.PersonalDataErased{})}
	for rec, err := range logindex.Continue(ctx, log, &c.read, types) {
		if err != nil {
			return err
		}
		meta, _, err := domain.DecodeMeta(rec.Meta)
		if err != nil {
			return err
		}
		event, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return err
		}
		merchant, _ := domain.MerchantOfStream(rec.Stream)
		e, _ := erasureOf(merchant, event, rec.RecordedAt)
		recorded := recordedErasure{merchant: merchant}
		if meta.Actor.Role != domain.RoleClock {
			recorded.requestedAt = e.at
		}
		for _, pseudonym := range e.pseudonyms {
			c.byPseudonym[pseudonym] = append(c.byPseudonym[pseudonym], recorded)
		}
	}
	return nil
}

// erasedUnasked returns the records of a person whom only the retention period has erased, and
// otherwise none. Their request must still be recorded, because its rule for later input is stricter.
func (s *Service) erasedUnasked(ctx context.Context, merchant string, none *holdings, pseudonym string) (*holdings, error) {
	causes, err := s.causes.of(ctx, s.o.Store, merchant, pseudonym)
	if err != nil || causes.requested() {
		return none, err
	}
	h, err := s.holdingsOf(ctx, []string{pseudonym})
	if err != nil {
		return nil, err
	}
	return h.at(merchant), nil
}
