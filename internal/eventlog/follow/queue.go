package follow

// runLength is how many items of one stream are taken in a row, so that their commands share an append.
const runLength = 64

// queue is the work that waits for a worker. Each stream's is in order, and the streams alternate,
// so that a burst in one does not hold up the others.
type queue struct {
	size     int
	byStream map[string][]*item
	streams  []string // those with work; the first is served
	taken    int      // from it, in a row
}

func (q *queue) push(it *item) {
	if q.byStream == nil {
		q.byStream = map[string][]*item{}
	}
	items := q.byStream[it.stream]
	if len(items) == 0 {
		q.streams = append(q.streams, it.stream)
	}
	q.byStream[it.stream] = append(items, it)
	q.size++
}

// pop needs a queue that is not empty.
func (q *queue) pop() *item {
	stream := q.streams[0]
	items := q.byStream[stream]
	it := items[0]
	items[0] = nil
	q.size--
	if len(items) == 1 {
		delete(q.byStream, stream)
		q.streams, q.taken = q.streams[1:], 0
		return it
	}
	q.byStream[stream] = items[1:]
	q.taken++
	if q.taken == runLength {
		q.streams, q.taken = append(q.streams[1:], stream), 0
	}
	return it
}
