package privacy

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/workflow"
)

// lastErasure is stored outside the vault, to detect an older vault and an interrupted erasure.
type lastErasure struct {
	Merchant  string `json:"merchant"`
	Pseudonym string `json:"pseudonym"`
	Done      bool   `json:"done"`
	Items     bool   `json:"items"` // false if a release wrote it that did not erase items
}

func (s *Service) saveLastErasure(e erasure, done bool) error {
	if s.o.LastErasure == nil {
		return nil
	}
	data, err := json.Marshal(lastErasure{e.merchant, e.pseudonyms[0], done, true})
	if err == nil {
		err = s.o.LastErasure.Save(data)
	}
	return err
}

// RepeatErasures carries out the erasures that the log records and the vault lacks. Call it before
// serving. It reads the log only in recovery mode, after an interrupted erasure, and if the vault
// or the orders were replaced by older ones.
func (s *Service) RepeatErasures(ctx context.Context) error {
	last, due, err := s.erasuresDue(ctx)
	if err != nil || !due {
		return err
	}
	ctx = workflow.WithUnlimitedWait(ctx) // views may take long to catch up
	var all, missing []erasure
	latest := erasure{pseudonyms: []string{""}}
	filter := eventstore.Filter{Types: []string{domain.TypeName(domain.PersonalDataErased{})}}
	for rec, err := range s.o.Store.ReadAll(ctx, 0, filter, 0) {
		var event domain.Event
		if err == nil {
			event, err = domain.Decode(rec.Type, rec.Version, rec.Data)
		}
		if err != nil {
			return fmt.Errorf("repeat erasures: %w", err)
		}
		merchant, _ := domain.MerchantOfStream(rec.Stream)
		e, _ := erasureOf(merchant, event, rec.RecordedAt)
		at, err := s.o.Vault.At(merchant).ErasedAt(ctx, e.pseudonyms[0])
		if err != nil {
			return fmt.Errorf("repeat erasures: %w", err)
		}
		all = append(all, e)
		if latest = e; at.IsZero() || !last.Done && e.pseudonyms[0] == last.Pseudonym {
			missing = append(missing, e)
		}
	}
	for _, e := range missing {
		err := s.carryOut(ctx, []erasure{e})
		if err == nil { // a restart must look for the rest
			err = s.saveLastErasure(e, false)
		}
		if err != nil {
			return fmt.Errorf("repeat erasures: %w", err)
		}
	}
	if err := s.repeatItemErasures(ctx, all); err != nil {
		return fmt.Errorf("repeat erasures: %w", err)
	}
	return s.saveLastErasure(latest, true)
}

func (s *Service) erasuresDue(ctx context.Context) (last lastErasure, due bool, err error) {
	recovery, err := s.o.Ledger.Recovery(ctx)
	if err != nil || s.o.LastErasure == nil {
		return last, recovery.Active, err
	}
	data, err := s.o.LastErasure.Load()
	switch {
	case errors.Is(err, follow.ErrDamaged), data != nil && json.Unmarshal(data, &last) != nil:
		return last, true, nil
	case err != nil || last.Pseudonym == "":
		return last, recovery.Active, err
	}
	at, err := s.o.Vault.At(last.Merchant).ErasedAt(ctx, last.Pseudonym)
	return last, recovery.Active || !last.Done || at.IsZero() || !last.Items || s.itemIsBack(ctx, last), err
}
