package follow

import "testing"

func TestBurstDoesNotHoldUpAnotherStream(t *testing.T) {
	t.Parallel()
	const burst = 10 * runLength
	var q queue
	for i := range int64(burst) {
		q.push(&item{stream: "large", revision: i})
	}
	q.push(&item{stream: "small"})
	next := map[string]int64{}
	for i := range burst + 1 {
		it := q.pop()
		if it.revision != next[it.stream] || (it.stream == "small") != (i == runLength) {
			t.Fatalf("item %d is revision %d of %s", i, it.revision, it.stream)
		}
		next[it.stream]++
	}
	if q.size+len(q.byStream)+len(q.streams) != 0 {
		t.Errorf("left over: %+v", q)
	}
}
