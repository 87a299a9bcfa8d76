package projections

import (
	"encoding/binary"
	"hash/maphash"
)

// Two lots of rows are compared without keeping either in memory. Each row falls into
// a bucket by its key and adds its hash to it; what comes first or last makes no
// difference. Only rows of buckets that differ are read again and compared in full,
// of so many buckets at most: a view that is wrong everywhere does not need all of
// it told.
const (
	digestBuckets = 4096
	toldBuckets   = 16
	// MaxDifferences bounds how many differences a comparison lists for each side.
	MaxDifferences = 100
)

// rowSource calls each for every row of every table of a view, in any order; values
// are in the order of the schema's columns and good until each returns. It can be
// asked again and gives the same rows.
type rowSource func(each func(s *Schema, values []any) error) error

// lot is what a lot of rows comes to.
type lot struct {
	rows    int
	buckets map[*Schema]*[digestBuckets]bucket
}

type bucket struct{ rows, sum uint64 }

// digester hashes rows. Two lots can be compared if one digester made both.
type digester struct {
	view *View
	seed maphash.Seed
	text []byte

	keyed  *Schema // of the last row
	places []int   // of its key
	key    []any
}

func newDigester(v *View) *digester { return &digester{view: v, seed: maphash.MakeSeed()} }

func (d *digester) of(from rowSource) (lot, error) {
	out := lot{buckets: map[*Schema]*[digestBuckets]bucket{}}
	for _, s := range d.view.Tables {
		out.buckets[s] = new([digestBuckets]bucket)
	}
	err := from(func(s *Schema, values []any) error {
		out.rows++
		b := &out.buckets[s][d.bucket(s, values)]
		b.rows++
		b.sum += d.hash(values)
		return nil
	})
	return out, err
}

// bucket is where the row with the key of these values falls.
func (d *digester) bucket(s *Schema, values []any) int {
	if s != d.keyed {
		d.keyed, d.places = s, s.places(s.Key)
	}
	d.key = d.key[:0]
	for _, p := range d.places {
		d.key = append(d.key, values[p])
	}
	return int(d.hash(d.key) % digestBuckets)
}

func (d *digester) hash(values []any) uint64 {
	d.text = d.text[:0]
	for _, v := range values {
		switch v := plain(v).(type) {
		case nil:
			d.text = append(d.text, 0)
		case int64:
			d.text = binary.BigEndian.AppendUint64(append(d.text, 1), uint64(v))
		case string:
			d.text = append(binary.BigEndian.AppendUint64(append(d.text, 2), uint64(len(v))), v...)
		default:
			panic("projections: a row has a value that no column can hold")
		}
	}
	return maphash.Bytes(d.seed, d.text)
}

// differ lists where two lots of rows differ, got first. What got comes to is known.
func (d *digester) differ(got, want rowSource, was lot) ([]Difference, error) {
	should, err := d.of(want)
	if err != nil {
		return nil, err
	}
	type place struct {
		s *Schema
		n int
	}
	places := map[place]bool{}
	for _, s := range d.view.Tables {
		for n := range digestBuckets {
			if was.buckets[s][n] != should.buckets[s][n] && len(places) < toldBuckets {
				places[place{s, n}] = true
			}
		}
	}
	if len(places) == 0 {
		return nil, nil
	}
	gather := func(from rowSource) (map[string][]Row, error) {
		out := map[string][]Row{}
		err := from(func(s *Schema, values []any) error {
			if places[place{s, d.bucket(s, values)}] {
				out[s.Name] = append(out[s.Name], s.row(values))
			}
			return nil
		})
		return out, err
	}
	g, err := gather(got)
	if err != nil {
		return nil, err
	}
	w, err := gather(want)
	if err != nil {
		return nil, err
	}
	all := Compare(d.view, g, w)
	return all[:min(len(all), MaxDifferences)], nil
}

// row names values.
func (s *Schema) row(values []any) Row {
	out := make(Row, len(values))
	for i, c := range s.Columns {
		out[c.Name] = values[i]
	}
	return out
}
