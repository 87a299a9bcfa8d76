package domain

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
)

// snapshot is what a ledger has on disk: a state at a revision, with the records
// that were kept by then, and the events behind it in the log.
type snapshot struct {
	core []byte
	kept map[ColdKey]Cold
	open []ColdKey
	tail []applied
}

type applied struct {
	e    Event
	meta Meta
}

// freeze takes a snapshot of the merchant whose records leave memory. All that
// changed was kept command by command, so only the core is left to write.
func (w *world) freeze() {
	w.frozen = &snapshot{core: w.cold.AppendCore(nil), kept: maps.Clone(w.kept), open: slices.Collect(maps.Keys(w.listed))}
}

// thaw folds the frozen snapshot and the events behind it, as a restart does: it
// must come to the state that was never folded from a snapshot.
func (w *world) thaw() {
	w.t.Helper()
	m, err := UnpackCore(w.frozen.core)
	if err != nil {
		w.t.Fatal(err)
	}
	recall := func(keys []ColdKey) {
		for _, k := range keys {
			if c, ok := w.frozen.kept[k]; ok {
				if err := m.Recall(c); err != nil {
					w.t.Fatal(err)
				}
			}
		}
	}
	recall(w.frozen.open)
	for _, a := range w.frozen.tail {
		recall(m.AppendAffected(nil, a.e))
		recall(m.AppendAffected(nil, a.e)) // what only the payout tells
		Apply(m, a.e, a.meta, m.Rev+1)
		m.Mark(a.e)
	}
	if err := m.Check(); err != nil {
		w.t.Fatalf("folded from a snapshot: %v", err)
	}
	end := w.now.AddDate(1, 0, 0)
	if got, want := m.Due(end, 1_000), w.m.Due(end, 1_000); !slices.Equal(got, want) {
		w.t.Fatalf("folded from a snapshot, %v expire, not %v", got, want)
	}
	w.cold, w.kept = m, maps.Clone(w.frozen.kept)
	w.listed = map[ColdKey]bool{}
	for _, k := range w.frozen.open {
		w.listed[k] = true
	}
	w.keep()
	w.recallAll()
}

// delayed is what was to be kept at one moment, while the state goes on.
type delayed struct {
	keeping *Keeping
	want    map[ColdKey]string
	events  int // since then
}

// look begins to keep what changed, and some events later writes it down: it must be
// as it was.
func (l *delayed) look(w *world) {
	w.t.Helper()
	m := w.direct
	if l.keeping == nil {
		l.want, l.events = map[ColdKey]string{}, 0
		for _, c := range m.marks {
			l.want[c.ColdKey] = string(packRecord(nil, c.Kind, c.record))
		}
		l.keeping = m.Keep()
		return
	}
	if l.events++; l.events < 4 {
		return
	}
	got := map[ColdKey]string{}
	for kept := range l.keeping.All() {
		if _, twice := got[kept.ColdKey]; twice {
			w.t.Fatalf("%v is kept twice", kept.ColdKey)
		}
		got[kept.ColdKey] = string(kept.Data)
	}
	if diff := cmp.Diff(l.want, got); diff != "" {
		w.t.Fatalf("kept otherwise than it was:\n%s", diff)
	}
	m.EndKeep()
	l.keeping = nil
}

// The open records of what is kept are those that are open.
func (w *world) checkListed() {
	w.t.Helper()
	want := map[ColdKey]bool{}
	for no, p := range w.cold.Payouts {
		if p.IsOpen() {
			want[ColdKey{ColdPayout, no}] = true
		}
	}
	for no, o := range w.cold.Orders {
		if o.Open > 0 {
			want[ColdKey{ColdOrder, no}] = true
		}
	}
	for id, c := range w.cold.Customers {
		if c.Open > 0 {
			want[ColdKey{ColdCustomer, id}] = true
		}
	}
	if diff := cmp.Diff(want, w.listed, cmpopts.EquateEmpty()); diff != "" {
		w.t.Fatalf("open records, and what is kept as such:\n%s", diff)
	}
}

