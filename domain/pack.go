package domain

import (
	"encoding/binary"
	"errors"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"
)

// The compact form of a folded state, which snapshots are made of. It is made
// from the types themselves, so that no field can be forgotten; Shape changes
// with them. It is for the same release on the same machine: events have a form
// of their own that is for ever.
//
// A struct is a bitmap of its exported fields that are not zero, the first field
// in the lowest bit of the first byte, and then those fields. A number is a
// varint, a string its length and its bytes, a time the seconds and nanoseconds
// since 1970; lists and maps have their length first, maps are in order of key.

// packing is how values of one type are written and read.
type packing struct {
	shape string
	put   func(b []byte, v reflect.Value) []byte
	get   func(r *unpacker, v reflect.Value)
}

// packingOf makes the packing of a type. A type that it does not know is our own
// mistake: all of them are fields of Merchant.
func packingOf(t reflect.Type) packing {
	if t == reflect.TypeFor[time.Time]() {
		return packing{"time", putTime, getTime}
	}
	switch t.Kind() {
	case reflect.Bool:
		return packing{"bool", putBool, func(r *unpacker, v reflect.Value) { v.SetBool(r.uvarint() > 0) }}
	case reflect.Int, reflect.Int64:
		return packing{"int", putInt, func(r *unpacker, v reflect.Value) { v.SetInt(r.varint()) }}
	case reflect.String:
		return packing{"string", putString, func(r *unpacker, v reflect.Value) { v.SetString(r.string()) }}
	case reflect.Pointer:
		return packPointer(t)
	case reflect.Slice:
		return packSlice(t)
	case reflect.Map:
		return packMap(t)
	case reflect.Struct:
		return packStruct(t)
	}
	panic("domain: a state can't hold a " + t.String())
}

func putBool(b []byte, v reflect.Value) []byte {
	if v.Bool() {
		return append(b, 1)
	}
	return append(b, 0)
}

func putInt(b []byte, v reflect.Value) []byte { return binary.AppendVarint(b, v.Int()) }

func putString(b []byte, v reflect.Value) []byte {
	return append(binary.AppendUvarint(b, uint64(v.Len())), v.String()...)
}

func putTime(b []byte, v reflect.Value) []byte {
	t := v.Addr().Interface().(*time.Time)
	return binary.AppendUvarint(binary.AppendVarint(b, t.Unix()), uint64(t.Nanosecond()))
}

func getTime(r *unpacker, v reflect.Value) {
	seconds, nanos := r.varint(), r.uvarint()
	*v.Addr().Interface().(*time.Time) = time.Unix(seconds, int64(nanos)).UTC()
}

func packPointer(t reflect.Type) packing {
	of := packingOf(t.Elem())
	return packing{
		"*" + of.shape,
		func(b []byte, v reflect.Value) []byte { return of.put(b, v.Elem()) },
		func(r *unpacker, v reflect.Value) {
			v.Set(reflect.New(t.Elem()))
			of.get(r, v.Elem())
		},
	}
}

func packSlice(t reflect.Type) packing {
	of := packingOf(t.Elem())
	return packing{
		"[]" + of.shape,
		func(b []byte, v reflect.Value) []byte {
			b = binary.AppendUvarint(b, uint64(v.Len()))
			for i := range v.Len() {
				b = of.put(b, v.Index(i))
			}
			return b
		},
		func(r *unpacker, v reflect.Value) {
			n := r.length()
			v.Set(reflect.MakeSlice(t, n, n))
			for i := range n {
				of.get(r, v.Index(i))
			}
		},
	}
}

// packMap writes maps with string keys. A value is copied to where it can be
// addressed, since a map's can't.
func packMap(t reflect.Type) packing {
	if t.Key().Kind() != reflect.String {
		panic("domain: a state can't hold a " + t.String())
	}
	of := packingOf(t.Elem())
	return packing{
		"map " + of.shape,
		func(b []byte, v reflect.Value) []byte {
			b = binary.AppendUvarint(b, uint64(v.Len()))
			keys := v.MapKeys()
			slices.SortFunc(keys, func(a, b reflect.Value) int { return strings.Compare(a.String(), b.String()) })
			value := reflect.New(t.Elem()).Elem()
			for _, k := range keys {
				value.Set(v.MapIndex(k))
				b = of.put(putString(b, k), value)
			}
			return b
		},
		func(r *unpacker, v reflect.Value) {
			n := r.length()
			v.Set(reflect.MakeMapWithSize(t, n))
			for range n {
				key, value := reflect.New(t.Key()).Elem(), reflect.New(t.Elem()).Elem()
				key.SetString(r.string())
				of.get(r, value)
				v.SetMapIndex(key, value)
			}
		},
	}
}

