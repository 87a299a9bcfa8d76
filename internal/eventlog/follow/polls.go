package follow

const (
	// polledPerOpen times MaxOpen is how much polled work is exempt from that limit. Any more
	// counts again, which bounds memory.
	polledPerOpen = 10
	// maxTurns is how many polls may be queued or running, and so the most that other work waits behind.
	maxTurns = 32
)

// class has the reasons why an active item does not count against MaxOpen.
type class uint8

const (
	ordinary class = 0
	polled   class = 1 // see Follower.MarkPolled
	// foreign is another process's work. Only the reader can end it, so the reader must not wait for it.
	foreign class = 2

	classCount = (polled | foreign) + 1
)

// MarkPolled says that the work under key only asks, from time to time, whether somebody else has
// acted. Until an event opens the key again, it is exempt from MaxOpen, and gives way to other
// work. It may be called from Read and from Handle.
func (f *Follower) MarkPolled(key string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	it := f.set.items[key]
	if it == nil || it.state == parked || it.answer != nil {
		return
	}
	f.set.classify(it, it.class|polled)
	f.room.Signal()
}

func (s *openSet) classify(it *item, c class) {
	if it.class != ordinary {
		s.classes[it.class]--
	}
	if c != ordinary {
		s.classes[c]++
	}
	it.class = c
}

func (s *openSet) setForeign(it *item, is bool) {
	c := it.class &^ foreign
	if is {
		c |= foreign
	}
	s.classify(it, c)
}

// queuePolls gives the free turns to the polls that have been due for longest.
func (s *openSet) queuePolls() {
	for len(s.polls) > 0 && s.turns < maxTurns {
		it := s.polls[0]
		s.polls[0] = nil
		s.polls = s.polls[1:]
		if it.closed || it.state != deferred {
			continue // the log has changed it meanwhile
		}
		if !it.hasTurn {
			s.turns++
		}
		it.state, it.hasTurn = ready, true
		s.queue.push(it)
	}
}

func (s *openSet) endTurn(it *item) {
	if it.hasTurn {
		it.hasTurn = false
		s.turns--
		s.queuePolls()
	}
}
