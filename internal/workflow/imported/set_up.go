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
	"github.com/amends-ledger/amends/internal/workflow/madeup"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/policy"
)

const whyClosed = "the import's agreement was made up; the owner accepts the real one"

// ownPolicyPrefix replaces PolicyPrefix in the name of an import's policy that a person has edited.
const ownPolicyPrefix = "limits-"

// SetUp is what an import made up for one merchant, less what people have replaced since.
type SetUp struct {
	merchant    string
	left        int64 // of the made-up money, in minor units
	own         madeup.OwnMoney
	withdrawals int
	progress    map[string]Progress
	exemption   bool
	phones      map[string]bool // by account
	quotas      map[string]bool // by agent
}

// FindSetUp reads a merchant's stream. It returns nil if no import registered the merchant.
func FindSetUp(ctx context.Context, log eventstore.Store, merchant string) (*SetUp, error) {
	s := &SetUp{merchant: merchant, phones: map[string]bool{}, quotas: map[string]bool{}}
	for rec, err := range log.ReadStream(ctx, domain.MerchantStream(merchant), 0, eventstore.ReadOptions{}) {
		if err != nil {
			return nil, err
		}
		e, meta, err := decode(&rec)
		if err != nil {
			return nil, err
		}
		madeUp := strings.HasPrefix(meta.Key, KeyPrefix)
		if rec.Revision == 0 && !madeUp {
			return nil, nil
		}
		s.note(e, madeUp)
		s.noteMoney(e, meta.Key)
	}
	var err error
	s.progress, err = ReadProgress(ctx, log)
	return s, err
}

func (s *SetUp) noteMoney(e domain.Event, key string) {
	s.own.Note(e, key)
	onSandbox := func(rail string, minor int64) {
		if rail == madeup.Rail {
			s.left += minor
		}
	}
	switch e := e.(type) {
	case domain.WalletCredited:
		if madeup.Money(e, key) {
			s.left += e.Money.Minor
		}
	case domain.WalletDebited:
		if madeup.Money(e, key) {
			s.left -= e.Money.Minor
			s.withdrawals++
		}
	case domain.PayoutPaid:
		onSandbox(e.Rail, -e.Money.Minor)
	case domain.PayoutReturned:
		onSandbox(e.Rail, e.Money.Minor)
	case domain.ReturnReversed:
		onSandbox(e.Rail, -e.Money.Minor)
	case domain.PayoutVoided:
		if e.Booking != nil {
			onSandbox(e.Booking.Rail, e.Booking.Net())
		}
	}
}

func (s *SetUp) note(e domain.Event, madeUp bool) {
	switch e := e.(type) {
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

// Remove moves the merchant off the import's policy, empties the wallet of made-up money, removes
// made-up agents, quotas and exemptions, and closes the service until the owner accepts a real
// agreement. Void the merchant's tests before FindSetUp. After a failure it can be called again.
func (s *SetUp) Remove(ctx context.Context, l *ledger.Ledger) error {
	return s.do(ctx, l, func(m *domain.Merchant) []ledger.Request { return s.removal(m, l.Policy) })
}

// WithdrawRest is for a merchant that is live already. It withdraws the made-up money that voiding has given back.
func (s *SetUp) WithdrawRest(ctx context.Context, l *ledger.Ledger) error {
	if s.withdrawals == 0 { // a person may have withdrawn it under a reference of their own
		return nil
	}
	return s.do(ctx, l, s.withdrawal)
}

func (s *SetUp) do(ctx context.Context, l *ledger.Ledger, plan func(*domain.Merchant) []ledger.Request) error {
	var requests []ledger.Request
	err := l.View(ctx, s.merchant, func(m *domain.Merchant) { requests = plan(m) })
	if err != nil {
		return err
	}
	for _, r := range requests {
		r.Key = workflow.KeyOrNew("")
		_, err := workflow.Do(ctx, l, r)
		_, closes := r.Command.(domain.CloseService)
		_, refused := errors.AsType[*workflow.Refused](err)
		if closes && refused { // another node has accepted a payout; the policy asks for the agreement anyway
			continue
		}
		if err != nil {
			return fmt.Errorf("merchant %s: %s: %w", s.merchant, domain.CommandName(r.Command), err)
		}
	}
	return nil
}

func (s *SetUp) removal(m *domain.Merchant, latest defaults.Published) (all []ledger.Request) {
	asOwner := func(c domain.Command) {
		all = append(all, ledger.Request{Merchant: m.ID, Actor: domain.Actor{Role: domain.RoleOwner}, Via: string(domain.RolePlatform), Command: c})
	}
	currency := m.Profile.Currency
	if keepsImportPolicy(m, latest) {
		profile := m.Profile
		next := s.nextPolicy(m, latest)
		if _, published := latest(next.Name); !published {
			all = append(all, ledger.Request{Actor: platform, Command: next})
		}
		profile.Policy = next.Name
		all = append(all, ledger.Request{Merchant: m.ID, Actor: platform, Command: domain.UpdateMerchantProfile{Profile: profile}})
	}
	all = append(all, s.withdrawal(m)...)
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

// nextPolicy keeps the limits that a person has set, and otherwise is the default one.
func (s *SetUp) nextPolicy(m *domain.Merchant, latest defaults.Published) domain.PublishPolicy {
	builtin := defaults.BuiltinPolicy(m.Profile.Currency)
	if s.progress[m.Profile.Policy] != Edited {
		return domain.PublishPolicy{Name: defaultPolicy(m.Profile.Currency, latest), Policy: builtin, IfAbsent: true}
	}
	own, _ := latest(m.Profile.Policy)
	if v := own.Policy.AgreementVersion; v == "" || v == Agreement {
		own.Policy.AgreementVersion = builtin.AgreementVersion
	}
	return domain.PublishPolicy{Name: ownPolicyPrefix + strings.TrimPrefix(own.Name, PolicyPrefix), Policy: own.Policy, IfAbsent: true}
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

// withdrawal takes the made-up money out of the wallet, as far as it is there.
func (s *SetUp) withdrawal(m *domain.Merchant) []ledger.Request {
	minor, reference := min(s.left, m.Wallet.Available), madeup.BalanceReference
	if s.withdrawals == 0 { // a person may have withdrawn some of it
		minor = min(minor, m.Wallet.Available+m.Wallet.Held-int64(s.own))
	} else {
		reference += fmt.Sprintf(" (%d)", s.withdrawals+1)
	}
	if minor <= 0 {
		return nil
	}
	debit := domain.DebitWallet{Money: domain.Money{Minor: minor, Currency: m.Profile.Currency}, Reference: reference}
	return []ledger.Request{{Merchant: m.ID, Actor: platform, Command: debit}}
}
