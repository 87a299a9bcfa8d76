package domain

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"
)

// filler puts something into every field of a value: mostly what events hold, and,
// if odd, whatever Go can hold.
type filler struct {
	*rand.Rand
	odd bool
}

var (
	tameTexts = []string{"", "a", "shipping", "P2V7K9M4X1QRT8WY6ZJ3N", "小額打款", "naïve \u007f", "😀", "null", strings.Repeat("long ", 20)}
	oddTexts  = []string{
		`"`, `\`, "<b>", "a&b", "x>y", "\u2028", "\u2029 ", "\xff", "\xe2\x80", "ab\xf0\x9f\x98", "\x00", "\x1f\t\n", "\ufffd", "\ufeff", "\xed\xa0\x80",
	}
	tameTimes = []time.Time{
		{},
		time.Date(2026, 3, 1, 16, 0, 0, 0, time.UTC), time.Date(2024, 2, 29, 23, 59, 59, 999999999, time.UTC),
		time.Date(2026, 12, 31, 0, 0, 0, 120_000_000, time.UTC), time.Date(1, 1, 1, 0, 0, 0, 1, time.UTC),
		time.Date(0, 1, 1, 0, 0, 0, 0, time.UTC), time.Date(9999, 12, 31, 23, 59, 59, 0, time.UTC),
	}
	oddTimes = []time.Time{
		time.Date(2026, 3, 1, 16, 0, 0, 0, time.FixedZone("", 8*3600)), time.Date(2026, 3, 1, 16, 0, 0, 5, time.FixedZone("X", -90*60)),
		time.Date(10000, 1, 1, 0, 0, 0, 0, time.UTC), time.Date(-1, 12, 31, 23, 59, 59, 0, time.UTC),
		time.Date(2026, 3, 1, 16, 0, 0, 0, time.FixedZone("", 25*3600)), time.Date(2026, 3, 1, 0, 0, 0, 0, time.FixedZone("s", 17)),
	}
	tameCurrencies = []Currency{"CNY", "JPY", "KWD", "CLF", "USD"}
	oddCurrencies  = []Currency{"", "XXX", "cny", "<b>", `"`, `a\`, "\xff", "金", "\u2028"}
	oddInts        = []int64{math.MinInt64, math.MaxInt64, -1, 1 << 53}
)

func pick[T any](f filler, tame, odd []T) T {
	if f.odd && f.IntN(4) == 0 {
		return odd[f.IntN(len(odd))]
	}
	return tame[f.IntN(len(tame))]
}

func (f filler) fill(v reflect.Value) {
	switch p := v.Addr().Interface().(type) {
	case *Money:
		p.Currency = pick(f, tameCurrencies, oddCurrencies)
		p.Minor = pick(f, []int64{0, 1, 99, 1230, -5, f.Int64N(MaxMinor + 1)}, oddInts)
		return
	case *Percent:
		*p = Percent(f.Int64N(100_0000))
		return
	case *time.Time:
		*p = pick(f, tameTimes, oddTimes)
		return
	}
	switch v.Kind() {
	case reflect.String:
		v.SetString(pick(f, tameTexts, oddTexts))
	case reflect.Int, reflect.Int64:
		v.SetInt(pick(f, []int64{0, 1, -7, 1_000_000}, oddInts))
	case reflect.Bool:
		v.SetBool(f.IntN(2) == 0)
	case reflect.Pointer:
		if f.IntN(3) > 0 {
			v.Set(reflect.New(v.Type().Elem()))
			f.fill(v.Elem())
		}
	case reflect.Slice:
		if n := f.IntN(5) - 1; n >= 0 {
			v.Set(reflect.MakeSlice(v.Type(), n, n))
			for i := range n {
				f.fill(v.Index(i))
			}
		}
	case reflect.Map:
		if n := f.IntN(5) - 1; n >= 0 {
			v.Set(reflect.MakeMap(v.Type()))
			for range n {
				k, e := reflect.New(v.Type().Key()).Elem(), reflect.New(v.Type().Elem()).Elem()
				f.fill(k)
				f.fill(e)
				v.SetMapIndex(k, e)
			}
		}
	case reflect.Struct:
		for i := range v.NumField() {
			f.fill(v.Field(i))
		}
	default:
		panic("fill " + v.Type().String())
	}
}

func sortedEventTypes() []string {
	var names []string
	for name := range eventTypes {
		names = append(names, name)
	}
	slices.Sort(names)
	return names
}

// someEvent is an event of the type with whatever f puts into it.
func (f filler) event(t testing.TB, name string) Event {
	t.Helper()
	e, err := eventTypes[name]([]byte("{}"))
	if err != nil {
		t.Fatal(err)
	}
	v := reflect.New(reflect.TypeOf(e)).Elem()
	f.fill(v)
	return v.Interface().(Event)
}

const eachType = 150 // values tried of each event type, tame and odd ones each

// TestSameBytes: what is stored is what encoding/json writes, errors included.
func TestSameBytes(t *testing.T) {
	for _, odd := range []bool{false, true} {
		f := filler{rand.New(rand.NewPCG(1, 2)), odd}
		failed, before := 0, []byte("before")
		for _, name := range sortedEventTypes() {
			for range eachType {
				e := f.event(t, name)
				want, wantErr := json.Marshal(e)
				got, err := AppendData(slices.Clone(before), e)
				switch {
				case (err == nil) != (wantErr == nil):
					t.Fatalf("%#v: error %v, encoding/json says %v", e, err, wantErr)
				case err != nil:
					failed++
					if !bytes.Equal(got, before) {
						t.Fatalf("%#v: %s is left behind by an error", e, got)
					}
				case string(got) != string(before)+string(want):
					t.Fatalf("%#v\n got %s\nwant %s", e, got[len(before):], want)
				}
			}
		}
		if odd == (failed == 0) {
			t.Errorf("odd is %t, and %d values had no JSON", odd, failed)
		}
	}
}

// TestSameMetaBytes holds AppendMeta, which is by hand, against the struct.
func TestSameMetaBytes(t *testing.T) {
	f := filler{rand.New(rand.NewPCG(3, 4)), true}
	for range 5_000 {
		var m Meta
		m.Key, m.Fingerprint = pick(f, tameTexts, oddTexts), pick(f, tameTexts, oddTexts)
		m.Actor = Actor{Role(pick(f, tameTexts, oddTexts)), pick(f, tameTexts, oddTexts)}
		m.EffectiveAt, m.Via = pick(f, tameTimes, oddTimes), pick(f, tameTexts, oddTexts)
		m.Person, m.Credential = pick(f, tameTexts, oddTexts), pick(f, tameTexts, oddTexts)
		n, of := f.IntN(2), f.IntN(3)
		wm := wireMeta{EffectiveAt: m.EffectiveAt.UTC(), Actor: m.Actor.String(), Via: m.Via, Person: m.Person, Credential: m.Credential}
		if n == 0 {
			wm.Key, wm.Fingerprint, wm.Events = m.Key, m.Fingerprint, of
		}
		if fields := reflect.TypeFor[wireMeta]().NumField(); fields != 8 {
			t.Fatalf("wireMeta has %d fields, this test fills 8", fields)
		}
		want, wantErr := json.Marshal(wm)
		got, err := AppendMeta([]byte("before"), &m, n, of)
		if (err == nil) != (wantErr == nil) {
			t.Fatalf("%+v: error %v, encoding/json says %v", m, err, wantErr)
		}
		if string(got) != "before"+string(want) {
			t.Fatalf("%+v\n got %s\nwant %s", m, got, want)
		}
	}
}

// sameDecode holds Decode against encoding/json, which it must not be told from.
func sameDecode(t testing.TB, d *Decoder, name string, data []byte) {
	t.Helper()
	typ, _, _ := strings.Cut(name, "/")
	want, wantErr := eventTypes[name](data)
	got, err := Decode(typ, 1, data)
	again, errAgain := d.Decode(typ, 1, data)
	if fmt.Sprint(err) != fmt.Sprint(errAgain) {
		t.Fatalf("%s %s: a Decoder says %v, Decode %v", name, data, errAgain, err)
	}
	if (err == nil) != (wantErr == nil) {
		t.Fatalf("%s %s: error %v, encoding/json says %v", name, data, err, wantErr)
	}
	if err == nil && (!reflect.DeepEqual(got, want) || !reflect.DeepEqual(again, want)) {
		t.Fatalf("%s %s:\n got %#v\n and %#v\nwant %#v", name, data, got, again, want)
	}
}

// TestSameDecode reads what was written, and the same with one byte changed.
func TestSameDecode(t *testing.T) {
	var d Decoder
	for _, odd := range []bool{false, true} {
		f := filler{rand.New(rand.NewPCG(5, 6)), odd}
		for _, name := range sortedEventTypes() {
			for range eachType / 3 {
				data, err := json.Marshal(f.event(t, name))
				if err != nil {
					continue
				}
				sameDecode(t, &d, name, data)
				for range 3 {
					sameDecode(t, &d, name, f.spoil(data))
				}
			}
		}
	}
}

// spoil changes a byte, takes one out, or puts one in.
func (f filler) spoil(data []byte) []byte {
	const some = `{}[]",:.-0123456789eEtfn \u` + "\x00\xff\u2028"
	out, i := slices.Clone(data), f.IntN(len(data))
	switch c := some[f.IntN(len(some))]; f.IntN(3) {
	case 0:
		out[i] = c
	case 1:
		out = slices.Insert(out, i, c)
	default:
		out = slices.Delete(out, i, i+1)
	}
	return out
}

// TestOwnFormIsReadFast: nothing that the generated appenders write without an escape
// falls back to encoding/json, or folds would be slow without anybody noticing.
func TestOwnFormIsReadFast(t *testing.T) {
	f := filler{rand.New(rand.NewPCG(7, 8)), false}
	generated := 0
	for _, name := range sortedEventTypes() {
		typ, _, _ := strings.Cut(name, "/")
		odd := false
		if appendEvent(nil, f.event(t, name), &odd); odd {
			continue
		}
		generated++
		for range eachType {
			data, err := AppendData(nil, f.event(t, name))
			if err != nil {
				t.Fatal(err)
			}
			if _, ok := readEvent(&wireReader{data: data}, typ, 1); !ok {
				t.Fatalf("%s is not read: %s", name, data)
			}
		}
	}
	if generated != 9 { // those of a payout's usual life
		t.Errorf("%d events have functions of their own", generated)
	}
	meta := []byte(`{"effective_at":"2026-03-02T02:00:00.123456789Z","actor":"agent/amy","key":"order-17","fingerprint":"q2hV","events":2}`)
	var wm wireMeta
	if r := (&wireReader{data: meta}); !r.readWireMeta(&wm) || !r.end() {
		t.Errorf("metadata are not read: %s", meta)
	}
}

// FuzzSameDecode: any bytes at all, as an event of each type and as metadata.
func FuzzSameDecode(f *testing.F) {
	names := sortedEventTypes()
	for i, name := range names {
		x := readExample(f, exampleFile(name))
		f.Add(uint(i), []byte(x.Data))
		f.Add(uint(i), []byte(compact(f, x.Data)))
		f.Add(uint(i), []byte(compact(f, x.Meta)))
	}
	f.Fuzz(func(t *testing.T, which uint, data []byte) {
		sameDecode(t, &Decoder{}, names[which%uint(len(names))], data)
		sameMeta(t, &Decoder{}, data)
	})
}

// TestFoldMeta: a fold reads of metadata what everybody does, but for via, the key and the
// fingerprint, and refuses what they refuse.
func TestFoldMeta(t *testing.T) {
	f := filler{rand.New(rand.NewPCG(9, 10)), true}
	var d Decoder
	for range 5_000 {
		m := Meta{Key: pick(f, tameTexts, oddTexts), Fingerprint: pick(f, tameTexts, oddTexts)}
		m.Actor = Actor{Role(pick(f, tameTexts, oddTexts)), pick(f, tameTexts, oddTexts)}
		m.EffectiveAt, m.Via = pick(f, tameTimes, oddTimes), pick(f, tameTexts, oddTexts)
		data, err := AppendMeta(nil, &m, f.IntN(2), f.IntN(3))
		if err != nil {
			continue
		}
		for _, data := range [][]byte{data, f.spoil(data)} {
			want, _, wantErr := DecodeMeta(data)
			want.Via, want.Key, want.Fingerprint = "", "", ""
			got, err := d.FoldMeta(data)
			if (err == nil) != (wantErr == nil) || err == nil && !reflect.DeepEqual(got, want) {
				t.Fatalf("%s: %+v, %v; DecodeMeta says %+v, %v", data, got, err, want, wantErr)
			}
		}
	}
}

// TestFoldChangesNothingOnError: an event that can't be read leaves the state alone.
func TestFoldChangesNothingOnError(t *testing.T) {
	var d Decoder
	m := NewMerchant("m")
	for _, x := range []struct {
		typ, data string
		version   int
	}{{"Nonsense", "{}", 1}, {"ServiceOpened", "{", 1}, {"ServiceOpened", "{}", 9}, {"WalletCredited", `{"money":3}`, 1}} {
		if err := d.Fold(m, x.typ, x.version, []byte(x.data), Meta{EffectiveAt: tameTimes[1]}, 7); err == nil || m.Rev != -1 || !m.At.IsZero() {
			t.Errorf("%+v: error %v, the state is at revision %d of %s", x, err, m.Rev, m.At)
		}
	}
	m.Payouts = map[string]*Payout{"P1": {No: "P1", Challenge: &Challenge{}}}
	data := []byte(`{"payout_no":"P1","challenge":"P1-1","send":1,"provider":"inbox","message_id":"m"}`)
	if n := testing.AllocsPerRun(50, func() {
		if err := d.Fold(m, "SMSSent", 1, data, Meta{EffectiveAt: tameTimes[1]}, m.Rev+1); err != nil {
			t.Fatal(err)
		}
	}); n != 0 || !m.Payouts["P1"].Challenge.Sent {
		t.Errorf("folding an event allocates %v times", n)
	}
}
