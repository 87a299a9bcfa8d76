package route

import (
	"encoding/json"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// Events are a receipt's events as they were stored.
func Events(receipt ledger.Receipt) []types.Event {
	out := make([]types.Event, len(receipt.Events))
	for n, e := range receipt.Events {
		name, version := domain.EventName(e)
		out[n] = types.Event{
			Revision: receipt.First + int64(n), ID: EventID(receipt.ID, n), Type: name, Version: version, Data: dataOf(e),
		}
	}
	return out
}

// EventID is the id of a command's n-th event.
func EventID(command uuid.UUID, n int) string {
	meta := domain.Meta{ID: command}
	return meta.EventID(n).String()
}

// dataOf is an event's data as the log has it.
func dataOf(e domain.Event) json.RawMessage {
	b, err := domain.AppendData(nil, e)
	if err != nil {
		panic("api: cannot encode domain event: " + err.Error())
	}
	return b
}

// JSON is the stored form of a command.
func JSON(v any) json.RawMessage {
	b, err := json.Marshal(v)
	if err != nil {
		panic("api: cannot encode domain event or command: " + err.Error())
	}
	return b
}

// payoutIn is the payout that a command or an event names; "" for none.
func payoutIn(v any) string {
	no, err := domain.PayoutOf(JSON(v))
	if err != nil {
		return ""
	}
	return no
}

// ParseMoney reads an amount of a body; location says where it stands.
func ParseMoney(location string, m types.Money) (domain.Money, error) {
	out, err := domain.ParseMoney(m.Amount, domain.Currency(m.Currency))
	if err != nil {
		return out, BadRequest("body."+location, err.Error())
	}
	return out, nil
}

// ParseOptionalMoney is nil for an amount that is not there.
func ParseOptionalMoney(location string, m *types.Money) (*domain.Money, error) {
	if m == nil {
		return nil, nil
	}
	out, err := ParseMoney(location, *m)
	return &out, err
}

// Money is an amount of the views: minor units of a currency.
func Money(minor int64, currency string) types.Money {
	return types.Money{Amount: domain.Money{Minor: minor, Currency: domain.Currency(currency)}.Amount(), Currency: currency}
}

// StoredEvent is an event of the log as the API shows it.
func StoredEvent(rec *eventstore.Recorded) (types.Event, error) {
	meta, _, err := domain.DecodeMeta(rec.Meta)
	if err != nil {
		return types.Event{}, err
	}
	return types.Event{
		Position: int64(rec.Position), Stream: rec.Stream, Revision: rec.Revision, ID: rec.ID.String(), Type: rec.Type, Version: rec.Version,
		EffectiveAt: OptionalTime(meta.EffectiveAt), RecordedAt: OptionalTime(rec.RecordedAt), Actor: meta.Actor.String(), Via: meta.Via,
		Person: meta.Person, Credential: meta.Credential, Data: rec.Data,
	}, nil
}

// WireMoney is an amount as the API shows it.
func WireMoney(m domain.Money) *types.Money { return workflow.WireMoney(m) }

// OptionalTime is a time that may not be there.
func OptionalTime(t time.Time) *time.Time { return workflow.OptionalTime(t) }

// ParseQuota reads the limits of an agent's quota.
func ParseQuota(agent string, q *types.QuotaPut) (domain.SetQuota, error) {
	command := domain.SetQuota{Agent: agent, DailyCount: q.DailyCount}
	for _, limit := range []struct {
		name string
		from *types.Money
		to   **domain.Money
	}{
		{"per_payout", q.PerPayout, &command.PerPayout},
		{"daily_amount", q.DailyAmount, &command.DailyAmount},
		{"monthly_amount", q.MonthlyAmount, &command.MonthlyAmount},
	} {
		var err error
		if *limit.to, err = ParseOptionalMoney(limit.name, limit.from); err != nil {
			return command, err
		}
	}
	return command, nil
}
