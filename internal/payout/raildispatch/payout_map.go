package raildispatch

import (
	"sync"
)

// payoutMap holds a value for some of the payouts that the dispatcher is working on.
type payoutMap[T any] struct {
	mu  sync.Mutex
	all map[string]T
}

func (m *payoutMap[T]) put(payout string, value T) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.all == nil {
		m.all = map[string]T{}
	}
	m.all[payout] = value
}

func (m *payoutMap[T]) delete(payout string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.all, payout)
}

func (m *payoutMap[T]) get(payout string) (value T, ok bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	value, ok = m.all[payout]
	return value, ok
}

// payoutSet marks payouts.
type payoutSet struct{ payoutMap[struct{}] }

func (s *payoutSet) set(payout string, in bool) {
	if in {
		s.put(payout, struct{}{})
		return
	}
	s.delete(payout)
}

func (s *payoutSet) len() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.all)
}