// packStruct leaves out what is not exported, which is derived, and maps of
// records, each of which is kept by itself.
func packStruct(t reflect.Type) packing {
	type field struct {
		at int
		packing
		bit bool // the bitmap says it all
	}
	var fields []field
	shape := t.Name() + "{"
	for f := range t.Fields() {
		if !f.IsExported() || isRecords(f.Type) {
			continue
		}
		of := packingOf(f.Type)
		fields = append(fields, field{f.Index[0], of, f.Type.Kind() == reflect.Bool})
		shape += f.Name + " " + of.shape + ";"
	}
	bitmap := (len(fields) + 7) / 8
	return packing{
		shape + "}",
		func(b []byte, v reflect.Value) []byte {
			bits := len(b)
			for range bitmap {
				b = append(b, 0)
			}
			for i := range fields {
				f := &fields[i]
				value := v.Field(f.at)
				if value.IsZero() {
					continue
				}
				b[bits+i/8] |= 1 << (i % 8)
				if !f.bit {
					b = f.put(b, value)
				}
			}
			return b
		},
		func(r *unpacker, v reflect.Value) {
			bits := r.bytes(uint64(bitmap))
			for i := range fields {
				f := &fields[i]
				switch {
				case r.bad || bits[i/8]>>(i%8)&1 == 0:
				case f.bit:
					v.Field(f.at).SetBool(true)
				default:
					f.get(r, v.Field(f.at))
				}
			}
		},
	}
}

// isRecords tells maps of records that can leave memory.
func isRecords(t reflect.Type) bool {
	if t.Kind() != reflect.Map || t.Elem().Kind() != reflect.Pointer || t.Elem().Elem().Kind() != reflect.Struct {
		return false
	}
	_, ok := t.Elem().Elem().FieldByName("resident")
	return ok
}

// errPacked: the bytes are not what was written.
var errPacked = errors.New("corrupt state snapshot")

// unpacker reads a packed value. It never reads beyond the end, whatever the
// bytes are, and never makes room for more than they can hold.
type unpacker struct {
	b   []byte
	bad bool
	// recent strings by a hash: most are repeated (currencies, days, roles), and
	// one copy of each is enough in memory.
	recent [128]string
}

var unpackers = sync.Pool{New: func() any { return new(unpacker) }}

// unpack lets read take all of data.
func unpack(data []byte, read func(*unpacker)) error {
	r := unpackers.Get().(*unpacker)
	defer unpackers.Put(r)
	r.b, r.bad = data, false
	read(r)
	bad := r.bad || len(r.b) > 0
	r.b = nil
	if bad {
		return errPacked
	}
	return nil
}

func (r *unpacker) bytes(n uint64) []byte {
	if n > uint64(len(r.b)) {
		r.bad, r.b = true, nil
		return nil
	}
	b := r.b[:n]
	r.b = r.b[n:]
	return b
}

func (r *unpacker) uvarint() uint64 {
	u, n := binary.Uvarint(r.b)
	if n <= 0 {
		r.bad, r.b = true, nil
		return 0
	}
	r.b = r.b[n:]
	return u
}

func (r *unpacker) varint() int64 {
	u := r.uvarint()
	return int64(u>>1) ^ -int64(u&1)
}

// length is that of a list or map.
func (r *unpacker) length() int { return r.bounded(r.uvarint()) }

// bounded is n, if what is left can hold so many elements of a byte or more.
func (r *unpacker) bounded(n uint64) int {
	if n > uint64(len(r.b)) {
		r.bad, r.b = true, nil
		return 0
	}
	return int(n)
}

// maxRecent bounds the strings that are worth a look.
const maxRecent = 24

func (r *unpacker) string() string {
	b := r.bytes(r.uvarint())
	if len(b) > maxRecent {
		return string(b)
	}
	h := uint32(2_166_136_261) // FNV-1a
	for _, c := range b {
		h = (h ^ uint32(c)) * 16_777_619
	}
	known := &r.recent[h%uint32(len(r.recent))]
	if *known != string(b) {
		*known = string(b)
	}
	return *known
}
