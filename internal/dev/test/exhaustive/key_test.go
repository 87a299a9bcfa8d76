package exhaustive

import (
	"encoding/binary"
	"hash/fnv"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// ignored are the fields of the ledger's state that never change in a search, or only serve quotas,
// codes, display and earlier releases. Any other field, also a new one, tells two states apart.
var ignored = map[reflect.Type][]string{
	reflect.TypeFor[domain.Merchant](): {
		"Rev", "At", "Profile", "Agreement", "Suspension", "Adopted", "Owner", "Agents", "Wallet", "MerchantDay", "PhoneFailures", "Counts", "Sealed",
	},
	reflect.TypeFor[domain.Payout](): {
		"Day", "Month", "Challenge", "ChangedAt", "ClosedAt", "RequestedAt", "Began", "DisputedBegan", "PaidSince", "Waived", "WasWaived", "InDoubt", "Misdirected", "FollowUp", "Resent",
	},
	reflect.TypeFor[domain.Order]():     {"Guesses", "Withdrawn"},
	reflect.TypeFor[domain.Span]():      {"From", "Until"}, // see keyer.revision
	reflect.TypeFor[domain.Stranger]():  {"Revision"},
	reflect.TypeFor[domain.Shortfall](): {"Since"},
	reflect.TypeFor[domain.Customer]():  {"Day", "Recent"},
	reflect.TypeFor[domain.Statement](): {"Hash"},
	reflect.TypeFor[domain.Booking]():   {"Revision"},
}

// keyer hashes worlds. Two with the same key have the same future. Of a time, only whether it is unset,
// past or ahead counts, and of a revision, only how many payouts were requested before it.
type keyer struct {
	fields map[reflect.Type][]int
	bytes  []byte
	now    time.Time
	state  *domain.Merchant
}

func newKeyer() *keyer { return &keyer{fields: map[reflect.Type][]int{}} }

func (k *keyer) keyOf(w *world) uint64 {
	k.bytes, k.now, k.state = k.bytes[:0], w.now, w.state
	k.value(reflect.ValueOf(&w.model))
	k.value(reflect.ValueOf(w.state))
	if w.backup != nil {
		k.number(int64(w.backup.key))
	}
	hash := fnv.New64a()
	hash.Write(k.bytes)
	return hash.Sum64()
}

func (k *keyer) number(n int64) { k.bytes = binary.AppendVarint(k.bytes, n) }

func (k *keyer) flag(set bool) {
	if set {
		k.number(1)
	} else {
		k.number(0)
	}
}

func (k *keyer) value(v reflect.Value) {
	switch v.Kind() {
	case reflect.Bool:
		k.flag(v.Bool())
	case reflect.Uint8:
		k.number(int64(v.Uint()))
	case reflect.String:
		k.bytes = append(append(k.bytes, v.String()...), 0)
	case reflect.Pointer:
		k.flag(v.IsNil())
		if !v.IsNil() {
			k.value(v.Elem())
		}
	case reflect.Slice, reflect.Array:
		k.number(int64(v.Len()))
		for i := range v.Len() {
			k.value(v.Index(i))
		}
	case reflect.Map:
		k.entries(v)
	case reflect.Struct:
		k.structure(v)
	default:
		k.number(v.Int())
	}
}

func (k *keyer) entries(v reflect.Value) {
	k.number(int64(v.Len()))
	if v.Len() == 0 {
		return
	}
	keys := v.MapKeys()
	slices.SortFunc(keys, func(a, b reflect.Value) int { return strings.Compare(a.String(), b.String()) })
	for _, key := range keys {
		k.value(key)
		k.value(v.MapIndex(key))
	}
}

func (k *keyer) structure(v reflect.Value) {
	if v.Type() == reflect.TypeFor[time.Time]() {
		at, _ := reflect.TypeAssert[time.Time](v)
		k.flag(at.IsZero())
		k.flag(at.After(k.now))
		return
	}
	for _, i := range k.fieldsOf(v.Type()) {
		k.value(v.Field(i))
	}
	switch v.Type() {
	case reflect.TypeFor[domain.Span]():
		k.revision(v.FieldByName("From").Int())
		k.revision(v.FieldByName("Until").Int())
	case reflect.TypeFor[domain.Payout]():
		k.revision(v.Addr().Interface().(*domain.Payout).PaidSince)
	case reflect.TypeFor[domain.Shortfall]():
		k.revision(v.FieldByName("Since").Int())
	case reflect.TypeFor[domain.Stranger]():
		k.revision(v.FieldByName("Revision").Int())
	}
}

func (k *keyer) revision(revision int64) {
	var earlier int64
	for _, p := range k.state.Payouts {
		if p.Began < revision {
			earlier++
		}
	}
	k.number(earlier)
}

// fieldsOf leaves out the unexported fields of the domain, which are derived from the others.
func (k *keyer) fieldsOf(t reflect.Type) []int {
	fields, known := k.fields[t]
	if known {
		return fields
	}
	ofModel := t.PkgPath() == reflect.TypeFor[model]().PkgPath()
	for f := range t.Fields() {
		visible := f.IsExported() || ofModel
		if visible && !slices.Contains(ignored[t], f.Name) {
			fields = append(fields, f.Index[0])
		}
	}
	k.fields[t] = fields
	return fields
}
