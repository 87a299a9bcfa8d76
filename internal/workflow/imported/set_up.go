package imported

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/internal/workflow/defaults"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/policy"
)

const (
	balanceReference = "made-up balance of the import"
	whyClosed        = "the import's agreement was made up; the owner accepts the real one"
)

// SetUp is what an import made up for one merchant, less what people have replaced since.
type SetUp struct {
	merchant  string
	credited  int64 // minor units
	exemption bool
	phones    map[string]bool // by account
	quotas    map[string]bool // by agent
}

// FindSetUp reads a merchant's stream. It returns nil if no import registered the merchant.
func FindSetUp(ctx context.Context, log eventstore.Store, merchant string) (*SetUp, error) {
	s := &SetUp{merchant: merchant, phones: map[string]bool{}, quotas: map[string]bool{}}
	for rec, err := range log.ReadStream(ctx, domain.MerchantStream(merchant), 0, eventstore.ReadOptions{}) {
		if err != nil {
			return nil, err
		}
		meta, _, err := domain.DecodeMeta(rec.Meta)
		if err != nil {
			return nil, err
		}
		madeUp := strings.HasPrefix(meta.Key, KeyPrefix)
		if rec.Revision == 0 && !madeUp {
			return nil, nil
		}
		e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return nil, err
		}
		s.note(e, madeUp)
	}
	return s, nil
}

func (s *SetUp) note(e domain.Event, madeUp bool) {
	switch e := e.(type) {
	case domain.WalletCredited:
		if madeUp {
			s.credited += e.Money.Minor
		}
	case domain.SMSExemptionSet:
		s.exemption = madeUp
	case domain.AgentAdded:
		s.phones[e.Agent.ID] = madeUp
	case domain.PhoneChanged:
		s.phones[e.Account] = madeUp
	case domain.QuotaSet:
		s.quotas[e.Agent] = madeUp
	}
}

// Remove moves the merchant to the default policy, empties the wallet of made-up money, removes
// made-up agents, quotas and exemptions, and closes the service until the owner accepts a real
// agreement. Cancel the merchant's unsubmitted payouts first. After a failure it can be called again.
func (s *SetUp) Remove(ctx context.Context, l *ledger.Ledger) error {
	var requests []ledger.Request
	err := l.View(ctx, s.merchant, func(m *domain.Merchant) { requests = s.removal(m, l.Policy) })
	if err != nil {
		return err
	}
	for _, r := range requests {
		r.Key = workflow.KeyOrNew("")
		_, err := workflow.Do(ctx, l, r)
		_, closes := r.Command.(domain.CloseService)
		_, refused := errors.AsType[*workflow.Refused](err)
		if closes && refused { // the sandbox still has a payout; the policy asks for the agreement anyway
			continue
		}
		if err != nil {
			return fmt.Errorf("merchant %s: %s: %w", s.merchant, domain.CommandName(r.Command), err)
		}
	}
	return nil
}

func (s *SetUp) removal(m *domain.Merchant, latest defaults.Published) (all []ledger.Request) {
	asPlatform := func(c domain.Command) {
		all = append(all, ledger.Request{Merchant: m.ID, Actor: platform, Command: c})
	}
	asOwner := func(c domain.Command) {
		all = append(all, ledger.Request{Merchant: m.ID, Actor: domain.Actor{Role: domain.RoleOwner}, Via: string(domain.RolePlatform), Command: c})
	}
	currency := m.Profile.Currency
	if keepsImportPolicy(m, latest) {
		profile := m.Profile
		profile.Policy = defaultPolicy(currency, latest)
		if _, published := latest(profile.Policy); !published {
			builtin := domain.PublishPolicy{Name: profile.Policy, Policy: defaults.BuiltinPolicy(currency), IfAbsent: true}
			all = append(all, ledger.Request{Actor: platform, Command: builtin})
		}
		asPlatform(domain.UpdateMerchantProfile{Profile: profile})
	}
	if minor := s.balance(m.Wallet); minor > 0 {
		asPlatform(domain.DebitWallet{Money: domain.Money{Minor: minor, Currency: currency}, Reference: balanceReference})
	}
	if s.exemption {
		asOwner(domain.SetSMSExemption{Max: domain.Money{Currency: currency}})
	}
	for _, id := range slices.Sorted(maps.Keys(m.Agents)) {
		switch {
		case m.Agents[id].Removed:
		case s.phones[id]:
			asOwner(domain.RemoveAgent{Agent: id})
		case s.quotas[id]:
			asOwner(domain.RemoveQuota{Agent: id})
		}
	}
	if m.Agreement.Version == Agreement {
		asOwner(domain.CloseService{Why: whyClosed})
	}
	return all
}

// keepsImportPolicy also holds for a merchant that names an unpublished policy, because its last one goes on deciding.
func keepsImportPolicy(m *domain.Merchant, latest defaults.Published) bool {
	if _, published := latest(m.Profile.Policy); published {
		return IsPolicy(m.Profile.Policy)
	}
	return IsPolicy(m.Adopted.Name)
}

// defaultPolicy prefers the ledger's own default to the built-in one.
func defaultPolicy(c domain.Currency, latest defaults.Published) string {
	if own, published := latest(policy.TemplateName); published && defaults.CurrencyOf(&own.Policy) == c {
		return own.Name
	}
	return defaults.BuiltinFor(c, latest)
}

// balance is what the wallet has beyond the top-ups that people recorded.
func (s *SetUp) balance(w domain.Wallet) int64 {
	recorded := w.Credited - s.credited
	return min(w.Available, w.Available+w.Held-recorded)
}