// vary gives every exported field, at any depth, a value of its own.
func vary(rng *rand.Rand, v reflect.Value) {
	if p, ok := v.Addr().Interface().(*time.Time); ok {
		*p = time.Unix(rng.Int64N(1<<34), rng.Int64N(1e9)).UTC()
		return
	}
	switch v.Kind() {
	case reflect.String:
		v.SetString(strings.Repeat("é", rng.IntN(9)) + fmt.Sprint(rng.Uint32()))
	case reflect.Int, reflect.Int64:
		v.SetInt(rng.Int64() - rng.Int64())
	case reflect.Bool:
		v.SetBool(rng.IntN(2) == 0)
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		vary(rng, v.Elem())
	case reflect.Slice:
		n := rng.IntN(4)
		v.Set(reflect.MakeSlice(v.Type(), n, n))
		for i := range n {
			vary(rng, v.Index(i))
		}
	case reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
		for range rng.IntN(4) {
			key, value := reflect.New(v.Type().Key()).Elem(), reflect.New(v.Type().Elem()).Elem()
			vary(rng, key)
			vary(rng, value)
			v.SetMapIndex(key, value)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if f := v.Type().Field(i); f.IsExported() && !isRecords(f.Type) && rng.IntN(4) > 0 {
				vary(rng, v.Field(i))
			}
		}
	default:
		panic("a state holds a " + v.Type().String())
	}
}

// Whatever stands in a field comes back, and nothing else: bytes that were cut
// off or changed are refused or are another state, but never more than they say.
func TestPackRoundTrip(t *testing.T) {
	rng := rand.New(rand.NewPCG(1, 2))
	core := func(b []byte) (any, []byte, error) {
		m, err := UnpackCore(b)
		if err != nil {
			return m, nil, err
		}
		return m, m.AppendCore(nil), nil
	}
	for name, read := range map[string]func([]byte) (any, []byte, error){
		"core": core, ColdPayout: nil, ColdOrder: nil, ColdCustomer: nil, ColdStatement: nil,
	} {
		blank := func() any { return new(Merchant) }
		write := func(v any) []byte { return v.(*Merchant).AppendCore(nil) }
		if read == nil {
			blank = func() any { return newRecord(name) }
			write = func(v any) []byte { return packRecord(nil, name, v.(record)) }
			read = func(b []byte) (any, []byte, error) {
				r, err := unpackRecord(name, b)
				return r, nil, err
			}
		}
		for range 300 {
			v := blank()
			vary(rng, reflect.ValueOf(v).Elem())
			data := write(v)
			back, _, err := read(data)
			if err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			if diff := cmp.Diff(v, back, cmpopts.IgnoreUnexported(Merchant{}, Payout{}, Order{}, Customer{}, Statement{})); diff != "" {
				t.Fatalf("%s came back otherwise:\n%s", name, diff)
			}
			if again := write(back); !slices.Equal(again, data) {
				t.Fatalf("%s is written otherwise the second time", name)
			}
			if _, _, err := read(data[:rng.IntN(len(data))]); err == nil {
				t.Fatalf("a part of a %s was read", name)
			}
			if _, _, err := read(append(data, 0)); err == nil {
				t.Fatalf("a %s with something behind it was read", name)
			}
			data[rng.IntN(len(data))] ^= byte(1 + rng.IntN(255))
			read(data) // must not panic or take gigabytes
		}
	}
}

// A field more, or of another type, is another shape.
func TestShape(t *testing.T) {
	type a struct{ X, Y int }
	type b struct{ X, Z int }
	shapes := map[string]bool{}
	for _, v := range []any{a{}, b{}, struct{ X int }{}, struct{ X string }{}, struct{ X []string }{}, struct{ X map[string]string }{}, struct{ X *string }{}} {
		shapes[packingOf(reflect.TypeOf(v)).shape] = true
	}
	if len(shapes) != 7 {
		t.Errorf("seven types have %d shapes", len(shapes))
	}
	if first, again := Shape(), Shape(); first == 0 || first != again {
		t.Error("the state's own shape is not one")
	}
}

// What stands in a merchant as records is kept as records, each kind of it.
func TestEveryKindIsKept(t *testing.T) {
	kinds := map[string]string{"Payouts": ColdPayout, "Orders": ColdOrder, "Customers": ColdCustomer, "Statements": ColdStatement, "Bookings": ColdBooking, "Disputes": ColdDisputes}
	for f := range reflect.TypeFor[Merchant]().Fields() {
		if !isRecords(f.Type) {
			continue
		}
		m := NewMerchant("m1")
		records := reflect.ValueOf(m).Elem().FieldByName(f.Name)
		records.Set(reflect.MakeMap(f.Type))
		records.SetMapIndex(reflect.ValueOf("x"), reflect.New(f.Type.Elem().Elem()))
		k := ColdKey{kinds[f.Name], "x"}
		r := m.find(k)
		if r == nil {
			t.Errorf("%s have no kind", f.Name)
			continue
		}
		back := NewMerchant("m1")
		if err := back.Recall(Cold{k.Kind, k.ID, packRecord(nil, k.Kind, r)}); err != nil || !back.Holds(k) {
			t.Errorf("%s don't come back: %v", f.Name, err)
		}
		delete(kinds, f.Name)
	}
	if len(kinds) > 0 {
		t.Errorf("%v are no records any more", kinds)
	}
}

