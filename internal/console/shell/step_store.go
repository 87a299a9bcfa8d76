package shell

import (
	"context"
	"slices"
	"sync"
	"time"
)

// StepStoreRoom is how many bytes a StepStore needs: a dozen forms of the largest size, or about a
// hundred with a phone's photo. A step that is deleted early costs only its entries.
const StepStoreRoom = 64 << 20

// StepStore holds the steps that are too large for a cookie, such as those with photos. They are
// encrypted, and only the browser has the key.
type StepStore interface {
	// Put stores content under a new ID. It may be deleted at any time, and is not needed after life.
	Put(ctx context.Context, id string, content []byte, life time.Duration) error
	// Get returns nil if the content is gone.
	Get(ctx context.Context, id string) ([]byte, error)
}

// memorySteps is the StepStore of a single node.
type memorySteps struct {
	now func() time.Time

	mu    sync.Mutex
	steps []storedStep // oldest first
	size  int
}

type storedStep struct {
	id      string
	content []byte
	expires time.Time
}

func (m *memorySteps) Put(_ context.Context, id string, content []byte, life time.Duration) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	now := m.now()
	m.steps = append(m.steps, storedStep{id, content, now.Add(life)})
	m.size += len(content)
	gone := 0
	for _, s := range m.steps {
		if m.size <= StepStoreRoom && now.Before(s.expires) {
			break
		}
		m.size -= len(s.content)
		gone++
	}
	m.steps = slices.Delete(m.steps, 0, gone)
	return nil
}

func (m *memorySteps) Get(_ context.Context, id string) ([]byte, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if i := slices.IndexFunc(m.steps, func(s storedStep) bool { return s.id == id }); i >= 0 {
		return m.steps[i].content, nil
	}
	return nil, nil
}
