package vault

// halves is a bounded map that forgets what was not used lately: when the young
// half is full it becomes the old one, and what the old one held is gone unless
// it was asked for. It needs its owner's lock.
type halves[K comparable, V any] struct{ young, old map[K]V }

func newHalves[K comparable, V any]() halves[K, V] {
	return halves[K, V]{young: make(map[K]V), old: make(map[K]V)}
}

func (h *halves[K, V]) get(key K) (V, bool) {
	v, ok := h.young[key]
	if !ok {
		if v, ok = h.old[key]; ok {
			h.put(key, v)
		}
	}
	return v, ok
}

func (h *halves[K, V]) put(key K, v V) {
	if len(h.young) >= maxCached {
		h.young, h.old = make(map[K]V), h.young
	}
	h.young[key] = v
}

func (h *halves[K, V]) remove(key K) {
	delete(h.young, key)
	delete(h.old, key)
}
