package policy

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// The API has a policy in the JSON of events: without a name, and with a currency in each amount.

var noneJSON = json.RawMessage(`"` + None + `"`)

// JSON writes a policy for the API. A key whose default it lacks is written as none, so publishing the
// result gives the same policy.
func JSON(p domain.Policy) json.RawMessage {
	standard := Default(p.Currency())
	return withNone(&p, func(k Key) bool { return k.isLifted(&p, &standard) })
}

// CompleteJSON is JSON with none for every limit that the policy lacks, so that it can replace a version
// that has more.
func CompleteJSON(p domain.Policy) json.RawMessage {
	standard := Default(p.Currency())
	return withNone(&p, func(k Key) bool { return k.isLifted(&p, &standard) || k.BuiltIn == 0 && k.isLiftable() })
}

func withNone(p *domain.Policy, mentions func(Key) bool) json.RawMessage {
	b := bytes.TrimSuffix(encode(p), []byte("}"))
	for _, k := range Keys() {
		if k.Given(p) || !mentions(k) {
			continue
		}
		if len(b) > len("{") {
			b = append(b, ',')
		}
		value := noneJSON
		if k.Kind() == Flag || k.BuiltIn > 0 {
			value = json.RawMessage(k.written(p))
		}
		b = fmt.Appendf(b, "%q:%s", k.Name, value)
	}
	return append(b, '}')
}

// ReadJSON reads a policy that the API has returned.
func ReadJSON(data []byte) (p domain.Policy, err error) {
	var values map[string]json.RawMessage
	if err := json.Unmarshal(data, &values); err != nil {
		return p, fmt.Errorf("read policy: %w", err)
	}
	for _, k := range Keys() {
		if k.isLiftable() && bytes.Equal(values[k.Name], noneJSON) {
			delete(values, k.Name)
		}
	}
	if err := json.Unmarshal(encode(values), &p); err != nil {
		return p, fmt.Errorf("read policy: %w", err)
	}
	return p, nil
}

// DocumentOf turns the members of a JSON object into a document for Parse. name is for one that has none.
func DocumentOf(name string, values map[string]json.RawMessage) ([]byte, error) {
	values = maps.Clone(values)
	if values[keyName] == nil {
		values[keyName] = encode(name)
	}
	for _, k := range Keys() {
		if k.Kind() != Amount || !bytes.HasPrefix(values[k.Name], []byte("{")) {
			continue
		}
		var m domain.Money
		if err := json.Unmarshal(values[k.Name], &m); err != nil {
			return nil, fmt.Errorf("%s: %w", k.Name, err)
		}
		currency := encode(m.Currency)
		if other := values[keyCurrency]; other != nil && !slices.Equal(other, currency) {
			return nil, fmt.Errorf("%s is in %s, but the policy's other amounts are in %s", k.Name, currency, other)
		}
		values[k.Name], values[keyCurrency] = encode(m.Amount()), currency
	}
	return encode(values), nil
}

func encode(v any) []byte {
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(v); err != nil {
		panic("policy: cannot encode JSON: " + err.Error())
	}
	return bytes.TrimSpace(b.Bytes())
}
