package segment

import "testing"

func TestReadAheadHonorsTheLimit(t *testing.T) {
	t.Parallel()
	const size, events, at = 100, 21, 10
	var entries []uint64
	for i := range int64(events) {
		entries = append(entries, makeEntry(i*size, 0))
	}
	for limit, ahead := range map[int]int64{0: 10, 1: 0, 3: 2, 15: 10, 50: 10} {
		for _, backwards := range []bool{false, true} {
			r := streamReader{limit: limit, backwards: backwards, run: run{entries: entries}}
			if low, high := r.span(at*size, at); high-low != ahead*size+singleRead {
				t.Errorf("limit %d, backwards %t: reads %d bytes", limit, backwards, high-low)
			}
		}
	}
}