// Every event that names a payout, an order or a customer affects it, but for
// those that leave the state as it is.
func TestAffected(t *testing.T) {
	nothing := []string{"PayoutRefused", "PhoneSendCounted", "PhoneSendUncounted", "DuplicateSuspected", "RefundReviewed"}
	for name := range eventTypes {
		x := readExample(t, exampleFile(name))
		e, err := Decode(x.Type, x.Version, x.Data)
		if err != nil {
			t.Fatal(err)
		}
		var want []ColdKey
		v := reflect.ValueOf(e)
		for _, f := range []struct{ field, kind string }{
			{"Statement", ColdStatement}, {"Payout", ColdPayout}, {"OrderNo", ColdOrder}, {"Customer", ColdCustomer},
		} {
			field := v.FieldByName(f.field)
			switch {
			case !field.IsValid() || slices.Contains(nothing, x.Type), (x.Type == "BreakOpened" || x.Type == "ReturnReversed") && f.field == "Statement":
			case x.Type == "WalletDebited": // the example is a withdrawal, which has no payout
			case x.Type == "DisputeSettled" && f.kind == ColdOrder: // the example has no records: see TestARecordPaysOneRest
			case f.kind == ColdCustomer:
				if s, ok := field.Interface().(*Subject); ok {
					want = append(want, ColdKey{f.kind, s.Pseudonym})
				}
			default:
				want = append(want, ColdKey{f.kind, field.String()})
			}
		}
		if e, ok := e.(StatementImported); ok {
			for _, no := range e.Payouts {
				want = append(want, ColdKey{ColdPayout, no})
			}
		}
		switch e := e.(type) {
		case CustomerMarked:
			want = append(want, ColdKey{ColdCustomer, e.Pseudonym})
		case CustomerUnmarked: // the order number only informs
			want = nil
		case PayoutRequested:
			want = append(want, ColdKey{ColdPayout, e.Earlier}, ColdKey{ColdDisputes, e.Earlier})
		case DisputeOpened, DisputeJoined, DisputeReplied, DisputeReminded, DisputeResolved, DisputeSettled:
			want = slices.Insert(want, 0, ColdKey{ColdDisputes, e.spec().payout})
		case PayoutClaimed:
			want = append(want, ColdKey{ColdCustomer, e.Account.ID})
		case PayoutReplaced:
			want = slices.Insert(want, 0, ColdKey{ColdPayout, e.By})
		case StatementWithdrawn:
			want = append(want, ColdKey{ColdPayout, e.Payouts[0]})
		case TimeCorrected:
			want = append(want, ColdKey{ColdPayout, e.Payouts[0]})
		case TransferRejected:
			want = append(want, ColdKey{ColdCustomer, e.AccountID})
		}
		if e, ok := e.(TopUpReversed); ok {
			want = append(want, ColdKey{ColdBooking, bookingID(bookedCredit, e.Reference)})
		}
		if id := bookedBy(e); id != "" {
			want = append(want, ColdKey{ColdBooking, id})
		}
		if id := spellingsID(bookedBy(e)); id != "" {
			want = append(want, ColdKey{ColdBooking, id})
		}
		if got := NewMerchant("m1").AppendAffected(nil, e); !slices.Equal(got, want) {
			t.Errorf("%s affects %v, want %v", name, got, want)
		}
	}
	m := NewMerchant("m1")
	m.Payouts = map[string]*Payout{"P1": {No: "P1", Order: "O1", Customer: Subject{Pseudonym: "c1"}}}
	want := []ColdKey{{ColdPayout, "P1"}, {ColdOrder, "O1"}, {ColdCustomer, "c1"}}
	if got := m.AppendAffected(nil, PayoutPaid{Payout: "P1"}); !slices.Equal(got, want) {
		t.Errorf("with the payout in memory: %v, want %v", got, want)
	}
}
